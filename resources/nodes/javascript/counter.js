// SPDX-License-Identifier: GPL-3.0-or-later
// Exercise 3: a counter that clients can add to on any node.
//
// This node works until the network is partitioned. Make all nodes converge on the
// correct total after the partition heals.
//
//     lockstep nodes --workload g-counter --nodes 3 --search 20 -- node counter.js
'use strict';

const node = require('./node.js');

let total = 0;

node.on('add', (request) => {
  const { delta } = request.body;
  total += delta;
  node.reply(request, { type: 'add_ok' });
  for (const peer of node.peers) node.send(peer, { type: 'delta', delta });
});

node.on('delta', (message) => {
  total += message.body.delta;
});

node.on('read', (request) => {
  node.reply(request, { type: 'read_ok', value: total });
});

node.run(() => ({ value: total }));
