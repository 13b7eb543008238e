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
      note "A and B share no clock, but must order each cause before its effects. Each keeps a counter, called a **Lamport clock**." at A why "Physical clocks drift apart, so they can stamp a message as received before it was sent." auto
      event A
      event B
      event A
      send A B
      settle
      send B A
      run until messages = none
      expect lamport.B-2 = 4 and A.lamport = 6
      note "Each clock jumped past the timestamp that it received, so every cause has a lower timestamp than its effects." at A try "let B run ahead, then send" "event B" "event B" "event B" "send B A" "deliver event B->A" why "A receiver takes the larger of its own clock and the message's timestamp, and adds 1."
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
      note "Lamport timestamps cannot tell whether one event could have caused another. A **vector clock** can: it keeps one counter per process." at B why "One event happened before another if its vector is ahead in no entry, and behind in at least one." auto
      event A
      send A B
      event C
      run 40 ms
      send B C
      run 40 ms
      broadcast C
      run until messages = none
      expect order.A-2.C-1 = concurrent and vector.A-2 = 2 0 0 and vector.C-1 = 0 0 1
      note "Only the vectors show that A-2 [2 0 0] and C-1 [0 0 1] are **concurrent**: each is ahead in one entry." at event/A-2 why "Their Lamport timestamps, 2 and 1, suggest an order, but no chain of messages connects the two events."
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
      note "Ann, Ben, and Cleo share a group chat. Can timestamps ensure that everyone sees a question before its reply?" at Ben why "Each copy of a broadcast travels separately, so messages can reach different people in different orders." auto
      broadcast Ann
      deliver event Ann->Ben
      broadcast Ben
      deliver event Ben->Cleo
      run until messages = none
      expect order.Ben-2.Cleo-1 = before and late.Cleo-2 = yes
      note "Cleo saw the reply before the question. Timestamps record the causal order, but do not enforce it." at event/Cleo-1 why "A Lamport timestamp does not tell Cleo that an earlier message is missing. Causal delivery uses vectors for that."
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
      note "In a group chat, a reply can arrive before its question. With **causal delivery**, a message waits for its causes." at Cleo why "Each message carries a vector that counts the broadcasts its sender had seen, so a receiver can tell what is missing." auto
      broadcast Ann
      deliver event Ann->Ben
      broadcast Ben
      deliver event Ben->Cleo
      run until messages = none
      expect vector.Cleo-1 = 1 0 0 and vector.Cleo-2 = 1 1 0
      note "The reply reached Cleo first, but she delivered it after the question." at event/Cleo-2 try "lose Ann's next message to Cleo" "broadcast Ann" "drop event Ann->Cleo" "deliver event Ann->Ben" "broadcast Ben" "deliver event Ben->Cleo" why "The reply's vector, [1 1 0], counted a broadcast from Ann that Cleo had not yet delivered."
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
      note "A's physical clock is 50 ms fast. A **hybrid clock** adds a counter to physical time, so that causes still come first." at A why "With physical time alone, B could appear to receive A's message before A sent it." auto
      event B
      send A B
      settle
      event B
      send B A
      run until messages = none
      expect hybrid.B-2 > hybrid.A-1 and hybrid.A-2 > hybrid.B-4
      note "Hybrid timestamps follow causality, although the physical clocks are 50 ms apart." at event/A-2 try "move B's clock ahead" "clock B 200 ms" "event B" why "A's message pulled B's hybrid clock ahead. Until B's physical clock catches up, only the counter advances."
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
      note "To audit two accounts, we need a **cut**: a line that divides each process's events into past and future." at Bank why "No observer can read both processes at the same instant, so each is recorded at a different point." auto
      send Bank Shop
      settle
      snapshot Bank=0 Shop=1
      expect snapshot = inconsistent
      note "This cut is **inconsistent**: the shop has received $10 that the bank has not sent." at event/Shop-1 try "include only the send" "snapshot Bank=1 Shop=0" why "A consistent cut includes the send of every message whose receipt it includes."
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
      - {say: "The new rate makes the physical clock of {value} times as fast as real time.", label: Clock rate changes}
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
  - {event: clocks.cut_consistent, label: Consistent cut, at: [cut, time], say: "The cut is **consistent**: every message received inside it was also sent inside it.", why: "A consistent cut may leave a message in transit, because the system could really have been in that state."}
  - {event: clocks.cut_inconsistent, label: Inconsistent cut, at: [cut, time]}
  - {event: dial.turned, at: ["{server}", time]}
  - {event: flaw.switched, at: ["{server}", time]}
  - {event: network.healed, at: ["{server}", time]}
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
    at: ["event/{process}-{number}", "{process}"]
  - id: waiting
    after: clocks.held
    per: process
    if: flaws = none
    tone: trouble
    label: "{process} holds back"
    say: "{process} holds back {sender}'s message, because one of its causes has not been delivered."
    why: Its vector timestamp counts a broadcast that {process} has not delivered yet.
  - id: late
    after: clocks.received
    if: late.{process}-{number} = yes and flaws = none
    tone: trouble
    label: Out of order
    say: "{sender}'s message reaches {process} after a message that depends on it."
    why: "Without causal delivery, a process handles messages in whatever order they arrive."
    at: ["event/{process}-{number}", "{process}"]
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
    at: ["event/{process}-{number}", "{process}"]
  - id: hybrid-receive
    after: clocks.received
    if: not same(*.clock) and flaws = none
    label: "{process} receives"
    say: "{process}'s hybrid clock moves past the timestamp from {sender}."
    why: "It takes the latest of three times: its own, the message's, and its physical clock's."
    at: ["event/{process}-{number}", "{process}"]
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
    say: "A local event advances {process}'s hybrid clock: to its physical time if that is ahead, or else by one count."
    why: "A hybrid clock stays close to physical time, but never runs backward."
    at: ["event/{process}-{number}", "{process}"]
  - id: concurrent
    after: clocks.event
    if: event.number = 1 and dial.order = none and count(lamport.* > 0) >= 2 and flaws = none
    label: Concurrent event
    say: "No message connects {process}'s first event to any other event so far, so they are **concurrent**."
    why: "Neither could have influenced the other, whatever their Lamport timestamps are."
    at: ["event/{process}-{number}", "{process}"]
  - id: physical-receive
    after: clocks.received
    if: flaws contains wall-clock-order
    label: "{process} receives"
    say: "{process} ignores the message's timestamp, {sent}, and stamps the event with its own physical time, {lamport}."
    why: If the receiver's clock is behind the sender's, a message can seem to arrive before it was sent.
    at: ["event/{process}-{number}", "{process}"]
  - id: receive
    after: clocks.received
    if: flaws = none
    label: "{process} receives"
    say: "{process} receives timestamp {sent}, so its clock moves past that, to {lamport}."
    why: A Lamport clock takes the larger of its own value and the message's, and adds 1.
    at: "event/{process}-{number}"
  - id: tick
    after: clocks.event
    times: 1
    if: not flaws contains wall-clock-order and dial.order = none and same(*.clock)
    label: Event at {process}
    say: "{process}'s Lamport clock counts events, not seconds."
    why: A process adds 1 to its clock at every event, including each send.
    at: ["event/{process}-{number}", "{process}"]
answers:
  - after: network.partitioned
    if: partition != none
    say: Messages cannot cross the partition, so new events on different sides are **concurrent**.
    why: Only a chain of messages can order events at different processes.
    at: [partition/0, partition/1, time]
  - after: network.healed
    if: partition = none and cuts = none
    say: The network is whole again, so a new message can order events at any two running processes.
    why: Messages that were lost are not resent, so events that were concurrent stay concurrent.
    at: [time]
  - after: server.crashed
    say: "{server} crashes, so any message that arrives before it restarts is lost."
    why: A lost message has a send event but no receive event, so it orders nothing.
  - after: server.restarted
    say: "{server} is running again, but the messages that it missed are not resent."
    why: Its logical clocks learn about other processes only from the messages that it receives.
  - after: flaw.switched
    if: flaws contains no-maximum and event.flaw contains Lamport
    say: "New flaw: {flaw}. It matters when a message carries a higher timestamp than its receiver's."
    why: A flaw can go unnoticed until the code that it breaks has to make a decision.
  - after: flaw.switched
    if: flaws contains no-merge and event.flaw contains vectors
    say: "New flaw: {flaw}. It matters when a message arrives."
    why: A flaw can go unnoticed until the code that it breaks has to make a decision.
  - after: flaw.switched
    if: flaws contains wall-clock-order and event.flaw contains clock
    say: "New flaw: {flaw}. It matters when a sender's clock is ahead of its receiver's."
    why: A flaw can go unnoticed until the code that it breaks has to make a decision.
