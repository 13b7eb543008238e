# SPDX-License-Identifier: GPL-3.0-or-later
"""Exercise 4: a key-value store with primary-backup replication.

Each key should be a linearizable register, but this node has one bug. Find it.

    lockstep nodes --workload lin-kv --nodes 3 --search 20 -- python3 register.py
"""

import node

PRIMARY_TIMEOUT = 1  # seconds

# Maelstrom's error codes. TIMEOUT means that the request may have taken effect,
# and the others mean that it did not.
TIMEOUT = 0
UNAVAILABLE = 11
KEY_DOES_NOT_EXIST = 20
PRECONDITION_FAILED = 22

values = {}  # by key
versions = {}  # by key: how many updates the primary has applied


def primary():
    return node.names[0]


def error(code, text):
    return {"type": "error", "code": code, "text": text}


def execute(body):
    """Applies a read, write or cas, and returns the body of the response."""
    key = body["key"]
    if body["type"] != "write" and key not in values:
        return error(KEY_DOES_NOT_EXIST, "key does not exist")
    if body["type"] == "read":
        return {"type": "read_ok", "value": values[key]}
    if body["type"] == "cas" and values[key] != body["from"]:
        return error(PRECONDITION_FAILED, "the current value is different")
    values[key] = body["to"] if body["type"] == "cas" else body["value"]
    versions[key] = versions.get(key, 0) + 1
    return {"type": body["type"] + "_ok"}


def replicate(key):
    update = {"key": key, "value": values[key], "version": versions[key]}
    for peer in node.peers:
        node.send(peer, {"type": "replicate", **update})


def forward(request):
    body = request["body"]

    def on_response(response):
        node.reply(request, response["body"])

    def on_timeout():
        if body["type"] == "read":
            node.reply(request, execute(body))
        else:
            node.reply(request, error(TIMEOUT, "the primary did not respond"))

    node.rpc(primary(), body, on_response, PRIMARY_TIMEOUT, on_timeout)


@node.on("read", "write", "cas")
def handle_request(request):
    if node.name != primary():
        forward(request)
        return
    response = execute(request["body"])
    node.reply(request, response)
    if response["type"] in ("write_ok", "cas_ok"):
        replicate(request["body"]["key"])


@node.on("replicate")
def receive_update(message):
    body = message["body"]
    key = body["key"]
    # Updates can arrive out of order.
    if body["version"] > versions.get(key, 0):
        values[key] = body["value"]
        versions[key] = body["version"]


def state():
    return {"role": "primary" if node.name == primary() else "backup", **values}


node.run(state)
