// SPDX-License-Identifier: GPL-3.0-or-later
// lockstep import FILE|- [-o RUN.lockstep] [--initial VALUE]
#include <algorithm>

#include "base/message.h"
#include "base/text.h"
#include "catalog/catalog.h"
#include "cli/arguments.h"
#include "cli/console.h"
#include "cli/specs.h"
#include "io/output_guard.h"
#include "script/importing.h"

namespace lockstep::cli {
namespace {

// Further ones mostly follow from the first.
constexpr std::size_t mostFaults = 10;

void complainOfAll(const std::string& file, const std::vector<Fault>& faults) {
    for (std::size_t i = 0; i < std::min(faults.size(), mostFaults); ++i)
        complain(file, faults[i]);
    if (faults.size() > mostFaults)
        complain(text::message(
            "{file}: {errors} not shown",
            {{"file", file}, {"errors", text::count(faults.size() - mostFaults, "more error")}}));
}

int write(const std::string& target, const std::string& script) {
    if (target == "-") {
        Output output;
        output.write(script);
        return output.finish(succeeded);
    }
    return writeFile(target, script) ? succeeded : unreadable;
}

}  // namespace

int importFile(const Words& words) {
    const auto arguments = Arguments::read(words, "import");
    if (!arguments) return unreadable;
    const std::string& file = arguments->rest().front();
    const auto text = readInput(file);
    if (!text) return unreadable;
    std::vector<Fault> faults;
    const auto script =
        script::importText(*text, allTopics(), faults, arguments->value("--initial"));
    if (!script) {
        complainOfAll(file, faults);
        return unreadable;
    }
    return write(arguments->value("-o").value_or("-"), io::withOutputMark(*script, "# "));
}

}  // namespace lockstep::cli
