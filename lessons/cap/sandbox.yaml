scenarios:
  - name: Quorum reads and writes
    id: quorum-reads-and-writes
    description: One client writes, and then another reads. Each waits for a majority of the servers, so their quorums overlap.
    script: |
      topic cap
      clients 2
      write C1 x=1
      settle
      read C2 x
  - name: A read during a write
    id: a-read-during-a-write
    description: One client writes while another reads. The read may return either value, and the history stays linearizable.
    script: |
      topic cap
      clients 2
      write C1 x=1
      run 150 ms
      read C2 x
      run 150 ms
      write C2 x=2
      read C1 x
  - name: Partition in a CP system
    id: partition-in-a-cp-system
    description: The client on the minority side times out, while the majority side keeps working.
    chart: unavailable
    script: |
      topic cap
      clients 2
      timeout 100 ms
      write C2 x=1
      settle
      partition S1 | S2 S3
      write C1 x=2
      write C2 x=3
  - name: Partition in an AP system
    id: partition-in-an-ap-system
    description: Both sides accept writes and diverge. Heal the network to see one write overwrite the other.
    chart: unavailable
    script: |
      topic cap
      clients 2
      mode local
      sync 100 ms
      partition S1 | S2 S3
      write C1 x=1
      write C2 x=2
      run 50 ms
      read C1 x
      read C2 x
  - name: Hinted handoff
    id: hinted-handoff
    description: S3 is down, so S4 stores a hint for it. Restart S3 to see the handoff.
    chart: unavailable
    script: |
      topic cap
      servers 4
      replicas 3
      clients 2
      mode quorum
      handoff on
      repair targeted
      write C1 x=1
      settle
      crash S3
      write C1 x=2
  - name: Clock skew
    id: clock-skew
    description: S1's clock is fast, so an earlier write wins over a later one.
    chart: stale
    script: |
      topic cap
      clients 2
      mode quorum
      offset S1 500 ms
      write C1 price=10
      settle
      write C2 price=12
      settle
      read C2 price
actions:
  - verb: write
    label: Write
  - verb: read
    label: Read
    quick: yes
  - verb: partition
    label: Partition the network
    quick: yes
  - verb: heal
    label: Heal the network
    menu: yes
settings:
  - name: mode
    label: Consistency mode
    tooltip: How many servers a client waits for, and what it does with their responses.
    main: yes
    choices:
      - value: linearizable
        label: Linearizable
        description: Uses quorums and version numbers, and readers write back what they find.
      - value: quorum
        label: Quorum
        description: Waits for one quorum per operation, and orders writes by clock timestamps.
      - value: local
        label: Local server only
        description: Waits only for the client's local server, so it stays available during a partition.
  - name: read-quorum
    label: Read quorum (R)
    tooltip: How many replicas must respond to a read.
    main: yes
    when: dial.mode != local
  - name: write-quorum
    label: Write quorum (W)
    tooltip: How many replicas must acknowledge a write.
    main: yes
    when: dial.mode != local
  - name: conflict
    label: Conflict resolution
    tooltip: What a server does with two concurrent writes to the same key.
    main: yes
    when: dial.mode != linearizable
    choices:
      - value: last-write
        label: Last write wins
        description: Keeps the value with the higher timestamp and discards the other.
      - value: siblings
        label: Keep siblings
        description: Keeps both values until a client that has read them writes a new one.
  - name: sync
    label: Anti-entropy interval
    tooltip: How often each replica sends its data to all the others.
    main: yes
  - name: clients
    label: Clients
    tooltip: The number of clients.
  - name: repair
    label: Read repair
    tooltip: After a read, the client sends the newest version to replicas without waiting for them.
    when: dial.mode = quorum or dial.mode = local or flaws contains no-write-back
    choices:
      - value: "off"
        label: "Off"
        description: Reads never update a replica.
      - value: "on"
        label: All replicas
        description: Sends the result of every read to every replica that was asked.
      - value: targeted
        label: Outdated replicas
        description: Sends the result only to the replicas that returned an older version.
  - name: session-token
    label: Session tokens
    tooltip: A client rejects a response that is older than a version it has already read or written.
    when: dial.mode = local
  - name: replicas
    label: Replicas (N)
    tooltip: How many servers store the data. The remaining servers are stand-ins for hinted handoff.
    when: dial.mode != local
  - name: handoff
    label: Hinted handoff
    tooltip: Uses sloppy quorums. A stand-in stores the writes for an unreachable replica and delivers them later.
  - name: timeout
    label: Client timeout
    tooltip: How long a client waits for enough responses before it gives up.
  - name: offset
    label: Clock offset
    tooltip: How far a server's clock is ahead. A negative offset puts it behind.
  - name: claim
    label: Invariant to check
    tooltip: Which guarantee the history is checked against.
    choices:
      - value: promised
        label: What the mode guarantees
        description: Requires linearizability only if the settings guarantee it.
      - value: linearizable
        label: Always linearizability
        description: Reports a violation in any mode.
rules:
  - title: Client starts an operation
    code: cap/client#quorum
    lines:
      - text: "send to all replicas (local: to one)"
        events: [cap.asked]
      - text: "wait for a quorum of responses"
        events: [cap.counted]
        values: "from {copies}"
        flaws: [small-quorums]
      - text: "ignore any later responses"
        events: [cap.late]
      - text: "on timeout: give up"
        events: [cap.unavailable]
  - title: Client chooses a version
    code: cap/client#next-stamp
    lines:
      - text: "if linearizable: ask a quorum, then"
      - text: "  version = highest found + 1"
        events: [cap.stamped]
        values: "{row}"
        flaws: [skewed-clocks]
      - text: "else: version = local server's clock"
  - title: Server handles a request
    code: cap/server#serve
    lines:
      - text: "read: return the stored value"
        events: [cap.found]
      - text: "write: if it is newer, store it"
        events: [cap.stored]
        values: "{row}"
      - text: "  else keep the stored value"
        events: [cap.older]
        values: "{row}"
      - text: "  acknowledge it either way"
  - title: Client finishes an operation
    reason: A linearizable read stores its result on a quorum before it returns.
    code: cap/client#write-back
    lines:
      - text: "read: take the highest version"
      - text: "  if linearizable: write it back"
        events: [cap.written_back]
        values: "{row}"
        flaws: [no-write-back]
      - text: "  else if read repair: send it out"
        events: [cap.repaired]
      - text: "return the result"
        events: [cap.answered, cap.stale_read, cap.not_linearizable]
  - title: Anti-entropy
    code: cap/server#sync
    lines:
      - text: "send all data to the other replicas"
        events: [cap.synced]
      - text: "on receipt: merge newer versions"
        events: [cap.merged]
      - text: "  ignore the rest"
        events: [cap.alike]
  - title: Read repair
    code: cap/read_repair#read-repair
    lines:
      - text: "for each outdated response:"
      - text: "  send that replica the newest value"
        events: [cap.repaired]
        values: "{row}"
      - text: "replica: store it if it is newer"
        events: [cap.repair_stored]
        values: "{row}"
  - title: Hinted handoff
    code: cap/server#hand-over
    lines:
      - text: "if a replica is unreachable:"
      - text: "  a stand-in stores a hint for it"
        events: [cap.hint_stored]
        values: "{row} for {other}"
      - text: "when it is reachable again:"
      - text: "  send it the hints and delete them"
        events: [cap.handed_over]
  - title: Client checks its session token
    code: cap/session#session-token
    lines:
      - text: "if response is older than the token:"
      - text: "  reject it, ask the other replicas"
        events: [cap.behind_token]
        values: "from {server}"
      - text: "else: add its version to the token"
milestones:
  - {event: cap.asked, with: value, label: ["{client} writes {key}={value}", "{client} writes"], headline: ["{client} starts to write {key}={value}.", "{client} starts a write."]}
  - {event: cap.asked, label: ["{client} reads {key}", "{client} reads"]}
  - {event: cap.answered, label: "{client} answered"}
  - {event: cap.unavailable, label: "{client} times out"}
  - {event: cap.stale_read, label: Stale read}
  - {event: cap.not_linearizable, label: Not linearizable, headline: The history is no longer linearizable.}
  - {event: cap.merged, label: "{server} merges"}
  - {event: cap.handed_over, label: "Handoff to {other}"}
  - {event: cap.undecided, label: Verdict unknown, headline: Linearizability is now unknown.}
  - {event: cap.fault_started, label: Fault begins}
  - {event: cap.fault_stopped, label: Fault ends}
  - {event: cap.hint_stored, label: "Hint for {other}", headline: "{server} stores a hint for {other}."}
  - {event: cap.repair_stored, label: Read repair, headline: "{server} applies a read repair."}
  - {event: cap.behind_token, label: Response rejected}
causes:
  - {events: cap.unavailable, after: cap.asked}
  - {events: cap.fault_stopped, after: cap.fault_started}
  - {events: cap.fault_started}
