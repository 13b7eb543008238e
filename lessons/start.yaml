# The start page. core/lesson/start_content.h describes the fields.
main-topics: [raft, paxos, balance, breaker, ring]
script: |
  topic raft
  servers 5
  seed 23
  run until leaders != none
  settle
panel: cluster
lesson: raft/election
target: leaders
button: Crash the leader
stuck: count(S*.role = down) >= 3
captions:
  - headline: Click the leader to crash it.
    detail: These five servers run Raft. {target} is the leader, and its heartbeats tell the others that it is alive.
  - events: [server.crashed, server.restarted]
    when: count(S*.role = down) >= 3 and leaders != none
    headline: "{target} has lost its majority."
    detail: A leader needs three of the five servers to commit a write. Click a crashed server to restart it.
  - events: [server.crashed, server.restarted]
    when: count(S*.role = down) >= 3
    headline: A majority of the servers is down.
    detail: No candidate can get three of the five votes, so there can be no leader. Click a crashed server to restart it.
  - events: server.crashed
    at-target: yes
    headline: "{server} has crashed, so its heartbeats stop."
    detail: The ring around each follower is its election timer. Watch which one runs out first.
  - events: server.crashed
    when: leaders != none
    headline: "{server} was not the leader, so the cluster keeps working."
    detail: Raft needs only three of the five servers. Now click the leader, {target}.
  - events: server.crashed
    headline: "{server} has crashed, too."
    detail: A majority is still running, so the others can still elect a leader.
  - events: server.restarted
    when: leaders != none
    headline: "{server} restarts as a follower."
    detail: The next heartbeat tells it that {target} is the leader. Click {target} to crash it.
  - events: server.restarted
    headline: "{server} restarts as a follower."
    detail: A majority is running, so an election can succeed.
  - events: raft.election_started
    when: count(S*.role = down) < 3 and count(S*.role = candidate) > 1
    headline: "{server} times out and competes for votes."
    detail: If no candidate gets a majority, they try again after a random timeout.
  - events: raft.election_started
    when: count(S*.role = down) < 3
    headline: "{server} times out and starts an election."
    detail: It becomes a candidate, votes for itself, and asks the others for their votes.
  - events: raft.stepped_down
    when: count(S*.role = down) < 3 and leaders = none
    headline: "{server} steps down."
    detail: Another server has started a newer election, so {server} becomes a follower.
  - events: raft.vote_granted
    when: count(S*.role = down) < 3 and leaders = none and count(S*.role = candidate) > 1
    headline: The candidates split the votes.
    detail: Each server votes once per election. If nobody gets three votes, the next timeout starts a new election.
  - events: raft.vote_granted
    when: count(S*.role = down) < 3 and leaders = none
    headline: "{candidate} collects votes."
    detail: Each server votes once per election. {candidate} needs three of the five votes.
  - events: raft.leader_elected
    when: count(S*.role = down) < 3
    headline: "{server} is the new leader."
    detail: It won {votes} of {servers} votes, a majority, and the cluster recovered by itself. This is called leader election.
    last: yes
