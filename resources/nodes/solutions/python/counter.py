# SPDX-License-Identifier: GPL-3.0-or-later
"""Solution 3: a state-based CRDT with one entry per node.

Subtractions have their own count, so this also passes the pn-counter workload.
"""

import node

MERGE_INTERVAL = 1  # seconds

counts = {}  # by node: [added, subtracted]


def total():
    return sum(added - subtracted for added, subtracted in counts.values())


def send_counts():
    for peer in node.peers:
        node.send(peer, {"type": "merge", "counts": counts})


@node.on("init")
def init(request):
    node.every(MERGE_INTERVAL, send_counts)


@node.on("add")
def add(request):
    delta = request["body"]["delta"]
    own = counts.setdefault(node.name, [0, 0])
    own[1 if delta < 0 else 0] += abs(delta)
    node.reply(request, {"type": "add_ok"})
    send_counts()


@node.on("merge")
def merge(message):
    # Counts only grow, so the maximum ignores old and duplicate messages.
    for name, theirs in message["body"]["counts"].items():
        ours = counts.get(name, [0, 0])
        counts[name] = [max(ours[0], theirs[0]), max(ours[1], theirs[1])]


@node.on("read")
def read(request):
    node.reply(request, {"type": "read_ok", "value": total()})


node.run(state=lambda: {"value": total()})
