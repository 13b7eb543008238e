# How the sandbox presents Byzantine faults. See resources/manual/writing-lessons.md for the format.
scenarios:
  - name: Play the traitor
    id: play-the-traitor
    description: You control L3, a traitor. Choose what it says to L1 and L2, then give another order. Can you make them disobey the commander? What if you add a second traitor?
    script: |
      topic byzantine
      given L3 tells=L2:retreat
      order attack
  - name: Only three generals
    id: only-three-generals
    description: As in Figure 1 of the Byzantine generals paper, L2 lies about the order. L1 has no majority, so it retreats and disobeys a loyal commander.
    script: |
      topic byzantine
      servers 3
      given L2 tells=L1:retreat
      order attack
  - name: Seven generals, two traitors
    id: seven-generals-two-traitors
    description: The commander and L6 both lie. OM(2) takes three rounds and 156 messages, and the five loyal lieutenants agree.
    script: |
      topic byzantine
      servers 7
      given C tells=L4:retreat,L5:retreat
      given L6 tells=L1:retreat,L4:retreat
      order attack
  - name: PBFT with a failed backup
    id: pbft-with-a-failed-backup
    description: As in Figure 1 of the PBFT paper, a request goes through the pre-prepare, prepare, and commit phases without any help from R3.
    script: |
      topic byzantine
      protocol pbft
      crash R3
      request x
  - name: A lying primary
    id: a-lying-primary
    description: R0 proposes x to R1 and R2, but proposes y to R3 at the same sequence number. Only x can gather a quorum, so R3 falls behind but executes nothing wrong.
    script: |
      topic byzantine
      protocol pbft
      given R0 tells=R3:y
      request x
      deliver client->R0
      request y
  - name: A view change
    id: a-view-change
    description: The primary crashes after x is executed. The client retries y, the backups time out, and R1 starts view 1 with x still at number 1.
    script: |
      topic byzantine
      protocol pbft
      request x
      settle
      crash R0
      request y
  - name: Only three replicas
    id: only-three-replicas
    description: With this flaw, two of three replicas form a quorum. The traitor R0 commits x with R1 and y with R2 at the same sequence number.
    script: |
      topic byzantine
      protocol pbft
      servers 3
      given R0 tells=R2:y
      flaw three-replicas
      request x
      deliver client->R0
      request y
  - name: Quorums of f + 1
    id: quorums-of-f-1
    description: With this flaw, the traitor R0 and any one backup form a quorum. R3 executes y at number 1, while the others execute x.
    script: |
      topic byzantine
      protocol pbft
      given R0 tells=R3:y
      flaw small-quorum
      request x
      deliver client->R0
      request y
  - name: Counting a sender twice
    id: counting-a-sender-twice
    description: With this flaw, the traitor R0 fills R3's quorums with its own extra votes. R3 executes y at number 1, where the others executed x.
    script: |
      topic byzantine
      protocol pbft
      given R0 tells=R3:y
      flaw double-count
      request x
      deliver client->R0
      request y
      settle
      send R0 R3 prepare y
      send R0 R3 commit y
  - name: No commit phase
    id: no-commit-phase
    description: With this flaw, R3 executes x when no other replica has prepared it. The others change views without R3 and give the same number to y.
    script: |
      topic byzantine
      protocol pbft
      flaw skip-commit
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
  - name: Trusting the first reply
    id: trusting-the-first-reply
    description: With this flaw, the client accepts a result that the traitor R3 made up before any replica executed the request.
    script: |
      topic byzantine
      protocol pbft
      given R3 traitor=yes
      flaw one-reply
      request x
      send R3 client reply 99
  - name: An unchecked new view
    id: an-unchecked-new-view
    description: With this flaw, the traitor R1 becomes the primary and replaces x with y at number 1. R3, which missed x, executes y there.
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
      timeout R2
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
      - text: "reject a bad signature, a wrong view,"
        events: [byzantine.rejected]
      - text: "  or a number already in use"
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
      - text: "for each receiver, choose to:"
        events: [byzantine.turned, byzantine.planned]
      - text: "  tell the truth,"
      - text: "  say something else,"
        events: [byzantine.lied]
        values: "to {to}"
      - text: "  or say nothing"
        events: [byzantine.withheld]
        values: "to {to}"
milestones:
  - {event: byzantine.prepared, label: "{replica} prepared", headline: "{replica} has prepared {request} and multicasts a commit."}
  - {event: byzantine.turned, label: ["{traitor} turns traitor", New traitor], headline: "{traitor} is now a traitor."}
  - {event: byzantine.lied, label: "{traitor} lies", headline: "{traitor} lies to {to}."}
  - {event: byzantine.ordered, label: "Order: {value}", headline: ["{commander} has to send the order {value} to everyone.", "The order is {value}."]}
  - {event: byzantine.defaulted, label: Message missing, headline: "{general} is missing a message, so it uses retreat."}
  - {event: byzantine.decided, label: "{general}: {value}"}
  - {event: byzantine.requested, label: ["Request {request}", Request], headline: "The client sends request {request} to {primary}."}
  - {event: byzantine.retried, label: Client retries, headline: The client times out and asks every replica.}
  - {event: byzantine.executed, label: "{replica} at number {number}", headline: "{replica} is done with {request} at number {number}."}
  - {event: byzantine.accepted, label: Result accepted, headline: "The client accepts result {result} for {request}."}
  - {event: byzantine.view_change, label: "{replica} wants view {view}", headline: "{replica} asks for view {view}, whose primary is {primary}."}
  - {event: byzantine.new_view, label: "View {view}", headline: "{primary} starts view {view}."}
  - {event: byzantine.planned, label: "{traitor} will lie"}
sentences:
  - {events: byzantine.turned, if: "traitors contains {traitor}"}
  - {events: byzantine.view_change, if: "{replica}.view = {view}"}
  - {events: byzantine.new_view, if: "{primary}.view = {view}"}
causes:
  - {events: byzantine.retried, after: byzantine.requested}
  - {events: byzantine.view_change, after: byzantine.retried}
