# Settings and events that topics share. See app/session/sandbox/README.md for the format.
settings:
  - name: latency
    label: Message delay
    tooltip: Each message takes a random time in this range to arrive.
  - name: loss
    label: Message loss
    tooltip: The percentage of messages that the network drops.
  - name: duplicate
    label: Duplicate messages
    tooltip: The percentage of messages that arrive twice.
  - name: reorder
    label: Reorder messages
    tooltip: Allows messages on the same link to arrive out of order.
events:
  - {event: server.crashed, label: ["{server} crashes", Crash]}
  - {event: server.restarted, label: ["{server} restarts", Restart]}
  - event: server.slowed
    label: ["{server} at full speed", Full speed]
    cases:
      - {with: factor, label: ["{server} slows down", Slowdown]}
  - {event: network.cut, label: Link cut}
  - event: network.healed
    label: Network healed
    cases:
      - {with: from, label: Link restored}
  - event: network.partitioned
    say: The network is partitioned into {sides}.
    label: Partition
    title: ["The network is partitioned: {groups}.", "The network splits: {groups}.", The network is partitioned.]
  - {event: network.lost, say: "The {message} from {from} to {to} is lost."}
  - event: network.dropped
    say: The {message} from {from} to {to} is dropped.
    label: Message dropped
    title: "A message from {from} to {to} is dropped."
    why: The network does not tell the sender. Only a missing response can reveal the loss.
  - {event: network.duplicated, say: "The network duplicates the {message}.", label: Message duplicated, title: A message is duplicated.}
  - {event: network.delayed, say: "The network delays the {message} by {delay}.", label: Message delayed, title: "A message is delayed by {delay}."}
  - event: dial.turned
    label: ["{dial}: {value}", "{dial}", Setting changed]
    title: ["The “{dial}” setting is now {value}.", "{dial}: {value}.", "The “{dial}” setting changes."]
    cases:
      - {with: owner, label: ["{dial}: {value}", "{dial}", Setting changed], title: ["“{dial}” is now {value} for {owner}.", "A setting of {owner} changes."]}
      - {with: from, label: Link changed, title: "The link between {from} and {to} changes."}
      - {with: server, label: Setting changed, title: ["{dial} is now {value} for {server}.", "A setting of {server} changes."]}
  - event: flaw.switched
    label: Rule changed
    why: A flaw is a deliberate bug. Switching one on shows what a rule is there to prevent.
answers:
  - after: flaw.switched
    if: flaws = none
    tone: recovery
    say: Every rule is in force again from this step on, which does not undo what has already happened.
    why: To compare, go back to a step before the flaw mattered, and switch it off there.
