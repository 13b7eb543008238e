# SPDX-License-Identifier: GPL-3.0-or-later
"""A small library for nodes that speak Maelstrom's protocol.

A message is a dict with the keys "src", "dest" and "body". Handlers and timers
run one at a time, so you need no locks, but they must not sleep or block.
"""

import json
import os
import select
import sys
import time

NOT_SUPPORTED = 10

# These are set when init arrives, before your handlers run.
name = None  # this node, such as "n1"
names = []  # all nodes, in the same order on every node
peers = []  # all other nodes

_handlers = {}  # by message type
_callbacks = {}  # by the msg_id that awaits a response
_timers = []
_last_msg_id = 0


def on(*types):
    """Decorates the function that handles messages of these types."""

    def register(handler):
        for message_type in types:
            _handlers[message_type] = handler
        return handler

    return register


def log(*values):
    """Prints to standard error. Standard output is only for messages."""
    sys.stderr.write(" ".join(map(str, values)) + "\n")


def send(dest, body):
    """Sends a message once. The network may lose it."""
    sys.stdout.write(json.dumps({"src": name, "dest": dest, "body": body}) + "\n")
    sys.stdout.flush()


def reply(request, body):
    """Sends a response to a message that has a msg_id."""
    send(request["src"], {**body, "in_reply_to": request["body"]["msg_id"]})


def rpc(dest, body, on_response=None, timeout=None, on_timeout=None):
    """Sends a request once, with a new msg_id, and returns the body as sent.

    Calls on_response(message) for the first response. If `timeout` seconds pass
    first, calls on_timeout() instead, and ignores any later response.
    """
    global _last_msg_id
    _last_msg_id += 1
    body = {**body, "msg_id": _last_msg_id}

    def answer(response):
        if timer:
            timer.cancel()
        if on_response:
            on_response(response)

    def expire():
        del _callbacks[body["msg_id"]]
        if on_timeout:
            on_timeout()

    timer = None if timeout is None else after(timeout, expire)
    _callbacks[body["msg_id"]] = answer
    send(dest, body)
    return body


class Timer:
    def __init__(self, seconds, callback, repeats):
        self.seconds = seconds
        self.callback = callback
        self.repeats = repeats
        self.due = time.monotonic() + seconds
        _timers.append(self)

    def cancel(self):
        if self in _timers:
            _timers.remove(self)

    def fire(self):
        if self.repeats:
            self.due = time.monotonic() + self.seconds
        else:
            self.cancel()
        self.callback()


def after(seconds, callback):
    """Calls callback() once. Returns a timer with a cancel() method."""
    return Timer(seconds, callback, repeats=False)


def every(seconds, callback):
    """Calls callback() repeatedly. Returns a timer with a cancel() method."""
    return Timer(seconds, callback, repeats=True)


def _receive(message):
    global name, names, peers
    body = message["body"]
    if "in_reply_to" in body:
        callback = _callbacks.pop(body["in_reply_to"], None)
        if callback:
            callback(message)
    elif body["type"] == "init":
        name, names = body["node_id"], body["node_ids"]
        peers = [other for other in names if other != name]
        reply(message, {"type": "init_ok"})
        if "init" in _handlers:
            _handlers["init"](message)
    elif body["type"] in _handlers:
        _handlers[body["type"]](message)
    else:
        text = f"no handler for {body['type']}"
        log(text)
        if "msg_id" in body:
            reply(message, {"type": "error", "code": NOT_SUPPORTED, "text": text})


def run(state=None):
    """Handles messages and timers until standard input closes.

    After each one, logs the dict that state() returns. Lockstep shows it in the
    diagram.
    """

    def log_state():
        if state:
            log("state", json.dumps(state()))

    unread = b""
    while True:
        timer = min(_timers, key=lambda timer: timer.due, default=None)
        wait = max(timer.due - time.monotonic(), 0) if timer else None
        if not select.select([sys.stdin], [], [], wait)[0]:
            timer.fire()
            log_state()
            continue
        # Buffered reading would hide waiting lines from select().
        data = os.read(sys.stdin.fileno(), 65536)
        if not data:
            return
        *lines, unread = (unread + data).split(b"\n")
        for line in lines:
            _receive(json.loads(line))
            log_state()
