scenarios:
  - name: Shared shopping list
    id: shared-shopping-list
    description: Ann, Bob, and Cem each add an item to their own replica of a list. The replicas then gossip, sending their lists to random peers, which add what they lack.
    actions: [add, remove, partition]
    settings: [gossip, fanout, loss]
    panels: [cluster, status]
    rules: [Replica accepts a local update, Replica sends updates, Replica receives a message]
    script: |
      topic eventual
      type set
      servers Ann Bob Cem
      spread gossip
      gossip 30 ms
      note "Ann, Bob, and Cem each add an item to their own replica of a list. The replicas then gossip, sending their lists to random peers, which add what they lack." auto
      add Ann milk
      add Bob bread
      add Cem eggs
      round
      run until converged = yes
      expect Ann.value contains eggs
      note "All three lists converged, and no update had to wait for another replica."  # TRY Partition the network, add an item on each side, and heal it.
  - name: Network partition
    id: network-partition
    description: During a partition, Bob adds eggs and Ann removes milk, which leaves a deletion marker called a tombstone.
    actions: [add, remove, partition]
    settings: [gossip, loss]
    panels: [cluster, status]
    rules: [Replica accepts a local update, Replica sends updates, Replica receives a message]
    script: |
      topic eventual
      type set
      servers Ann Bob
      spread gossip
      gossip 30 ms
      add Ann milk
      sync Ann Bob
      run 25 ms
      note "During a partition, Bob adds eggs and Ann removes milk, which leaves a deletion marker called a tombstone." auto
      partition Ann | Bob
      remove Ann milk
      add Bob eggs
      run 30 ms
      heal
      run until converged = yes
      expect Ann.value = eggs
      note "Both updates survived, and Ann's tombstone kept milk from coming back."  # TRY Partition again. Remove eggs at Ann, add tea at Bob, and heal.
  - name: Concurrent writes
    id: concurrent-writes
    description: Ann and Bob write to a last-write-wins (LWW) register concurrently. Only one of their values can survive.
    actions: [write, {label: Send Ann → Bob, do: sync Ann Bob}, {label: Send Bob → Ann, do: sync Bob Ann}]
    settings: [spread]
    panels: [cluster, status]
    rules: [Replica accepts a local update, Replica sends updates, Replica receives a message]
    script: |
      topic eventual
      type register
      servers Ann Bob
      note "Ann and Bob write to a last-write-wins (LWW) register concurrently. Only one of their values can survive." auto
      write Ann park
      write Bob zoo
      sync Ann Bob
      sync Bob Ann
      run until messages = none
      expect Ann.value = zoo and converged = yes
      note "The timestamps tied, and Bob's ID won. Ann's write was silently lost."  # TRY Write at Ann, and send it to Bob. Why does Ann win this time?
  - name: Flooding a grid
    id: flooding-a-grid
    description: Each of 25 replicas forwards a new update to its neighbors once.
    actions: [{label: Update a corner, do: increment S1}, {label: Update the center, do: increment S13}, crash]
    settings: [links, loss]
    panels: [cluster, messages]
    rules: [Replica accepts a local update, Replica sends updates, Replica receives a message]
    script: |
      topic eventual
      servers 25
      spread flood
      links grid
      note "Each of 25 replicas forwards a new update to its neighbors once." auto
      increment S1
      run until converged = yes
      expect reached = 25 and rounds = 8 and sent = 56
      note "The update reached all 25 replicas in 8 hops, using 56 messages."  # TRY Update the center. How many hops does it take now?
  - name: Gossip among 100 replicas
    id: gossip-among-100-replicas
    description: In each round, every replica that has the update sends it to one random peer.
    actions: [{label: Make a new update, do: increment S1}]
    settings: [fanout, loss, servers]
    panels: [cluster, waves, messages]
    rules: [Replica sends updates, Replica receives a message]
    script: |
      topic eventual
      servers 100
      spread gossip
      gossip 30 ms
      increment S1
      note "In each round, every replica that has the update sends it to one random peer." auto
      round
      run until converged = yes
      expect rounds = 12
      note "Gossip reached all 100 replicas in only 12 rounds."  # TRY Set the fanout to 3, make a new update, and count the rounds.
actions:
  - verb: add
    label: Add an item
    when: dial.type = set or dial.type = list
    quick: yes
    arguments: tea rice jam figs soap
  - verb: write
    label: Write a value
    when: dial.type = register
    quick: yes
    arguments: beach museum cafe lake
  - verb: increment
    label: Increment
    when: dial.type = counter or dial.type = pn-counter
    quick: yes
  - verb: remove
    label: Remove an item
    when: dial.type = set or dial.type = list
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
    changes:
      - {to: "none", say: "Periodic gossip stops."}
      - {say: "The replicas now gossip every {value}."}
    main: yes
    when: dial.spread = gossip
  - name: fanout
    label: Fanout
    tooltip: How many neighbors each replica contacts in a round of gossip.
    changes:
      - {say: "The fanout is now {value}."}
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
events:
  - {event: eventual.nothing_to_remove, label: Nothing removed, title: "{server} has nothing to remove."}
  - event: eventual.updated
    label: "Update at {server}"
    title: ["{server} writes {value}.", "{server} inserts '{words}'."]
    cases:
      - {with: number, label: "Update at {server}", title: "{server} changes the counter to {value}."}
  - {event: eventual.lost_at_once, label: Write discarded, title: "{server}'s write is discarded immediately."}
  - event: eventual.merged
    tell: never
    label: "{receiver} merges"
    title: "{receiver} merges the state from {sender}."
    if: converged = no or count(*.seen >= 0) <= 25
  - {event: eventual.round, tell: never, label: "Round {round}"}
  - {event: eventual.converged, label: Converged, if: converged = yes}
  - {event: eventual.clock_set, label: Clock set}
  - {event: eventual.sent, label: "{sender} sends"}
servers-label: Replicas
situations:
  - id: lost-write
    after: eventual.merged
    if: flaws = none
    tone: trouble
    label: Write lost
    say: "{receiver}'s write of {lost} is lost."
    why: A register keeps only the write with the highest timestamp, and breaks ties by replica ID.
  - id: converged
    after: eventual.converged
    while: converged = yes
    tone: recovery
    label: Converged
    say: The replicas have converged.
    why: They have all seen the same updates, so they have the same state.
  - id: conflict
    after: eventual.updated
    if: dial.type = register and {server}.seen = 1 and count(*.seen > 0) >= 2
    tone: trouble
    label: Conflicting writes
    say: "{server} writes {value}, unaware of another write."
    why: The two writes are concurrent, and a register can keep only one.
  - id: split
    after: eventual.updated
    while: partition != none and converged = no
    since: network.partitioned
    tone: trouble
    label: Sides diverge
    say: The sides of the partition have diverged.
    why: Each side stays available for updates, but cannot send them to the other.
  - id: diverged
    after: eventual.updated
    if: "{server}.seen = 1 and count(*.seen > 0) = 1"
    label: Replicas diverge
    say: Only {server} has {word}, so the replicas have diverged.
    why: A replica applies each update at once, and tells the others later.
  - id: stragglers
    after: eventual.merged
    follows: redundant
    if: dial.spread = gossip and reached > 40 and count(*.seen != 1) <= 5
    while: converged = no
    since: eventual.updated
    label: A few left
    say: Nearly every replica has caught up.
    why: Gossip slows down at the end, because most messages go to replicas that are already up to date.
  - id: redundant
    after: eventual.known
    follows: [gossiping, flooding]
    while: reached >= 10 and converged = no
    times: 5
    since: eventual.updated
    label: Redundant messages
    say: As the update spreads, some messages become redundant.
    why: A sender does not know who already has the update.
  - id: gossiping
    after: eventual.round
    if: count(*.seen >= 0) > 9
    while: converged = no and dial.spread = gossip
    since: eventual.updated
    label: Gossip begins
    say: The update spreads by gossip.
    why: Every replica that receives it passes it on in each later round.
  - id: flooding
    after: eventual.merged
    if: dial.spread = flood and count(*.seen >= 0) > 9
    while: converged = no and dial.spread = flood
    since: eventual.updated
    label: First hop
    say: The update floods outward, one hop at a time.
    why: Each replica forwards a new update to its other neighbors once.
