scenarios:
  - name: Crash or pause?
    id: crash-or-pause
    description: S2 and S3 send S1 a heartbeat message every second. After 3 s of silence, S1 suspects a crash. S2 will crash, but S3 will only pause.
    actions: [{label: Pause S3 for 6 s, do: pause S3 6 s}, {label: Crash S3, do: crash S3}, {label: Restart S2, do: restart S2}]
    settings: [timeout, interval]
    panels: [cluster, timeout]
    rules: ["Server, every interval", Monitor receives a heartbeat, Monitor receives no heartbeat]
    script: |
      topic detector
      servers 3
      latency 250..400 ms
      acceptable-pause 60 s
      note "S2 and S3 send S1 a heartbeat message every second. After 3 s of silence, S1 suspects a crash. S2 will crash, but S3 will only pause." auto
      run 2500 ms
      crash S2
      pause S3 6 s
      run until S3.by-timeout = suspected
      run until S3.by-timeout = trusted
      expect S2.by-timeout = suspected and false.timeout = 1
      note "S1 suspected both servers, because a pause looks exactly like a crash."  # TRY Raise the timeout to 10 s, and pause S3 again. Then crash it. What is the cost?
  - name: Timeout too short
    id: timeout-too-short
    description: The network delay varies so much that a 1.2 s timeout keeps raising false alarms.
    chart: false-alarms
    actions: [{label: Use a 3 s timeout, do: timeout 3 s}, {label: Crash S2, do: crash S2}]
    settings: [timeout, latency]
    panels: [cluster, timeout, score]
    rules: ["Server, every interval", Monitor receives a heartbeat, Monitor receives no heartbeat]
    script: |
      topic detector
      servers 3
      latency 100..900 ms
      timeout 1200 ms
      note "The network delay varies so much that a 1.2 s timeout keeps raising false alarms." auto
      run until false.timeout = 3
      run until count(*.by-timeout = suspected) = 0
      expect false.timeout = 3
      note "No server crashed, but the 1.2 s timeout raised three false alarms."  # TRY Use a 3 s timeout, and then crash S2 to see how long detection takes.
  - name: SWIM detects a crash
    id: swim-detects-a-crash
    description: Five members ping each other. One crashes, is suspected, and is then declared dead.
    chart: false-alarms
    actions: [crash, pause, cut]
    settings: [servers, indirect, multiplier]
    panels: [cluster]
    rules: ["SWIM member, every interval", SWIM member receives a message, SWIM suspicion times out]
    script: |
      topic detector
      protocol swim
      servers 5
      latency 80..120 ms
      note "Five members ping each other. One crashes, is suspected, and is then declared dead." auto
      run 1 s
      crash S3
      run until count(*.sees.S3 = dead) = 4
      expect false.deaths = 0
      note "The other four members learned that S3 is dead, with no central monitor."  # TRY Cut the link between S1 and S2, and watch indirect probes prevent a false alarm.
  - name: Two generals
    id: two-generals
    description: The generals win only if both attack, and any message can be lost. They exchange a plan and three acknowledgments before dawn.
    chart: false-alarms
    actions: [propose, drop]
    settings: [messengers, loss]
    panels: [cluster]
    rules: [General receives message n, "General, at dawn"]
    script: |
      topic detector
      servers A B
      protocol generals
      messengers 4
      latency 1500 ms
      dawn 8 s
      note "The generals win only if both attack, and any message can be lost. They exchange a plan and three acknowledgments before dawn." auto
      propose
      run until attackers = 2
      expect A.received = 4
      note "Both attacked, but B could not know that its last message had arrived."  # TRY Propose another attack, and drop the fourth message.
  - name: Lease holder pauses
    id: lease-holder-pauses
    description: C1 pauses just before a write, and its lease passes to C2. When C1 resumes, it still believes that it holds the lease.
    chart: false-alarms
    actions: [acquire, write, {label: Turn off fencing, do: flaw no-fencing}]
    settings: [lease]
    panels: [cluster]
    rules: [Lock service receives a request, Lease runs out, Client writes, Storage receives a write]
    script: |
      topic detector
      servers Lock Storage C1 C2
      protocol lease
      latency 300 ms
      note "C1 pauses just before a write, and its lease passes to C2. When C1 resumes, it still believes that it holds the lease." auto
      acquire C1
      run 600 ms
      write C1
      pause C1 9 s
      run 5 s
      acquire C2
      run 600 ms
      write C2
      run until writes.rejected = 1
      expect writer = C2
      note "Storage rejected C1's late write, because its fencing token was too old."  # TRY Step back to “Lease expires”, turn off fencing, and continue.
  - name: Phi accrual detector
    id: phi-accrual-detector
    description: Phi measures how unusual a silence is, given the past gaps between heartbeats. S1 suspects a server when its phi reaches 8.
    actions: [{label: Pause S3 for 1.5 s, do: pause S3 1500 ms}, {label: Restart S2, do: restart S2}]
    settings: [timeout, threshold]
    panels: [cluster, timeout, phi]
    rules: ["Server, every interval", Monitor receives a heartbeat, Monitor receives no heartbeat]
    script: |
      topic detector
      servers 3
      latency 250..400 ms
      note "Phi measures how unusual a silence is, given the past gaps between heartbeats. S1 suspects a server when its phi reaches 8." auto
      run 2500 ms
      crash S2
      run until S2.by-timeout = suspected
      expect detection.phi < detection.timeout
      note "The heartbeats had been regular, so phi detected the crash first."  # TRY Pause S3 for 1.5 s, and see which detector raises a false alarm.
actions:
  - verb: crash
    label: Crash a server
    prefer: monitored
    role: monitored
  - verb: pause
    label: Pause a server
    prefer: monitored
    role: monitored
  - verb: restart
    label: Restart a server
    menu: yes
  - verb: cut
    label: Cut a link

settings:
  - name: protocol
    label: Protocol
    tooltip: Which protocol the servers run.
    main: yes
    choices:
      - value: heartbeat
        label: Heartbeats
        description: Every server sends heartbeats to one monitor, S1.
      - value: swim
        label: SWIM
        description: Every member pings one other member per period.
      - value: generals
        label: Two generals
        description: The first two servers try to agree on an attack. Start with Propose an attack.
      - value: lease
        label: Leases
        description: The servers are a lock service, storage, and up to two clients. Select a client to request the lease.
  - name: interval
    label: Heartbeat or ping interval
    tooltip: How often each server sends a heartbeat or, in SWIM, a ping.
    main: yes
    when: dial.protocol = heartbeat or dial.protocol = swim
  - name: timeout
    label: Timeout
    tooltip: How long a server can be silent before the timeout detector suspects it.
    changes:
      - {say: "The timeout is now {value}.", label: New timeout}
    main: yes
    when: dial.protocol = heartbeat
  - name: threshold
    label: Phi threshold
    tooltip: The value of phi at which a server is suspected. A higher threshold is slower but raises fewer false alarms.
    main: yes
    when: dial.protocol = heartbeat
  - name: samples
    label: Phi sample size
    tooltip: How many recent gaps between heartbeats the phi detector learns from.
    when: dial.protocol = heartbeat
  - name: least-deviation
    label: Minimum standard deviation
    tooltip: Keeps the phi detector from overreacting when heartbeats have been very regular.
    when: dial.protocol = heartbeat
  - name: acceptable-pause
    label: Acceptable pause
    tooltip: Extra silence that the phi detector adds to the mean gap.
    when: dial.protocol = heartbeat
  - name: indirect
    label: Indirect probes
    tooltip: How many other members are asked to ping a server before it is suspected.
    main: yes
    when: dial.protocol = swim
  - name: multiplier
    label: Suspicion timeout (intervals)
    tooltip: How many intervals a member has to refute a suspicion. Groups of more than ten members allow longer.
    main: yes
    when: dial.protocol = swim
  - name: rejoin
    label: Rejoin
    tooltip: Lets a member that was declared dead come back, as in memberlist. In the SWIM paper, death is final.
    when: dial.protocol = swim
  - name: messengers
    label: Number of messages
    tooltip: How many messages the generals exchange, counting the plan. A change applies from the next proposal.
    main: yes
    when: dial.protocol = generals
  - name: dawn
    label: Time until dawn
    tooltip: How long after a proposal the generals must decide.
    main: yes
    when: dial.protocol = generals
  - name: lease
    label: Lease duration
    tooltip: How long a lease lasts after it is granted or renewed.
    main: yes
    when: dial.protocol = lease

rules:
  - title: Server, every interval
    code: detector/heartbeats#heartbeat
    lines:
      - text: send a heartbeat to the monitor
        events: [detector.beat]
  - title: Monitor receives a heartbeat
    code: detector/heartbeats#hear
    lines:
      - text: learn the gap, unless it is an outage
      - text: restart both detectors' timers
        events: [detector.heard]
      - text: "if suspected: trust the server again"
        events: [detector.trusted]
        values: "{server} was silent for {silence}"
  - title: Monitor receives no heartbeat
    code: detector/heartbeats#suspect
    lines:
      - text: "if silence ≥ timeout: suspect"
        events: [detector.suspected_by_timeout]
        values: "{server} silent for {silence}"
        flaws: [hasty-timeout]
      - text: phi = −log10 P(gap > silence)
      - text: "if phi ≥ threshold: suspect"
        events: [detector.suspected_by_phi]
        values: "{server} silent for {silence}"
  - title: SWIM member, every interval
    code: detector/swim#ping
    lines:
      - text: ping the next member that is not dead
        events: [detector.pinged]
      - text: "if no ack after half an interval:"
      - text: "  ask k others to ping it"
        events: [detector.asked_others]
        values: "k = {count}"
        flaws: [no-indirect-probes]
      - text: "if still no ack: suspect it"
        events: [detector.suspected]
  - title: SWIM member receives a message
    code: detector/swim#which-news-counts
    lines:
      - text: apply newer piggybacked updates
        events: [detector.heard_news]
      - text: "on ping: reply with an ack"
        events: [detector.answered]
      - text: "on ping-req: ping and relay the ack"
        events: [detector.relayed]
  - title: SWIM member learns it is suspected
    code: detector/swim#refute
    lines:
      - text: incarnation += 1
        events: [detector.refuted]
        values: "incarnation = {incarnation}"
        flaws: [no-refutation]
      - text: announce that it is alive
        flaws: [no-refutation]
  - title: SWIM suspicion times out
    code: detector/swim#declare-dead
    lines:
      - text: declare the member dead
        events: [detector.declared_dead]
  - title: General receives message n
    code: detector/generals#acknowledge
    lines:
      - text: "if n is not the last: send n + 1"
        events: [detector.acknowledged]
        values: "n = {number}"
      - text: "otherwise: wait for dawn"
        events: [detector.informed]
  - title: General, at dawn
    code: detector/generals#decide
    lines:
      - text: attack if all expected messages came
        events: [detector.decided, detector.attacked_alone]
  - title: Lock service receives a request
    code: detector/lease#grant
    lines:
      - text: "if free: token += 1; grant the lease"
        events: [detector.lease_granted]
        values: "token = {token}"
      - text: "if the holder asks: renew the lease"
        events: [detector.lease_renewed]
      - text: "otherwise: deny the request"
        events: [detector.lease_denied]
  - title: Lease runs out
    code: detector/lease#expire
    lines:
      - text: mark the lease as free
        events: [detector.lease_expired]
  - title: Client writes
    code: detector/lease#check-then-write
    lines:
      - text: check that the lease is still valid
        events: [detector.lease_checked]
      - text: send the write with the token
        events: [detector.write_sent]
        values: "token = {token}"
  - title: Storage receives a write
    code: detector/lease#fence
    lines:
      - text: "if token < highest: reject"
        events: [detector.write_rejected]
        values: "{token} < {highest}"
        flaws: [no-fencing]
      - text: "otherwise: store it; highest = token"
        events: [detector.write_accepted, detector.stale_write_accepted]
events:
  - event: detector.suspected_by_timeout
    label: ["Timeout suspects {server}", Timeout]
    title: "The timeout detector suspects {server}."
    if: "{server}.by-timeout = suspected"
    causes:
      - {after: [server.crashed, detector.paused, network.partitioned], since: [detector.trusted, server.restarted, detector.resumed, network.healed]}
  - event: detector.suspected_by_phi
    label: "Phi suspects {server}"
    title: "The phi detector suspects {server}."
    if: "{server}.by-phi = suspected"
    causes:
      - {after: [server.crashed, detector.paused, network.partitioned], since: [detector.trusted, server.restarted, detector.resumed, network.healed]}
  - event: detector.trusted
    label: "{server} trusted"
    title: "{watcher} hears from {server} and trusts it again."
    causes:
      - {after: [detector.suspected_by_timeout, detector.suspected_by_phi]}
  - {event: detector.paused, label: "{server} pauses", if: "{server}.process = paused"}
  - event: detector.resumed
    label: "{server} resumes"
    if: "{server}.process = up"
    causes:
      - {after: detector.paused}
  - {event: detector.asked_others, label: Indirect probe, title: "{server} starts an indirect probe of {target}."}
  - event: detector.suspected
    label: "{target} suspected"
    if: "{server}.sees.{target} = suspect"
    causes:
      - {after: [server.crashed, detector.paused, network.partitioned], since: [detector.trusted, server.restarted, detector.resumed, network.healed]}
  - {event: detector.refuted, label: "{server} is alive", title: "{server} announces that it is alive."}
  - event: detector.declared_dead
    label: "{other} declared dead"
    if: "{server}.sees.{other} = dead"
    causes:
      - {after: detector.suspected}
  - {event: detector.proposed, label: Plan sent}
  - event: detector.decided
    label: Dawn
    causes:
      - {after: detector.proposed}
  - event: detector.attacked_alone
    label: "{general} attacks alone"
    causes:
      - {after: detector.proposed}
  - {event: detector.lease_granted, label: "{client} gets the lease", title: "{client} gets the lease, with token {token}.", if: "holder = {client}"}
  - event: detector.lease_expired
    label: Lease expires
    if: "holder != {client}"
    causes:
      - {after: detector.lease_granted}
  - {event: detector.write_accepted, label: Write accepted}
  - {event: detector.write_rejected, label: Write rejected}
  - {event: detector.stale_write_accepted, label: Stale write, title: "Storage accepts {client}'s stale write."}
  - {event: detector.lease_requested, label: Lease requested}
  - {event: detector.lease_checked, label: Lease checked}
  - {event: detector.lease_denied, if: "holder = {holder}"}
situations:
  - id: flapping
    after: detector.suspected_by_timeout
    if: "{server}.process = up and cuts = none and partition = none and flaws = none"
    times: 3
    since: dial.turned
    tone: trouble
    label: Repeated false alarms
    say: The timeout keeps raising false alarms.
    why: A longer timeout would raise fewer, but it would detect real crashes later.
  - id: false-alarm
    after: detector.suspected_by_timeout
    if: "{server}.process != down"
    tone: trouble
    label: False alarm
    say: "This is a false alarm: {server} is alive."
    why: "{watcher} observes only silence, which can mean a crash, a pause, or a network problem."
  - id: detected
    after: detector.suspected_by_timeout
    if: "{server}.process = down"
    label: Crash detected
    say: "The suspicion is correct: {server} has crashed."
    why: "{watcher} cannot be sure of that, because a slow server would be silent too."
  - id: wrongly-dead
    after: detector.declared_dead
    if: "{other}.process != down"
    tone: trouble
    label: Wrongly declared dead
    say: "{other} has been declared dead, but it is alive."
    why: No refutation reached {server} in time.
  - id: suspicion
    after: detector.suspected
    per: target
    while: count(*.sees.{target} = suspect) > 0 and count(*.sees.{target} = dead) = 0 and flaws = none
    label: "{target} suspected"
    say: "{target} is suspected, but no member considers it dead yet."
    why: The suspicion spreads on pings and acks, which gives a live member time to refute it.
  - id: expired-unaware
    after: detector.lease_expired
    if: "{client}.process = paused"
    tone: trouble
    label: Lease expires
    say: "{client} has lost its lease and does not know it."
    why: It is paused, so it can neither renew the lease nor notice the time passing.
  - id: heartbeats
    after: detector.heard
    while: "{watcher}.process = up and count(*.by-timeout = suspected) = 0 and count(*.by-phi = suspected) = 0"
    label: Heartbeats
    say: "{watcher} trusts a server as long as its heartbeats keep arriving."
    why: Each heartbeat restarts the timeout for its sender.
  - id: probing
    after: detector.pinged
    while: dial.protocol = swim and count(*.sees.* = suspect) = 0 and count(*.sees.* = dead) = 0
    label: Probing
    say: Each running member pings one other member per interval.
    why: News about failures travels on these pings and their acks.
