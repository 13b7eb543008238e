// SPDX-License-Identifier: GPL-3.0-or-later
// Example: a simplified bully election, in which the highest live node leads.
//
// A node cannot tell a crash from a network partition, so there can be two
// leaders. This search finds such a run:
//
//     lockstep nodes --workload none --nodes 3 --search 20 \
//         --invariant 'count(*.state.role = leader) <= 1' -- node election.js
'use strict';

const node = require('./node.js');

const ANSWER_TIMEOUT = 300;
const HEARTBEAT_INTERVAL = 300;
const LEADER_TIMEOUT = 1000;

let role = 'follower';
let timer = null;

const isHigher = (other) => node.names.indexOf(other) > node.names.indexOf(node.name);

function become(newRole, timeout, onTimeout) {
  role = newRole;
  timer?.cancel();
  timer = node.after(timeout, onTimeout);
}

function startElection() {
  become('candidate', ANSWER_TIMEOUT, lead);
  for (const peer of node.peers.filter(isHigher)) node.send(peer, { type: 'election' });
}

function lead() {
  become('leader', HEARTBEAT_INTERVAL, lead);
  for (const peer of node.peers) node.send(peer, { type: 'coordinator' });
}

function follow(message) {
  if (isHigher(message.src)) become('follower', LEADER_TIMEOUT, startElection);
}

node.on('init', startElection);
node.on('election', (message) => node.send(message.src, { type: 'alive' }));
node.on('alive', follow);
node.on('coordinator', follow);

node.run(() => ({ role }));
