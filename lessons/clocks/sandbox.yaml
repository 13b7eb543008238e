scenarios:
  - name: A message and its reply
    id: a-message-and-its-reply
    description: A and B share no clock, but must order each cause before its effects. Each stamps its events and messages with a counter, called a Lamport clock.
    actions: [event, send]
    settings: [servers]
    panels: [events, lamport]
    rules: [Local event, Send a message, Receive a message]
    script: |
      topic clocks
      servers A B
      note "A and B share no clock, but must order each cause before its effects. Each stamps its events and messages with a counter, called a Lamport clock." auto
      event A
      event B
      event A
      send A B
      settle
      send B A
      run until messages = none
      expect lamport.B-2 = 4 and A.lamport = 6
      note "Each clock advanced past the timestamp it received, so causes come first."  # TRY Add three local events at B, and then send a message from B to A.
  - name: Messages between three processes
    id: messages-between-three-processes
    description: Each event has a Lamport timestamp and a vector timestamp. Two events are concurrent if each vector is ahead in some entry.
    actions: [event, send, broadcast]
    settings: [servers]
    panels: [events, lamport, vector]
    rules: [Local event, Send a message, Receive a message]
    script: |
      topic clocks
      servers A B C
      note "Each event has a Lamport timestamp and a vector timestamp. Two events are concurrent if each vector is ahead in some entry." auto
      event A
      send A B
      event C
      run 40 ms
      send B C
      run 40 ms
      broadcast C
      run until messages = none
      expect order.A-2.C-1 = concurrent and vector.A-2 = 2 0 0 and vector.C-1 = 0 0 1
      note "Only the vectors show that A-2 [2 0 0] and C-1 [0 0 1] are concurrent."  # TRY Point at C-1 to see which events are concurrent with it.
  - name: Reply before question
    id: reply-before-question
    description: Ben's reply reaches Cleo before Ann's question does.
    actions: [broadcast, delay]
    settings: [order]
    panels: [events, lamport]
    rules: [Send a message, Receive a message]
    script: |
      topic clocks
      servers Ann Ben Cleo
      label Ann-1 "question"
      label Ben-2 "reply"
      note "Ben's reply reaches Cleo before Ann's question does." auto
      broadcast Ann
      deliver event Ann->Ben
      broadcast Ben
      deliver event Ben->Cleo
      run until messages = none
      expect order.Ben-2.Cleo-1 = before and late.Cleo-2 = yes
      note "Cleo saw the reply before the question. Timestamps alone do not prevent it."  # TRY Open the scenario “Causal delivery” to see how Cleo can wait for the question.
  - name: Causal delivery
    id: causal-delivery
    description: Cleo holds back Ben's reply until Ann's question has arrived.
    actions: [broadcast, drop]
    settings: [order]
    panels: [events, vector]
    rules: [Send a message, Receive a message, Causal delivery]
    script: |
      topic clocks
      servers Ann Ben Cleo
      order causal
      label Ann-1 "question"
      label Ben-2 "reply"
      note "Cleo holds back Ben's reply until Ann's question has arrived." auto
      broadcast Ann
      deliver event Ann->Ben
      broadcast Ben
      deliver event Ben->Cleo
      run until messages = none
      expect vector.Cleo-1 = 1 0 0 and vector.Cleo-2 = 1 1 0
      note "The reply reached Cleo first, but she delivered it after the question."  # TRY Step back to “Cleo holds back”, and drop Ann's message to Cleo.
  - name: Clock skew
    id: clock-skew
    description: A hybrid clock combines physical time with a counter. A's clock is 50 ms fast, and its message pulls B's hybrid clock ahead.
    actions: [event, send, clock]
    settings: [drift]
    panels: [events, hybrid, physical]
    rules: ["Hybrid clock, at every event"]
    script: |
      topic clocks
      servers A B
      given A clock=50
      note "A hybrid clock combines physical time with a counter. A's clock is 50 ms fast, and its message pulls B's hybrid clock ahead." auto
      event B
      send A B
      settle
      event B
      send B A
      run until messages = none
      expect hybrid.B-2 > hybrid.A-1 and hybrid.A-2 > hybrid.B-4
      note "Hybrid timestamps follow causality, although the clocks are 50 ms apart."  # TRY Set B's clock to 200 ms and add an event there. The counter returns to 0.
  - name: Inconsistent cut
    id: inconsistent-cut
    description: A cut divides each process's events into past and future. This one includes a payment's receive event but not its send event.
    actions: [{label: Include both events, do: snapshot Bank=1 Shop=1}, {label: Include only the send, do: snapshot Bank=1 Shop=0}, send]
    settings: [servers]
    panels: [events, lamport]
    rules: [Send a message, Receive a message, Check a cut]
    script: |
      topic clocks
      servers Bank Shop
      label Bank-1 "sends $10"
      label Shop-1 "receives $10"
      note "A cut divides each process's events into past and future. This one includes a payment's receive event but not its send event." auto
      send Bank Shop
      settle
      snapshot Bank=0 Shop=1
      expect snapshot = inconsistent
      note "In this cut, the shop has received $10 that the bank has not sent."  # TRY Include only the send. Can a consistent cut leave a message in transit?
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
    changes:
      - {say: "{server}'s physical clock now runs at {value} times real time."}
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
    reason: A message carries the sender's logical time, so that the receiver can order it after its causes.
    code: clocks/stamps#lamport
    lines:
      - text: "count the send as a local event"
        when: dial.order != causal
      - text: "attach the timestamps to the message"
        when: dial.order != causal
        events: [clocks.sent, clocks.broadcast]
        values: "lamport = {lamport}"
      - text: "on a broadcast: vector[self] += 1"
        when: dial.order = causal
      - text: "attach the vector to the message"
        when: dial.order = causal
        events: [clocks.sent, clocks.broadcast]
  - title: Receive a message
    reason: Taking the maximum lets the receiver's clock reflect everything that the sender knew.
    code: clocks/stamps#vector
    lines:
      - text: "lamport = max(lamport, msg) + 1"
        events: [clocks.received]
        values: "msg = {sent}, lamport = {lamport}"
        flaws: [no-maximum, wall-clock-order]
        when: dial.order != causal or flaws contains no-maximum or flaws contains wall-clock-order
      - text: "vector[i] = max(vector[i], msg[i])"
        flaws: [no-merge]
        when: dial.order != causal
      - text: "on a broadcast: take each entry's max"
        events: [clocks.received]
        flaws: [no-merge]
        when: dial.order = causal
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
events:
  - {event: clocks.event, label: "Event at {process}"}
  - {event: clocks.sent, label: "{sender} sends"}
  - {event: clocks.broadcast, label: "{sender} broadcasts", title: "{sender} broadcasts a message."}
  - {event: clocks.received, tell: never, label: "{process} receives"}
  - {event: clocks.held, tell: never, label: "{process} holds back", title: "{process} holds back the message from {sender}."}
  - {event: clocks.clock_set, label: Clock set}
  - {event: clocks.cut_consistent, label: Consistent cut}
  - {event: clocks.cut_inconsistent, label: Inconsistent cut}
servers-label: Processes
situations:
  - id: released
    after: clocks.received
    per: process
    follows: waiting
    if: "{process}.held = none"
    tone: recovery
    label: Message released
    say: "{process} now delivers everything that was held back."
    why: The missing message has arrived, so the messages can be delivered in causal order.
  - id: waiting
    after: clocks.held
    per: process
    if: flaws = none
    tone: trouble
    label: "{process} holds back"
    say: "{process} holds back {sender}'s message, which arrived too early."
    why: Its vector timestamp counts a broadcast that {process} has not delivered yet.
  - id: late
    after: clocks.received
    if: late.{process}-{number} = yes and flaws = none
    tone: trouble
    label: Out of order
    say: "{sender}'s message reaches {process} out of causal order."
    why: "{process} has already received a message that depends on it."
  - id: causal-send
    after: clocks.broadcast
    if: dial.order = causal and flaws = none
    label: "{sender} broadcasts"
    say: "{sender} broadcasts a message with a vector timestamp."
    why: The vector counts the broadcasts that {sender} has sent or delivered.
  - id: causal-receive
    after: clocks.received
    if: dial.order = causal and flaws = none
    label: "{process} delivers"
    say: "{process} delivers {sender}'s message."
    why: A broadcast waits only if one of its causes has not been delivered.
  - id: hybrid-receive
    after: clocks.received
    if: not same(*.clock) and flaws = none
    label: "{process} receives"
    say: "{process}'s hybrid clock moves past the timestamp from {sender}."
    why: "It takes the latest of three times: its own, the message's, and its physical clock's."
  - id: hybrid-send
    after: [clocks.sent, clocks.broadcast]
    times: 1
    if: not same(*.clock) and flaws = none
    label: "{sender} sends"
    say: "{sender} sends a message with its hybrid timestamp."
    why: The physical clocks disagree, so they cannot be trusted to order events.
  - id: hybrid-event
    after: clocks.event
    if: not same(*.clock) and flaws = none
    label: Event at {process}
    say: A local event advances {process}'s hybrid clock.
    why: It follows the physical clock if that is ahead. Otherwise, only its counter increases.
  - id: concurrent
    after: clocks.event
    if: event.number = 1 and dial.order = none and count(lamport.* > 0) >= 2 and flaws = none
    label: Concurrent event
    say: "{process}'s first event is concurrent with every other event so far."
    why: No message connects them, so their Lamport timestamps do not show which came first.
  - id: receive
    after: clocks.received
    if: flaws = none
    label: "{process} receives"
    say: "{process} receives timestamp {sent} and advances to {lamport}."
    why: A Lamport clock takes the larger of its own value and the message's, and adds 1.
  - id: tick
    after: clocks.event
    times: 1
    if: not flaws contains wall-clock-order and dial.order = none and same(*.clock)
    label: Event at {process}
    say: "{process}'s Lamport clock counts events, not seconds."
    why: A process adds 1 to its clock at every event, including each send.
