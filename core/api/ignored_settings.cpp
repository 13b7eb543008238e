// SPDX-License-Identifier: GPL-3.0-or-later
#include "api/ignored_settings.h"

#include <algorithm>

#include "api/ignored_options.h"
#include "base/message.h"
#include "script/reader.h"

namespace lockstep::api {
namespace {

// Stands for the servers' weights in the table.
constexpr const char* weightOption = "weight";

struct SettingDependency {
    const char* topics;
    const char* settings;
    const char* condition;  // the settings have no effect unless it holds
};

constexpr SettingDependency settingDependencies[] = {
    {"balance system", weightOption,
     "dial.policy != random and dial.policy != round-robin and "
     "dial.policy != dynamic-weighted-round-robin and "
     "dial.policy != least-connections and dial.policy != two-choices and "
     "dial.policy != ewma and dial.policy != source-hash"},
    {"balance system", "choices",
     "dial.policy = two-choices or dial.policy = ewma"},
    {"balance system", "fail-timeout", "dial.max-fails > 0"},
    {"balance", "arrivals", "dial.loop = open"},
    {"balance", "think", "dial.loop = closed"},
    {"balance", "decay", "dial.policy = ewma"},
    {"balance", "vnodes",
     "dial.policy = ring-hash or dial.policy = bounded-hash"},
    {"balance", "bound", "dial.policy = bounded-hash"},
    {"balance", "table-size", "dial.policy = maglev"},
    {"balance", "slow-start",
     "dial.policy != source-hash and dial.policy != ring-hash and "
     "dial.policy != bounded-hash and dial.policy != maglev"},
    {"balance", "next-tries", "dial.next-server = on"},
    {"balance", "ejection-time ejection-most always-one sweep",
     "dial.outlier != none"},
    {"balance", "service-distribution errors", "dial.service != none"},
    {"breaker", "failure-rate slow-rate slow-call minimum-calls",
     "dial.throttle = none and not dial.trip contains consecutive"},
    {"breaker",
     "trip wait wait-jitter probes automatic-half-open half-open-wait "
     "late-outcomes",
     "dial.throttle = none"},
    {"breaker", "errors bad-requests", "dial.service != none"},
    {"breaker", "lately", "dial.throttle != none"},
    {"broadcast", "acks", "dial.protocol = lamport"},
    {"broadcast", "send-to", "dial.protocol = sequencer"},
    {"cap", "read-quorum write-quorum", "dial.mode != local"},
    {"cap", "session-token", "dial.mode = local"},
    {"detector", "interval",
     "dial.protocol = heartbeat or dial.protocol = swim"},
    {"detector", "timeout threshold samples least-deviation acceptable-pause",
     "dial.protocol = heartbeat"},
    {"detector", "indirect multiplier rejoin", "dial.protocol = swim"},
    {"detector", "messengers dawn", "dial.protocol = generals"},
    {"detector", "lease", "dial.protocol = lease"},
    {"eventual", "gossip", "dial.spread = gossip"},
    {"maelstrom", "topology", "dial.workload = broadcast"},
    {"observe", "threshold window hold", "dial.alert = threshold"},
    {"paxos", "immediate-retry", "dial.backoff = off"},
    {"queue", "consumers visibility acknowledge receives partitions",
     "dial.style != calls"},
    {"queue", "stages threads", "dial.style != queue"},
    {"queue", "full", "dial.limit != none"},
    {"raft", "drift-bound", "dial.reads = lease"},
    {"retry system", "backoff",
     "dial.attempts > 1 and dial.jitter != decorrelated"},
    {"retry system", "factor",
     "dial.attempts > 1 and dial.backoff = exponential and "
     "dial.jitter != decorrelated"},
    {"retry system", "base cap jitter", "dial.attempts > 1"},
    {"retry system", "burst", "dial.budget != none"},
    {"retry system", "token-ratio", "dial.throttle != none"},
    {"retry", "key-store key-expiry", "dial.keys = on"},
    {"ring", weightOption, "dial.scheme != mod and dial.scheme != jump"},
    {"ring", "vnodes",
     "(dial.scheme = ring or dial.scheme = bounded) and dial.hash != crc32 "
     "and dial.hash != md5-ketama"},
    {"ring", "seeded",
     "(dial.scheme = ring or dial.scheme = bounded) and dial.hash = xxhash64"},
    {"ring", "bound", "dial.scheme = bounded"},
    {"ring", "table-size", "dial.scheme = maglev"},
    {"shard", "bounds", "dial.directory = range"},
    {"system", "failure-rate slow-rate slow-call minimum-calls",
     "dial.breaker = on and not dial.trip contains consecutive"},
    {"system", "order trip wait probes automatic-half-open",
     "dial.breaker = on"},
    {"system", "replicas detection consumers work limit visibility receives",
     "dial.shards != none"},
};

bool listsWord(const std::string& list, const std::string& word) {
    return (' ' + list + ' ').find(' ' + word + ' ') != std::string::npos;
}

const DialInfo* findSetting(const TopicInfo& topic, std::string_view name) {
    for (const DialInfo& dial : topic.dials)
        if (dial.name == name) return &dial;
    return nullptr;
}

// A setting can appear once for each server or link.
bool replacesSetting(const lockstep::Setting& later,
                     const lockstep::Setting& earlier,
                     const Timeline& timeline) {
    if (later.name != earlier.name) return false;
    const DialInfo* dial = findSetting(timeline.topic().info(), later.name);
    if (!dial) return false;
    std::string error;
    const auto a = parseDial(*dial, earlier.value, error, &timeline.setup());
    const auto b = parseDial(*dial, later.value, error, &timeline.setup());
    return a && b && *a != *b && a->target == b->target &&
           (!isOfServer(dial->kind) || a->low == b->low);
}

}  // namespace

void IgnoredSettings::readHeader(const Timeline& timeline) {
    const Scenario& scenario = timeline.setup().scenario;
    const auto& settings = scenario.dials;
    for (auto setting = settings.begin(); setting != settings.end();
         ++setting) {
        // The topic itself may add settings, which have no line.
        if (setting->place.line == 0) continue;
        watch(setting->name, scenario.topic);
        if (std::any_of(setting + 1, settings.end(), [&](const auto& later) {
                return replacesSetting(later, *setting, timeline);
            }))
            permanent_.push_back(
                noEffect(setting->name + ' ' + setting->value,
                         "because a later value replaces it; remove it"));
    }
    if (hasUnequalWeights(scenario.servers)) {
        watch(weightOption, scenario.topic);
        if (!waiting_.contains(weightOption))
            permanent_.push_back(
                noEffect(weightOption, "in this topic; remove the weights"));
    }
    dropThoseInUse(timeline);
}

void IgnoredSettings::update(std::string_view action,
                             const Timeline& timeline) {
    const TopicInfo& topic = timeline.topic().info();
    const std::size_t space = action.find_first_of(" \t");
    const DialInfo* dial = findSetting(topic, action.substr(0, space));
    if (!dial || space == std::string_view::npos) return;
    // An action can share its name with a setting.
    std::string error;
    if (parseDial(*dial, action.substr(space + 1), error, &timeline.setup()))
        watch(dial->name, topic.id);
    dropThoseInUse(timeline);
}

std::vector<std::string> IgnoredSettings::warnings() const {
    std::vector<std::string> lines = permanent_;
    for (const auto& [setting, condition] : waiting_)
        lines.push_back(noEffect(
            setting, text::message("with these settings; remove it, or make "
                                   "this condition hold: {condition}",
                                   {{"condition", condition}})));
    return lines;
}

void IgnoredSettings::watch(const std::string& setting,
                            const std::string& topic) {
    for (const SettingDependency& rule : settingDependencies)
        if (listsWord(rule.topics, topic) && listsWord(rule.settings, setting))
            waiting_.emplace(setting, rule.condition);
}

void IgnoredSettings::dropThoseInUse(const Timeline& timeline) {
    std::erase_if(waiting_, [&](const auto& entry) {
        std::vector<Fault> errors;
        const auto condition =
            script::readExpression(entry.second, timeline, errors);
        return !condition || condition->holds(timeline);
    });
}

}  // namespace lockstep::api
