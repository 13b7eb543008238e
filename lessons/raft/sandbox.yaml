# How the sandbox presents Raft. See resources/manual/writing-lessons.md for the format.
scenarios:
  - name: First election
    description: Five servers start as followers. The first to time out requests votes and becomes the leader.
    script: |
      topic raft
      servers 5
      seed 23
      run until count(S*.role = candidate) >= 1
  - name: Leader crashes
    description: The heartbeats stop, so the followers time out and elect a new leader.
    script: |
      topic raft
      servers 5
      seed 23
      run until leaders != none
      settle
      crash S3
  - name: Log replication
    description: The leader copies three commands to its followers and commits each one once a majority has stored it.
    script: |
      topic raft
      servers 5
      seed 1
      timeout S1
      settle
      request S1 x=1
      request S1 y=2
      request S1 x=3
  - name: Network partition
    description: The old leader is in the minority and cannot commit, while the majority elects a new leader.
    script: |
      topic raft
      servers 5
      seed 1
      timeout S1
      settle
      partition S1 S2 | S3 S4 S5
      request S1 x=3
  - name: Split vote
    description: Two candidates get two votes each. Randomized timeouts break the tie in a later term.
    script: |
      topic raft
      servers 5
      seed 8
      timeout S5
      settle
      crash S5
      timeout S1
      timeout S4
actions:
  - verb: request
    label: Send a command
  - verb: timeout
    label: Start an election
  - verb: crash
    label: Crash a server
  - verb: partition
    label: Partition the network
settings:
  - name: election-timeout
    label: Election timeout
    tooltip: How long a follower waits to hear from a leader before it starts an election. Each wait is random within this range.
    main: yes
  - name: heartbeat
    label: Heartbeat interval
    tooltip: How often the leader contacts its followers.
    main: yes
  - name: prevote
    label: Pre-vote
    tooltip: A server checks that it could win an election before it starts a new term.
    main: yes
  - name: check-quorum
    label: CheckQuorum
    tooltip: A leader steps down if a majority has not replied within an election timeout.
    main: yes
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
  - title: Election timeout expires
    code: raft/election#start-election
    lines:
      - text: "with pre-vote: poll the others first"
        events: [raft.pre_vote_started, raft.pre_vote_granted, raft.pre_vote_denied, raft.pre_vote_counted]
      - text: term += 1; vote for self
        events: [raft.election_started]
        values: term {term}
      - text: "pick one random election timeout"
        flaws: [equal-timeouts, redraws-timeouts]
      - text: send RequestVote to all servers
  - title: Message has a higher term
    code: raft/election#adopt-term
    lines:
      - text: adopt the term; become a follower
        events: [raft.term_adopted, raft.stepped_down]
        flaws: [ignores-newer-term]
  - title: Server receives RequestVote
    code: raft/election#grant-vote
    lines:
      - text: if term is current, no other vote cast
      - text: "    and log is up to date:"
        flaws: [grants-stale-log, longest-log-wins]
      - text: "  grant the vote"
        events: [raft.vote_granted]
        values: "{candidate}, term {term}"
      - text: "else: deny the vote"
        events: [raft.vote_denied]
  - title: Candidate receives a vote
    code: raft/election#count-votes
    lines:
      - text: count it, unless the election is over
        events: [raft.vote_counted, raft.vote_ignored]
      - text: "on a majority: become the leader"
        events: [raft.leader_elected]
        values: "{votes} of {servers}"
        flaws: [counts-no-votes]
  - title: Leader
    code: raft/replication#heartbeat
    lines:
      - text: "on a command: append it to the log"
        events: [raft.request_accepted, raft.term_opened]
      - text: on a command or heartbeat timer,
      - text: "  send AppendEntries to followers"
        events: [raft.heartbeat_sent]
  - title: Follower receives AppendEntries
    code: raft/replication#append-entries
    lines:
      - text: "if the term is old: reject"
      - text: reset the election timer
        events: [raft.heartbeat_heard]
      - text: "if previous entry differs: reject"
        events: [raft.append_refused]
        flaws: [skips-consistency-check]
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
    lines:
      - text: "if rejected: lower nextIndex"
        events: [raft.backed_up]
        values: to {index}
      - text: "else: update matchIndex"
        events: [raft.replicated, raft.reply_heard]
      - text: if a majority stores entry N
      - text: "    and N is from this term:"
        events: [raft.commit_withheld]
        flaws: [commits-old-term]
      - text: "  commit up to N"
        events: [raft.committed]
        values: N = {index}
  - title: Leader receives a read
    code: raft/clients#read
    lines:
      - text: "confirm leadership with a majority"
        events: [raft.read_asked]
        flaws: [reads-alone]
      - text: "respond from the state machine"
        events: [raft.read_answered]
  - title: Leader changes the membership
    code: raft/membership#change-membership
    lines:
      - text: "allow only one change at a time"
        events: [raft.change_asked]
        flaws: [two-changes]
      - text: "first commit an entry from this term"
        flaws: [changes-too-early]
      - text: "append the new configuration"
        events: [raft.configuration_appended]
      - text: "if removed: lead until it commits"
        flaws: [leaves-at-once]
  - title: All servers
    code: raft/raft#stable-storage
    lines:
      - text: "save term, vote, log before replying"
        flaws: [answers-before-disk]
      - text: "on restart: reload term, vote, log"
        flaws: [forgets-vote]
      - text: "never execute a command twice"
        events: [raft.duplicate_skipped, raft.request_answered]
        flaws: [applies-twice]
      - text: "majority = more than half the servers"
        flaws: [half-quorum, all-must-agree]
