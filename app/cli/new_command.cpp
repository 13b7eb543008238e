// SPDX-License-Identifier: GPL-3.0-or-later
// lockstep new lesson|lecture|course PATH [--topic TOPIC] [--from ID]
#include <algorithm>
#include <string>
#include <vector>

#include "base/message.h"
#include "cli/arguments.h"
#include "cli/console.h"
#include "cli/specs.h"
#include "packs/templates.h"
#include "script/text.h"

namespace lockstep::cli {

int createFromTemplate(const Words& words) {
    const auto arguments = Arguments::read(words, "new");
    if (!arguments) return unreadable;
    const std::vector<std::string> kinds{"lesson", "lecture", "course"};  // as in TemplateKind
    const std::string& word = arguments->rest().front();
    const auto kind = std::find(kinds.begin(), kinds.end(), word);
    if (kind == kinds.end()) {
        complainOf(
            "new",
            text::message(
                "cannot create {kind}{hint}",
                {{"kind", script::shown(word)},
                 {"hint", script::didYouMean(word, kinds, "expected lesson, lecture or course")}}));
        return unreadable;
    }
    std::string error;
    const auto path = packs::writeTemplate(
        {static_cast<packs::TemplateKind>(kind - kinds.begin()), arguments->rest().back(),
         arguments->value("--topic").value_or(""), arguments->value("--from").value_or("")},
        error);
    if (!path) {
        complainOf("new", error);
        return unreadable;
    }
    Output output;
    output.write(text::message(
        "Created {path}; edit it, then test it with 'lockstep check' and open it with 'lockstep'\n",
        {{"path", *path}}));
    return output.finish(succeeded);
}

}  // namespace lockstep::cli
