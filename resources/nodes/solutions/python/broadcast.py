# SPDX-License-Identifier: GPL-3.0-or-later
"""Solution 2: retransmit each gossip message until it is acknowledged."""

import node

RETRY_INTERVAL = 0.5  # seconds

values = set()
neighbors = []


def sorted_values():
    return sorted(values, key=lambda value: (isinstance(value, str), value))


def gossip(neighbor, value):
    # Every copy has the same msg_id, so a response to any of them stops the timer.
    body = {"type": "gossip", "message": value}
    sent = node.rpc(neighbor, body, lambda response: timer.cancel())
    timer = node.every(RETRY_INTERVAL, lambda: node.send(neighbor, sent))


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
