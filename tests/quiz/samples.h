// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>

namespace lockstep::testing {

// One question of each kind, with text that needs escaping.
inline const std::string sampleLesson = R"md(---
id: class/week1
title: "Votes & <quorums> 1/2"
topic: raft
---

## The first election

```lockstep
topic raft
servers 5
seed 23
label S3 Oslo
```

Is `a < b && c` true? <script>alert(1)</script> ]]> See [S3](show:S3) and
[the paper](https://example.org/raft?a=1&b=2).

```ask
kind: click
text: Every timer is running. Which server will start an election first?
choices:
  - value: S3
    when: S3.role = candidate
    feedback: It had the least time left.
otherwise: That server had more time left.
explain: The shortest timeout expires first.
```

```do
run until count(S*.role = candidate) >= 1
```

This remark only discusses the first answer.

## The vote

The replies arrive.

```do
run until leaders != none
```

```ask
kind: some
text: Which servers are in a cluster of three?
choices:
  - {text: The first, right: yes, feedback: It is.}
  - {text: The second, right: yes, feedback: It is.}
  - {text: The third, right: yes, feedback: It is.}
  - {text: The fourth, feedback: There is none.}
  - {text: The fifth, feedback: There is none.}
```

```ask
kind: number
text: Which term is the leader in?
answer: S3.term
hide: [S*.term]
choices:
  - {value: 0, feedback: An election increments the term.}
otherwise: Count the elections.
```

```ask
kind: order
text: Put the roles in order.
choices:
  - text: Follower
  - text: Candidate
  - text: Leader
otherwise: Every server starts as a follower.
```

```ask
kind: one
text: Which formula is safe?
choices:
  - {text: "=SUM(A1)", right: yes, feedback: It stays text.}
  - {text: The other one, feedback: It does not.}
  - {text: Neither one, feedback: One is.}
```

```ask
kind: next
text: S1 crashes. What happens first?
choices:
  - {text: S1 goes down, value: crash S1, feedback: It does.}
  - {text: S2 times out, value: timeout S2, feedback: It does not.}
```

```do
crash S1
```
)md";

// It has exactly four variants.
inline const std::string samplePractice = R"md(## Surviving servers

```vary
id: survivors
lesson: week1
parameters:
  n: 4..7
```

```lockstep
topic raft
servers ${n}
```

A cluster has ${n} servers.

```ask
kind: number
text: S1 crashes. How many followers remain?
answer: count(S*.role = follower)
otherwise: Subtract one.
explain: One of the ${n} servers is down.
```

```do
crash S1
```
)md";

}  // namespace lockstep::testing
