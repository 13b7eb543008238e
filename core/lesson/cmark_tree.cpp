// SPDX-License-Identifier: GPL-3.0-or-later
#include "lesson/cmark_tree.h"

#include <algorithm>

#include "lesson/math_spans.h"

namespace lockstep::lesson {
namespace {

// Markdown ends a link's target at a space, but a lesson's actions have
// spaces: [crash S3](do:crash S3). They are covered while cmark reads, by a
// character that cannot be in a lesson, and take no more room.
constexpr char coveredSpace = '\x7f';

std::string withSpacesCovered(std::string_view markdown) {
    std::string covered(markdown);
    for (const std::string_view scheme :
         {"](show:", "](do:", "](term:", "](code:"}) {
        std::size_t at = covered.find(scheme);
        while (at != std::string::npos) {
            const std::size_t end = covered.find_first_of(")\n", at);
            if (end == std::string::npos) break;
            if (covered[end] == ')') {
                std::replace(covered.begin() + static_cast<long>(at),
                             covered.begin() + static_cast<long>(end), ' ',
                             coveredSpace);
            }
            at = covered.find(scheme, end);
        }
    }
    return covered;
}

}  // namespace

CmarkTree parseMarkdown(std::string_view markdown) {
    const std::string covered = withSpacesCovered(maskMath(markdown));
    return CmarkTree(cmark_parse_document(covered.data(), covered.size(),
                                          CMARK_OPT_DEFAULT));
}

std::string maskedText(const char* text) {
    std::string copy = text ? text : "";
    std::replace(copy.begin(), copy.end(), coveredSpace, ' ');
    return copy;
}

std::string sourceText(const char* text) {
    return unmaskMath(maskedText(text));
}

}  // namespace lockstep::lesson
