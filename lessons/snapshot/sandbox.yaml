# How the sandbox presents Chandy-Lamport snapshots. See app/session/sandbox/README.md for the format.
scenarios:
  - name: Money in transit
    id: money-in-transit
    description: Three bank branches must count their $300 while $20 is moving between them. Each records its balance, and then sends the others a marker message.
    chart: in-transit
    actions: [snapshot, transfer, drop]
    settings: [servers]
    panels: [cluster, ledger]
    rules: [Process records its state, Marker-sending rule, Marker-receiving rule (channel c), Transfer arrives on channel c, Termination]
    script: |
      topic snapshot
      servers A B C
      note "Three bank branches must count their $300 while $20 is moving between them. Each records its balance, and then sends the others a marker message." auto
      transfer B A 20
      snapshot A
      run until snapshot = complete
      expect recorded-total = 300 and recorded-transit = 20
      note "The recorded balances total $280, and the $20 in transit makes $300."  # TRY Start another snapshot, and drop one of its markers.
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
      note "Four branches keep sending money during the snapshot." auto
      run 20 ms
      snapshot A
      run until snapshot = complete
      expect recorded-total = 400
      note "The snapshot found all $400, although the transfers never stopped."  # TRY Start another snapshot at a different branch, and compare the totals.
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
      note "A and C start the same snapshot. Each process still records once, and each channel carries one marker." auto
      snapshot A
      snapshot C
      run until snapshot = complete
      expect recorded-total = 400 and markers = 4
      note "Two initiators produced one snapshot of $400, using only four markers."  # TRY Start a snapshot at A alone, and follow its marker around the ring.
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
      note "In Example 2.1 of Chandy and Lamport's paper, two processes pass one token, shown here as $1. The snapshot finds it exactly once." auto
      transfer p q 1
      snapshot q
      run until snapshot = complete
      expect recorded-total = 1 and recorded-transit = 1
      note "Neither recorded balance has the token. The snapshot finds it in the channel."  # TRY Start a snapshot at q, and then pass the token to p. Where is it recorded?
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
      note "As in Figures 7 and 8 of Chandy and Lamport's paper, p sends first, but the snapshot shows only q's message as sent." auto
      snapshot p
      transfer p q 10
      transfer q p 20
      deliver transfer q->p
      run until snapshot = complete
      expect recorded-total = 200 and occurred = no and consistent = yes
      note "The recorded state never occurred, but it could have if q had sent first."  # TRY Start another snapshot while no money is moving, and compare the states.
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
      note "With this flaw, processes record only their balances. The snapshot misses the $20 in transit." auto
      transfer B A 20
      snapshot A
      run until snapshot = complete
      expect recorded-total = 280
      note "The snapshot shows only $280, because it missed the $20 in transit."  # TRY Step back to “A records $100”, fix the flaw, and continue.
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
      note "Without FIFO channels, B receives $30 that A sent after its marker. Both recorded balances include that money." auto
      snapshot A
      delay marker A->B 30 ms
      transfer A B 30
      run until snapshot = complete
      expect recorded-total = 230
      note "The snapshot shows $230 instead of $200, because it counted $30 twice."  # TRY Step back to “A records $100”, and make the marker arrive right away.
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
      note "With this flaw, A sends $25 after it records its balance but before its markers. The snapshot counts the money twice." auto
      snapshot A
      transfer A B 25
      run until snapshot = complete
      expect recorded-total = 325
      note "The snapshot shows $325 instead of $300, because it counted $25 twice."  # TRY Step back to “A records $100”, and send A's markers before the transfer.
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
  - {event: snapshot.transfer_recorded, label: "${amount} in transit"}
  - {event: snapshot.transfer_missed, label: "${amount} missed"}
  - {event: snapshot.overtaken, label: Overtaken, title: "A message from {from} to {to} overtakes an earlier one."}
  - {event: snapshot.complete, label: Snapshot complete, title: "The snapshot is complete, with a total of ${total}.", if: snapshot = complete}
  - {event: snapshot.transfer_sent, tell: never, label: "{process} sends ${amount}"}
servers-label: Processes
situations:
  - id: stuck
    after: [snapshot.channel_recorded, snapshot.markers_sent, network.lost, network.dropped, server.crashed]
    while: snapshot = stuck
    tone: trouble
    label: Snapshot stuck
    say: The snapshot cannot finish.
    why: A process still needs a marker, but no more markers are on their way.
  - id: recovered
    after: snapshot.complete
    follows: stuck
    tone: recovery
    label: Snapshot complete
    say: This time, the snapshot finishes, with a total of ${total}.
    why: A marker has arrived on every channel.
  - id: caught
    after: snapshot.transfer_recorded
    if: flaws = none and dial.duplicate = 0 %
    times: 1
    since: snapshot.complete
    label: "${amount} in transit"
    say: Neither recorded balance will include this ${amount}.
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
