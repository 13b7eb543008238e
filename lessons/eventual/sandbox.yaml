scenarios:
  - name: Shared shopping list
    id: shared-shopping-list
    description: Three replicas each add an item, and gossip merges their sets until they converge.
    script: |
      topic eventual
      type set
      servers Ann Bob Cem
      spread gossip
      gossip 30 ms
      add Ann milk
      add Bob bread
      add Cem eggs
      round
  - name: Network partition
    id: network-partition
    description: Two replicas accept updates while they cannot reach each other. Heal the partition to let them merge.
    script: |
      topic eventual
      type set
      servers Ann Bob
      spread gossip
      gossip 30 ms
      add Ann milk
      sync Ann Bob
      run 25 ms
      partition Ann | Bob
      remove Ann milk
      add Bob eggs
  - name: Concurrent writes
    id: concurrent-writes
    description: Two replicas write to an LWW register concurrently. They converge on one of the values, and the other is lost.
    script: |
      topic eventual
      type register
      servers Ann Bob
      write Ann park
      write Bob zoo
      sync Ann Bob
      sync Bob Ann
  - name: Flooding a grid
    id: flooding-a-grid
    description: Each of 25 replicas forwards a new update to its neighbors once.
    script: |
      topic eventual
      servers 25
      spread flood
      links grid
      increment S1
  - name: Gossip among 100 replicas
    id: gossip-among-100-replicas
    description: In each round, every replica that has the update sends it to one random peer.
    script: |
      topic eventual
      servers 100
      spread gossip
      gossip 30 ms
      increment S1
      round

actions:
  - verb: add
    label: Add an item
  - verb: remove
    label: Remove an item
    menu: yes
  - verb: sync
    label: Send state
  - verb: partition
    label: Partition the network
    quick: yes

settings:
  - name: type
    label: Data type
    tooltip: The CRDT that each replica stores. Choose it before the first update.
    main: yes
    choices:
      - value: counter
        label: G-Counter (grow-only)
        description: Keeps one count per replica. A merge takes the maximum of each count.
      - value: pn-counter
        label: PN-Counter
        description: Counts increments and decrements separately.
      - value: register
        label: LWW register
        description: Holds one value. A merge keeps the write with the higher timestamp.
      - value: set
        label: OR-Set
        description: A removal leaves a tombstone, and a concurrent addition wins.
      - value: list
        label: List (sequence CRDT)
        description: A sequence of words, as in a collaborative editor.
  - name: spread
    label: Propagation
    tooltip: How updates reach the other replicas.
    main: yes
    choices:
      - value: state
        label: Manual sync
        description: A replica sends its state only when you tell it to.
      - value: flood
        label: Flooding
        description: Each replica forwards a new update to all its neighbors once.
      - value: gossip
        label: Gossip
        description: In each round, every replica sends its state to random neighbors.
  - name: gossip
    label: Gossip interval
    tooltip: The time between two rounds of gossip.
    main: yes
    when: dial.spread = gossip
  - name: fanout
    label: Fanout
    tooltip: How many neighbors each replica contacts in a round of gossip.
    main: yes
    when: dial.spread = gossip
  - name: links
    label: Topology
    tooltip: Which replicas are neighbors for flooding and gossip.
    when: dial.spread != state
    choices:
      - value: all
        label: Fully connected
        description: Every replica is a neighbor of every other.
      - value: line
        label: Line
        description: Each replica is linked to the previous one and the next.
      - value: grid
        label: Grid
        description: Each replica is linked to the adjacent ones in a square grid.
      - value: tree
        label: Binary tree
        description: Each replica is linked to its parent and its two children.

rules:
  - title: Replica accepts a local update
    code: eventual/edit#count
    lines:
      - text: apply it without coordination
        events: [eventual.updated, eventual.lost_at_once]
      - text: "write: timestamp = highest seen + 1"
        flaws: [latest-clock]
      - text: "remove: leave a tombstone"
        flaws: [plain-remove]
      - text: "insert: attach word to previous word"
        flaws: [mixes-words]
  - title: Replica sends updates
    reason: Replicas exchange updates in the background, so a write never waits for the others.
    code: eventual/spread#gossip
    lines:
      - text: "sync: send the full state to a peer"
        events: [eventual.sent]
        values: "{sender} → {receiver}"
      - text: "flood: forward each new update once"
      - text: "gossip: send state to k random peers"
        events: [eventual.round]
        values: "round {round}, k = {fanout}"
  - title: Replica receives a message
    code: eventual/spread#receive
    lines:
      - text: state = merge(state, received)
        events: [eventual.merged]
        values: "{receiver} merges from {sender}"
      - text: "if nothing is new: no change"
        events: [eventual.known]
        with: receiver
  - title: Merging counters
    code: eventual/merge#merge-counters
    lines:
      - text: "for each replica r:"
      - text: "  count[r] = max(mine[r], theirs[r])"
        flaws: [sums-counters]
      - text: value = sum of the counts
  - title: Merging registers
    code: eventual/merge#later-write
    lines:
      - text: keep the higher timestamp
        flaws: [last-arrival]
      - text: break ties by replica ID
  - title: Merging sets and lists
    code: eventual/merge#merge-items
    lines:
      - text: keep every tagged item from both
      - text: "if either removed it: keep a tombstone"
milestones:
  - {event: eventual.updated, with: number, label: "Update at {server}", headline: "{server} changes the counter to {value}."}
  - {event: eventual.updated, label: "Update at {server}", headline: ["{server} writes {value}.", "{server} inserts '{words}'."]}
  - {event: eventual.lost_at_once, label: Write discarded, headline: "{server}'s write is discarded immediately."}
  - {event: eventual.merged, label: "{receiver} merges", headline: "{receiver} merges the state from {sender}."}
  - {event: eventual.round, label: "Round {round}"}
  - {event: eventual.converged, label: Converged}
  - {event: eventual.clock_set, label: Clock set}
  - {event: eventual.sent, label: "{sender} sends"}
sentences:
  - {events: eventual.converged, if: "converged = yes"}
