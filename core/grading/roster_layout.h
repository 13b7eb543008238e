// SPDX-License-Identifier: GPL-3.0-or-later
// Finds a roster's header row, and what its columns hold. The result depends
// only on the roster, never on the files that students handed in.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "grading/uploader.h"
#include "table/records.h"

namespace lockstep::grading {

enum class RosterRole {
    none,
    id,
    fullName,
    givenName,
    preferredName,
    middleName,
    familyName,
    nameSuffix  // "Jr.", or a second family name
};

struct RosterLayout {
    std::size_t header = 0;
    std::optional<std::size_t> pointsRecord;  // Canvas's Points Possible
    std::vector<std::size_t> studentRecords;
    std::vector<RosterRole> roles;  // by column

    // Set for Moodle's grading worksheet and Canvas's gradebook, whose
    // `accountColumn` has the numbers in the names of downloaded files.
    Platform platform = Platform::none;
    std::size_t accountColumn = 0;
    // Only in a grading worksheet.
    std::optional<std::size_t> gradeColumn;
    std::optional<std::size_t> maximumColumn;
};

// Without a header row, the layout has no students.
RosterLayout findLayout(const std::vector<table::Record>& records);

// "E-mail address" becomes "emailaddress".
std::string headerKey(std::string_view header);
RosterRole roleOf(std::string_view header);

struct GradeHeader {
    std::string title;
    std::string points = {};  // empty unless the header states them
};
// Splits a header such as "Week 1 [10]" or "Week 1 (10 pts)".
GradeHeader parseGradeHeader(const std::string& header);

// Safe to print, and empty if the record is too short.
std::string cellAt(const table::Record& record, std::size_t column);
// "Participant 12" becomes "Participant ".
std::string withoutTrailingNumber(const std::string& cell);

}  // namespace lockstep::grading
