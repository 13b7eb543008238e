// SPDX-License-Identifier: GPL-3.0-or-later
// Solution 3: a state-based CRDT with one entry per node.
//
// Subtractions have their own count, so this also passes the pn-counter workload.
'use strict';

const node = require('./node.js');

const MERGE_INTERVAL = 1000; // milliseconds

const counts = {}; // by node: [added, subtracted]

function total() {
  return Object.values(counts).reduce((sum, [added, subtracted]) => sum + added - subtracted, 0);
}

function sendCounts() {
  for (const peer of node.peers) node.send(peer, { type: 'merge', counts });
}

node.on('init', () => node.every(MERGE_INTERVAL, sendCounts));

node.on('add', (request) => {
  const { delta } = request.body;
  const own = counts[node.name] ?? [0, 0];
  own[delta < 0 ? 1 : 0] += Math.abs(delta);
  counts[node.name] = own;
  node.reply(request, { type: 'add_ok' });
  sendCounts();
});

node.on('merge', (message) => {
  // Counts only grow, so the maximum ignores old and duplicate messages.
  for (const [name, theirs] of Object.entries(message.body.counts)) {
    const ours = counts[name] ?? [0, 0];
    counts[name] = [Math.max(ours[0], theirs[0]), Math.max(ours[1], theirs[1])];
  }
});

node.on('read', (request) => {
  node.reply(request, { type: 'read_ok', value: total() });
});

node.run(() => ({ value: total() }));
