# How the sandbox presents Chandy-Lamport snapshots. See app/session/sandbox/README.md for the format.
scenarios:
  - name: Money in transit
    id: money-in-transit
    description: Three bank branches must count their $300 while $20 is moving between them. Each records its balance, and then sends the others a marker message.
    chart: in-transit
    actions: [snapshot, transfer, drop]
    settings: [servers]
    panels: [cluster]
    rules: [Process records its state, Marker-sending rule, Marker-receiving rule (channel c), Transfer arrives on channel c, Termination]
    script: |
      topic snapshot
      servers A B C
      note "Three bank branches must count their $300 while money moves between them, without a shared clock." at A why "In the Chandy-Lamport algorithm, each branch records its balance, and then sends a marker on every outgoing channel." auto
      transfer B A 20
      snapshot A
      run until snapshot = complete
      expect recorded-total = 300 and recorded-transit = 20
      note "The recorded balances total $280, and the $20 in transit makes $300. This is a **consistent snapshot**." at A try "repeat and lose a marker" "snapshot A" "drop marker A->B" why "On each channel, the marker separates the transfers sent before the snapshot from those sent after it."
  - name: A busy bank
    id: a-busy-bank
    description: Four branches keep sending money during the snapshot.
    chart: in-transit
    actions: [snapshot, transfer]
    settings: [servers, transfer-every, topology]
    panels: [cluster, ledger]
    rules: [Process records its state, Marker-sending rule, Marker-receiving rule (channel c), Transfer arrives on channel c, Termination]
    script: |
      topic snapshot
      servers A B C D
      transfer-every 6 ms
      note "Four branches share $400 and never stop sending money. Can a **snapshot** count it all without pausing them?" at B why "Markers travel along with the transfers, and tell each branch which of them belong in the snapshot." auto
      run 20 ms
      snapshot A
      run until snapshot = complete
      expect recorded-total = 400
      note "The snapshot found all $400, although the transfers never stopped." at ledger try "start a snapshot at C" "snapshot C" why "Every dollar is in exactly one recorded balance or one recorded channel."
  - name: Two initiators on a ring
    id: two-initiators-on-a-ring
    description: A and C start the same snapshot. Each process still records once, and each channel carries one marker.
    actions: [snapshot, transfer]
    settings: [topology]
    panels: [cluster, ledger]
    rules: [Process records its state, Marker-sending rule, Marker-receiving rule (channel c), Transfer arrives on channel c, Termination]
    script: |
      topic snapshot
      servers A B C D
      topology ring
      transfer B C 30
      transfer D A 10
      note "Any process can start a snapshot, without asking the others. What if two of them start at once?" at A why "A process records its balance only once, either on its own initiative or when its first marker arrives." auto
      snapshot A
      snapshot C
      run until snapshot = complete
      expect recorded-total = 400 and markers = 4
      note "Two initiators produced one snapshot of $400, using only four markers." at ledger try "start at A alone" "snapshot A" why "Each process records once and sends one marker per outgoing channel, whoever started the snapshot."
  - name: A single token
    id: a-single-token
    description: In Example 2.1 of Chandy and Lamport's paper, two processes pass one token, shown here as $1. The snapshot finds it exactly once.
    actions: [snapshot, {label: Pass the token to p, do: transfer q p 1}]
    settings: [latency]
    panels: [cluster, ledger]
    rules: [Process records its state, Marker-sending rule, Marker-receiving rule (channel c), Transfer arrives on channel c, Termination]
    script: |
      topic snapshot
      servers p q
      given p balance=1
      given q balance=0
      note "Two processes pass a single token, shown as $1. A snapshot must find it exactly once, wherever it is." at p why "This is Example 2.1 of Chandy and Lamport's paper." auto
      transfer p q 1
      snapshot q
      run until snapshot = complete
      expect recorded-total = 1 and recorded-transit = 1
      note "Neither recorded balance has the token. The snapshot finds it in the **channel**." at channel/p-q try "record q before it sends" "snapshot q" "transfer q p 1" why "The token reached q after q had recorded its balance, but before p's marker."
  - name: A state that never occurred
    id: a-state-that-never-occurred
    description: As in Figures 7 and 8 of Chandy and Lamport's paper, p sends first, but the snapshot shows only q's message as sent.
    chart: in-transit
    actions: [snapshot, transfer]
    settings: [latency]
    panels: [cluster, global-states]
    rules: [Process records its state, Marker-sending rule, Marker-receiving rule (channel c), Transfer arrives on channel c, Termination]
    script: |
      topic snapshot
      servers p q
      note "Processes record their balances at different times. Must a snapshot show a state that the system was really in?" at p why "This example follows Figures 7 and 8 of Chandy and Lamport's paper." auto
      snapshot p
      transfer p q 10
      transfer q p 20
      deliver transfer q->p
      run until snapshot = complete
      expect recorded-total = 200 and occurred = no and consistent = yes
      note "The recorded state never occurred, but it could have if q had sent first." at q try "repeat with no money moving" "snapshot p" why "The two sends are concurrent, so no process can tell the real order from the recorded one."
  - name: Channels are not recorded
    id: channels-are-not-recorded
    description: With this flaw, processes record only their balances. The snapshot misses the $20 in transit.
    chart: in-transit
    actions: [{label: Fix the flaw, do: flaw no-channel-state off}, snapshot, transfer]
    settings: [servers]
    panels: [cluster, ledger]
    rules: [Process records its state, Marker-sending rule, Marker-receiving rule (channel c), Transfer arrives on channel c, Termination]
    script: |
      topic snapshot
      servers A B C
      flaw no-channel-state
      note "The bank has $300. With this flaw, a snapshot records only the balances, and ignores the channels between them." at A why "Money in transit has left one balance and has not yet reached the other." auto
      transfer B A 20
      snapshot A
      run until snapshot = complete
      expect recorded-total = 280
      note "The snapshot shows only $280, because it missed the $20 in transit." at ledger try "fix the flaw and repeat" "flaw no-channel-state off" "transfer B A 20" "snapshot A" why "A global state includes the messages in every channel, as well as the state of every process."
  - name: A transfer overtakes a marker
    id: a-transfer-overtakes-a-marker
    description: Without FIFO channels, B receives $30 that A sent after its marker. Both recorded balances include that money.
    actions: [snapshot, transfer, deliver]
    settings: [latency]
    panels: [cluster, ledger]
    rules: [Process records its state, Marker-sending rule, Marker-receiving rule (channel c), Transfer arrives on channel c, Termination, Channels]
    script: |
      topic snapshot
      servers A B
      flaw reordering
      note "Markers work only on **FIFO** (first in, first out) channels. With this flaw, a transfer can overtake a marker." at channel/A-B why "A receiver assumes that whatever arrives before the marker was sent before the sender recorded its balance." auto
      snapshot A
      delay marker A->B 30 ms
      transfer A B 30
      run until snapshot = complete
      expect recorded-total = 230
      note "The snapshot shows $230 instead of $200, because it counted $30 twice." at ledger try "fix the flaw and repeat" "flaw reordering off" "snapshot A" "transfer A B 30" why "A recorded its balance before sending the $30, and B recorded its own after receiving it."
  - name: Markers are sent late
    id: markers-are-sent-late
    description: With this flaw, A sends $25 after it records its balance but before its markers. The snapshot counts the money twice.
    actions: [snapshot, transfer, send-markers]
    settings: [servers]
    panels: [cluster, ledger]
    rules: [Process records its state, Marker-sending rule, Marker-receiving rule (channel c), Transfer arrives on channel c, Termination]
    script: |
      topic snapshot
      servers A B C
      flaw late-marker
      note "A process must send its markers right after it records its balance. With this flaw, it sends them later." at A why "A transfer sent in between travels ahead of the marker, so it looks like part of the past." auto
      snapshot A
      transfer A B 25
      run until snapshot = complete
      expect recorded-total = 325
      note "The snapshot shows $325 instead of $300, because it counted $25 twice." at ledger try "fix the flaw and repeat" "flaw late-marker off" "transfer A B 25" "snapshot A" why "A recorded its balance before sending the $25, and B recorded its own after receiving it."
actions:
  - verb: snapshot
    label: Start a snapshot
    prefix: At
  - verb: transfer
    label: Transfer money
    prefix: From
  - verb: random-transfer
    label: Random transfer
settings:
  - name: topology
    label: Default channels
    tooltip: Which processes are connected, unless you choose their channels in Set up. Each channel carries messages in one direction.
    main: yes
    choices:
      - {value: complete, label: Fully connected, description: Each process has a channel to every other process.}
      - {value: ring, label: One-way ring, description: Each process has a channel only to the next process.}
    no-effect:
      - when: hand-built = yes
        reason: No effect, because every channel was chosen in Set up.
  - name: transfer-every
    label: Transfer interval
    tooltip: How often a random process sends up to $30 to a neighbor.
    changes:
      - {to: never, say: The random transfers stop.}
      - {say: "A random transfer is now sent every {value}."}
    main: yes
rules:
  - title: Process records its state
    code: snapshot/protocol#record
    lines:
      - text: "to initiate, or on the first marker:"
      - text: "  record the balance"
        events: [snapshot.state_recorded]
        values: "records ${balance}"
      - text: "  start recording incoming channels"
        flaws: [no-channel-state]
  - title: Marker-sending rule
    code: snapshot/protocol#send-markers
    lines:
      - text: "after recording the state,"
      - text: "    before sending anything else:"
        events: [snapshot.markers_delayed]
        flaws: [late-marker]
      - text: "  send a marker per outgoing channel"
        events: [snapshot.markers_sent]
  - title: Marker-receiving rule (channel c)
    code: snapshot/protocol#receive-marker
    lines:
      - text: "if the state is not yet recorded:"
      - text: "  record it; c's state is empty"
      - text: stop recording c
        events: [snapshot.channel_recorded]
        values: from {from}
      - text: "if all markers have arrived: done"
        events: [snapshot.process_done]
        values: finished
  - title: Transfer arrives on channel c
    code: snapshot/protocol#receive-transfer
    lines:
      - text: add the amount to the balance
        events: [snapshot.transfer_received]
        values: "adds ${amount}"
      - text: "if c is being recorded:"
      - text: "  append the transfer to c's state"
        events: [snapshot.transfer_recorded, snapshot.transfer_missed]
        values: "records ${amount}"
        flaws: [no-channel-state]
  - title: Process sends a transfer
    code: snapshot/protocol#transfer
    lines:
      - text: deduct the amount and send it
        events: [snapshot.transfer_sent]
        values: "${amount} to {to}"
  - title: Channels
    code: snapshot/observer#fifo
    lines:
      - text: deliver messages in the order sent
        flaws: [reordering]
      - text: "a channel that is not FIFO may not"
        events: [snapshot.overtaken]
  - title: Termination
    code: snapshot/observer#complete
    lines:
      - text: "when every process is done:"
      - text: "  add up recorded balances, channels"
        events: [snapshot.complete]
        values: "total ${total}"
events:
  - event: snapshot.state_recorded
    label: "{process} records ${balance}"
    title: "{process} records its balance, ${balance}."
    if: "{process}.status != unrecorded"
    say: "{all} each record their balance."
  - {event: snapshot.transfer_recorded, label: "${amount} in transit"}
  - {event: snapshot.transfer_missed, label: "${amount} missed"}
  - {event: snapshot.overtaken, label: Overtaken, title: "A message from {from} to {to} overtakes an earlier one."}
  - {event: snapshot.complete, label: Snapshot complete, title: "The snapshot is complete, with a total of ${total}.", if: snapshot = complete, at: [ledger, global-states]}
  - {event: snapshot.transfer_sent, tell: never, label: "{process} sends ${amount}"}
  - {event: dial.turned, at: [ledger, global-states]}
  - {event: flaw.switched, at: [ledger, global-states]}
  - {event: network.healed, at: [ledger, global-states]}
servers-label: Processes
situations:
  - id: stuck
    after: [snapshot.channel_recorded, snapshot.markers_sent, network.lost, network.dropped, server.crashed]
    while: snapshot = stuck
    tone: trouble
    label: Snapshot stuck
    say: "The snapshot cannot finish, because a process needs a marker that is not on its way."
    why: "The Chandy-Lamport algorithm assumes that no process crashes and no message is lost."
  - id: recovered
    after: snapshot.complete
    follows: stuck
    tone: recovery
    label: Snapshot complete
    say: This time, the snapshot finishes, with a total of ${total}.
    why: A marker has arrived on every channel.
    at: [ledger, global-states]
  - id: caught
    after: snapshot.transfer_recorded
    if: flaws = none and dial.duplicate = 0 %
    times: 1
    since: snapshot.complete
    label: "${amount} in transit"
    say: "{process} records this ${amount} as **in transit**, because neither recorded balance will include it."
    why: It arrived after {process} recorded its balance and before {from}'s marker, so it was in transit.
  - id: all-recorded
    after: snapshot.state_recorded
    while: snapshot = running and count(*.status = unrecorded) = 0 and flaws = none
    label: Balances recorded
    say: Every process has now recorded its balance.
    why: Each keeps recording an incoming channel until a marker arrives on it.
  - id: only-balances
    after: snapshot.state_recorded
    while: snapshot = running and count(*.status = unrecorded) = 0 and flaws contains no-channel-state
    label: Balances recorded
    say: Every process has now recorded its balance.
    why: With this flaw, they wait for the remaining markers without recording any transfers.
  - id: busy
    after: snapshot.transfer_sent
    while: dial.transfer-every != never and snapshot != running and snapshot != stuck
    since: server.crashed
    label: Money moves
    say: Money keeps moving between the processes.
    why: Adding up the balances alone would miss any money in transit.
# Conditions on the time or on a count leave a run's first operations to be told step by step.
answers:
  - after: [snapshot.state_recorded, snapshot.transfer_sent]
    if: time > 30 and snapshot = running
    wait-ms: 10000
    until: snapshot = complete or snapshot = stuck
    while: snapshot = complete
    say: "The snapshot totals $<recorded-total>: $<recorded-balances> in balances and $<recorded-transit> in transit."
    why: The bank has $<total>. A consistent snapshot counts every dollar once, in a balance or in a channel.
    at: [ledger, global-states]
  - after: [network.dropped, server.crashed]
    if: snapshot = running or snapshot = stuck
    wait-ms: 10000
    until: snapshot = stuck
    tone: trouble
    say: The snapshot cannot finish, because a process needs a marker that is not on its way.
    why: The Chandy-Lamport algorithm assumes that no process crashes and no message is lost.
    at: [ledger, global-states]
    otherwise: No marker is missing so far. The recorded total is $<recorded-total>.
  - after: server.crashed
    tone: trouble
    say: "{server} crashes, so no new snapshot can finish while it is down."
    why: Every process must record its balance and send its markers.
  - after: network.partitioned
    if: partition != none
    tone: trouble
    say: Messages that cross the partition are lost. A lost marker stalls a snapshot, and a lost transfer destroys money.
    why: The algorithm assumes reliable channels, and never resends a message.
  - after: network.healed
    if: partition = none and cuts = none
    say: The network is whole again, but lost markers and transfers are not resent.
    why: The algorithm assumes reliable channels, and never resends a message.
    at: [ledger, global-states]
  - after: server.restarted
    say: "{server} is running again, but the markers and transfers that it missed are not resent."
    why: The algorithm assumes that processes do not crash.
  - after: flaw.switched
    if: flaws contains no-channel-state and event.flaw contains record
    say: "New flaw: {flaw}. It matters when money is in transit during a snapshot."
    why: A flaw can go unnoticed until the code that it breaks has to make a decision.
  - after: flaw.switched
    if: flaws contains reordering and event.flaw contains reorder
    say: "New flaw: {flaw}. It matters when a transfer and a marker share a channel."
    why: A flaw can go unnoticed until the code that it breaks has to make a decision.
  - after: flaw.switched
    if: flaws contains late-marker and event.flaw contains late
    say: "New flaw: {flaw}. It matters when a process transfers money just after recording its state."
    why: A flaw can go unnoticed until the code that it breaks has to make a decision.
