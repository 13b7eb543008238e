// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/study/skill_log.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "kernel/number.h"
#include "script/text.h"
#include "session/library/progress_archive.h"

namespace lockstep::session {

namespace {

using practice::Evidence;

std::filesystem::path skillFileOf(const LessonShelf& shelf, const std::string& skill) {
    const std::string name = shelf.store().fileOf(skill).filename().string();
    return shelf.progressFolder() / ("skill" + name.substr(name.find('.')));
}

std::string_view takeLogField(std::string_view& line) {
    const std::string_view field = line.substr(0, line.find_first_of(" \r"));
    line.remove_prefix(std::min(line.size(), field.size() + 1));
    return field;
}

std::optional<Evidence> parseEvidence(std::string_view line) {
    constexpr std::uint32_t maxDay = 1'000'000;
    bool isValid = true;
    const auto takeNumber = [&](std::uint32_t limit) {
        const auto value = readNumber(takeLogField(line), limit);
        isValid = isValid && value.has_value();
        return value.value_or(0);
    };
    Evidence answer;
    answer.day = static_cast<lesson::Day>(takeNumber(maxDay));
    const std::string_view origin = takeLogField(line);
    answer.source = takeLogField(line);
    answer.fingerprint = takeNumber(UINT32_MAX);
    answer.guessPercent = static_cast<int>(takeNumber(100));
    answer.isCorrect = takeNumber(1) == 1;
    if (!isValid || origin.size() != 1) return std::nullopt;
    answer.origin = static_cast<Evidence::Origin>(origin.front());
    return answer;
}

std::string withFinalNewline(std::string lines) {
    if (!lines.empty() && !lines.ends_with('\n')) lines += '\n';
    return lines;
}

std::string mergeLogs(const std::string& ours, const std::string& theirs) {
    const auto own = script::linesOf(ours);
    const std::set<std::string_view> known(own.begin(), own.end());
    std::string both = withFinalNewline(ours);
    for (const std::string_view line : script::linesOf(theirs))
        if (!line.empty() && !known.contains(line)) both.append(line) += '\n';
    return both;
}

}  // namespace

std::vector<Evidence> loadEvidence(const LessonShelf& shelf, const std::string& skill) {
    const std::string contents = shelf.files().read(skillFileOf(shelf, skill), skillFormat);
    std::vector<Evidence> history;
    std::set<std::string> questions;
    for (const std::string_view line : script::linesOf(contents)) {
        std::optional<Evidence> answer = parseEvidence(line);
        if (!answer) continue;
        if (answer->origin != Evidence::Origin::lesson || questions.insert(answer->source).second)
            history.push_back(std::move(*answer));
    }
    std::stable_sort(history.begin(), history.end(),
                     [](const Evidence& a, const Evidence& b) { return a.day < b.day; });
    return history;
}

bool hasEvidence(const LessonShelf& shelf, const std::string& skill) {
    return shelf.files().exists(skillFileOf(shelf, skill));
}

void appendEvidence(const LessonShelf& shelf, const std::string& skill,
                    const std::vector<Evidence>& answers) {
    const auto append = [answers](const std::string& log) {
        std::string contents = log;
        lesson::Day latest = 0;
        for (const std::string_view line : script::linesOf(contents))
            if (const auto saved = parseEvidence(line)) latest = std::max(latest, saved->day);
        for (const Evidence& answer : answers) {
            // Otherwise, a mistake that was saved while the clock was ahead would stay the last
            // answer.
            const lesson::Day day = answer.origin == Evidence::Origin::lesson
                                        ? answer.day
                                        : std::max(answer.day, latest);
            contents += fmt::format("{} {} {} {} {} {:d}\n", day, static_cast<char>(answer.origin),
                                    answer.source, answer.fingerprint, answer.guessPercent,
                                    answer.isCorrect);
        }
        return contents;
    };
    shelf.files().update(skillFileOf(shelf, skill), skillFormat, append);
}

std::string exportEvidence(const LessonShelf& shelf) {
    std::string lines = shelf.files().read(shelf.progressFolder() / oldRulesFile, oldRulesFormat);
    for (const std::filesystem::path& file : shelf.files().list(shelf.progressFolder())) {
        const std::string name = file.filename().string();
        if (isProgressFileName(name, "skill."))
            lines += name + '\n' + shelf.files().read(file, skillFormat);
    }
    return lines;
}

bool importEvidence(const LessonShelf& shelf, std::string_view archive) {
    std::map<std::string, std::string> files;
    std::string current;
    for (std::string_view line : script::linesOf(archive)) {
        if (line.ends_with('\r')) line.remove_suffix(1);
        if (line.starts_with("node-rule ")) {
            files[oldRulesFile].append(line) += '\n';
        } else if (line.starts_with("skill.")) {
            current = isProgressFileName(line, "skill.") ? line : "";
        } else if (!current.empty() && parseEvidence(line)) {
            files[current].append(line) += '\n';
        }
    }
    for (const auto& [name, lines] : files) {
        shelf.files().update(
            shelf.progressFolder() / name, name == oldRulesFile ? oldRulesFormat : skillFormat,
            [added = lines](const std::string& log) { return mergeLogs(log, added); });
    }
    return !files.empty();
}

}  // namespace lockstep::session
