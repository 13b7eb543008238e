# SPDX-License-Identifier: GPL-3.0-or-later
"""Exercise 3: a counter that clients can add to on any node.

This node works until the network is partitioned. Make all nodes converge on the
correct total after the partition heals.

    lockstep nodes --workload g-counter --nodes 3 --search 20 -- python3 counter.py
"""

import node

total = 0


@node.on("add")
def add(request):
    global total
    delta = request["body"]["delta"]
    total += delta
    node.reply(request, {"type": "add_ok"})
    for peer in node.peers:
        node.send(peer, {"type": "delta", "delta": delta})


@node.on("delta")
def receive_delta(message):
    global total
    total += message["body"]["delta"]


@node.on("read")
def read(request):
    node.reply(request, {"type": "read_ok", "value": total})


node.run(state=lambda: {"value": total})
