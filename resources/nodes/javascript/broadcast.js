// SPDX-License-Identifier: GPL-3.0-or-later
// Exercise 2: spread every value to every node.
//
// This node works until a message is lost. Make it survive message loss.
//
//     lockstep nodes --workload broadcast --nodes 3 --search 20 -- node broadcast.js
'use strict';

const node = require('./node.js');

const values = new Set();
let neighbors = [];

function sortedValues() {
  return [...values].sort((a, b) => (a > b) - (a < b));
}

function gossip(neighbor, value) {
  node.rpc(neighbor, { type: 'gossip', message: value });
}

function receiveValue(request) {
  const { type, message: value } = request.body;
  node.reply(request, { type: `${type}_ok` });
  if (values.has(value)) return;
  values.add(value);
  for (const neighbor of neighbors) {
    if (neighbor !== request.src) gossip(neighbor, value);
  }
}

node.on('topology', (request) => {
  neighbors = request.body.topology[node.name];
  node.reply(request, { type: 'topology_ok' });
});

// Clients send broadcast, and other nodes send gossip.
node.on('broadcast', receiveValue);
node.on('gossip', receiveValue);

node.on('read', (request) => {
  node.reply(request, { type: 'read_ok', messages: sortedValues() });
});

node.run(() => ({ values: sortedValues() }));
