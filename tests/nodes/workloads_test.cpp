// SPDX-License-Identifier: GPL-3.0-or-later
// Every checker against correct and wrong nodes, through Maelstrom's options.
#include <gmock/gmock.h>

#include <algorithm>
#include <filesystem>
#include <ostream>
#include <string>

#include "cli/process.h"
#include "support/paths.h"

namespace lockstep::testing {
namespace {

using ::testing::ContainsRegex;
using ::testing::HasSubstr;

Ended runWorkload(const std::string& workload, const std::string& mode, const std::string& options,
                  const std::string& folder = ".") {
    const char* const python =
        std::filesystem::exists("/usr/bin/python3") ? "/usr/bin/python3" : "python3";
    return shell("lockstep nodes test -w " + workload + ' ' + options + " --bin " + python + " '" +
                     (sourceFolder() / "tests/nodes/workloads.py").string() + "' " + workload +
                     ' ' + mode,
                 folder);
}

struct NodeCase {
    std::string workload;
    std::string mode;
    std::string options;
    int status;
    std::string message;
    int nodes = 3;
};

void PrintTo(const NodeCase& node, std::ostream* out) { *out << node.mode; }

class WorkloadChecker : public ::testing::TestWithParam<NodeCase> {};

TEST_P(WorkloadChecker, GivesTheVerdictAndSavesARunThatOpens) {
    const NodeCase& node = GetParam();
    const Folder folder;
    const Ended ended =
        runWorkload(node.workload, node.mode,
                    node.options + " --time-limit 10 -o run.lockstep --node-count " +
                        std::to_string(node.nodes),
                    folder.path(""));
    EXPECT_EQ(ended.status, node.status) << ended.output << ended.errors;
    EXPECT_THAT(ended.output + ended.errors, ContainsRegex(node.message));
    EXPECT_EQ(lockstep({"run", folder.path("run.lockstep")}).errors, "");
}

constexpr const char* holds = "All invariants hold|found no violation";
const NodeCase nodeCases[] = {
    {"echo", "correct", "", 0, holds},
    {"echo", "extra-init", "", 0, holds},
    {"echo", "lowercase", "", 3, "echo-matches"},
    {"echo", "first-word", "", 3, "echo-matches"},
    {"echo", "refuses-echo", "", 3, "every echo must succeed"},
    {"echo", "null-id-echo", "", 3, "msg_id must be an integer"},
    {"echo", "extra-envelope", "", 1, "top-level field 'hops'"},
    {"unique-ids", "correct", "--nemesis partition --availability total", 0, holds},
    {"unique-ids", "long-id", "", 0, holds},
    {"unique-ids", "tso", "--nemesis partition --availability total", 0, holds},
    {"unique-ids", "local", "", 3, "duplicate id"},
    {"unique-ids", "wraps", "", 3, "duplicate id"},
    {"unique-ids", "millis", "--rate 1000", 3, "duplicate id"},
    {"unique-ids", "central", "--nemesis partition", 0, holds},
    {"unique-ids", "central", "--nemesis partition --availability total", 3,
     "Every request must succeed"},
    {"unique-ids", "central", "--nemesis partition --availability 0.995", 3, "target of 99.5%"},
    {"unique-ids", "central", "--nemesis partition --availability 0.5", 0, holds},
    {"broadcast", "correct", "--topology tree", 0, holds},
    {"broadcast", "own-id", "", 0, holds},
    {"broadcast", "correct", "--nemesis partition", 3, "no-lost-values"},
    {"broadcast", "drops-zero", "", 3, "The value 0 is missing"},
    {"broadcast", "half-applies", "", 3, "although a read on"},
    {"broadcast", "forgets", "", 3, "no-lost-values"},
    {"broadcast", "strings", "", 3, "no-unknown-values"},
    {"broadcast", "extra-broadcast", "", 3, "extra field 'note'"},
    {"broadcast", "silent-broadcast", "", 3, "No broadcast request succeeded"},
    {"broadcast", "silent-topology", "", 1, "did not answer topology"},
    {"broadcast", "extra-topology", "", 1, "extra field 'note'"},
    {"broadcast", "refuses-topology", "", 1, "must be topology_ok"},
    {"g-set", "correct", "", 0, holds},
    {"g-set", "drops-zero", "", 3, "The value 0 is missing"},
    {"g-set", "local", "", 3, "no-lost-values"},
    {"g-set", "invents", "", 3, "no-unknown-values"},
    {"g-set", "extra-read", "", 3, "extra field 'note'"},
    {"g-counter", "correct", "--rate 100 --latency 15", 0, holds},
    {"g-counter", "correct", "--rate 100 --latency 15 --search 2", 0, holds},
    {"g-counter", "lin-kv", "", 0, holds},
    {"g-counter", "stale", "--search 10", 3, "counter-total"},
    {"g-counter", "lww-kv", "", 3, "counter-total"},
    {"g-counter", "no-retry", "", 3, "counter-total"},
    {"g-counter", "zero-is-one", "--rate 20", 3, "counter-total"},
    {"g-counter", "silent-add", "--nemesis partition", 3, "No add request succeeded"},
    {"pn-counter", "correct", "--concurrency 2n", 0, holds},
    {"pn-counter", "absolute", "", 3, "counter-total"},
    {"pn-counter", "no-retry", "", 3, "counter-total"},
    {"pn-counter", "float", "", 3, "must be an integer"},
    {"lin-kv", "correct", "--concurrency 1", 3, "linearizable"},
    {"lin-kv", "lin-kv", "--rate 50 --latency 20 --latency-dist uniform", 0, holds},
    {"lin-kv", "seq-kv", "--rate 20", 3, "linearizable"},
    {"lin-kv", "lww-kv", "--rate 20", 3, "linearizable"},
    {"lin-kv", "correct", "--rate 50", 0, holds, 1},
    {"lin-kv", "cas-always", "", 3, "linearizable", 1},
    {"lin-kv", "cas-never", "", 3, "No cas request succeeded", 1},
    {"lin-kv", "cas-creates", "", 3, "linearizable", 1},
    {"lin-kv", "cas-writes-anyway", "", 3, "linearizable", 1},
    {"lin-kv", "cas-only-compares", "", 3, "linearizable", 1},
    {"lin-kv", "zero-is-missing", "", 3, "linearizable", 1},
    {"lin-kv", "keeps-largest", "", 3, "Stale read", 1},
    {"lin-kv", "cas-skips-zero", "", 3, "Stale read", 1},
    {"lin-kv", "one-key", "", 3, "linearizable", 1},
    {"lin-kv", "silent-write", "", 3, "No write request succeeded", 1},
};

INSTANTIATE_TEST_SUITE_P(Nodes, WorkloadChecker, ::testing::ValuesIn(nodeCases),
                         [](const auto& test) {
                             std::string name = test.param.workload + '_' + test.param.mode + '_' +
                                                std::to_string(test.index);
                             std::replace(name.begin(), name.end(), '-', '_');
                             return name;
                         });

TEST(MaelstromOptions, BinSelectsMaelstromsDefaults) {
    EXPECT_THAT(runWorkload("broadcast", "correct", "").output,
                ContainsRegex("on 5 nodes.* in 70.*median 0 ms, maximum 0 ms"));
}

TEST(MaelstromOptions, TheReportScoresABroadcast) {
    // The values are acknowledged at 2, 22 and 52 ms, and a read at 90 ms misses all three.
    const Folder folder;
    folder.write("script.txt",
                 "broadcast n0 1\nrun 20 ms\nbroadcast n0 2\nrun 30 ms\nbroadcast n0 3\nrun 40 "
                 "ms\nread n1\n");
    const std::string options = "--node-count 2 --rate 0 --latency 100 --script script.txt";
    EXPECT_THAT(
        runWorkload("broadcast", "correct", options, folder.path("")).output,
        HasSubstr(
            "Messages per operation: 0.50. Propagation latency: median 68 ms, maximum 88 ms."));
    EXPECT_THAT(
        runWorkload("broadcast", "correct", options + " --json", folder.path("")).output,
        HasSubstr(R"(_operation":0.50,"propagation_latency_ms":{"median":68,"maximum":88})"));
    EXPECT_THAT(runWorkload("unique-ids", "tso", "--node-count 1").output,
                HasSubstr("Messages per operation: 2.00, including services."));
}

}  // namespace
}  // namespace lockstep::testing
