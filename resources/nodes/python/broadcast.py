# SPDX-License-Identifier: GPL-3.0-or-later
"""Exercise 2: spread every value to every node.

This node works until a message is lost. Make it survive message loss.

    lockstep nodes --workload broadcast --nodes 3 --search 20 -- python3 broadcast.py
"""

import node

values = set()
neighbors = []


def sorted_values():
    return sorted(values, key=lambda value: (isinstance(value, str), value))


def gossip(neighbor, value):
    node.rpc(neighbor, {"type": "gossip", "message": value})


@node.on("topology")
def topology(request):
    neighbors[:] = request["body"]["topology"][node.name]
    node.reply(request, {"type": "topology_ok"})


# Clients send broadcast, and other nodes send gossip.
@node.on("broadcast", "gossip")
def receive_value(request):
    body = request["body"]
    node.reply(request, {"type": body["type"] + "_ok"})
    value = body["message"]
    if value in values:
        return
    values.add(value)
    for neighbor in neighbors:
        if neighbor != request["src"]:
            gossip(neighbor, value)


@node.on("read")
def read(request):
    node.reply(request, {"type": "read_ok", "messages": sorted_values()})


node.run(state=lambda: {"values": sorted_values()})
