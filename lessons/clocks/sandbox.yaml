scenarios:
  - name: A message and its reply
    id: a-message-and-its-reply
    description: A's message carries timestamp 3, so B's Lamport clock jumps from 1 to 4.
    script: |
      topic clocks
      servers A B
      event A
      event B
      event A
      send A B
      settle
      send B A
  - name: Messages between three processes
    id: messages-between-three-processes
    description: Each message carries timestamps that advance the receiver's logical clocks.
    script: |
      topic clocks
      servers A B C
      event A
      send A B
      event C
      run 40 ms
      send B C
      run 40 ms
      broadcast C
  - name: Reply before question
    id: reply-before-question
    description: Ben's reply reaches Cleo before Ann's question does.
    script: |
      topic clocks
      servers Ann Ben Cleo
      label Ann-1 "question"
      label Ben-2 "reply"
      broadcast Ann
      deliver event Ann->Ben
      broadcast Ben
      deliver event Ben->Cleo
  - name: Causal delivery
    id: causal-delivery
    description: Cleo holds back Ben's reply until Ann's question has arrived.
    script: |
      topic clocks
      servers Ann Ben Cleo
      order causal
      label Ann-1 "question"
      label Ben-2 "reply"
      broadcast Ann
      deliver event Ann->Ben
      broadcast Ben
      deliver event Ben->Cleo
  - name: Clock skew
    id: clock-skew
    description: A's clock is 50 ms fast, and its message pulls B's hybrid clock ahead.
    script: |
      topic clocks
      servers A B
      given A clock=50
      event B
      send A B
      settle
      event B
      send B A
  - name: Inconsistent cut
    id: inconsistent-cut
    description: The cut includes a payment's receive event but not its send event.
    script: |
      topic clocks
      servers Bank Shop
      label Bank-1 "sends $10"
      label Shop-1 "receives $10"
      send Bank Shop
      settle
      snapshot Bank=0 Shop=1
actions:
  - verb: event
    label: Add a local event
  - verb: send
    label: Send a message
  - verb: broadcast
    label: Broadcast
  - verb: clock
    label: Set a clock
    menu: yes
settings:
  - name: order
    label: Broadcast delivery
    tooltip: When a process delivers a broadcast that it has received. This can be changed only before the first event.
    main: yes
    choices:
      - value: none
        label: On arrival
        description: Delivers each message at once, even before the message that caused it.
      - value: causal
        label: In causal order
        description: Holds a message back until all the messages that it depends on have been delivered.
  - name: drift
    label: Clock rate
    tooltip: How fast a process's physical clock runs. At 1, it keeps exact time, and at any other value, it drifts.
    main: yes
rules:
  - title: Local event
    code: clocks/stamps#lamport
    lines:
      - text: "lamport = lamport + 1"
        events: [clocks.event]
        values: "lamport = {lamport}"
        flaws: [wall-clock-order]
      - text: "vector[self] = vector[self] + 1"
        when: dial.order != causal
  - title: Send a message
    code: clocks/stamps#lamport
    lines:
      - text: "count the send as a local event"
      - text: "on a broadcast: vector[self] += 1"
        when: dial.order = causal
      - text: "attach the timestamps to the message"
        events: [clocks.sent, clocks.broadcast]
        values: "lamport = {lamport}"
  - title: Receive a message
    reason: Taking the maximum lets the receiver's clock reflect everything that the sender knew.
    code: clocks/stamps#vector
    lines:
      - text: "lamport = max(lamport, msg) + 1"
        events: [clocks.received]
        values: "msg = {sent}, lamport = {lamport}"
        flaws: [no-maximum, wall-clock-order]
      - text: "vector[i] = max(vector[i], msg[i])"
        flaws: [no-merge]
      - text: "vector[self] = vector[self] + 1"
        when: dial.order != causal
  - title: Hybrid clock, at every event
    code: clocks/stamps#hybrid
    lines:
      - text: "time = max(time, msg, physical clock)"
      - text: "if only the physical clock is ahead:"
      - text: "  counter = 0"
      - text: "else: counter = max for this time + 1"
  - title: Causal delivery
    code: clocks/happen#deliver-causally
    lines:
      - text: "if already received: ignore it"
        events: [clocks.repeated]
      - text: "if a cause is missing: hold it back"
        events: [clocks.held]
      - text: "else: deliver it, recheck the queue"
  - title: Check a cut
    code: clocks/cut#consistent-cut
    lines:
      - text: "if a message is received inside"
      - text: "  but sent outside: inconsistent"
        events: [clocks.cut_inconsistent]
      - text: "else: consistent"
        events: [clocks.cut_consistent]
milestones:
  - {event: clocks.event, label: "Event at {process}"}
  - {event: clocks.sent, label: "{sender} sends"}
  - {event: clocks.broadcast, label: "{sender} broadcasts", headline: "{sender} broadcasts a message."}
  - {event: clocks.received, label: "{process} receives"}
  - {event: clocks.held, label: "{process} holds back", headline: "{process} holds back the message from {sender}."}
  - {event: clocks.clock_set, label: Clock set}
  - {event: clocks.cut_consistent, label: Consistent cut}
  - {event: clocks.cut_inconsistent, label: Inconsistent cut}
