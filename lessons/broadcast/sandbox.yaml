# How the sandbox presents broadcast protocols. See resources/manual/writing-lessons.md for the format.
scenarios:
  - name: Sequencer
    id: sequencer
    description: B and C broadcast concurrently. Each holds back even its own message until the sequencer, A, has numbered it.
    script: |
      topic broadcast
      servers A B C
      protocol sequencer
      broadcast B
      broadcast C
  - name: The sender crashes
    id: the-sender-crashes
    description: A crashes after sending its message only to B. B relays the message, so C still delivers it.
    script: |
      topic broadcast
      servers A B C
      protocol relay
      broadcast A
      drop data A->C
      crash A
  - name: Causal order without total order
    id: causal-order-without-total-order
    description: A's m3 and B's m2 both follow m1, as in Kleppmann's notes. They are concurrent, so A and B deliver them in different orders. C holds them back until m1 arrives.
    script: |
      topic broadcast
      servers A B C
      protocol causal
      reorder on
      broadcast A
      delay data A->C 60 ms
      deliver data A->B
      delay data B->C 60 ms
      broadcast B
      broadcast A
  - name: Total order with Lamport timestamps
    id: total-order-with-lamport-timestamps
    description: Both messages have time 1, so node IDs break the tie. Each node waits to hear from both of the others. Crash B to see delivery stop.
    script: |
      topic broadcast
      servers A B C
      protocol lamport
      broadcast A
      broadcast C
  - name: Total order with ISIS
    id: total-order-with-isis
    description: Every node proposes a priority for each message, and the sender picks the highest. Watch the queues change order.
    script: |
      topic broadcast
      servers A B C
      protocol isis
      given B clock=4
      given C clock=2
      broadcast A
      broadcast C
      deliver data C->B
  - name: No relaying
    id: no-relaying
    description: With this flaw, B does not forward the message. A crashes before reaching C, so the surviving nodes disagree.
    script: |
      topic broadcast
      servers A B C
      protocol relay
      flaw no-relay
      broadcast A
      drop data A->C
      crash A
  - name: Senders deliver immediately
    id: senders-deliver-immediately
    description: With this flaw, B and C each deliver their own message first, without waiting for the sequencer.
    script: |
      topic broadcast
      servers A B C
      protocol sequencer
      flaw self-delivery
      broadcast B
      broadcast C
      deliver data B->A
  - name: No tie-breaker
    id: no-tie-breaker
    description: With this flaw, two messages with Lamport time 1 stay in order of arrival, which differs between A and C.
    script: |
      topic broadcast
      servers A B C
      protocol lamport
      flaw no-tie-break
      broadcast A
      broadcast C
  - name: An acknowledgment overtakes a message
    id: an-acknowledgment-overtakes-a-message
    description: Without FIFO links, C gets A's acknowledgment before m1. C concludes that nothing older is coming and delivers m2 first.
    script: |
      topic broadcast
      servers A B C
      protocol lamport
      flaw reordering
      broadcast A
      delay data A->C 80 ms
      broadcast B
  - name: Skipping a tentative message
    id: skipping-a-tentative-message
    description: With this flaw, an ISIS node delivers a message as soon as its priority is final. A and C each deliver their own message first.
    script: |
      topic broadcast
      servers A B C
      protocol isis
      flaw skip-tentative
      broadcast A
      broadcast C
      deliver data A->B
      deliver data C->B
      deliver data A->C
      deliver data C->A
      deliver propose B->A
      deliver propose B->C
hold-back: yes
actions:
  - verb: broadcast
    label: Broadcast a message
    prefix: From
  - verb: crash-midway
    label: Crash while sending
settings:
  - name: protocol
    label: Protocol
    tooltip: How nodes spread each message and decide when to deliver it.
    main: yes
    choices:
      - {value: relay, label: Reliable broadcast, description: Nodes relay and deliver each message when it first arrives.}
      - {value: fifo, label: FIFO broadcast, description: A message waits for its sender's earlier messages.}
      - {value: causal, label: Causal broadcast, description: A message waits for everything that its sender had broadcast or delivered.}
      - {value: sequencer, label: Total order (sequencer), description: One node numbers all the messages.}
      - {value: lamport, label: Total order (Lamport), description: Nodes deliver messages in order of their Lamport timestamps.}
      - {value: isis, label: Total order (ISIS), description: The sender collects a proposed priority from every node and picks the highest.}
  - name: acks
    label: Send acknowledgments
    tooltip: Nodes acknowledge every message to all the others. Without acknowledgments, a node with nothing to broadcast blocks delivery.
    main: yes
    when: dial.protocol = lamport
  - name: send-to
    label: Send messages to
    tooltip: Where a sender sends a new message.
    main: yes
    when: dial.protocol = sequencer
    choices:
      - {value: all, label: All nodes, description: The sequencer announces only the message's number.}
      - {value: sequencer, label: The sequencer, description: The sequencer forwards the message along with its number.}
flaws:
  - name: no-relay
    when: dial.protocol = relay or dial.protocol = fifo or dial.protocol = causal
  - name: self-delivery
    when: dial.protocol = sequencer or dial.protocol = lamport or dial.protocol = isis
  - name: no-tie-break
    when: dial.protocol = lamport or dial.protocol = isis
  - name: reordering
    when: dial.protocol = lamport
  - name: skip-tentative
    when: dial.protocol = isis
rules:
  - title: "Reliable: broadcast m"
    code: broadcast/relay#relay
    when: dial.protocol = relay or dial.protocol = fifo or dial.protocol = causal
    lines:
      - text: "send m to every other node"
        events: [broadcast.sent]
        values: "{message}"
      - text: "queue m"
  - title: "Reliable: m arrives"
    code: broadcast/relay#relay
    when: dial.protocol = relay or dial.protocol = fifo or dial.protocol = causal
    lines:
      - text: "if m was seen before: discard it"
        events: [broadcast.duplicate]
        values: "{message}"
      - text: "else: queue m"
      - text: "  relay m to every other node"
        events: [broadcast.relayed, broadcast.not_relayed]
        values: "{message}"
        flaws: [no-relay]
  - title: "Reliable: delivery"
    code: broadcast/relay#deliver
    when: dial.protocol = relay
    lines:
      - text: "deliver m as soon as it is queued"
        events: [broadcast.delivered]
        values: "{message}"
  - title: "FIFO: delivery"
    code: broadcast/relay#deliver
    when: dial.protocol = fifo
    lines:
      - text: "m.seq = sender's earlier broadcasts"
      - text: "wait for delivered[sender] = m.seq"
        events: [broadcast.held]
        values: "{message} needs {earlier}"
      - text: "deliver m; delivered[sender] += 1"
        events: [broadcast.delivered]
        values: "{message}"
  - title: "Causal: delivery"
    code: broadcast/relay#deliver
    when: dial.protocol = causal
    lines:
      - text: "m.deps = sender's delivered vector"
      - text: "wait for delivered >= m.deps"
        events: [broadcast.held]
        values: "{message} needs {earlier}"
      - text: "deliver m; delivered[sender] += 1"
        events: [broadcast.delivered]
        values: "{message}"
  - title: "Sequencer: broadcast m"
    code: broadcast/sequencer#submit
    when: dial.protocol = sequencer
    lines:
      - text: "send m to all, or via the sequencer"
        events: [broadcast.sent]
        values: "{message}"
      - text: "hold back the sender's own copy"
        flaws: [self-delivery]
  - title: "Sequencer: numbering"
    code: broadcast/sequencer#number
    when: dial.protocol = sequencer
    lines:
      - text: "when the sequencer gets m:"
      - text: "  n += 1; send order(m, n) to all"
        events: [broadcast.numbered]
        values: "{message} gets #{number}"
  - title: "Sequencer: delivery"
    code: broadcast/sequencer#deliver
    when: dial.protocol = sequencer
    lines:
      - text: "on m: queue it"
        events: [broadcast.received]
        values: "{message}"
      - text: "on order(m, n): m.number = n"
        events: [broadcast.number_learned]
        values: "{message} is #{number}"
      - text: "wait for m with m.number = next"
        events: [broadcast.held]
      - text: "deliver m; next += 1"
        events: [broadcast.delivered]
        values: "{message}"
  - title: "Lamport: broadcast m"
    code: broadcast/lamport#broadcast
    when: dial.protocol = lamport
    lines:
      - text: "clock += 1; send (m, clock) to all"
        events: [broadcast.sent]
        values: "{message} at {timestamp}"
      - text: "hold back the sender's own copy"
        flaws: [self-delivery]
  - title: "Lamport: timestamp t arrives"
    code: broadcast/lamport#receive
    when: dial.protocol = lamport
    lines:
      - text: "links keep messages in FIFO order"
        events: [broadcast.overtaken]
        flaws: [reordering]
      - text: "clock = max(clock, t) + 1"
        events: [broadcast.received, broadcast.ack_received]
      - text: "heard[sender] = t"
        events: [broadcast.received, broadcast.ack_received]
        values: "from {from}"
      - text: "if it is a broadcast: queue it by t"
        events: [broadcast.received]
        values: "{message} at {timestamp}"
      - text: "  break ties by node ID"
        events: [broadcast.tied]
        flaws: [no-tie-break]
      - text: "  if acks are on: ack(clock) to all"
        events: [broadcast.acknowledged]
        values: "clock = {time}"
  - title: "Lamport: delivery"
    code: broadcast/lamport#deliver
    when: dial.protocol = lamport
    lines:
      - text: "m = the head of the queue"
      - text: "wait for heard[p] >= m.time"
        events: [broadcast.held]
        values: "waiting for {other}"
      - text: "    for every other node p"
      - text: "deliver m"
        events: [broadcast.delivered]
        values: "{message}"
  - title: "ISIS: propose"
    code: broadcast/isis#propose
    when: dial.protocol = isis
    lines:
      - text: "the sender sends m to all"
        events: [broadcast.sent]
        values: "{message}"
      - text: "each node, including the sender:"
      - text: "  highest += 1; propose it to sender"
        events: [broadcast.proposed]
        values: "{priority} for {message}"
      - text: "  hold back m as tentative"
        flaws: [self-delivery]
  - title: "ISIS: agree"
    code: broadcast/isis#agree
    when: dial.protocol = isis
    lines:
      - text: "the sender collects all proposals"
        events: [broadcast.proposal_received]
        values: "{count} of {needed}"
      - text: "send final(m, max proposal) to all"
        events: [broadcast.agreed]
        values: "{priority} for {message}"
  - title: "ISIS: final(m, p) arrives"
    code: broadcast/isis#finalize
    when: dial.protocol = isis
    lines:
      - text: "highest = max(highest, p)"
        events: [broadcast.finalized]
      - text: "mark m final; sort queue by priority"
        events: [broadcast.finalized]
        values: "{message} at {priority}"
      - text: "  break ties by node ID"
        events: [broadcast.tied]
        flaws: [no-tie-break]
  - title: "ISIS: delivery"
    code: broadcast/isis#deliver
    when: dial.protocol = isis
    lines:
      - text: "wait until the queue's head is final"
        events: [broadcast.held]
        values: "{head} is tentative"
        flaws: [skip-tentative]
      - text: "deliver the message"
        events: [broadcast.delivered]
        values: "{message}"
milestones:
  - {event: broadcast.sent, label: ["{node} sends {message}", Broadcast]}
  - {event: broadcast.agreed, label: "Priority {priority}", headline: "{message} gets the final priority {priority}."}
  - {event: broadcast.delivered, label: ["{node} delivers {message}", Delivery], headline: "{node} delivers {message}."}
sentences:
  - {events: broadcast.delivered, if: "delivered-by.{message} contains {node}"}
