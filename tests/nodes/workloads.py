# SPDX-License-Identifier: GPL-3.0-or-later
"""A node for every workload. It is correct on a healthy network, unless MODE selects a bug.

Usage: workloads.py WORKLOAD MODE
"""

import itertools
import json
import sys
import time

WORKLOAD, MODE = sys.argv[1:]
me, peers, values, store, callbacks, seen_ids = None, [], [], {}, {}, set()
numbers = itertools.count(1)


def send(dest, **body):
    extra = {"extra-envelope": {"hops": 1}, "own-id": {"id": 7}}.get(MODE, {})
    sys.stdout.write(json.dumps({"src": me, "dest": dest, "body": body, **extra}) + "\n")
    sys.stdout.flush()


def reply(request, **fields):
    kind = request["type"]
    if MODE == "silent-" + kind:
        return
    fields |= {
        "extra-" + kind: {"note": 1},
        "refuses-" + kind: {"type": "error", "code": 11},
        "null-id-" + kind: {"msg_id": None},
        "long-id": {"msg_id": 10**25},
    }.get(MODE, {})
    send(request["src"], **{"type": kind + "_ok", "in_reply_to": request["msg_id"], **fields})


def call(dest, then, **body):
    number = next(numbers)
    callbacks[number] = then
    send(dest, msg_id=number, **body)


def echo(request):
    text = request["echo"]
    reply(request, echo={"lowercase": text.lower(), "first-word": text.split()[0]}.get(MODE, text))


def generate(request):
    if MODE == "tso":
        call("lin-tso", lambda response: reply(request, id=response["ts"]), type="ts")
    elif MODE == "central" and me != "n0":
        call("n0", lambda response: reply(request, id=response["id"]), type="generate")
    else:
        number = next(numbers)
        wrong = {"local": number, "wraps": [me, number % 8], "millis": [me, time.time_ns() // 10**6]}
        reply(request, id=wrong.get(MODE, [me, number]))


def grow_set(request):
    if request["type"] == "read":
        wrong = {"invents": values + [-1], "strings": list(map(str, values)), "forgets": values[-5:]}
        field = "messages" if WORKLOAD == "broadcast" else "value"
        return reply(request, **{field: wrong.get(MODE, values)})
    value = request.get("message", request.get("element"))
    if value or MODE != "drops-zero":
        values.append(value)
    if MODE == "half-applies" and value == 0:
        return reply(request, type="error", code=13)
    if request["type"] != "copy":
        for peer in [] if MODE == "local" else peers:
            send(peer, type="copy", message=value)
        reply(request)


def counter(request):
    service = MODE if MODE.endswith("-kv") else "seq-kv"

    def read(then):
        call(service, lambda response: then(response.get("value", 0)), type="read", key="sum")

    def finish(response):
        retries = response["type"] == "error" and MODE != "no-retry"
        (counter if retries else reply)(request)

    def add(old):
        delta = request["delta"]
        new = old + {"absolute": abs(delta), "zero-is-one": delta or 1}.get(MODE, delta)
        if MODE == "lww-kv":
            return call(service, finish, type="write", key="sum", value=new)
        call(service, finish, type="cas", key="sum", to=new, create_if_not_exists=True, **{"from": old})

    def answer(_=None):
        read(lambda total: reply(request, value=float(total) if MODE == "float" else total))

    if request["type"] == "add":
        read(add)
    elif MODE in ("stale", "lin-kv"):
        answer()
    else:  # Writing a new value makes seq-kv catch up.
        call(service, answer, type="write", key=me, value=next(numbers))


def register(request):
    kind = request["type"]
    if MODE.endswith("-kv"):
        body = {name: value for name, value in request.items() if name not in ("src", "msg_id")}
        return call(MODE, lambda response: reply(request, **response), **body)
    key = 0 if MODE == "one-key" else request["key"]
    if kind == "write" or (kind == "cas" and MODE == "cas-creates" and key not in store):
        value = request.get("value", request.get("to"))
        store[key] = max(value, store.get(key, 0)) if MODE == "keeps-largest" else value
        reply(request)
    elif key not in store or (MODE == "zero-is-missing" and not store[key]):
        reply(request, type="error", code=20)
    elif kind == "read":
        reply(request, value=store[key])
    else:
        matches = {"cas-always": True, "cas-never": False}.get(MODE, store[key] == request["from"])
        if {"cas-writes-anyway": True, "cas-only-compares": False}.get(MODE, matches):
            store[key] = request["to"] or (store[key] if MODE == "cas-skips-zero" else 0)
        reply(request, **({} if matches else {"type": "error", "code": 22}))


HANDLERS = {"echo": echo, "unique-ids": generate, "broadcast": grow_set, "g-set": grow_set,
            "g-counter": counter, "pn-counter": counter, "lin-kv": register}

for line in sys.stdin:
    message = json.loads(line)
    assert message["id"] not in seen_ids
    seen_ids.add(message["id"])
    received = message["body"]
    if "in_reply_to" in received:
        callbacks.pop(received.pop("in_reply_to"))(received)
        continue
    received["src"] = message["src"]
    if received["type"] == "init":
        me = received["node_id"]
        peers = [name for name in received["node_ids"] if name != me]
    (reply if received["type"] in ("init", "topology") else HANDLERS[WORKLOAD])(received)
