# How the sandbox presents Paxos. See app/session/sandbox/README.md for the format.
scenarios:
  - name: A chosen value is final
    id: a-chosen-value-is-final
    description: Three acceptors must agree on one value and never change it. Proposer P1 wants x. A moment later, its rival P2 will try to get y chosen instead.
    actions: [propose, crash, partition]
    settings: [proposers, acceptors, backoff]
    panels: [cluster]
    rules: [1a. Proposer starts a ballot, 1b. Acceptor receives Prepare(b), 2a. Proposer receives a Promise, "2b. Acceptor receives Accept(b, v)", "Any server receives Accepted(b, v)"]
    script: |
      topic paxos
      learners 0
      seed 1
      note "Three acceptors must agree on one value and never change it. Proposer P1 wants x. A moment later, its rival P2 will try to get y chosen instead." auto
      propose P1 x
      run until messages = none
      propose P2 y
      run until messages = none
      expect chosen = x and P2.value = x
      note "P2 wanted y, but it found x in phase 1, so both proposers agree on x."  # TRY Crash an acceptor, and propose another value. Can it replace x?
  - name: One proposer
    id: one-proposer
    description: Three acceptors must agree on one value and never change it. Proposer P1 first checks for an earlier value, and then proposes x. Learner L1 hears the result.
    actions: [propose, crash, partition]
    settings: [proposers, acceptors, backoff]
    panels: [cluster]
    rules: [1a. Proposer starts a ballot, 1b. Acceptor receives Prepare(b), 2a. Proposer receives a Promise, "2b. Acceptor receives Accept(b, v)", "Any server receives Accepted(b, v)"]
    script: |
      topic paxos
      proposers 1
      seed 1
      note "Three acceptors must agree on one value and never change it. Proposer P1 first checks for an earlier value, and then proposes x. Learner L1 hears the result." auto
      propose P1 x
      run until messages = none
      expect chosen = x
      note "A majority accepted x. Every later majority overlaps it, so x can never change."  # TRY Propose two more values. Can either replace x?
  - name: Dueling proposers
    id: dueling-proposers
    description: Two proposers compete for the same acceptors. One is rejected, backs off, and then adopts the chosen value.
    actions: [propose, crash, partition]
    settings: [proposers, acceptors, backoff]
    panels: [cluster]
    rules: [1a. Proposer starts a ballot, 1b. Acceptor receives Prepare(b), 2a. Proposer receives a Promise, "2b. Acceptor receives Accept(b, v)", "Any server receives Accepted(b, v)", Acceptor receives a lower ballot, Proposer receives Reject(b)]
    script: |
      topic paxos
      backoff on
      seed 3
      note "Two proposers compete for the same acceptors. One is rejected, backs off, and then adopts the chosen value." auto
      propose P1 x
      run 12 ms
      propose P2 y
      run until P1.phase = done and P2.phase = done
      expect chosen = y and P1.value = y
      note "P1 lost the race and adopted y, so both proposers agree."  # TRY Propose two more values. Can either replace y?
  - name: A late proposer
    id: a-late-proposer
    description: P2 wants y, but x is already chosen. Its quorum shares only A5 with the one that chose x, and that is enough.
    actions: [propose, crash, partition]
    settings: [proposers, acceptors, backoff]
    panels: [cluster]
    rules: [1a. Proposer starts a ballot, 1b. Acceptor receives Prepare(b), 2a. Proposer receives a Promise, "2b. Acceptor receives Accept(b, v)", "Any server receives Accepted(b, v)"]
    script: |
      topic paxos
      acceptors 5
      learners 0
      given A1 accepted=1.P1=x
      given A3 accepted=1.P1=x
      given A5 accepted=1.P1=x
      seed 1
      note "P2 wants y, but x is already chosen. Its quorum shares only A5 with the one that chose x, and that is enough." auto
      propose P2 y
      drop prepare P2->A1
      drop prepare P2->A3
      run until P2.phase = done
      expect chosen = x and P2.value = x
      note "P2 wanted y, but A5 reported x, so x stays chosen."  # TRY Crash A5, and propose again. Every quorum still finds x.
  - name: Two acceptors crash
    id: two-acceptors-crash
    description: Three of five acceptors are still a quorum, so a value is chosen.
    actions: [propose, crash, partition]
    settings: [proposers, acceptors, backoff]
    panels: [cluster]
    rules: [1a. Proposer starts a ballot, 1b. Acceptor receives Prepare(b), 2a. Proposer receives a Promise, "2b. Acceptor receives Accept(b, v)", "Any server receives Accepted(b, v)"]
    script: |
      topic paxos
      proposers 1
      acceptors 5
      seed 3
      note "Three of five acceptors are still a quorum, so a value is chosen." auto
      propose P1 x
      crash A4
      crash A5
      run until P1.phase = done
      expect chosen = x
      note "Three of five acceptors were enough to choose x."  # TRY Crash a third acceptor, and propose again.
  - name: Multi-Paxos
    id: multi-paxos
    description: A stable leader runs phase 1 once, and then needs only phase 2 for each slot of the log.
    actions: [propose, crash, partition]
    settings: [proposers, acceptors, backoff]
    panels: [cluster, slots]
    rules: [1a. Proposer starts a ballot, 1b. Acceptor receives Prepare(b), 2a. Proposer receives a Promise, "2b. Acceptor receives Accept(b, v)", "Any server receives Accepted(b, v)", Multi-Paxos leader]
    script: |
      topic paxos
      proposers 1
      multi on
      seed 1
      note "A stable leader runs phase 1 once, and then needs only phase 2 for each slot of the log." auto
      propose P1 a
      settle
      propose P1 b
      run 6 ms
      propose P1 c
      run until L1.executed = 3
      expect P1.ballot = 1.P1
      note "One round of phase 1 served all three slots."  # TRY Propose a value, and watch it skip phase 1.
  - name: Replacing acceptors
    id: replacing-acceptors
    description: The command A3+A4+A5 is chosen in slot 2. With α = 2, those acceptors take over in slot 4.
    actions: [propose, crash]
    settings: [acceptors, alpha]
    panels: [cluster, slots]
    rules: [1a. Proposer starts a ballot, 1b. Acceptor receives Prepare(b), 2a. Proposer receives a Promise, "2b. Acceptor receives Accept(b, v)", "Any server receives Accepted(b, v)", Multi-Paxos leader, Reconfiguration]
    script: |
      topic paxos
      proposers 1
      acceptors 5
      multi on
      alpha 2
      members 3
      seed 1
      note "The command A3+A4+A5 is chosen in slot 2. With α = 2, those acceptors take over in slot 4." auto
      propose P1 a
      propose P1 A3+A4+A5
      propose P1 b
      propose P1 c
      run until chosen.4 = c
      expect members.4 = A3 A4 A5
      note "A command in the log made A3, A4 and A5 the acceptors for slot 4."  # TRY Crash A1 and A2, and propose a value.
actions:
  - verb: propose
    label: Propose a value
    quick: yes
    rotate: yes
    arguments: x y z u v w
  - verb: prepare
    label: Start a higher ballot
    menu: yes
  - verb: crash
    label: Crash a server
  - verb: partition
    label: Partition the network
    quick: yes
settings:
  - name: proposers
    label: Proposers
    tooltip: The number of servers that can propose values.
    main: yes
  - name: acceptors
    label: Acceptors
    tooltip: The number of servers that vote on proposals.
    main: yes
  - name: backoff
    label: Retry with backoff
    tooltip: A proposer that is rejected or gets no replies tries again after a random delay, whose range doubles each time.
    main: yes
  - name: multi
    label: Multi-Paxos
    tooltip: Agree on a log of commands instead of a single value.
    main: yes
  - name: learners
    label: Learners
    tooltip: The number of servers that listen to the acceptors to find out which value is chosen.
  - name: together
    label: Share servers between roles
    tooltip: Runs P1, A1 and L1 on one server, S1, and so on. They crash together.
  - name: quorum1
    label: Phase 1 quorum
    tooltip: The number of promises that a proposer needs. The two quorum sizes must add up to more than the number of acceptors.
  - name: quorum2
    label: Phase 2 quorum
    tooltip: The number of acceptors that must accept a proposal for its value to be chosen.
  - name: alpha
    label: Reconfiguration delay (α)
    tooltip: In Multi-Paxos, propose a value such as A2+A3+A4 to change the members. The change takes effect this many slots later.
  - name: members
    label: Members per slot
    tooltip: The number of acceptors in every configuration. The others are spares. Set α first.
  - name: immediate-retry
    label: Retry without backoff
    tooltip: A rejected proposer starts a higher ballot right away, instead of giving up.
    when: dial.backoff = off
rules:
  - title: 1a. Proposer starts a ballot
    code: paxos/proposer#prepare
    reason: Ballots are unique and ordered, so acceptors can always tell which one is higher.
    lines:
      - text: b = a ballot above any it has seen
        events: [paxos.proposed]
        if: dial.multi = off
        values: "for {value}"
      - text: "  (ordered by round, then proposer)"
        flaws: [shared-ballots, id-first-ballots]
      - text: send Prepare(b) to all acceptors
        events: [paxos.prepared]
        values: "{ballot}"
  - title: 1b. Acceptor receives Prepare(b)
    code: paxos/acceptor#promise
    reason: The promise keeps lower ballots from changing what this acceptor has reported.
    lines:
      - text: "if b ≥ promised:"
      - text: "  promised = b"
        events: [paxos.promised]
        values: "{ballot}"
      - text: "  save it to stable storage"
        flaws: [forgets-promise]
      - text: "  reply Promise(b, accepted)"
  - title: 2a. Proposer receives a Promise
    code: paxos/proposer#adopt-value
    reason: Quorums overlap, so if a value is already chosen, at least one promise reports it.
    lines:
      - text: wait for a quorum
        events: [paxos.promise_counted]
        values: "{promises} of {needed}"
        flaws: [waits-for-all]
      - text: v = value with the highest ballot
        events: [paxos.value_adopted, paxos.slot_fixed]
        values: "{value} ({ballot})"
        flaws: [ignores-promises, most-reports-win]
      - text: "if none: v = its own value"
        events: [paxos.value_free]
        values: "{value}"
      - text: send Accept(b, v) to all acceptors
        events: [paxos.issued]
        without: slot
        values: "({ballot}, {value})"
        flaws: [promises-choose]
  - title: 2b. Acceptor receives Accept(b, v)
    code: paxos/acceptor#accept
    reason: A value is chosen as soon as a quorum has accepted it in the same ballot.
    lines:
      - text: "if b ≥ promised:"
        flaws: [accepts-below-promise]
      - text: "  promised = b; accepted = (b, v)"
        events: [paxos.accepted]
        values: "({ballot}, {value})"
        flaws: [accept-keeps-promise]
      - text: "  save both to stable storage"
        flaws: [forgets-accepted-ballot, forgets-acceptance]
      - text: "  send Accepted(b, v) to the"
      - text: "    proposer and the learners"
  - title: Acceptor receives a lower ballot
    code: paxos/acceptor#nack
    reason: The proposer of the higher ballot relies on this acceptor's promise.
    lines:
      - text: reply Reject(b)
        events: [paxos.refused]
        values: "{ballot} < {promised}"
  - title: Proposer receives Reject(b)
    code: paxos/proposer#abandon
    reason: A random delay gives the competing proposer time to finish.
    lines:
      - text: "if ballot b is over: ignore it"
        events: [paxos.nack_ignored]
        values: "from {acceptor}"
      - text: abandon ballot b
        events: [paxos.abandoned]
        values: "{ballot} < {promised}"
      - text: "with backoff: retry after a delay"
        events: [paxos.retry_scheduled]
        if: dial.backoff = on
        values: "{least} to {most}"
  - title: Any server receives Accepted(b, v)
    code: paxos/learner#learn
    reason: A value is chosen only when a quorum has accepted it in the same ballot.
    lines:
      - text: count acceptors for b
        events: [paxos.accept_counted, paxos.vote_counted]
        values: "{votes} of {needed}"
      - text: "on a quorum: learn v"
        events: [paxos.done, paxos.learned]
        values: "{value}"
        flaws: [disjoint-quorums]
      - text: ignore late or repeated replies
        events: [paxos.accept_ignored, paxos.vote_known]
        values: "from {acceptor}"
  - title: Proposer receives a late Promise
    reason: A reply about a finished phase or an abandoned ballot changes nothing.
    lines:
      - text: ignore it
        events: [paxos.promise_ignored]
        values: "from {acceptor}"
  - title: Multi-Paxos leader
    code: paxos/proposer#lead
    reason: With a stable leader, each command takes one round trip instead of two.
    lines:
      - text: "on a command: add it to the queue"
        events: [paxos.proposed]
        if: dial.multi = on
        values: "{value}"
      - text: run phase 1 once for all open slots
        events: [paxos.leading, paxos.command_queued]
        values: "ballot {ballot}"
      - text: fill gaps with no-ops
        events: [paxos.gap_filled]
        values: slot {slot}
      - text: "run phase 2 for each slot"
        events: [paxos.issued]
        with: slot
        values: "{value} in slot {slot}"
  - title: Reconfiguration
    code: paxos/reconfiguration#window
    reason: The delay lets the leader know a slot's acceptors before it proposes there.
    lines:
      - text: a change in slot i applies at i + α
        events: [paxos.reconfigured]
        values: "{slot} + {alpha} = {first}"
      - text: get promises from the new members
        events: [paxos.members_prepared, paxos.slot_held]
        with: members
        values: "{members}"
      - text: propose only up to executed + α
        events: [paxos.slot_held]
        with: gap
        values: "slot {slot} waits"
        flaws: [ignores-alpha]
events:
  - {event: paxos.proposed, label: ["{proposer} gets {value}", New value]}
  - event: paxos.prepared
    label: "Ballot {ballot}"
    title: ["{proposer} asks the acceptors to promise ballot {ballot}.", "{proposer} starts ballot {ballot}."]
    say: ["{proposer} starts ballot {ballot} for slots {instances}.", "{proposer} starts ballot {ballot}."]
    if: "{proposer}.phase = preparing and {proposer}.ballot = {ballot}"
    causes:
      - {after: [paxos.abandoned, paxos.proposed]}
  - event: paxos.refused
    label: "{acceptor} rejects {ballot}"
    title: ["{acceptor} promised {promised}, so it rejects ballot {ballot}.", "{acceptor} rejects ballot {ballot}."]
    cases:
      - {flawed: yes, label: "{acceptor} rejects {ballot}"}
  - event: paxos.value_adopted
    label: ["{proposer} adopts {value}", Value adopted]
    title: ["Quorums overlap at {overlap}: {proposer} must propose {value}, not {own}.", "The quorums overlap at {overlap}, so {proposer} must propose {value}.", "Quorums overlap at {overlap}, so {proposer} adopts {value}.", "{proposer} must propose {value}, not {own}.", "{value} may already be chosen, so {proposer} must propose {value}.", "{proposer} must propose {value}."]
    overlaps: paxos.chosen
    say: "{proposer} must propose {value}, not {own}."
    if: "{proposer}.phase = accepting and {proposer}.value = {value}"
  - event: paxos.issued
    label: ["{proposer} proposes {value}", Proposal]
    title: ["{proposer} has a quorum of promises and proposes {value}.", "{proposer} proposes {value}."]
    if: "{proposer}.phase = accepting and {proposer}.ballot = {ballot}"
    sends: yes
    cases:
      - {with: slot, label: ["{proposer} proposes {value}", Proposal], title: "{proposer} proposes {value} for slot {slot}.", if: "{proposer}.phase = accepting and {proposer}.ballot = {ballot}", sends: yes}
  - event: paxos.abandoned
    label: "{ballot} abandoned"
    title: ["{acceptor} promised a higher ballot, so {proposer} abandons {ballot}.", "{proposer} abandons ballot {ballot}."]
  - event: paxos.chosen
    label: ["{value} chosen", Value chosen]
    title: ["{votes} of {acceptors} {acceptors|acceptor|acceptors} accepted {value}, so it is chosen.", "{value} is chosen."]
    if: "chosen contains {value}"
    cases:
      - {flawed: yes, with: slot, label: ["{value} chosen", Value chosen], title: "{value} counts as chosen with only {votes} of {acceptors} {acceptors|vote|votes}.", if: "chosen.{slot} contains {value}"}
      - {flawed: yes, label: ["{value} chosen", Value chosen], title: "{value} counts as chosen with only {votes} of {acceptors} {acceptors|vote|votes}.", if: "chosen contains {value}"}
      - {with: slot, label: ["{value} chosen", "Slot {slot} chosen"], title: ["A quorum accepted {value}, so it is chosen in slot {slot}.", "{value} is chosen in slot {slot}."], if: "chosen.{slot} contains {value}"}
  - event: paxos.learned
    label: ["{learner} learns {value}", Value learned]
    cases:
      - {with: slot, label: ["{learner} learns {value}", Value learned], if: "{learner}.learned.{slot} = {value}"}
  - {event: paxos.leading, label: "{proposer} leads", if: "{proposer}.phase != idle and {proposer}.ballot = {ballot}"}
  - {event: paxos.reconfigured, label: New members, title: ["{members} take over from slot {first}.", "New acceptors take over from slot {first}."]}
  - {event: paxos.decided_by_hand, label: Your decision, title: "{node} follows your decision."}
  - {event: paxos.sent_by_hand, label: Request sent}
  - {event: paxos.promised, if: "{acceptor}.promised = {ballot}"}
  - {event: paxos.promise_counted, if: "{proposer}.ballot = {ballot}"}
messages:
  - {kind: prepare, name: Prepare}
  - {kind: promise, name: Promise}
  - {kind: accept, name: Accept}
  - {kind: accepted, name: Accepted}
  - {kind: nack, name: Reject}
situations:
  - id: livelock
    after: paxos.abandoned
    while: chosen = none and count(*.ballot != none) >= 2
    times: 3
    since: [server.crashed, network.partitioned]
    tone: trouble
    label: Livelock
    say: "Livelock: the proposers keep interrupting each other."
    why: Each higher ballot blocks the one before it, so nothing is chosen.
  - id: livelock-ends
    after: paxos.chosen
    follows: livelock
    tone: recovery
    label: Livelock ends
    say: The livelock is over, and {value} is chosen.
    why: One ballot finished before a higher one could block it.
  - id: duel
    after: paxos.prepared
    if: chosen = none and flaws = none and (count(*.phase = preparing) >= 2 or count(*.phase = accepting) >= 1)
    times: 1
    label: Rival ballots
    say: "{proposer} competes with another proposer's ballot."
    why: An acceptor that promises the higher ballot rejects the lower one.
  - id: no-quorum
    after: [paxos.promise_counted, network.lost, network.dropped]
    while: messages = none and count(*.phase = preparing) >= 1
    tone: trouble
    label: No quorum
    say: A ballot is stuck without enough promises.
    why: No more responses are on their way, so phase 2 cannot begin.
  - id: quorum-returns
    after: paxos.chosen
    follows: no-quorum
    tone: recovery
    label:
      - "{value} chosen"
      - Value chosen
    say: Enough acceptors have responded, and {value} is chosen.
  # The two phases are explained only in small runs, which have little else to tell.
  - id: phase-1
    after: paxos.prepared
    if: (dial.proposers = 1 or dial.learners = 0) and dial.multi = off and flaws = none and event.ballot = 1.P1
    times: 1
    label: Phase 1
    say: "Phase 1: {proposer} asks the acceptors for promises."
    why: It must learn whether a value was already accepted. Each attempt is a numbered ballot, and 1.P1 is P1's first.
  - id: first-promise
    after: paxos.promised
    follows: phase-1
    if: "{acceptor}.accepted = none and flaws = none"
    label: First promise
    say: "{acceptor} promises to reject any ballot below {ballot}."
    why: This shuts out any rival with a lower ballot. {acceptor} also reports that it has not accepted any value yet.
  - id: phase-2
    after: paxos.issued
    follows: phase-1
    if: count(*.accepted != none) = 0 and dial.quorum1 = majority and flaws = none
    while: "{proposer}.phase = accepting and {proposer}.ballot = 1.P1 and chosen = none"
    label: Phase 2
    say: "Phase 2: {proposer} asks the acceptors to accept {value}."
    why: A majority, or quorum, has promised. None of them reported an earlier value, so {proposer} may use its own.
  - id: final
    after: paxos.chosen
    follows: phase-2
    while: dial.quorum1 = majority and dial.quorum2 = majority and flaws = none and broken = none
    since: paxos.prepared
    tone: recovery
    label:
      - "{value} chosen"
      - Value chosen
    say: A majority has accepted {value}, so it is chosen.
    why: Any two majorities overlap, so a later ballot will find {value} in phase 1 and must keep it.
  - id: late-rival
    after: paxos.prepared
    follows: final
    if: event.ballot = 1.P2 and dial.together = off and flaws = none and chosen != none
    label: A rival arrives
    say: "{proposer} has its own value, but must run phase 1 first."
    why: It does not know that <chosen> is already chosen. Ballots in the same round are ordered by proposer, so 1.P2 outranks 1.P1.
  - id: value-reported
    after: paxos.promised
    follows: late-rival
    if: "{acceptor}.accepted != none and event.ballot = 1.P2 and flaws = none and broken = none"
    label: Value reported
    say: "{acceptor} promises, and reports that it accepted <chosen>."
    why: A promise always includes the last value that the acceptor has accepted.
  - id: value-kept
    after: paxos.value_adopted
    follows: late-rival
    if: chosen = {value} and chosen != {own} and dial.quorum1 = majority and dial.quorum2 = majority and flaws = none
    tone: recovery
    label:
      - "{proposer} adopts {value}"
      - Value adopted
    say: "{proposer} gives up its own value, so {value} stays chosen."
    why: Its majority overlaps the one that chose {value}, so at least one promise had to report {value}.
