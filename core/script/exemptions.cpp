// SPDX-License-Identifier: GPL-3.0-or-later
#include "script/exemptions.h"

#include <algorithm>

#include "base/message.h"
#include "base/text.h"

namespace lockstep::script {
namespace {

// "A", "A and B", "A, B and C".
std::string titlesOf(const std::vector<Exemption>& exemptions,
                     const TopicInfo& topic) {
    std::vector<std::string> titles;
    titles.reserve(exemptions.size());
    for (const Exemption& exemption : exemptions)
        titles.emplace_back(topic.invariants[exemption.claim].title);
    return text::list(titles);
}

}  // namespace

std::vector<Exemption> exemptionsOf(const AnyWorld& before,
                                    const AnyWorld& after,
                                    const TopicInfo& topic) {
    std::vector<Exemption> exemptions;
    for (std::size_t claim = 0; claim < topic.invariants.size(); ++claim) {
        const char* why = after.whyNotMade(before, claim);
        if (why) exemptions.push_back({claim, why});
    }
    return exemptions;
}

namespace {

std::vector<std::string> sentencesOf(const std::vector<Exemption>& exemptions,
                                     const TopicInfo& topic,
                                     bool namesStepZero) {
    std::vector<std::string> sentences;
    std::vector<Exemption> rest = exemptions;
    while (!rest.empty()) {
        const Exemption first = rest.front();
        const auto others = std::stable_partition(
            rest.begin(), rest.end(), [&](const Exemption& one) {
                return one.why == first.why && one.step == first.step;
            });
        const bool one = others - rest.begin() == 1;
        const char* here =
            one ? "{invariants} does not apply here, because {reason}."
                : "{invariants} do not apply here, because {reason}.";
        const char* atStep =
            one ? "{invariants} does not apply at step {step}, because "
                  "{reason}."
                : "{invariants} do not apply at step {step}, because {reason}.";
        sentences.push_back(text::message(
            first.step == 0 && !namesStepZero ? here : atStep,
            {{"invariants", titlesOf({rest.begin(), others}, topic)},
             {"step", first.step},
             {"reason", first.why}}));
        rest.erase(rest.begin(), others);
    }
    return sentences;
}

}  // namespace

std::vector<std::string> toSentences(const std::vector<Exemption>& exemptions,
                                     const TopicInfo& topic) {
    return sentencesOf(exemptions, topic, false);
}

void RunExemptions::note(const Timeline& timeline) {
    now_ = exemptionsOf(timeline.before(), timeline.world(),
                        timeline.topic().info());
    for (Exemption exemption : now_) {
        const bool known = std::any_of(
            all_.begin(), all_.end(),
            [&](const Exemption& one) { return one.claim == exemption.claim; });
        exemption.step = timeline.step();
        if (!known) all_.push_back(exemption);
    }
}

std::vector<std::string> RunExemptions::sentences(
    const TopicInfo& topic) const {
    std::vector<Exemption> told = now_;
    std::vector<Exemption> atStart;
    for (const Exemption& past : all_) {
        const bool still = std::any_of(
            now_.begin(), now_.end(),
            [&](const Exemption& one) { return one.claim == past.claim; });
        if (!still) (past.step == 0 ? atStart : told).push_back(past);
    }
    std::vector<std::string> all = toSentences(told, topic);
    for (std::string& sentence : sentencesOf(atStart, topic, true))
        all.push_back(std::move(sentence));
    return all;
}

}  // namespace lockstep::script
