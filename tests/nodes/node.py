# SPDX-License-Identifier: GPL-3.0-or-later
"""A node for the tests. Its argument selects what it does with a request."""

import json
import os
import select
import sys
import threading
import time

MODE = sys.argv[1]


def send(request, dest=None, **fields):
    body = request["body"]
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], **fields}
    line = json.dumps({"src": request["dest"], "dest": dest or request["src"], "body": reply})
    os.write(1, line.encode() + b"\n")


def reply_from_threads(request):
    """Depends on the clocks, on random numbers and on the order of threads."""
    order = []

    def work(name):
        time.sleep(os.urandom(1)[0] / 10_000)
        order.append(name)

    threads = [threading.Thread(target=work, args=(name,)) for name in "abc"]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    with open("/dev/urandom", "rb") as device:
        noise = device.read(4).hex()
    send(request, id=[order, time.time_ns(), os.getpid(), noise, hash("x"), id(object())])


def report_waits(request):
    """Logs how long each way of waiting took, in tenths of a second."""

    def spin():
        end = time.time() + 0.5
        while time.time() < end:
            pass

    waits = {
        "sleep": lambda: time.sleep(0.3),
        "select": lambda: select.select([], [], [], 0.2),
        "poll": lambda: select.poll().poll(100),
        "event": lambda: threading.Event().wait(0.4),
        "spin": spin,
    }
    state = {}
    for name, wait in waits.items():
        start = time.monotonic()
        wait()
        state[name] = round((time.monotonic() - start) * 10)
    print("state", json.dumps(state), file=sys.stderr, flush=True)
    send(request, id=time.time_ns())


def count_in_file(request):
    with open("counter", "a", encoding="ascii") as file:
        file.write("x")
    send(request, id=os.path.getsize("counter"))


def count(request):
    send(request, id=[request["dest"], next(COUNTER)])


def count_short_sleeps(request):
    end = time.monotonic() + 0.1
    sleeps = 0
    while time.monotonic() < end:
        time.sleep(1e-6)
        sleeps += 1
    print("state", json.dumps({"sleeps": sleeps}), file=sys.stderr, flush=True)
    count(request)


def repeat_id_once(request):
    """Generates a duplicate id in the first run, and never again."""
    with open("counter", "a", encoding="ascii") as file:
        file.write("x")
    send(request, id=max(os.path.getsize("counter"), 2))


def answer_with_error(request):
    """Starts a conversation with the other node, in which every message gets an error."""
    other = "n1" if request["dest"] == "n0" else "n0"
    body = {"type": "error", "code": 10, "msg_id": 1}
    print(json.dumps({"src": request["dest"], "dest": other, "body": body}), flush=True)


def pass_token(request):
    """Answers a client, and passes a token back and forth 1,500 times."""
    if request["src"].startswith("c"):
        number = next(COUNTER)
        send(request, id=[request["dest"], number])
        if number > 0:
            return
    hops = request["body"].get("hops", 0)
    if hops < 1500:
        other = "n1" if request["dest"] == "n0" else "n0"
        body = {"type": "token", "hops": hops + 1}
        print(json.dumps({"src": request["dest"], "dest": other, "body": body}), flush=True)


def log_briefly(request):
    """Logs a member that only the first state line has."""
    number = next(COUNTER)
    print("state", json.dumps({} if number else {"first": "yes"}), file=sys.stderr, flush=True)
    send(request, id=[request["dest"], number])


def loop(step):
    while True:
        step()


HANDLERS = {
    "threads": reply_from_threads,
    "waits": report_waits,
    "counter": count,
    "short-sleeps": count_short_sleeps,
    "large": lambda request: send(request, id=[[request["dest"], next(COUNTER)], "x" * 1_000_000]),
    "proxy": lambda request: print(json.dumps({**request, "dest": "lin-kv"}), flush=True),
    "file-on-n1": lambda request: (count_in_file if request["dest"] == "n1" else count)(request),
    "file": count_in_file,
    "fails-once": repeat_id_once,
    "errors": answer_with_error,
    "token": pass_token,
    "brief-state": log_briefly,
    "raise": lambda request: request["missing"],
    "segfault": lambda request: os.kill(os.getpid(), 11),
    "garbage": lambda request: print("debug output", flush=True),
    "stranger": lambda request: send(request, dest="n9"),
    "loop": lambda request: loop(lambda: None),
    "clock-loop": lambda request: loop(time.time),
    "flood": lambda request: loop(lambda: os.write(1, b"x" * 10_000)),
    "flood-log": lambda request: loop(lambda: os.write(2, b"x" * 10_000 + b"\n")),
}
COUNTER = iter(range(10**9))

for text in sys.stdin:
    message = json.loads(text)
    if message["body"]["type"] != "init":
        HANDLERS[MODE](message)
    elif MODE != "no-init":
        send(message)
