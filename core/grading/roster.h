// SPDX-License-Identifier: GPL-3.0-or-later
// A teacher's class list, gradebook or grading worksheet.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "grading/gradebook.h"
#include "grading/names.h"
#include "grading/roster_layout.h"
#include "table/records.h"

namespace lockstep::grading {

inline constexpr std::size_t maxRosterMegabytes = 20;
inline constexpr std::size_t maxRosterRows = 20'000;

struct RosterStudent {
    std::size_t record = 0;
    std::string label;             // safe to print on a terminal
    std::vector<NameWords> names;  // official and preferred
    std::vector<std::string> ids;  // as idKey() has them
    Uploader account;  // its name is what Moodle calls an anonymous student
    std::vector<std::string> writtenIds = {};  // as the roster has them
    // The student's further rows, such as one for each section.
    std::vector<std::size_t> otherRecords = {};
};

// Whether messages refer to the command's flags or to the window's fields.
enum class Wording { command, window };

class Roster {
public:
    static std::optional<Roster> read(std::string_view bytes,
                                      table::TableFault& error);

    const std::vector<RosterStudent>& students() const { return students_; }
    Platform platform() const { return layout_.platform; }
    // Whether a wrong encoding may have damaged the names.
    bool mayHaveGarbledNames() const { return mayHaveGarbledNames_; }
    // The headers of the columns that identify students, in quotes.
    std::vector<std::string> identifyingColumns() const;

    // The headers of the columns that could hold grades.
    std::vector<std::string> gradeColumns() const;
    void setWording(Wording wording) { wording_ = wording; }

    // These find the column to fill, or plan to add it at the end. They return
    // an error message, which is empty on success. The default is a worksheet's
    // grade, or else the column named after the course.
    std::string chooseColumn(const std::string& name);
    std::string chooseDefaultColumn(const std::string& title);
    bool addsColumn() const { return column_ >= header().cells.size(); }
    // The chosen column's header.
    const std::string& columnName() const { return columnName_; }
    // From Canvas's Points Possible row, a worksheet's maximum grade, or the
    // column's header.
    std::optional<double> pointsPossible() const;
    // Whether filled() states the maximum of the column that it adds.
    bool writesMaximum() const { return addsColumn() && layout_.pointsRecord; }
    bool isExcused(std::size_t student) const;
    bool hasGrade(std::size_t student) const;

    // The file with these grades, by student. No other byte changes, except
    // that a new column also gets its header and its `points` possible.
    std::string filled(const std::map<std::size_t, double>& grades,
                       double points) const;

private:
    enum class Encoding { utf8, windows1252, utf16Little, utf16Big };

    const table::Record& header() const { return records_[layout_.header]; }
    void keepBytes(std::string_view bytes, const std::string& decoded);
    void readStudents();
    // The chosen column's cell in each of the student's rows.
    std::vector<std::string> gradeCells(std::size_t student) const;
    std::string findColumn(const std::string& name, bool isRequested);
    std::string checkColumn(bool isExact) const;
    bool isReadOnly(std::size_t column, const std::string& name) const;
    std::string headerField() const;
    std::string encoded(const std::string& text) const;

    Encoding encoding_ = Encoding::utf8;
    std::string byteOrderMark_;
    std::string text_;  // the file's own bytes, except that UTF-16 is decoded
    table::Form form_;
    std::vector<table::Record> records_;
    RosterLayout layout_;
    std::vector<RosterStudent> students_;
    bool mayHaveGarbledNames_ = false;
    Wording wording_ = Wording::command;
    std::size_t column_ = 0;
    std::string columnName_;
};

struct Placement {
    std::optional<std::size_t> row;
    std::string note = {};     // why there is no row, or what to check about it
    bool isAmbiguous = false;  // the evidence points to more than one student
};

struct RosterMatch {
    // By roster student. Each file is in exactly one entry of the two.
    std::map<std::size_t, GradebookEntry> matched;
    std::vector<GradebookEntry> unmatched;
    std::vector<std::string> messages;  // safe to print on a terminal
    std::vector<Placement> placements;  // by file
};
// The result is empty if it is canceled.
RosterMatch matchRoster(const Roster& roster,
                        const std::vector<GradedFile>& files,
                        const std::function<bool()>& isCanceled = {});

}  // namespace lockstep::grading
