# How the sandbox presents Raft. See app/session/sandbox/README.md for the format.
scenarios:
  - name: Replacing a leader
    id: replacing-a-leader
    description: A cluster loses its leader twice, and keeps every write that it has confirmed.
    actions: [request, crash, partition]
    settings: [servers, election-timeout, loss]
    panels: [cluster]
    script: |
      topic raft
      servers 5
      seed 38
      latency 10..14 ms
      timeout S1
      settle
      request S1 x=1
      run 6 ms
      expect leaders = S1 and count(S*.terms = none) = 4
      note "Five servers keep the same **log** of writes, so that it survives crashes. One **leader** decides the order." at S1 hide term tally why "If every server applies the same writes in the same order, any of them can take over."
      run until same(S*.commit) and S1.commit = 1
      settle
      run until messages != none
      run 6 ms
      note "This ring is an **election timer**. The leader's **heartbeats** refill it. Now click the leader to crash it." at S2 while "leaders = S1" offer "Crash the leader" why "A server cannot see that another has crashed. It can only notice that the messages have stopped."
      run 50 ms
      crash S1
      run 148 ms
      expect count(S*.role = follower) = 4
      note "Without heartbeats, the timers run down. They are random, so usually one runs out first." at S4 why "With equal timers, all four servers would compete at once, and none would get enough votes."
      run until count(S*.role = candidate) = 1
      run 6 ms
      expect S4.role = candidate and S4.term = 2
      note "S4 starts a new **term**, number 2, and asks the others to elect it for that term." at S4 show term tally why "Terms only increase, so a server can always tell which of two leaders is newer."
      run until count(S*.voted = S4) = 4
      run 3 ms
      expect leaders = none
      note "Each server votes once per term, and only if the candidate's log is at least as up to date as its own." at S3 why "A candidate with an older log could erase a write that clients already rely on."
      run until leaders != none
      expect leaders = S4 and S4.term = 2
      note "Three of five is a **majority**, so S4 wins. Only two votes are left for any rival." at S4 offer "Cut S4 off" why "Any two majorities share a server, and that server votes only once in a term."
      settle
      partition S4 | S1 S2 S3 S5
      run until messages != none
      run 6 ms
      note "S4 keeps sending heartbeats, but they never get past the cut. To the others, it looks like a crash." at S4 why "S4 hears nothing either, so it cannot learn what the others decide."
      run until count(S*.role = leader) = 2
      run 6 ms
      expect S2.role = leader and S2.term = 3 and S4.role = leader
      note "The other three elect S2 in term 3. But S4 still thinks that it leads!" at S2 offer "Write to both" why "Three of five is still a majority, so the election does not need S4."
      request S4 x=2
      request S2 x=3
      run until S2.commit = 2
      expect S4.commit = 1
      note "Both get a write. Only a write that a majority stores is **committed**, so x=2 is never confirmed." at S4 offer "Reconnect" why "S4 can reach only itself, and one copy is not a majority of five."
      heal
      run until S4.log = S2.log
      expect S4.role = follower and S4.term = 3
      note "Reconnected, S4 sees a higher term and steps down. Its unconfirmed write is replaced." at S4 try "make a tied vote" "timeout S3" "timeout S5" why "No client was told that x=2 succeeded, so no confirmed write is lost."
  - name: First election
    id: first-election
    description: Five servers need exactly one leader to order their writes. The ring around each server is a random timer. The first to time out asks for votes, and it needs three.
    actions: [request, crash, partition]
    settings: [servers, election-timeout, loss]
    panels: [cluster]
    rules: [Server starts an election, Message has a higher term, Server receives RequestVote, Candidate receives a vote, Leader replicates its log, Follower receives AppendEntries, Leader receives a reply]
    script: |
      topic raft
      servers 5
      seed 23
      note "Five servers need exactly one leader to order their writes. The ring around each server is a random timer. The first to time out asks for votes, and it needs three." auto
      run until count(S*.role = candidate) >= 1
      run until leaders != none
      run 60 ms
      expect leaders = S3 and S3.term = 1
      note "S3 timed out first and won a majority. With one vote per term, no rival could win."  # TRY Crash S3, and see which server takes over.
  - name: Leader crashes
    id: leader-crashes
    description: The heartbeats stop, so the followers time out and elect a new leader.
    actions: [request, crash, partition]
    settings: [servers, election-timeout, loss]
    panels: [cluster]
    rules: [Server starts an election, Message has a higher term, Server receives RequestVote, Candidate receives a vote]
    script: |
      topic raft
      servers 5
      seed 23
      run until leaders != none
      settle
      note "The heartbeats stop, so the followers time out and elect a new leader." auto
      crash S3
      run until leaders != none
      expect count(S*.term = 2) = 4
      note "The other servers elected a new leader for term 2."  # TRY Restart S3, and watch it rejoin as a follower.
  - name: Log replication
    id: log-replication
    description: The leader copies three commands to its followers and commits each one once a majority has stored it.
    actions: [request, crash, partition]
    settings: [servers, heartbeat, loss]
    panels: [cluster, logs]
    rules: [Leader replicates its log, Follower receives AppendEntries, Leader receives a reply]
    script: |
      topic raft
      servers 5
      seed 1
      timeout S1
      settle
      note "The leader copies three commands to its followers and commits each one once a majority has stored it." auto
      request S1 x=1
      request S1 y=2
      request S1 x=3
      run until count(S*.commit = 3) = 5
      expect same(S*.log)
      note "All five servers committed the same commands in the same order."  # TRY Crash two followers, and then send another command.
  - name: Network partition
    id: network-partition
    description: The old leader is in the minority and cannot commit, while the majority elects a new leader.
    actions: [request, crash, partition]
    settings: [servers, election-timeout, loss]
    panels: [cluster, logs]
    rules: [Server starts an election, Message has a higher term, Server receives RequestVote, Candidate receives a vote, Leader replicates its log, Follower receives AppendEntries, Leader receives a reply]
    script: |
      topic raft
      servers 5
      seed 1
      timeout S1
      settle
      note "The old leader is in the minority and cannot commit, while the majority elects a new leader." auto
      partition S1 S2 | S3 S4 S5
      request S1 x=3
      run until count(S*.role = leader) = 2
      run 20 ms
      request S5 x=4
      run until S5.commit = 1
      run 20 ms
      heal
      run until same(S*.log)
      expect S5.kv.x = 4
      note "The majority committed x=4. The minority's x=3 was discarded."  # TRY Isolate the leader, send a command to each side, and heal.
  - name: Split vote
    id: split-vote
    description: Two candidates get two votes each. Randomized timeouts break the tie in a later term.
    actions: [timeout, crash, partition]
    settings: [servers, election-timeout, loss]
    panels: [cluster]
    rules: [Server starts an election, Message has a higher term, Server receives RequestVote, Candidate receives a vote]
    script: |
      topic raft
      servers 5
      seed 2
      timeout S5
      settle
      crash S5
      note "Two candidates get two votes each. Randomized timeouts break the tie in a later term." auto
      timeout S1
      timeout S2
      run until leaders != none
      expect count(S*.term = 3) = 4
      note "Term 2 had no winner. A random timeout broke the tie in term 3."  # TRY Crash the leader. Can three of five servers still elect one?
actions:
  - verb: request
    label: Send a command
    quick: yes
    rotate: yes
    arguments: x={n}
    prefer: leaders
    role: leader
  - verb: timeout
    label: Start an election
    menu: yes
  - verb: crash
    label: Crash a server
    prefer: leaders
    role: leader
  - verb: partition
    label: Partition the network
    quick: yes
    prefer: leaders
    role: leader
settings:
  - name: election-timeout
    label: Election timeout
    tooltip: How long a follower waits to hear from a leader before it starts an election. Each wait is random within this range.
    changes:
      - {say: "Election timeouts now last {value}."}
    main: yes
  - name: loss
    label: Message loss
    tooltip: The percentage of messages that the network drops.
    main: yes
  - name: heartbeat
    label: Heartbeat interval
    tooltip: How often the leader contacts its followers.
    changes:
      - {say: "Leaders now send a heartbeat every {value}."}
    main: yes
  - name: prevote
    label: Pre-vote
    tooltip: A server checks that it could win an election before it starts a new term.
    main: yes
  - name: check-quorum
    label: CheckQuorum
    tooltip: A leader steps down if a majority has not replied within an election timeout.
  - name: sticky
    label: Leader stickiness
    tooltip: A server that has recently heard from its leader ignores requests for votes.
  - name: noop
    label: No-op after election
    tooltip: A new leader appends a no-op entry, which lets it commit entries from earlier terms.
  - name: batch
    label: Entries per message
    tooltip: The maximum number of log entries in one AppendEntries request.
  - name: backup
    label: Log backtracking
    tooltip: How far the leader goes back when a follower's log does not match its own.
    choices:
      - {value: plain, label: One entry at a time, description: Each rejection moves the leader back by one entry.}
      - {value: fast, label: One term at a time, description: Each rejection skips all entries of the conflicting term.}
  - name: membership
    label: Membership changes
    tooltip: How servers are added to and removed from the cluster.
    choices:
      - {value: single, label: One server at a time, description: Each change must be committed before the next begins.}
      - {value: joint, label: Joint consensus, description: Decisions need majorities of both the old and the new servers.}
  - name: catch-up
    label: Catch up before voting
    tooltip: A new server receives the log before its vote counts.
  - name: reads
    label: Read method
    tooltip: How the leader confirms that it has not been replaced before it serves a read.
    choices:
      - {value: index, label: Ask a majority (ReadIndex), description: Each read waits for a round of heartbeats.}
      - {value: lease, label: Leader lease, description: The leader relies on its clock and responds immediately.}
  - name: drift
    label: Clock speed
    tooltip: How fast a server's clock runs. A value of 1 is real time.
  - name: drift-bound
    label: Maximum clock drift
    tooltip: The factor by which clock speeds are assumed to differ. Leases are shortened by this factor.
    when: dial.reads = lease
rules:
  - title: Server starts an election
    code: raft/election#start-election
    reason: Random timeouts let one server start first, which makes split votes rare.
    lines:
      - text: "with pre-vote: poll the others first"
        events: [raft.pre_vote_started, raft.pre_vote_counted]
        values: ["{votes} of {needed} needed", "term {term}"]
        when: dial.prevote = on or count(*.role = precandidate) >= 1
      - text: term += 1; vote for self
        events: [raft.election_started]
        values: term {term}
      - text: "pick one random election timeout"
        flaws: [equal-timeouts, redraws-timeouts]
      - text: send RequestVote to all servers
  - title: Message has a higher term
    code: raft/election#adopt-term
    reason: A higher term means that a newer election has begun, so this server is out of date.
    lines:
      - text: adopt the term; become a follower
        events: [raft.term_adopted, raft.stepped_down]
        if: "{server}.term < {term}"
        values: "term {term}"
        flaws: [ignores-newer-term]
  - title: Server receives RequestVote
    code: raft/election#grant-vote
    reason: Comparing logs ensures that a new leader has every committed entry.
    lines:
      - text: if term is current, no other vote cast
      - text: "    and log is up to date:"
        flaws: [grants-stale-log, longest-log-wins]
      - text: "  grant the vote"
        events: [raft.vote_granted]
        values: "{candidate}, term {term}"
      - text: "else: deny the vote"
        events: [raft.vote_denied]
        with: term
        values: ["voted for {voted}", "asked {asked}, in term {term}", "{candidate}"]
  - title: Server trusts its leader
    when: dial.sticky = on or dial.reads = lease
    reason: While the leader is active, a vote request can only disrupt the cluster.
    lines:
      - text: "if a leader may still be active:"
      - text: "  ignore RequestVote"
        events: [raft.vote_denied]
        without: term
        values: "{candidate}"
  - title: Server receives PreVote
    when: dial.prevote = on
    reason: A server that cannot win an election should not disrupt the current leader.
    lines:
      - text: "if the proposed term is higher,"
      - text: "    no leader was heard recently,"
      - text: "    and log is up to date: say yes"
        events: [raft.pre_vote_granted]
        values: "{candidate}"
      - text: "else: say no"
        events: [raft.pre_vote_denied]
        values: "{candidate}"
  - title: Candidate receives a vote
    code: raft/election#count-votes
    reason: Any two majorities share a server, and a server votes only once per term.
    lines:
      - text: "if the election is over: ignore"
        events: [raft.vote_ignored]
        values: "{voter}"
      - text: count the vote, if granted
        events: [raft.vote_counted]
        values: ["{votes} of {needed} needed", "{votes} of {servers}"]
      - text: "if it has a majority:"
        events: [raft.leader_elected]
        values: "{votes} of {servers}"
        flaws: [counts-no-votes]
      - text: "  become the leader"
      - text: "  send heartbeats"
  - title: Leader replicates its log
    code: raft/replication#heartbeat
    reason: Entries flow only from the leader, and its heartbeats prevent new elections.
    lines:
      - text: "on a command: append it to the log"
        events: [raft.request_accepted, raft.term_opened]
        values: ["{command} at index {index}", "index {index}"]
      - text: on a command or heartbeat timer,
      - text: "  send AppendEntries to followers"
        events: [raft.heartbeat_sent]
  - title: Follower receives AppendEntries
    code: raft/replication#append-entries
    reason: If the previous entry matches, the two logs are identical up to that point.
    lines:
      - text: "if the term is current: reset timer"
        events: [raft.heartbeat_heard]
        if: "{server}.role != leader"
        values: "from {leader}"
      - text: "  and if a candidate: step down"
        events: [raft.stepped_down]
        if: "{server}.term = {term}"
        values: "term {term}"
      - text: "if old term or log mismatch: reject"
        events: [raft.append_refused]
        values: ["term {old} < {term}", "index {index}"]
        flaws: [skips-consistency-check]
      - text: "  (also a snapshot from an old term)"
        when: count(*.snapshot != none) >= 1
      - text: delete only conflicting entries
        events: [raft.entries_deleted]
        values: from {index}
        flaws: [cuts-to-message]
      - text: append new entries
        events: [raft.entries_appended]
        values: up to {index}
      - text: apply committed entries
        events: [raft.commit_learned]
        values: up to {index}
  - title: Leader receives a reply
    code: raft/replication#commit-rule
    reason: Every future leader needs a vote from at least one server in this majority.
    lines:
      - text: "if rejected: lower nextIndex"
        events: [raft.backed_up]
        values: to {index}
      - text: "else: update matchIndex"
        events: [raft.replicated, raft.reply_heard]
        values: ["{follower} has {index}", "{follower}"]
      - text: if a majority stores entry N
      - text: "    and N is from this term:"
        events: [raft.commit_withheld]
        values: "term {old} ≠ {term}"
        flaws: [commits-old-term]
      - text: "  commit up to N"
        events: [raft.committed]
        values: N = {index}
  - title: Leader receives a read
    code: raft/clients#read
    reason: A leader that has been replaced without knowing it would return stale data.
    lines:
      - text: "confirm leadership with a majority"
        events: [raft.read_asked]
        values: "read {key}"
        flaws: [reads-alone]
      - text: "respond from the state machine"
        events: [raft.read_answered]
        values: ["{key} = {value}", "index {index}"]
  - title: Leader changes the membership
    code: raft/membership#change-membership
    reason: The old and new configurations must never form two separate majorities.
    lines:
      - text: "allow only one change at a time"
        events: [raft.change_asked]
        values: ["{members}", "{learners}"]
        flaws: [two-changes]
      - text: "first commit an entry from this term"
        flaws: [changes-too-early]
      - text: "append the new configuration"
        events: [raft.configuration_appended]
        values: "index {index}"
      - text: "if removed: lead until it commits"
        flaws: [leaves-at-once]
  - title: All servers
    code: raft/raft#stable-storage
    reason: Raft relies on durable replies, commands that run once, and majorities that overlap.
    lines:
      - text: "save term, vote, log before replying"
        flaws: [answers-before-disk]
      - text: "on restart: reload term, vote, log"
        flaws: [forgets-vote]
      - text: "never execute a command twice"
        events: [raft.duplicate_skipped, raft.request_answered]
        values: "{client}, command {serial}"
        flaws: [applies-twice]
      - text: "majority = more than half the servers"
        flaws: [half-quorum, all-must-agree]
events:
  - event: raft.election_started
    label: ["{server} is a candidate", Election]
    title: "{server} starts an election for term {term}."
    if: "{server}.role = candidate and {server}.term = {term}"
    causes:
      - {after: []}
  - event: raft.leader_elected
    label: ["{server} elected", Leader elected]
    title: ["{server} wins {votes} of {servers} {servers|vote|votes} and leads term {term}.", "{server} leads term {term}."]
    if: "{server}.role = leader and {server}.term = {term}"
    cases:
      - {flawed: yes, label: ["{server} elected", Leader elected], title: "{server} leads term {term} without the votes it needs.", if: "{server}.role = leader and {server}.term = {term}"}
      - {with: oldVotes, label: ["{server} elected", Leader elected], title: "{server} becomes the leader of term {term}.", if: "{server}.role = leader and {server}.term = {term}"}
  - event: raft.stepped_down
    label: "{server} steps down"
    title: ["{server} learns of term {term} and steps down.", "{server} steps down."]
    if: "{server}.role != leader"
  - event: raft.request_accepted
    label: "Entry {index} added"
    title: ["{server} appends {command} to its log as entry {index}.", "{server} appends entry {index} to its log."]
    if: "{server}.role = leader and {server}.term = {term} and {server}.commit < {index}"
  - {event: raft.request_refused, label: Command rejected}
  - event: raft.committed
    label: "Entry {index} committed"
    title: "A majority stores entry {index}, so it is committed."
    if: "{server}.commit = {index}"
    cases:
      - {flawed: yes, label: "Entry {index} committed", title: "{server} commits entry {index} before it is safe.", if: "{server}.commit = {index}"}
  - {event: raft.entries_deleted, label: ["{server} truncates log", Log truncated], title: "{server} deletes its log entries from index {index} on."}
  - event: raft.pre_vote_started
    label: "{server} pre-vote"
    title: "{server} requests pre-votes for term {term}."
    causes:
      - {after: []}
  - {event: raft.transfer_started, label: "Transfer to {target}"}
  - {event: raft.read_asked, label: ["Read of {key}", Read], title: "{server} receives a read of {key}."}
  - event: raft.read_answered
    label: Read answered
    title: "{server} responds that {key} has no value."
    cases:
      - {with: value, label: Read answered, title: ["{server} responds that {key} is {value}.", "{server} answers the read."]}
    causes:
      - {after: raft.read_asked}
  - {event: raft.snapshot_taken, label: "{server} snapshot"}
  - {event: raft.change_asked, label: Change requested, title: "{server} is asked to change the membership."}
  - event: raft.configuration_appended
    label: New configuration
    title: ["{server} appends the configuration {members}.", "{server} appends a new configuration."]
    cases:
      - {with: old, label: Joint configuration, title: "{server} appends the joint configuration."}
  - {event: raft.timeout_ignored, label: Timeout ignored}
  - {event: raft.vote_granted, if: "{voter}.voted = {candidate} and {voter}.term = {term}"}
  - {event: raft.term_adopted, if: "{server}.term = {term}"}
  - {event: raft.commit_withheld, if: "{server}.commit < {index}"}
  - {event: raft.commit_learned, if: "{server}.commit = {index}"}
  - {event: raft.heartbeat_sent, if: "{server}.role = leader"}
messages:
  - {kind: request-vote, name: RequestVote}
situations:
  - id: two-leaders
    after: raft.leader_elected
    while: count(*.role = leader) = 2 and flaws = none
    tone: trouble
    label: Two leaders
    say: "There are two leaders: <leaders>."
    why: The one in the older term can no longer get a majority to accept new entries.
  - id: no-majority
    after: [raft.heartbeat_sent, raft.request_accepted]
    while: leaders = {server} and majority-leader = none and flaws = none
    tone: trouble
    label: No majority
    say: "{server} still leads, but it cannot commit new entries."
    why: Committing takes a majority, and too few servers can still acknowledge its entries.
  - id: lost-write
    after: raft.entries_deleted
    if: flaws = none
    times: 1
    since: raft.leader_elected
    tone: trouble
    label: Entries discarded
    say: "{server} discards its conflicting entries, starting at index {index}."
    why: A follower's log must match its leader's, so a write is safe only once it is committed.
  - id: one-leader
    after: [raft.stepped_down, server.crashed]
    follows: two-leaders
    if: count(*.role = leader) = 1
    tone: recovery
    label: One leader
    say: "Only one leader remains: <leaders>."
  - id: split-vote
    after: [raft.vote_counted, raft.vote_ignored, network.lost, network.dropped]
    follows: rivals
    while: messages = none and leaders = none and count(*.role = candidate) >= 2 and flaws = none
    tone: trouble
    label: Split vote
    say: "Split vote: no candidate has a majority."
    why: Each server votes once per term, so the cluster must wait for another election.
  - id: rivals
    after: raft.vote_denied
    if: "{voter}.role = candidate and {candidate}.role = candidate and {voter}.term = {term} and {candidate}.term = {term}"
    times: 1
    since: raft.election_started
    label: Rival candidates
    say: "{candidate} and {voter} compete for votes in term {term}."
    why: Each has voted for itself, so the other servers decide.
  - id: elections-fail
    after: raft.election_started
    while: leaders = none and event.term >= 4
    times: 6
    since: raft.leader_elected
    tone: trouble
    label: Elections keep failing
    say: Elections keep starting, but no candidate has won.
    why: A candidate needs enough votes before the next timeout.
  - id: tie-broken
    after: raft.leader_elected
    follows: [split-vote, elections-fail]
    tone: recovery
    label:
      - "{server} elected"
      - Leader elected
    say: "The cluster finally has a leader: {server}."
    why: It collected its votes for term {term} before another election interrupted it.
  - id: no-leader
    after: server.crashed
    while: leaders = none and {server}.role = down and count(*.role = candidate) = 0 and count(*.role = precandidate) = 0
    tone: trouble
    label: "{server} crashes"
    say: "{server} crashes. The cluster has no leader."
    why: No server accepts commands until a follower times out and wins an election.
  - id: caught-up
    after: raft.commit_learned
    while: same(*.commit) and same(*.terms) and {server}.commit = {index} and leaders != none and flaws = none
    tone: recovery
    label: All logs agree
    say: Every server knows that entry {index} is committed.
    why: Followers learn the commit index from the leader's next message.
  - id: steady
    after: raft.heartbeat_sent
    while: leaders = {server} and same(*.term) and same(*.commit) and same(*.terms) and cuts = none and partition = none and count(*.role = follower) > 0
    times: 2
    label: Stable leader
    say: "{server} keeps its leadership by sending heartbeats."
    why: Each heartbeat message resets a follower's timer. If the heartbeats stop, a timer runs out and a new election begins.
