// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/lesson_check.h"

#include "catalog/catalog.h"
#include "cli/console.h"
#include "slides/diagram_check.h"

namespace lockstep::cli {

lesson::CheckResult checkAndReport(const std::vector<std::string>& paths, bool strict) {
    const Catalog catalog = allTopics();
    const figures::FigureCatalog figures = figures::allFigures();
    lesson::CheckResult result =
        lesson::check(paths, slides::checkOptions(strict, catalog, figures), catalog);
    for (lesson::FileFault warning : result.warnings) {
        warning.fault.message.insert(0, "warning: ");
        complain(lesson::toText(warning));
    }
    for (const std::string& why : result.unreadable)
        complain(why);
    for (const lesson::FileFault& fault : result.faults)
        complain(lesson::toText(fault));
    return result;
}

}  // namespace lockstep::cli
