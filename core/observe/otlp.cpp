// SPDX-License-Identifier: GPL-3.0-or-later
// Writes the traces of OpenTelemetry as a script.
#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "kernel/characters.h"
#include "kernel/words.h"
#include "observe/files.h"
#include "observe/otlp_reader.h"
#include "observe/recorded.h"

namespace lockstep::observe {
namespace {

constexpr std::size_t mostServices = 64;
constexpr std::size_t longestServiceName = 100;  // bytes
constexpr std::size_t longestSpanName = 1000;
// The longest time that a script can name.
constexpr Duration longestRun = std::chrono::seconds(1'000'000);

// At most so many bytes, on one line, without what nobody can see.
std::string printable(std::string_view text, std::size_t most) {
    std::string kept;
    while (!text.empty()) {
        const auto [code, length] = firstCharacter(text);
        if (length == 0 || kept.size() + length > most) break;
        if (isControl(code)) {
            kept += ' ';
        } else if (!nameOfInvisible(code)) {
            kept += text.substr(0, length);
        }
        text.remove_prefix(length);
    }
    return kept;
}

// A name that a server can have, and that no other has.
std::string serverNameOf(std::string_view service,
                         const std::vector<std::string>& taken) {
    std::string name = printable(service, longestServiceName);
    std::replace(name.begin(), name.end(), '*', '_');
    if (name.empty() || name == "|") name = "unknown_service";
    const std::string stem = printable(name, longestServiceName - 3);
    for (int i = 2; std::count(taken.begin(), taken.end(), name) > 0; ++i)
        name = stem + '-' + std::to_string(i);
    return name;
}

class TraceImport {
public:
    TraceImport(std::string_view text, std::vector<Fault>& faults)
        : text_(text), faults_(faults), read_(readOtlp(text, faults)) {}

    std::string script() {
        if (faults_.empty() && read_.empty()) {
            fault(0,
                  "there is no span in it; a trace has resourceSpans with "
                  "scopeSpans and spans");
        }
        if (!faults_.empty() || !nameServices()) return {};
        record();
        findParents();
        adoptOrphans();
        order_ = align(spans_);
        return fitIntoRun() ? written() : std::string();
    }

private:
    bool fault(std::size_t offset, std::string message) {
        faults_.push_back({placeInText(text_, offset), std::move(message)});
        return false;
    }

    bool nameServices() {
        for (const OtlpSpan& span : read_) {
            if (services_.contains(span.service)) continue;
            if (names_.size() == mostServices) {
                return fault(span.offset, "service " + shown(span.service) +
                                              " is one too many; at most " +
                                              std::to_string(mostServices) +
                                              " fit");
            }
            services_[span.service] =
                ServerId{static_cast<std::uint16_t>(names_.size())};
            names_.push_back(serverNameOf(span.service, names_));
        }
        return true;
    }

    // In the order of their stamps, and once each: an exporter that gets no
    // answer sends its batch again.
    void record() {
        std::vector<const OtlpSpan*> all;
        for (const OtlpSpan& span : read_)
            all.push_back(&span);
        std::stable_sort(all.begin(), all.end(),
                         [](auto* a, auto* b) { return a->began < b->began; });
        const auto timeOf = [&](std::int64_t stamp) {
            return Time((stamp - all.front()->began) / 1000);
        };
        std::map<std::string_view, std::uint32_t> traces;
        std::set<
            std::tuple<std::int64_t, std::uint32_t, ServerId, std::string_view>>
            seen;
        for (const OtlpSpan* source : all) {
            Recorded span;
            const auto next = static_cast<std::uint32_t>(traces.size());
            span.trace = traces.try_emplace(source->trace, next).first->second;
            span.service = services_[source->service];
            if (!seen.emplace(source->began, span.trace, span.service,
                              source->id)
                     .second)
                continue;
            span.began = timeOf(source->began);
            span.ended = std::max(span.began, timeOf(source->ended));
            span.failed = source->failed;
            span.awaited = source->awaited;
            spans_.push_back(span);
            sources_.push_back(source);
        }
        traceCount_ = traces.size();
    }

    void findParents() {
        std::vector<std::map<std::string_view, std::uint32_t>> ids(traceCount_);
        for (std::uint32_t i = 0; i < spans_.size(); ++i)
            ids[spans_[i].trace].emplace(sources_[i]->id, i + 1);
        for (std::uint32_t i = 0; i < spans_.size(); ++i) {
            const auto& ofTrace = ids[spans_[i].trace];
            const auto parent = ofTrace.find(sources_[i]->parent);
            if (parent != ofTrace.end()) spans_[i].parent = parent->second;
        }
        for (const std::uint32_t i : circlesIn(spans_))
            spans_[i].parent = 0;
    }

    // A span whose parent is missing belongs somewhere below the root, if that
    // is there. Nothing says that the root waited for it.
    void adoptOrphans() {
        std::vector<std::uint32_t> roots(traceCount_);
        std::vector<std::uint32_t> orphans;
        for (std::uint32_t i = 0; i < spans_.size(); ++i) {
            if (spans_[i].parent != 0) continue;
            const bool namesParent =
                sources_[i]->parent.find_first_not_of('0') != std::string::npos;
            if (namesParent) {
                orphans.push_back(i);
            } else if (roots[spans_[i].trace] == 0) {
                roots[spans_[i].trace] = i + 1;
            }
        }
        for (const std::uint32_t i : orphans) {
            spans_[i].parent = roots[spans_[i].trace];
            if (spans_[i].parent != 0) spans_[i].awaited = false;
        }
    }

    // The first span begins at 0, and no time without a span is longer than
    // this.
    void limitPauses(Duration longest) {
        Duration cut = spans_[order_.front()].began;
        end_ = {};
        for (const std::uint32_t i : order_) {
            Recorded& span = spans_[i];
            if (span.began - cut - end_ > longest)
                cut = span.began - end_ - longest;
            span.began -= cut;
            span.ended -= cut;
            end_ = std::max(end_, span.ended);
        }
    }

    bool fitIntoRun() {
        limitPauses(Duration::max());
        for (const int count : {3600, 60, 1}) {
            if (end_ <= longestRun) return true;
            const Duration pause = std::chrono::seconds(count);
            limitPauses(pause);
            remark_ = "# Pauses between spans are cut to " + toText(pause) +
                      ", so that all fit into one run.\n";
        }
        for (const std::uint32_t i : order_) {
            if (spans_[i].ended <= longestRun) continue;
            return fault(sources_[i]->offset,
                         "span " + shown(sources_[i]->name) +
                             " ends too late; a run lasts " +
                             toText(longestRun) + " at most");
        }
        return true;
    }

    std::string written() const {
        std::string text = remark_ + "topic observe\nservers";
        for (const std::string& name : names_)
            text += ' ' + inQuotes(name);
        text += '\n';
        // Spans and traces are numbered as they begin.
        std::vector<std::uint32_t> numbers(spans_.size());
        std::vector<std::uint32_t> traces(traceCount_);
        std::uint32_t lastSpan = 0;
        std::uint32_t lastTrace = 0;
        for (const std::uint32_t i : order_) {
            const Recorded& span = spans_[i];
            numbers[i] = ++lastSpan;
            if (traces[span.trace] == 0) traces[span.trace] = ++lastTrace;
            text += "given " + inQuotes(names_[span.service.index]);
            const std::string name =
                printable(sources_[i]->name, longestSpanName);
            if (!name.empty()) text += " span=" + inQuotes(name);
            text += " trace=" + std::to_string(traces[span.trace]);
            if (span.parent != 0)
                text += " of=" + std::to_string(numbers[span.parent - 1]);
            text += " from=" + toMilliseconds(span.began) +
                    " to=" + toMilliseconds(span.ended);
            if (span.failed) text += " error=yes";
            if (!span.awaited) text += " awaited=no";
            text += '\n';
        }
        return text + "\nrun " + toMilliseconds(end_) + " ms\n";
    }

    std::string_view text_;
    std::vector<Fault>& faults_;
    std::vector<OtlpSpan> read_;
    std::map<std::string_view, ServerId> services_;
    std::vector<std::string> names_;        // by server
    std::vector<Recorded> spans_;           // with traces from 0
    std::vector<const OtlpSpan*> sources_;  // by span
    std::size_t traceCount_ = 0;
    std::vector<std::uint32_t> order_;  // in which the spans begin
    Time end_{};
    std::string remark_;
};

// A collector may write any amount of metrics and logs before the first span.
bool isOtlp(std::string_view text) {
    const auto has = [&](std::string_view key) {
        return text.find(key) != text.npos;
    };
    const std::size_t first = text.find_first_not_of(" \t\r\n");
    const bool isJson =
        first != text.npos && (text[first] == '{' || text[first] == '[');
    return isJson && (has("\"resourceSpans\"") ||
                      (has("\"batches\"") && has("\"spans\"")));
}

std::string fromOtlp(std::string_view text, std::vector<Fault>& faults) {
    return TraceImport(text, faults).script();
}

}  // namespace

const Importer importer{"traces of OpenTelemetry (OTLP as JSON)", isOtlp,
                        fromOtlp};

}  // namespace lockstep::observe
