# SPDX-License-Identifier: GPL-3.0-or-later
"""Example: a simplified bully election, in which the highest live node leads.

A node cannot tell a crash from a network partition, so there can be two
leaders. This search finds such a run:

    lockstep nodes --workload none --nodes 3 --search 20 \
        --invariant 'count(*.state.role = leader) <= 1' -- python3 election.py
"""

import node

ANSWER_TIMEOUT = 0.3
HEARTBEAT_INTERVAL = 0.3
LEADER_TIMEOUT = 1

role = "follower"
timer = None


def is_higher(other):
    return node.names.index(other) > node.names.index(node.name)


def become(new_role, timeout, on_timeout):
    global role, timer
    role = new_role
    if timer:
        timer.cancel()
    timer = node.after(timeout, on_timeout)


@node.on("init")
def start_election(_message=None):
    become("candidate", ANSWER_TIMEOUT, lead)
    for peer in filter(is_higher, node.peers):
        node.send(peer, {"type": "election"})


def lead():
    become("leader", HEARTBEAT_INTERVAL, lead)
    for peer in node.peers:
        node.send(peer, {"type": "coordinator"})


@node.on("election")
def answer(message):
    node.send(message["src"], {"type": "alive"})


@node.on("alive", "coordinator")
def follow(message):
    if is_higher(message["src"]):
        become("follower", LEADER_TIMEOUT, start_election)


node.run(lambda: {"role": role})
