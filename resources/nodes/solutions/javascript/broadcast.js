// SPDX-License-Identifier: GPL-3.0-or-later
// Solution 2: retransmit each gossip message until it is acknowledged.
'use strict';

const node = require('./node.js');

const RETRY_INTERVAL = 500; // milliseconds

const values = new Set();
let neighbors = [];

function sortedValues() {
  return [...values].sort((a, b) => (a > b) - (a < b));
}

function gossip(neighbor, value) {
  // Every copy has the same msg_id, so a response to any of them stops the timer.
  const sent = node.rpc(neighbor, { type: 'gossip', message: value }, () => timer.cancel());
  const timer = node.every(RETRY_INTERVAL, () => node.send(neighbor, sent));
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
