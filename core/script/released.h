// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "kernel/topic.h"

// What earlier versions recorded goes on to open, and to the same end.
namespace lockstep::script {

// The version that wrote a recording, "0.2.0"; empty if the text is none.
std::string recordedBy(std::string_view text);

// Whether a line is the check of the final state that ends a recording.
bool isDigestCheck(std::string_view line);

// A recording as the present version would write it, line by line. 0.2.0 put
// fewer words in quotes, and its digest counted every dial, so that it cannot
// be compared any more.
std::string upgraded(std::string text);

// What has been corrected since in rules that a recording uses, a sentence
// each.
std::vector<std::string> correctionsSince(const std::string& version,
                                          std::string_view text,
                                          const TopicInfo& topic);

}  // namespace lockstep::script
