// SPDX-License-Identifier: GPL-3.0-or-later
// Figures 7 and 8 of the Raft paper, as expressions.
#pragma once

namespace lockstep::testing {

struct PaperState {
    const char* name;
    const char* header;
    const char* expression;
};

inline constexpr PaperState paperStates[] = {
    {"Figure 8(a)", "topic raft\nservers 5\n",
     "S1.terms = 1 2 and S2.terms = 1 2 and S3.terms = 1 and S4.terms = 1 and S5.terms = 1 and "
     "leaders = S1 and S1.term = 2"},
    {"Figure 8(b)", "topic raft\nservers 5\n",
     "S1.terms = 1 2 and S2.terms = 1 2 and S3.terms = 1 and S4.terms = 1 and S5.terms = 1 3 and "
     "leaders = S5 and S5.term = 3 and S1.role = down and S3.voted = S5 and S4.voted = S5"},
    {"Figure 8(c)", "topic raft\nservers 5\n",
     "S1.terms = 1 2 4 and S2.terms = 1 2 and S3.terms = 1 2 and S4.terms = 1 and S5.terms = 1 3 "
     "and leaders = S1 and S1.term = 4 and S5.role = down"},
    {"Figure 8(d)", "topic raft\nservers 5\n",
     "count(S*.terms = 1 3) = 5 and leaders = S5 and S5.term = 5"},
    {"Figure 8(e)", "topic raft\nservers 5\n",
     "S1.terms = 1 2 4 and S2.terms = 1 2 4 and S3.terms = 1 2 4 and S4.terms = 1 and "
     "S5.terms = 1 3 and leaders = S1 and S1.term = 4 and S1.commit = 3"},
    {"Figure 7", "topic raft\nservers L a b c d e f\n",
     "L.terms = 1 1 1 4 4 5 5 6 6 6 and a.terms = 1 1 1 4 4 5 5 6 6 and b.terms = 1 1 1 4 and "
     "c.terms = 1 1 1 4 4 5 5 6 6 6 6 and d.terms = 1 1 1 4 4 5 5 6 6 6 7 7 and "
     "e.terms = 1 1 1 4 4 4 4 and f.terms = 1 1 1 2 2 2 3 3 3 3 3 and leaders = L and L.term = 8"},
};

}  // namespace lockstep::testing
