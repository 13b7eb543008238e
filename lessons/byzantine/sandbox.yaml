# How the sandbox presents Byzantine faults. See app/session/sandbox/README.md for the format.
scenarios:
  - name: Play the traitor
    id: play-the-traitor
    description: Loyal lieutenants must agree on the order from their commander, C, although anyone might lie. They compare what they heard, but L3 is a traitor.
    actions: [order, traitor, tell]
    settings: [servers, faults]
    panels: [cluster]
    rules: [The commander in OM(m), A lieutenant in OM(m), A lieutenant decides, A traitor]
    script: |
      topic byzantine
      given L3 tells=L2:retreat
      note "Loyal lieutenants must agree on the order from their commander, C, although anyone might lie. L3 is a **traitor**." at L3 why "A traitor models a Byzantine fault: a node that can send anything to anyone. Four generals can tolerate one." auto
      order attack
      run until messages = none
      expect L1.decision = attack and L2.decision = attack
      note "L3's lie was outvoted 2 to 1, so both loyal lieutenants attack." at L2 try "add a second traitor" "traitor L1" "tell L1 L2 retreat" "order attack" why "L2 heard attack from C and L1, and retreat only from L3."
  - name: Only three generals
    id: only-three-generals
    description: As in Figure 1 of the Byzantine generals paper, L2 lies about the order. L1 has no majority, so it retreats and disobeys a loyal commander.
    actions: [order, traitor, tell]
    settings: [servers]
    panels: [cluster, values]
    rules: [The commander in OM(m), A lieutenant in OM(m), A lieutenant decides, A traitor]
    script: |
      topic byzantine
      servers 3
      given L2 tells=L1:retreat
      note "There are only three generals, and L2 is a **traitor**. Can L1 still tell what its commander ordered?" at L1 why "If two reports conflict, L1 has no third one to break the tie. This is Figure 1 of the Byzantine generals paper." auto
      order attack
      run until messages = none
      expect L1.decision = retreat
      note "L1 had no majority, so it retreated and disobeyed a loyal commander. Three generals cannot tolerate a traitor." at L1 why "To L1, a lying L2 looks exactly like a lying commander. Tolerating f traitors takes 3f + 1 generals."
  - name: Seven generals, two traitors
    id: seven-generals-two-traitors
    description: The commander and L6 both lie. The oral messages algorithm for two traitors, OM(2), takes three rounds and 156 messages.
    actions: [order, traitor, tell]
    settings: [faults]
    panels: [cluster]
    rules: [The commander in OM(m), A lieutenant in OM(m), A lieutenant decides, A traitor]
    script: |
      topic byzantine
      servers 7
      given C tells=L4:retreat,L5:retreat
      given L6 tells=L1:retreat,L4:retreat
      note "Five loyal lieutenants must agree, although both the commander and L6 are **traitors**." at C why "The oral messages algorithm for two traitors, OM(2), needs seven generals, three rounds, and 156 messages." auto
      order attack
      run until messages = none
      expect count(*.decision = attack) = 5
      note "All five loyal lieutenants attack, despite two traitors." at L2 why "The third round lets them agree on what each lieutenant reported, so they all vote on the same values."
  - name: PBFT with a failed backup
    id: pbft-with-a-failed-backup
    description: As in Figure 1 of the PBFT paper, a request goes through the pre-prepare, prepare, and commit phases without any help from R3.
    actions: [request, {verb: crash, label: Crash a node}]
    settings: [servers]
    panels: [cluster, log]
    rules: [The client sends a request, Pre-prepare, Prepare, Commit, Execute, The client receives a reply]
    script: |
      topic byzantine
      protocol pbft
      crash R3
      note "Four replicas must execute requests in the same order, even if one is faulty. They run **PBFT**, and R3 is down." at R3 why "Practical Byzantine Fault Tolerance uses 3f + 1 replicas to tolerate f faults. This is Figure 1 of its paper." auto
      request x
      run until completed = 1
      expect count(*.executed = x) = 3
      note "Three of the four replicas form a **quorum**, so x was executed without R3." at client try "crash R2 as well" "crash R2" "request y" why "Any two quorums of three share two replicas, and at least one of those is honest."
  - name: A lying primary
    id: a-lying-primary
    description: R0 proposes x to R1 and R2, but proposes y to R3 at the same sequence number. Only x can gather a quorum, so R3 falls behind but executes nothing wrong.
    actions: [request, tell, timeout]
    settings: [wait]
    panels: [cluster, log]
    rules: [Pre-prepare, Prepare, Commit, Execute, A traitor]
    script: |
      topic byzantine
      protocol pbft
      given R0 tells=R3:y
      note "The **primary**, R0, assigns each request a sequence number. But R0 is a traitor, and can tell each backup something different." at R0 why "Backups compare the primary's proposals with each other before they trust them." auto
      request x
      request y
      deliver request client->R0 request=x
      run until completed = 2
      expect R1.executed = x y and R2.executed = x y and R3.executed = none
      note "Only x reached a quorum at number 1. R3 is behind, but it has executed nothing wrong." at R3 try "replace the primary" "timeout R1" "timeout R2" why "Two requests cannot both gather a quorum at one number, because an honest replica supports only one."
  - name: A view change
    id: a-view-change
    description: The primary crashes after x is executed. The client retries y, the backups time out, and R1 starts view 1 with x still at number 1.
    actions: [request, {verb: crash, label: Crash a node}, timeout]
    settings: [wait]
    panels: [cluster, views]
    rules: [The client sends a request, Prepare, Commit, Execute, View change, Starting a new view, A backup receives a new view]
    script: |
      topic byzantine
      protocol pbft
      request x
      settle
      note "Every request goes through the **primary**, R0. If it fails, the backups must replace it without losing x, which they have executed." at R0 why "A view is a period with one primary. Replacing the primary is called a view change." auto
      crash R0
      request y
      run until completed = 2
      expect R1.role = primary and R1.executed = x y
      note "R1 took over as the primary, kept x at number 1, and put y at number 2." at R1 try "send another request" "request z" why "Any quorum of view change messages includes an honest replica that prepared x."
  - name: Only three replicas
    id: only-three-replicas
    description: With this flaw, two of three replicas form a quorum. The traitor R0 commits x with R1 and y with R2 at the same sequence number.
    actions: [request, tell]
    settings: [servers]
    panels: [cluster, log]
    rules: [Pre-prepare, Prepare, Commit, Execute, A traitor]
    script: |
      topic byzantine
      protocol pbft
      servers 3
      given R0 tells=R2:y
      flaw three-replicas
      note "With this flaw, there are only three replicas, and two form a quorum. The primary, R0, is a traitor." at R0 why "PBFT needs 3f + 1 replicas, so that any two quorums share an honest one." auto
      request x
      request y
      deliver request client->R0 request=x
      run until broken != none
      expect R1.executed = x y and R2.request.1 = y
      note "R1 and R2 executed different requests at number 1, because their quorums share only the traitor." at R2 why "R0 supported x with R1, and y with R2. With four replicas, the two quorums would share an honest one."
  - name: Quorums of f + 1
    id: quorums-of-f-1
    description: With this flaw, the traitor R0 and any one backup form a quorum. R3 executes y at number 1, while the others execute x.
    actions: [{label: Fix the flaw, do: flaw small-quorum off}, request, tell]
    settings: [servers]
    panels: [cluster, log]
    rules: [Pre-prepare, Prepare, Commit, Execute, A traitor]
    script: |
      topic byzantine
      protocol pbft
      given R0 tells=R3:y
      flaw small-quorum
      note "With this flaw, any two of the four replicas form a quorum. The primary, R0, is a traitor." at R0 why "The correct quorum is 2f + 1, here three. With f + 1, the traitor needs only one backup." auto
      request x
      request y
      deliver request client->R0 request=x
      run until broken != none
      expect R1.request.1 = x and R1.phase.1 = executed and R3.executed = y
      note "R1 executed x and R3 executed y at number 1, because their quorums share no honest replica." at R3 why "An honest replica in both quorums would have refused to support two requests at one number."
  - name: Counting a sender twice
    id: counting-a-sender-twice
    description: With this flaw, the traitor R0 fills R3's quorums with its own extra votes. R3 executes y at number 1, where the others executed x.
    actions: [{label: Fix the flaw, do: flaw double-count off}, request, send]
    settings: [servers]
    panels: [cluster, log]
    rules: [Commit, Execute, A traitor]
    script: |
      topic byzantine
      protocol pbft
      given R0 tells=R3:y
      flaw double-count
      request x
      request y
      deliver request client->R0 request=x
      settle
      note "R3 has y at number 1, where the others executed x. With this flaw, it counts repeated votes from one sender." at R3 why "A quorum means different replicas. Otherwise, the traitor R0 can supply the missing votes itself." auto
      send R0 R3 prepare y
      send R0 R3 commit y
      run until messages = none
      expect R3.request.1 = y and R1.request.1 = x
      note "R3 counted R0's repeated votes as a quorum, and executed y instead of x." at R3 why "A correct replica counts each sender once, so it would never have seen a quorum for y."
  - name: No commit phase
    id: no-commit-phase
    description: With this flaw, R3 executes x when no other replica has prepared it. The others change views without R3 and give the same number to y.
    actions: [{label: Fix the flaw, do: flaw skip-commit off}, request, partition]
    settings: [wait]
    panels: [cluster, log]
    rules: [Pre-prepare, Prepare, Commit, Execute, View change, Starting a new view, A backup receives a new view]
    script: |
      topic byzantine
      protocol pbft
      flaw skip-commit
      note "With this flaw, a replica skips the **commit phase**: it executes a request without knowing whether the others have prepared it." at R3 why "The commit phase ensures that enough replicas know about a request for any later primary to find it." auto
      request x
      deliver client->R0
      drop R0->R1
      deliver R0->R2
      deliver R0->R3
      deliver R2->R3
      drop R3->R0
      drop R3->R2
      settle
      partition R0 R1 R2 client | R3
      timeout R1
      timeout R2
      settle
      request y
      retry
      drop request client->R1 request=x
      deliver client->R1
      run until broken != none
      expect R3.executed = x and R2.executed = y
      note "The new view never learned that R3 had executed x, so it gave number 1 to y." at R2 why "Only R3 had prepared x, and the view change went ahead without R3."
  - name: Trusting the first reply
    id: trusting-the-first-reply
    description: With this flaw, the client accepts a result that the traitor R3 made up before any replica executed the request.
    actions: [{label: Fix the flaw, do: flaw one-reply off}, request, send]
    settings: [servers]
    panels: [cluster, replies]
    rules: [The client sends a request, Pre-prepare, Prepare, Commit, Execute, The client receives a reply, A traitor]
    script: |
      topic byzantine
      protocol pbft
      given R3 tells=client:99
      flaw one-reply
      note "R3 is a traitor, and can make up a result. With this flaw, the client believes the first reply that it gets." at client why "A correct client waits for f + 1 matching replies, because at least one of them must be honest." auto
      request x
      send R3 client reply 99
      run until messages = none
      expect results = 99 and count(*.executed = x) = 4
      note "The client accepted the traitor's 99, although the true result is 1." at client try "fix the flaw and repeat" "flaw one-reply off" "request y" "send R3 client reply 99" why "A traitor need not execute the request, so its reply can easily arrive first."
  - name: An unchecked new view
    id: an-unchecked-new-view
    description: With this flaw, the traitor R1 becomes the primary and replaces x with y at number 1. R3, which missed x, executes y there.
    actions: [{label: Fix the flaw, do: flaw unchecked-view off}, request, tell]
    settings: [wait]
    panels: [cluster, views]
    rules: [Commit, Execute, View change, Starting a new view, A backup receives a new view, A traitor]
    script: |
      topic byzantine
      protocol pbft
      given R1 traitor=yes
      flaw unchecked-view
      crash R3
      request x
      settle
      restart R3
      request y
      drop client->R0
      tell R1 R0 y
      tell R1 R2 y
      tell R1 R3 y
      timeout R1
      note "The traitor R1 is next in line to be the primary. With this flaw, backups accept its new view without checking it." at R1 why "A new primary must keep every prepared request at its number. Here that is x at number 1, which R3 missed." auto
      timeout R2
      run until broken != none
      expect R3.executed contains y and R0.executed contains x
      note "The backups trusted the new view, so R3 executed y where the others have x." at R3 why "The attached view change messages listed x at number 1, so a check would have exposed the lie."
actions:
  - verb: order
    label: Give an order
    when: dial.protocol = oral
  - verb: request
    label: Send a request
    when: dial.protocol = pbft
  - verb: traitor
    label: Add a traitor
  - verb: tell
    label: Choose what to say
    prefix: As
  - verb: lie
    label: Change one message
    prefix: From
    menu: yes
  - verb: end-round
    label: End the round
    when: dial.protocol = oral
    menu: yes
  - verb: send
    label: Send an extra message
    prefix: From
    when: dial.protocol = pbft
    menu: yes
  - verb: timeout
    label: Suspect the primary
    prefix: At
    when: dial.protocol = pbft
    menu: yes
  - verb: retry
    label: Retry the requests
    when: dial.protocol = pbft
    menu: yes
settings:
  - name: protocol
    label: Protocol
    tooltip: The algorithm that the nodes use to agree despite traitors.
    main: yes
    choices:
      - {value: oral, label: Oral messages, description: Lieutenants relay the commander's order in rounds and take a majority.}
      - {value: pbft, label: PBFT, description: Replicas order a client's requests in three phases and replace a faulty primary.}
  - name: faults
    label: Traitors to tolerate
    tooltip: The m in OM(m), or the f in PBFT. Tolerating one traitor takes four nodes, and tolerating two takes seven.
    main: yes
  - name: wait
    label: Timeout
    tooltip: How long a lieutenant waits for a missing message, a backup for a request to execute, or the client for a result.
    changes:
      - {say: "Nodes now wait {value} before they time out."}
    main: yes
  - name: stall-recovery
    label: Stall recovery
    tooltip: In PBFT, lets the primary time out too, and makes replicas answer one that missed a new view. Without it, a request can stall forever.
flaws:
  - name: trust-commander
    when: dial.protocol = oral
  - name: three-replicas
    when: dial.protocol = pbft
  - name: small-quorum
    when: dial.protocol = pbft
  - name: double-count
    when: dial.protocol = pbft
  - name: skip-commit
    when: dial.protocol = pbft
  - name: one-reply
    when: dial.protocol = pbft
  - name: unchecked-view
    when: dial.protocol = pbft
rules:
  - title: The commander in OM(m)
    code: byzantine/oral#order
    when: dial.protocol = oral
    lines:
      - text: "send the order to every lieutenant"
        events: [byzantine.ordered]
        values: "{value}"
  - title: A lieutenant in OM(m)
    code: byzantine/oral#relay
    when: dial.protocol = oral
    lines:
      - text: "v = the value received"
        events: [byzantine.heard]
        values: "{value} from {from}"
      - text: "  or retreat, if none arrives"
        events: [byzantine.defaulted]
        values: "round {round}"
      - text: "if m = 0: use v"
      - text: "else: send v to the other lieutenants"
        events: [byzantine.relayed]
      - text: "  as the commander in OM(m - 1)"
        events: [byzantine.relayed]
        values: "OM({m})"
  - title: A lieutenant decides
    code: byzantine/oral#majority
    when: dial.protocol = oral
    lines:
      - text: "values = the order and, for each other"
      - text: "  lieutenant, its OM(m - 1) result"
        events: [byzantine.obtained]
        values: "uses {value} for {source}"
      - text: "use the majority, or else retreat"
        events: [byzantine.decided]
        flaws: [trust-commander]
        values: "decides {value}"
  - title: The client sends a request
    code: byzantine/client#request
    when: dial.protocol = pbft
    lines:
      - text: "sign it and send it to the primary"
        events: [byzantine.requested]
        values: "{request} to {primary}"
      - text: "on a timeout: send it to all replicas"
        events: [byzantine.retried]
        values: "{request}"
  - title: Pre-prepare
    code: byzantine/pbft#pre-prepare
    when: dial.protocol = pbft
    lines:
      - text: "backup: relay requests to the primary"
        events: [byzantine.request_forwarded]
        values: "to {primary}"
      - text: "primary: assign the next number n"
        events: [byzantine.proposed]
        values: "n = {number}"
      - text: "  multicast pre-prepare(view, n, req)"
        events: [byzantine.proposed]
        values: "{request}"
  - title: Prepare
    code: byzantine/pbft#prepare
    when: dial.protocol = pbft
    lines:
      - text: "reject a bad signature, view or number"
        events: [byzantine.rejected]
      - text: "else: multicast prepare(view, n, req)"
        events: [byzantine.pre_prepared]
        values: "{request} at {number}"
  - title: Commit
    code: byzantine/pbft#quorums
    when: dial.protocol = pbft
    lines:
      - text: "count each sender once per phase"
        events: [byzantine.counted]
        values: "{kind} from {from}"
        flaws: [double-count]
      - text: "on the pre-prepare and 2f prepares:"
        events: [byzantine.prepared]
        values: "{request} at {number}"
        flaws: [three-replicas, small-quorum]
      - text: "  multicast commit(view, n, req)"
        events: [byzantine.prepared]
        flaws: [skip-commit]
      - text: "  wait for 2f + 1 matching commits"
        events: [byzantine.committed]
        values: "{request} at {number}"
        flaws: [three-replicas, small-quorum, skip-commit]
  - title: Execute
    code: byzantine/pbft#execute
    when: dial.protocol = pbft
    lines:
      - text: "once all lower numbers are executed:"
      - text: "  unless a no-op or repeat: execute"
        events: [byzantine.executed]
        values: "{request} at {number}"
  - title: The client receives a reply
    code: byzantine/client#reply
    when: dial.protocol = pbft
    lines:
      - text: "record the replica's result"
        events: [byzantine.reply_received]
        values: "{result} from {from}"
      - text: "accept it once f + 1 replies match"
        events: [byzantine.accepted]
        values: "{result}"
        flaws: [one-reply]
  - title: View change
    code: byzantine/view_change#view-change
    when: dial.protocol = pbft
    lines:
      - text: "on a timeout or f + 1 view changes:"
        events: [byzantine.view_change]
      - text: "  leave the current view"
        events: [byzantine.view_change]
        values: "wants view {view}"
      - text: "  multicast all prepared certificates"
        events: [byzantine.view_change]
  - title: Starting a new view
    code: byzantine/view_change#new-view
    when: dial.protocol = pbft
    lines:
      - text: "collect 2f + 1 view changes"
        events: [byzantine.view_change_received]
        values: "from {from}"
      - text: "for each number, propose the request"
        events: [byzantine.new_view]
      - text: "  prepared in the highest view,"
        events: [byzantine.new_view]
      - text: "  or a no-op to fill a gap"
        events: [byzantine.new_view]
      - text: "multicast new-view with the proof"
        events: [byzantine.new_view]
        values: "view {view}"
  - title: A backup receives a new view
    code: byzantine/view_change#verify
    when: dial.protocol = pbft
    lines:
      - text: "recalculate the proposals"
        events: [byzantine.view_entered, byzantine.view_rejected]
        flaws: [unchecked-view]
      - text: "if they differ: reject the view"
        events: [byzantine.view_rejected]
        flaws: [unchecked-view]
      - text: "enter the view; prepare each proposal"
        events: [byzantine.view_entered]
        values: "view {view}"
  - title: A traitor
    code: byzantine/traitor#lie
    lines:
      - text: "choose what to tell each receiver"
        events: [byzantine.turned, byzantine.planned]
      - text: "  tell the truth,"
      - text: "  say something else,"
        events: [byzantine.lied]
        values: "to {to}"
      - text: "  or say nothing"
        events: [byzantine.withheld]
        values: "to {to}"
events:
  - event: byzantine.prepared
    tell: never
    label: "{replica} prepared"
    title: "{replica} has prepared {request} and multicasts a commit."
    if: "{replica}.phase.{number} = prepared"
    cases:
      - {flawed: yes, label: "{replica} prepared", title: "{replica} has prepared {request} and multicasts a commit.", say: "{replica} treats {request} as prepared too early, without prepares from {needed} different replicas.", why: "With so few votes, two replicas can prepare different requests at the same number.", if: "{replica}.phase.{number} = prepared"}
  - event: byzantine.turned
    label: ["{traitor} turns traitor", New traitor]
    title: "{traitor} is now a traitor."
    if: "traitors contains {traitor}"
  - {event: byzantine.lied, label: "{traitor} lies", title: "{traitor} lies to {to}."}
  - {event: byzantine.ordered, label: "Order: {value}", title: ["{commander} has to send the order '{value}' to everyone.", "The order is {value}."]}
  - {event: byzantine.defaulted, label: Message missing, title: "{general} is missing a message, so it uses retreat."}
  - {event: byzantine.decided, label: "{general}: {value}"}
  - {event: byzantine.requested, label: ["Request {request}", Request], title: "The client sends request {request} to {primary}.", say: "The client sends requests {all} to {primary}.", at: client}
  - event: byzantine.retried
    label: Client retries
    title: The client times out and asks every replica.
    causes:
      - {after: byzantine.requested}
  - event: byzantine.executed
    tell: never
    label: ["{replica} finishes #{number}", Executed]
    title: "{replica} finishes processing {request} at number {number}."
  - {event: byzantine.accepted, label: Result accepted, title: "The client accepts result {result} for {request}."}
  - event: byzantine.view_change
    label: "{replica} wants view {view}"
    title: "{replica} asks for view {view}, whose primary is {primary}."
    if: "{replica}.view = {view}"
    causes:
      - {after: byzantine.retried}
  - {event: byzantine.new_view, label: "View {view}", title: "{primary} starts view {view}.", if: "{primary}.view = {view}"}
  - {event: byzantine.planned, label: "{traitor} will lie"}
  - {event: byzantine.pre_prepared, tell: never}
  - event: byzantine.committed
    tell: never
    cases:
      - {flawed: yes, say: "{replica} treats {request} as committed too early, without commits from {needed} different replicas.", why: "Until a full quorum has prepared a request, another request can still take its number.", if: "{replica}.phase.{number} = committed or {replica}.phase.{number} = executed"}
  - {event: network.lost, tell: never}
  - {event: dial.turned, at: [R0, C]}
  - {event: flaw.switched, at: [R0, C]}
  - {event: network.healed, at: [R0, C]}
servers-label: Nodes
situations:
  - id: agreement
    after: [byzantine.decided, byzantine.heard]
    if: messages = none and faults > 0 and flaws = none and count(*.decision = {value}) >= 2 and count(*.decision < {value}) = 0 and count(*.decision > {value}) = 0 and count(*.value.* = none) = 0
    times: 1
    since: byzantine.ordered
    label: Agreement
    say: All the loyal lieutenants have decided on {value}.
    why: Each one took a majority vote over the order that it received and the others' reports.
  - id: traitor-commands
    after: byzantine.ordered
    if: traitors contains {commander}
    tone: trouble
    label: "Order: {value}"
    say: The commander, {commander}, is a traitor.
    why: It can give each lieutenant a different order, but the loyal ones must still agree.
  - id: conflict
    after: byzantine.heard
    if: "{general}.values contains attack and {general}.values contains retreat and not traitors contains {general} and traitors != none and flaws = none"
    times: 1
    since: byzantine.ordered
    tone: trouble
    label: Conflicting reports
    say: "{general} has conflicting versions of the order, and cannot tell who is lying."
    why: "It relies on a majority vote over everything that it has heard."
    at: "{general}"
  - id: reports
    after: byzantine.relayed
    while: messages != none and count(*.decision != none) = 0
    since: byzantine.ordered
    label: Reports begin
    say: "The commander could be lying, so the lieutenants report to each other what they heard."
    why: "A traitorous commander can give each lieutenant a different order. Only comparing the orders reveals that."
  - id: equivocation
    after: byzantine.pre_prepared
    per: number
    if: traitors != none and same(*.view) and count(*.role = changing) = 0 and (count(*.request.{number} < {request}) > 0 or count(*.request.{number} > {request}) > 0)
    times: 1
    since: byzantine.new_view
    tone: trouble
    label: Conflicting proposals
    say: "Replicas now hold different requests at number {number}. Telling each backup something different is called **equivocation**."
    why: "No backup can see this alone, so the backups compare proposals in the prepare phase."
  - id: diverged
    after: byzantine.executed
    if: same(*.phase.{number}) and not same(*.request.{number}) and count(*.view > 0) = 0
    tone: trouble
    label: Replicas diverge
    say: Replicas have executed different requests at number {number}.
  - id: false-reply
    after: byzantine.lied
    if: event.kind = reply
    tone: trouble
    label: "{traitor} lies"
    say: The traitor {traitor} has made up a result for the client.
    why: A single reply proves nothing, so a correct client waits for f + 1 that match.
    times: 1
    since: byzantine.requested
  - id: false-view
    after: byzantine.lied
    if: event.number > 0
    tone: trouble
    label: "{traitor} lies"
    say: "{traitor} lies in its new view: it proposes {value} at number {number}."
    why: A correct backup checks the proposals against the attached view changes.
  - id: gap
    after: byzantine.committed
    if: "{replica}.phase.{number} = committed and flaws = none"
    times: 1
    since: byzantine.requested
    tone: trouble
    label: "{replica} has a gap"
    say: "{replica} has committed {request}, but cannot execute it, because an earlier number is not committed."
    why: "Replicas execute requests in order of their sequence numbers, without gaps."
  - id: no-quorum
    after: [server.crashed, byzantine.retried]
    while: flaws = none and (quorum = 3 and count(*.role != down) < 3 or quorum = 4 and count(*.role != down) < 4 or quorum = 5 and count(*.role != down) < 5)
    tone: trouble
    label: No quorum
    say: Too few replicas are running to form a quorum.
    why: PBFT needs <quorum> replicas to commit a new request.
  - id: changing-view
    after: byzantine.view_change
    while: count(*.role = changing) >= 2 and {primary}.role = changing
    tone: trouble
    label: View change
    say: "Replicas are voting to replace the primary. This is a **view change**."
    why: A new primary needs view change messages from <quorum> replicas.
  - id: service-resumes
    after: byzantine.accepted
    follows: changing-view
    if: count(*.role = changing) = 0 and flaws = none
    tone: recovery
    label: Service resumes
    say: The view change is over, and requests complete again.
  - id: reply-phase
    after: byzantine.executed
    per: number
    while: completed < {number} and messages != none and flaws = none
    since: byzantine.view_change
    label: Execute
    say: Number {number} is committed, so replicas can execute it.
    why: The client accepts a result once the matching replies outnumber the possible traitors.
  - id: commit-phase
    after: byzantine.prepared
    per: number
    while: count(*.phase.{number} = executed) = 0 and messages != none and (flaws = none or flaws = one-reply)
    since: byzantine.view_change
    label: Commit
    say: "**Commit phase**: replicas tell each other that number {number} is prepared."
    why: Each waits for <quorum> matching commits, so that the order survives a view change.
  - id: prepare-phase
    after: byzantine.pre_prepared
    per: number
    while: count(*.phase.{number} = prepared) = 0 and count(*.phase.{number} = committed) = 0 and count(*.phase.{number} = executed) = 0 and messages != none
    since: byzantine.view_change
    label: Prepare
    say: "**Prepare phase**: the backups check that they all got the same proposal for number {number}."
    why: A replica is prepared once a quorum agrees on the request at that number.
# Conditions on the time or on a count leave a run's first operations to be told step by step.
answers:
  - after: byzantine.requested
    if: "(quorum = 3 and count(*.role != down) < 3 or quorum = 4 and count(*.role != down) < 4 or quorum = 5 and count(*.role != down) < 5) and flaws = none"
    tone: trouble
    say: "Request {request} cannot be committed: a quorum is <quorum> replicas, and fewer are running."
    why: PBFT stops rather than risk disagreement. It continues once enough replicas are back.
    at: client
  - after: server.crashed
    if: "(quorum = 3 and count(*.role != down) >= 3 or quorum = 4 and count(*.role != down) >= 4 or quorum = 5 and count(*.role != down) >= 5) and {server}.role = down"
    say: "{server} crashes, but the <count(*.role != down)> remaining replicas can still form a quorum of <quorum>."
    why: A crash counts as one of the f faults. If the primary is down, the backups must first replace it.
  - after: byzantine.ordered
    if: time > 0
    wait-ms: 10000
    until: messages = none and count(*.decision != none) > 0
    say: Among the loyal lieutenants, <count(*.decision = attack)> decided to attack and <count(*.decision = retreat)> to retreat.
    why: Agreement is guaranteed only with more than 3m generals, at most m traitors, and m + 1 rounds.
    otherwise: The generals have not finished exchanging messages.
  - after: byzantine.lied
    if: event.kind = reply and flaws = none
    wait-ms: 2000
    until: messages = none
    say: The client waits for f + 1 matching replies. So far, it has accepted <results>.
    why: With at most f traitors, one of those replies must come from an honest replica.
    at: client
  - after: server.crashed
    if: dial.protocol != pbft
    say: "{server} crashes, so the others will treat any message that it fails to send as retreat."
    why: A crash is one kind of Byzantine fault, so it counts toward the number of traitors.
  - after: server.crashed
    if: dial.protocol = pbft and {server}.role = down and (flaws != none or quorum < 3 or quorum > 5)
    say: "{server} crashes. A quorum is <quorum>, and the number of running replicas is now <count(*.role != down)>."
    why: PBFT makes progress only while a quorum of replicas can vote.
  - after: server.restarted
    if: dial.protocol = pbft and {server}.role != none
    say: "{server} is back, which brings the number of running replicas to <count(*.role != down)>. A quorum is <quorum>."
    why: A replica that has missed messages catches up only in a view change.
  - after: server.restarted
    say: "{server} is running again, but the messages that it missed are not resent."
    why: A node that crashes counts as faulty, just as a traitor does.
  - after: network.partitioned
    if: partition != none and dial.protocol = pbft and flaws = none
    tone: trouble
    say: Votes cannot cross the partition, so a new request can be committed only on a side with a quorum of <quorum>.
    why: Any two quorums overlap, so at most one side can make progress.
  - after: network.partitioned
    if: partition != none and dial.protocol = pbft
    tone: trouble
    say: Votes cannot cross the partition, so each replica now hears only from its own side.
    why: A replica cannot tell an unreachable replica from one that has crashed or is keeping silent.
  - after: network.partitioned
    if: partition != none
    tone: trouble
    say: Messages cannot cross the partition, so a lieutenant will treat each one that it misses as retreat.
    why: The algorithm assumes reliable links, so a lost message looks like a silent traitor.
  - after: network.healed
    if: partition = none and cuts = none and dial.protocol = pbft
    say: The network is whole again. Lost votes are not resent, so a replica that missed them may need a view change.
    why: A view change carries every prepared request into the new view.
    at: [R0, C]
  - after: network.healed
    if: partition = none and cuts = none
    say: The network is whole again, but the messages that were lost are not resent.
    why: Each message is sent once, in its round. A new order starts the rounds again.
    at: [R0, C]
  - after: flaw.switched
    if: flaws contains three-replicas and event.flaw contains three
    say: "New flaw: {flaw}. It matters when one of exactly three replicas is a traitor."
    why: A flaw can go unnoticed until the code that it breaks has to make a decision.
  - after: flaw.switched
    if: flaws contains small-quorum and event.flaw contains quorums
    say: "New flaw: {flaw}. It matters when the primary is a traitor."
    why: A flaw can go unnoticed until the code that it breaks has to make a decision.
  - after: flaw.switched
    if: flaws contains double-count and event.flaw contains Count
    say: "New flaw: {flaw}. It matters when a traitor repeats its vote."
    why: A flaw can go unnoticed until the code that it breaks has to make a decision.
  - after: flaw.switched
    if: flaws contains skip-commit and event.flaw contains commit
    say: "New flaw: {flaw}. It matters when the view changes."
    why: A flaw can go unnoticed until the code that it breaks has to make a decision.
  - after: flaw.switched
    if: flaws contains one-reply and event.flaw contains reply
    say: "New flaw: {flaw}. It matters when a traitor replies first."
    why: A flaw can go unnoticed until the code that it breaks has to make a decision.
  - after: flaw.switched
    if: flaws contains unchecked-view and event.flaw contains view
    say: "New flaw: {flaw}. It matters when a traitor becomes the primary."
    why: A flaw can go unnoticed until the code that it breaks has to make a decision.
  - after: flaw.switched
    if: flaws contains trust-commander and event.flaw contains commander
    say: "New flaw: {flaw}. It matters when the commander is a traitor."
    why: A flaw can go unnoticed until the code that it breaks has to make a decision.
