// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/lesson_check.h"

#include <filesystem>
#include <memory>
#include <utility>

#include "catalog/catalog.h"
#include "cli/console.h"
#include "cli/sources.h"
#include "practice/check.h"
#include "slides/diagram_check.h"

namespace lockstep::cli {
namespace {

struct UnzippedPack {
    std::string zipPath;
    std::shared_ptr<std::filesystem::path> folder;
};

// Messages name the zip file, not the temporary folder.
void reportLine(std::string line, const std::vector<UnzippedPack>& zips) {
    for (const UnzippedPack& zip : zips) {
        const std::string folder = zip.folder->string();
        for (std::size_t at = line.find(folder); at != std::string::npos;
             at = line.find(folder, at + zip.zipPath.size()))
            line.replace(at, folder.size(), zip.zipPath);
    }
    complain(line);
}

lesson::CheckOptions withPracticeCheck(const lesson::CheckOptions& forLessons) {
    lesson::CheckOptions options = forLessons;
    options.checkPractice = [forLessons](const lesson::LessonFile& file,
                                         const lesson::Surroundings& around,
                                         lesson::CheckResult& result) {
        const practice::CheckReport report = practice::checkPractice(file, around, forLessons);
        result.faults.insert(result.faults.end(), report.faults.begin(), report.faults.end());
        result.warnings.insert(result.warnings.end(), report.warnings.begin(),
                               report.warnings.end());
    };
    return options;
}

}  // namespace

lesson::CheckResult checkAndReport(const std::vector<std::string>& paths, bool strict) {
    std::vector<UnzippedPack> zips;
    std::vector<std::string> readable;
    std::vector<std::string> refusals;
    for (const std::string& path : paths) {
        std::string error;
        if (!isZipPath(path)) {
            readable.push_back(path);
        } else if (auto folder = unzipPack(path, error)) {
            readable.push_back(folder->string());
            zips.push_back({path, std::move(folder)});
        } else {
            refusals.push_back(std::move(error));
        }
    }
    const Catalog catalog = allTopics();
    const figures::FigureCatalog figures = figures::allFigures();
    lesson::CheckResult result;
    if (paths.empty() || !readable.empty()) {
        result = lesson::check(
            readable, withPracticeCheck(slides::checkOptions(strict, catalog, figures)), catalog);
    }
    result.unreadable.insert(result.unreadable.begin(), refusals.begin(), refusals.end());
    for (lesson::FileFault warning : result.warnings) {
        warning.fault.message.insert(0, "warning: ");
        reportLine(lesson::toText(warning), zips);
    }
    for (const std::string& why : result.unreadable)
        reportLine(why, zips);
    for (const lesson::FileFault& fault : result.faults)
        reportLine(lesson::toText(fault), zips);
    return result;
}

}  // namespace lockstep::cli
