# How the sandbox presents the example nodes. See resources/manual/writing-lessons.md for the format.
scenarios:
  - name: Broadcast
    id: broadcast
    description: A client gives one node a value, and gossip spreads it to the other two.
    script: |
      topic maelstrom
      servers 3
      workload broadcast
      rate 1
      run until requests = 1
  - name: Broadcast with message loss
    id: broadcast-with-message-loss
    description: The nodes retransmit each value until their neighbors acknowledge it.
    script: |
      topic maelstrom
      servers 3
      workload broadcast
      rate 2
      loss 20 %
      run until requests = 1
  - name: Echo
    id: echo
    description: Each node returns whatever its client sends.
    chart: pending
    script: |
      topic maelstrom
      servers 3
      workload echo
      rate 2
      run until requests = 1
  - name: Partitioned counter
    id: partitioned-counter
    description: Both sides keep counting. Heal the network, and the nodes converge.
    script: |
      topic maelstrom
      servers 3
      workload g-counter
      rate 2
      run 1 ms
      partition n0 n1 | n2
      add n2 4
  - name: Stale read
    id: stale-read
    description: A backup that cannot reach the primary answers from its own replica.
    script: |
      topic maelstrom
      servers 3
      workload lin-kv
      rate 0
      flaw stale-fallback
      run 1 ms
      write n0 x=1
      run 50 ms
      partition n0 n1 | n2
      write n0 x=2
      run 50 ms
      read n2 x
actions:
  - verb: request
    label: Send a request
  - verb: finish
    label: Finish and check
  - verb: crash
    label: Crash a node
  - verb: cut
    label: Cut a link
    menu: yes
settings:
  - name: workload
    label: Workload
    tooltip: What the clients request, and which invariants are checked.
    main: yes
    choices:
      - {value: echo, label: Echo, description: A node returns what the client sent.}
      - {value: unique-ids, label: Unique IDs, description: No ID may be generated twice.}
      - {value: broadcast, label: Broadcast, description: Every value must reach every node.}
      - {value: g-set, label: Grow-only set, description: Every element must reach every node.}
      - {value: g-counter, label: Grow-only counter, description: Every node must reach the correct total.}
      - {value: pn-counter, label: PN-Counter, description: Clients can also subtract.}
      - {value: lin-kv, label: Key-value store, description: Every key must be linearizable.}
  - name: rate
    label: Requests per second
    tooltip: How many random requests the clients send, on average.
    main: yes
  - name: loss
    label: Message loss
    tooltip: The percentage of messages between nodes that the network drops.
    main: yes
  - name: topology
    label: Topology
    tooltip: Which nodes are neighbors in the broadcast workload.
    when: dial.workload = broadcast
  - name: timeout
    label: Client timeout
    tooltip: How long a client waits for a response.
  - name: recovery
    label: Recovery time
    tooltip: How long the nodes have to converge before the final reads.
  - name: concurrency
    label: Clients
    tooltip: How many clients send random requests, each one at a time.
    when: dial.program = own
  - name: availability
    label: Availability target
    tooltip: The percentage of requests that must succeed, even during faults.
  - name: harness
    label: Test harness
    tooltip: Whether the clients, services and message checks are simplified, or as strict as Maelstrom's.
    when: dial.program = own
  # Always hidden, because a setting cannot say which program to run.
  - name: program
    label: Program
    tooltip: Whether the nodes are the built-in examples or your program.
    when: step < 0
look-ahead: dial.program = example
rules:
  - title: Example node receives an echo
    when: dial.program = example and dial.workload = echo
    reason: The simplest workload checks only that a node can read and write messages.
    lines:
      - text: "reply with the same text"
  - title: Example node generates an id
    when: dial.program = example and dial.workload = unique-ids
    code: maelstrom/examples#generate
    lines:
      - text: "counter += 1"
      - text: "id = (node name, time, counter)"
        flaws: [local-ids]
  - title: Example node learns a new value
    when: dial.program = example and (dial.workload = broadcast or dial.workload = g-set)
    code: maelstrom/examples#gossip
    lines:
      - text: "store it and gossip it to neighbors"
      - text: "resend until each one acknowledges"
        flaws: [no-retry]
  - title: Example node adds to the counter
    when: dial.program = example and (dial.workload = g-counter or dial.workload = pn-counter)
    code: maelstrom/examples#counter
    lines:
      - text: "update its own count"
      - text: "send all counts to peers every second"
        flaws: [send-deltas]
      - text: "on receipt: keep the larger counts"
  - title: Example backup receives a request
    when: dial.program = example and dial.workload = lin-kv
    code: maelstrom/examples#fallback
    lines:
      - text: "forward it to the primary"
      - text: "on timeout: return an error"
        flaws: [stale-fallback]
milestones:
  - {event: maelstrom.requested, label: "Request to {server}", headline: ["{client} sends {request} to {server}.", "{client} sends a request to {server}."]}
  - {event: maelstrom.acknowledged, label: "{server} responds", headline: ["{server} acknowledges {request}.", "{server} acknowledges {client}'s request."]}
  - {event: maelstrom.timed_out, label: "{client} times out", headline: "{client} times out waiting for {server}."}
  - {event: maelstrom.recovering, label: Recovery}
  - {event: maelstrom.checking, label: Final check, headline: "The clients send a final {type}."}
  - {event: maelstrom.finished, label: Complete}
  - {event: maelstrom.failed, label: "{server} fails"}
causes:
  - {events: maelstrom.timed_out, after: [server.crashed, network.partitioned], since: [server.restarted, network.healed]}
  - {events: [maelstrom.recovering, maelstrom.checking, maelstrom.finished]}
