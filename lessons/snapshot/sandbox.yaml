# How the sandbox presents Chandy-Lamport snapshots. See resources/manual/writing-lessons.md for the format.
scenarios:
  - name: Money in transit
    id: money-in-transit
    description: A starts a snapshot while two transfers are on their way to it. The recorded balances and channels still add up to $300.
    chart: in-transit
    script: |
      topic snapshot
      servers A B C
      transfer B A 20
      transfer C A 15
      snapshot A
      transfer A B 10
  - name: A busy bank
    id: a-busy-bank
    description: Four branches keep sending money during the snapshot. When it completes, start another one from any branch.
    chart: in-transit
    script: |
      topic snapshot
      servers A B C D
      transfer-every 6 ms
      run 20 ms
      snapshot A
  - name: Two initiators on a ring
    id: two-initiators-on-a-ring
    description: A and C start the same snapshot. Each process still records once, and each channel carries one marker.
    script: |
      topic snapshot
      servers A B C D
      topology ring
      transfer B C 30
      transfer D A 10
      snapshot A
      snapshot C
  - name: A single token
    id: a-single-token
    description: In Example 2.1 of the paper, two processes pass one token, shown here as $1. The snapshot finds it exactly once.
    script: |
      topic snapshot
      servers p q
      given p balance=1
      given q balance=0
      transfer p q 1
      snapshot q
  - name: A state that never occurred
    id: a-state-that-never-occurred
    description: As in Figures 7 and 8 of the paper, p sends first, but the snapshot shows only q's message as sent.
    chart: in-transit
    script: |
      topic snapshot
      servers p q
      snapshot p
      transfer p q 10
      transfer q p 20
      deliver transfer q->p
  - name: Channels are not recorded
    id: channels-are-not-recorded
    description: With this flaw, processes record only their balances. The snapshot misses the $20 in transit.
    chart: in-transit
    script: |
      topic snapshot
      servers A B C
      flaw no-channel-state
      transfer B A 20
      snapshot A
  - name: A transfer overtakes a marker
    id: a-transfer-overtakes-a-marker
    description: Without FIFO channels, B receives $30 that A sent after its marker. Both recorded balances include that money.
    script: |
      topic snapshot
      servers A B
      flaw reordering
      snapshot A
      delay marker A->B 30 ms
      transfer A B 30
  - name: Markers are sent late
    id: markers-are-sent-late
    description: With this flaw, A sends $25 after it records its balance but before its markers. The snapshot counts the money twice.
    script: |
      topic snapshot
      servers A B C
      flaw late-marker
      snapshot A
      transfer A B 25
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
milestones:
  - {event: snapshot.state_recorded, label: "{process} records ${balance}", headline: "{process} records its balance, ${balance}."}
  - {event: snapshot.transfer_recorded, label: "${amount} in transit"}
  - {event: snapshot.transfer_missed, label: "${amount} missed"}
  - {event: snapshot.overtaken, label: Overtaken, headline: "A message from {from} to {to} overtakes an earlier one."}
  - {event: snapshot.complete, label: Snapshot complete, headline: "The snapshot is complete, with a total of ${total}."}
  - {event: snapshot.transfer_sent, label: "{process} sends ${amount}"}
sentences:
  - {events: snapshot.state_recorded, if: "{process}.status != unrecorded"}
  - {events: snapshot.complete, if: "snapshot = complete"}
