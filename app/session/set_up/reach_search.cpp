// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/set_up/reach_search.h"

#include "base/message.h"
#include "explorer/reach/given_search.h"
#include "explorer/reach/search.h"

namespace lockstep::session {

ReachAnswer answerReach(const ReachQuestion& question, const Catalog& catalog,
                        const std::function<bool(const std::string&)>& progress) {
    using Answer = ReachAnswer::Verdict;
    const reach::Result result =
        question.expression.empty()
            ? reach::searchGiven(question.header, catalog, progress)
            : reach::search(question.header, question.expression, catalog, {}, progress);
    switch (result.verdict) {
        case reach::Verdict::yes:
            return {Answer::yes, "Yes, this can happen", result.explanation, result.script};
        case reach::Verdict::no:
            if (!result.invariant)
                return {Answer::no, "No, this cannot happen", result.explanation};
            return {Answer::no,
                    text::message("No, this is ruled out by “{invariant}”",
                                  {{"invariant", result.invariant->title}}),
                    result.explanation};
        case reach::Verdict::invalid:
            return {Answer::notFound, "The search could not start", result.explanation};
        case reach::Verdict::notFound: break;
    }
    return {Answer::notFound, "Not found", result.explanation};
}

}  // namespace lockstep::session
