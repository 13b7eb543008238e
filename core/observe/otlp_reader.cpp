// SPDX-License-Identifier: GPL-3.0-or-later
#include "observe/otlp_reader.h"

#include <algorithm>
#include <charconv>
#include <nlohmann/json.hpp>
#include <sstream>

#include "kernel/characters.h"

namespace lockstep::observe {
namespace {

using Json = nlohmann::json;

// What an object is, or the objects of a list are.
enum class Part : std::uint8_t {
    wrapper,
    batch,
    resource,
    attribute,
    value,
    scope,
    span,
    status,
    other
};

struct Nesting {
    Part outer;
    std::string_view key;
    Part inner;
};

constexpr Nesting nestings[] = {
    {Part::wrapper, "resourceSpans", Part::batch},
    {Part::wrapper, "batches", Part::batch},  // Grafana Tempo
    {Part::batch, "resource", Part::resource},
    {Part::resource, "attributes", Part::attribute},
    {Part::attribute, "value", Part::value},
    {Part::batch, "scopeSpans", Part::scope},
    {Part::batch, "instrumentationLibrarySpans", Part::scope},  // before 0.15
    {Part::scope, "spans", Part::span},
    {Part::span, "status", Part::status},
};

// Below 0 if the text is no time.
std::int64_t nanosecondsIn(std::string_view text) {
    std::int64_t number = 0;
    const char* end = text.data() + text.size();
    const auto [stop, error] = std::from_chars(text.data(), end, number);
    return error == std::errc() && stop == end ? number : -1;
}

// Takes the spans as the parser comes by them, so it knows where each stands.
class SpanReader final : public Json::json_sax_t {
public:
    SpanReader(std::string_view text, std::vector<Fault>& faults)
        : text_(text), stream_(std::string(text)), faults_(faults) {}

    std::vector<OtlpSpan> read() {
        while (!(stream_ >> std::ws).eof()) {
            if (!Json::sax_parse(stream_, this, Json::input_format_t::json,
                                 false))
                return {};
        }
        return std::move(spans_);
    }

    // 64-bit numbers are text in OTLP, yet some write them as numbers.
    bool number_unsigned(std::uint64_t number) override {
        return take(std::to_string(number));
    }
    bool string(std::string& text) override { return take(text); }
    bool number_integer(std::int64_t) override { return true; }
    bool number_float(double, const std::string&) override { return true; }
    bool null() override { return true; }
    bool boolean(bool) override { return true; }
    bool binary(Json::binary_t&) override { return true; }

    bool key(std::string& name) override {
        key_ = name;
        return true;
    }
    bool start_array(std::size_t) override {
        levels_.push_back({inner(), true});
        return true;
    }
    bool end_array() override {
        levels_.pop_back();
        return true;
    }
    bool start_object(std::size_t) override {
        levels_.push_back({inner(), false});
        if (levels_.back().part == Part::span)
            spans_.emplace_back().offset = offset();
        return true;
    }
    bool end_object() override {
        const Part part = levels_.back().part;
        levels_.pop_back();
        if (part == Part::attribute) {
            if (isServiceName_) service_ = value_;
            isServiceName_ = false;
            value_.clear();
        } else if (part == Part::batch) {
            for (; named_ < spans_.size(); ++named_)
                spans_[named_].service = service_;
            service_.clear();
        }
        return part != Part::span || isWhole(spans_.back());
    }
    bool parse_error(std::size_t, const std::string&,
                     const Json::exception&) override {
        const bool isCutOff = stream_.eof();
        return fault(
            offset(),
            isCutOff ? "the JSON stops before its end; the file may be cut off"
                     : "this is no JSON; look for a missing quote, comma or "
                       "bracket");
    }

private:
    struct Level {
        Part part;
        bool isList;
    };

    Part inner() const {
        const Level& outer = levels_.back();
        if (outer.isList) return outer.part;
        for (const Nesting& one : nestings) {
            if (one.outer == outer.part && one.key == key_) return one.inner;
        }
        return outer.part == Part::wrapper ? Part::wrapper : Part::other;
    }

    bool take(std::string_view text) {
        const auto [part, isList] = levels_.back();
        if (isList) return true;
        if (part == Part::span) {
            takeField(spans_.back(), key_, text);
        } else if (part == Part::status && key_ == "code") {
            spans_.back().failed = text == "2" || text == "STATUS_CODE_ERROR";
        } else if (part == Part::attribute && key_ == "key") {
            isServiceName_ = text == "service.name";
        } else if (part == Part::value && key_ == "stringValue") {
            value_ = text;
        }
        return true;
    }

    static void takeField(OtlpSpan& span, std::string_view name,
                          std::string_view text) {
        if (name == "traceId") span.trace = text;
        if (name == "spanId") span.id = text;
        if (name == "parentSpanId") span.parent = text;
        if (name == "name") span.name = text;
        if (name == "startTimeUnixNano") span.began = nanosecondsIn(text);
        if (name == "endTimeUnixNano") span.ended = nanosecondsIn(text);
        if (name == "kind")
            span.awaited = text != "5" && text != "SPAN_KIND_CONSUMER";
    }

    bool isWhole(const OtlpSpan& span) {
        const auto lacks = [&](const char* what) {
            return fault(span.offset,
                         "span " + shown(span.name) + " lacks its " + what);
        };
        if (span.id.empty()) return lacks("spanId");
        if (span.began < 0) return lacks("startTimeUnixNano, a whole number");
        if (span.ended < 0) return lacks("endTimeUnixNano, a whole number");
        return true;
    }

    // Of the character that was read last.
    std::size_t offset() const {
        const std::streamoff next =
            stream_.rdbuf()->pubseekoff(0, std::ios::cur, std::ios::in);
        return static_cast<std::size_t>(next - 1);
    }

    bool fault(std::size_t at, std::string message) {
        faults_.push_back({placeInText(text_, at), std::move(message)});
        return false;
    }

    std::string_view text_;
    std::istringstream stream_;
    std::vector<Fault>& faults_;
    std::vector<Level> levels_{{Part::wrapper, true}};
    std::string key_;
    std::string value_;  // of the attribute
    bool isServiceName_ = false;
    std::string service_;  // of the batch, which may name it after its spans
    std::vector<OtlpSpan> spans_;
    std::size_t named_ = 0;  // so many spans have their service
};

}  // namespace

std::vector<OtlpSpan> readOtlp(std::string_view text,
                               std::vector<Fault>& faults) {
    return SpanReader(text, faults).read();
}

Place placeInText(std::string_view text, std::size_t offset) {
    Place place{1, 1};
    for (const char c : text.substr(0, offset)) {
        const bool beginsCharacter =
            (static_cast<unsigned char>(c) & 0xC0U) != 0x80U;
        if (beginsCharacter) ++place.column;
        if (c == '\n') place = {place.line + 1, 1};
    }
    return place;
}

}  // namespace lockstep::observe
