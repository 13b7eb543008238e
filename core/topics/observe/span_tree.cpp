// SPDX-License-Identifier: GPL-3.0-or-later
#include "observe/span_tree.h"

#include <map>
#include <set>
#include <tuple>

#include "base/stable_sort.h"
#include "observe/recorded.h"
#include "observe/skew.h"

namespace lockstep::observe {
namespace {

// The spans that have one ID. Usually there is one, but Zipkin uses the same ID
// for both sides of a call, and a message may have several receivers.
struct IdGroup {
    using Process = std::tuple<std::string_view, std::string_view, bool>;

    std::vector<std::uint32_t> callers;
    std::vector<std::uint32_t> callees;
    // By service, host and side, and then by start time.
    std::map<Process, std::map<std::int64_t, std::uint32_t>> byProcess;
};

bool isCallee(const ImportedSpan& span) {
    return span.shared || span.kind == SpanKind::server ||
           span.kind == SpanKind::consumer;
}

class SpanTreeBuilder {
public:
    explicit SpanTreeBuilder(const JsonDocument& document)
        : document_(document) {}

    SpanTree build(ImportedSpans spans) {
        addDistinct(std::move(spans));
        for (std::uint32_t i = 0; i < tree_.spans.size(); ++i)
            link(i);
        for (const std::uint32_t i : circlesIn(tree_.spans)) {
            tree_.spans[i].parent = 0;
            tree_.spans[i].details.orphan = true;
            note("Cycles of parent links, broken at one span", i);
        }
        adoptOrphans();
        fillInTimes();
        for (const auto& [text, tally] : irregularities_) {
            const int line = document_.placeOf(tally.firstOffset).line;
            tree_.notes.push_back(
                std::string(text) + ": " + std::to_string(tally.count) +
                (tally.count == 1 ? " (line " : " (first at line ") +
                std::to_string(line) + ").");
        }
        return std::move(tree_);
    }

private:
    struct Occurrences {
        std::size_t count = 0;
        std::size_t firstOffset = 0;
    };

    void note(std::string_view text, const ImportedSpan& span) {
        Occurrences& tally = irregularities_[text];
        if (tally.count++ == 0) tally.firstOffset = span.source.offset();
    }
    void note(std::string_view text, std::uint32_t index) {
        note(text, tree_.sources[index]);
    }

    // An exporter that gets no response sends its batch again.
    void addDistinct(ImportedSpans spans) {
        const auto fields = [](const ImportedSpan* s) {
            return std::tie(s->id, s->trace, s->start, s->duration, s->parent,
                            s->name, s->service, s->serviceNamespace, s->host,
                            s->kind, s->failed, s->followsFrom, s->shared);
        };
        const auto less = [&](const ImportedSpan* a, const ImportedSpan* b) {
            return fields(a) < fields(b);
        };
        stableSort(spans, [](const ImportedSpan& a, const ImportedSpan& b) {
            return a.sequence < b.sequence;
        });
        std::set<const ImportedSpan*, decltype(less)> seen(less);
        std::map<std::string_view, std::uint32_t> traces;
        for (const ImportedSpan& span : spans) {
            if (!seen.insert(&span).second) continue;
            const auto next = static_cast<std::uint32_t>(traces.size());
            add(span, traces.try_emplace(span.trace, next).first->second);
        }
        tree_.traceCount = traces.size();
    }

    void add(const ImportedSpan& source, std::uint32_t trace) {
        const auto index = static_cast<std::uint32_t>(tree_.spans.size());
        tree_.sources.push_back(source);
        Recorded& span = tree_.spans.emplace_back();
        span.trace = trace;
        span.failed = source.failed;
        span.awaited = !source.followsFrom && source.kind != SpanKind::consumer;
        span.details.incomplete = !source.duration;
        span.callDelay = source.callDelay;
        span.replyDelay = source.replyDelay;
        if (!source.duration) note("Spans without a duration", index);

        IdGroup& group = groups_[{trace, source.id}];
        auto& side = isCallee(source) ? group.callees : group.callers;
        if (!side.empty()) note("Spans that reuse an ID, all kept", index);
        side.push_back(index);
        group.byProcess[{source.service, source.host, isCallee(source)}]
            .emplace(source.start.value_or(0), index);
    }

    void link(std::uint32_t index) {
        const ImportedSpan& source = tree_.sources[index];
        Recorded& span = tree_.spans[index];
        std::optional<std::uint32_t> parent = clientSideOf(index);
        if (!parent) {
            if (source.parent.empty()) return;
            const auto group = groups_.find({span.trace, source.parent});
            if (group != groups_.end())
                parent = chooseParent(group->second, source);
        }
        if (!parent) {
            span.details.orphan = true;
            return note("Spans whose parent is not in the file", index);
        }
        span.parent = *parent + 1;
        // A producer does not wait for the service that gets its message.
        const ImportedSpan& sender = tree_.sources[*parent];
        if (sender.kind == SpanKind::producer &&
            (sender.service != source.service || isCallee(source)))
            span.awaited = false;
    }

    // If the span is the server side of a shared ID, the client side.
    std::optional<std::uint32_t> clientSideOf(std::uint32_t index) const {
        const ImportedSpan& span = tree_.sources[index];
        const IdGroup& group = groups_.at({tree_.spans[index].trace, span.id});
        if (!isCallee(span) || group.callers.empty()) return std::nullopt;
        const SpanKind kind = tree_.sources[group.callers.front()].kind;
        const bool isCall = span.shared || kind == SpanKind::client ||
                            kind == SpanKind::producer;
        if (!isCall) return std::nullopt;
        if (group.callers.size() > 1) failAmbiguous(span);
        return group.callers.front();
    }

    // Prefers the child's own process, where start times are comparable.
    std::optional<std::uint32_t> chooseParent(const IdGroup& group,
                                              const ImportedSpan& child) const {
        for (const bool callee : {true, false}) {
            const auto local =
                group.byProcess.find({child.service, child.host, callee});
            if (local == group.byProcess.end()) continue;
            auto latest = local->second.upper_bound(child.start.value_or(0));
            if (latest != local->second.begin()) --latest;
            return latest->second;
        }
        if (group.callees.size() == 1) return group.callees.front();
        if (group.callers.size() == 1) return group.callers.front();
        failAmbiguous(child);
        return std::nullopt;
    }

    static void failAmbiguous(const ImportedSpan& span) {
        span.fail(
            "has several possible parents with the same ID; give each of them "
            "its own ID");
    }

    // A span whose parent is missing belongs somewhere below the root, but
    // nothing says that the root waited for it.
    void adoptOrphans() {
        std::vector<std::uint32_t> roots(tree_.traceCount);
        for (std::uint32_t i = 0; i < tree_.spans.size(); ++i) {
            const Recorded& span = tree_.spans[i];
            if (span.parent != 0 || span.details.orphan) continue;
            std::uint32_t& root = roots[span.trace];
            if (root != 0) note("Additional root spans in a trace", i);
            if (root == 0 ||
                tree_.sources[i].start < tree_.sources[root - 1].start)
                root = i + 1;
        }
        for (Recorded& span : tree_.spans) {
            if (!span.details.orphan || roots[span.trace] == 0) continue;
            span.parent = roots[span.trace];
            span.awaited = false;
        }
    }

    // A span without a timestamp starts with its earliest descendant, or else
    // with its parent.
    void fillInTimes() {
        const std::vector<std::uint32_t> order = parentsFirst(tree_.spans);
        std::vector<std::optional<std::int64_t>> starts;
        for (const ImportedSpan& source : tree_.sources)
            starts.push_back(source.start);
        for (auto i = order.rbegin(); i != order.rend(); ++i) {
            const std::uint32_t parent = tree_.spans[*i].parent;
            if (parent == 0 || tree_.sources[parent - 1].start) continue;
            auto& start = starts[parent - 1];
            if (starts[*i] && (!start || starts[*i] < start))
                start = starts[*i];
        }
        for (const std::uint32_t i : order) {
            const ImportedSpan& source = tree_.sources[i];
            Recorded& span = tree_.spans[i];
            if (!source.start) note("Spans with an estimated start time", i);
            if (!starts[i] && span.parent != 0)
                starts[i] = starts[span.parent - 1];
            if (!starts[i]) {
                source.fail(
                    "has no timestamp, and no parent or child that has one; "
                    "add it, in microseconds since 1970");
            }
            const std::int64_t start = starts[i].value_or(0);
            const std::int64_t duration = source.duration.value_or(0);
            span.began = Time(start / 1000);
            span.ended = span.began + Duration(duration / 1000) +
                         Duration((start % 1000 + duration % 1000) / 1000);
        }
    }

    const JsonDocument& document_;
    SpanTree tree_;
    std::map<std::pair<std::uint32_t, std::string>, IdGroup> groups_;
    std::map<std::string_view, Occurrences> irregularities_;
};

}  // namespace

SpanTree buildSpanTree(ImportedSpans spans, const JsonDocument& document) {
    return SpanTreeBuilder(document).build(std::move(spans));
}

}  // namespace lockstep::observe
