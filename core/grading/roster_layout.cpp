// SPDX-License-Identifier: GPL-3.0-or-later
#include "grading/roster_layout.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <utility>

#include "grading/names.h"
#include "grading/results_file.h"
#include "table/csv.h"
#include "table/number.h"

namespace lockstep::grading {

namespace {

constexpr std::size_t maxTitleRows = 50;
constexpr std::size_t sampledRows = 200;

// As headerKey() has them. Other columns are recognized by their contents.
constexpr std::pair<RosterRole, std::string_view> knownHeaders[] = {
    {RosterRole::id,
     " id idnumber sisuserid sisloginid integrationid studentid userid "
     "studentnumber studentno netid loginid login username email emailaddress "
     "mail idnummer matrikelnummer anmeldename emailadresse "
     "numerodidentification adressedecourriel courriel numerodeid "
     "direcciondecorreo nombredeusuario matricola matricula "},
    {RosterRole::fullName,
     " student name studentname fullname vollstandigername nomcomplet "
     "nombrecompleto nomecompleto 姓名 氏名 "},
    {RosterRole::givenName,
     " first firstname firstnames givenname givennames forename forenames "
     "studentfirstname legalfirstname vorname prenom nombre nome 名 "
     "voornaam imie jmeno "},
    {RosterRole::middleName,
     " middle middlename middlenames middleinitial mi tussenvoegsel "},
    {RosterRole::preferredName, " preferredname preferredfirstname nickname "},
    {RosterRole::familyName,
     " last lastname surname familyname studentlastname legallastname "
     "nachname nom nomdefamille apellido apellidos cognome sobrenome 姓 "
     "primerapellido apellido1 apellidopaterno achternaam nazwisko "
     "prijmeni "},
    {RosterRole::nameSuffix,
     " suffix namesuffix segundoapellido apellido2 apellidomaterno "},
};

// Such a column can look like the students' names or IDs.
constexpr std::string_view unrelatedHeaderWords =
    " advisor adviser instructor teacher professor tutor ta grader marker "
    "supervisor mentor partner parent guardian emergency phone team group "
    "section course major program department ";

bool isEmailAddress(const std::string& cell) {
    return cell.find('@') != std::string::npos &&
           cell.find(' ') == std::string::npos;
}

// Grades have fewer digits, or a decimal mark.
bool isStudentNumber(const std::string& cell) {
    const auto digits = std::count_if(
        cell.begin(), cell.end(), [](char c) { return c >= '0' && c <= '9'; });
    return digits >= 4 && cell.find_first_of(" .,:/-") == std::string::npos;
}

bool isIdentifier(const std::string& cell) {
    return isEmailAddress(cell) || isStudentNumber(cell);
}

bool couldBeName(const std::string& cell) {
    return cell.size() > 1 && !hasDigit(cell) && !isEmailAddress(cell) &&
           !nameWords(cell).empty();
}

std::size_t countValues(const table::Record& record) {
    return record.cells.size() -
           static_cast<std::size_t>(std::count_if(
               record.cells.begin(), record.cells.end(), table::isBlank));
}

// Titles such as "Email, t@example.edu" can precede the header.
std::optional<std::size_t> findHeader(
    const std::vector<table::Record>& records) {
    std::optional<std::size_t> best;
    std::pair<std::size_t, std::size_t> bestRank;
    for (std::size_t at = 0; at + 1 < records.size() && at < maxTitleRows;
         ++at) {
        std::size_t known = 0;
        bool hasEmail = false;
        bool hasNumber = false;
        for (const std::string& cell : records[at].cells) {
            if (roleOf(cell) != RosterRole::none) ++known;
            hasEmail = hasEmail || isEmailAddress(singleLine(cell));
            hasNumber = hasNumber || (isDigits(cell) && isStudentNumber(cell));
        }
        if (hasEmail || (hasNumber && known < 2)) continue;
        // One known word could be a title's label, so the width decides.
        const std::size_t width = countValues(records[at]);
        const table::Record& middle = records[(at + records.size()) / 2];
        const bool isNarrow =
            width < std::max(countValues(records[at + 1]), countValues(middle));
        if (known == 0 && isNarrow) continue;
        const bool isLabel = known == 1 && isNarrow;
        const std::pair rank(isLabel ? 0 : known, width);
        const bool followsGap =
            at > 0 && records[at].line > records[at - 1].line + 1;
        const bool winsTie = best && known > 0 && followsGap &&
                             records[at].cells != records[*best].cells;
        if (rank > bestRank || (rank == bestRank && winsTie)) {
            best = at;
            bestRank = rank;
        }
    }
    return best;
}

struct RosterColumn {
    std::string key;
    RosterRole role = RosterRole::none;
    std::vector<std::string> values = {};  // a sample, without empty cells
    bool isUnrelated = false;
    // The most distinct values in any column. A student can have several rows.
    std::size_t students = 0;

    // A footer or a test account must not change what a column is.
    template <class Predicate>
    bool isMostly(Predicate predicate) const {
        return 2 * std::count_if(values.begin(), values.end(), predicate) >
               std::ssize(values);
    }
    std::size_t distinctValues() const {
        return std::set(values.begin(), values.end()).size();
    }
    bool isVaried() const {
        return 2 * distinctValues() > std::min(values.size(), students);
    }
    bool isUnknownText() const {
        return role == RosterRole::none && !isUnrelated &&
               isMostly(couldBeName);
    }
};

using RosterColumns = std::vector<RosterColumn>;

std::optional<std::size_t> findKey(const RosterColumns& columns,
                                   std::string_view keys) {
    for (std::size_t at = 0; at < columns.size(); ++at) {
        if (table::hasAnyWord({columns[at].key}, keys)) return at;
    }
    return {};
}

// "Participant 12" or "Teilnehmer/in12", but not "student12" or "AB12".
bool holdsParticipants(const RosterColumn& column) {
    if (!column.isVaried() || column.role == RosterRole::fullName) return false;
    const std::string word = withoutTrailingNumber(column.values.front());
    const bool isWord =
        word.size() > 6 && !hasDigit(word) && (word[0] < 'a' || word[0] > 'z');
    return isWord && column.isMostly([&](const std::string& cell) {
        return cell.starts_with(word) && isDigits(cell.substr(word.size()));
    });
}

// In every language, Moodle puts the maximum right after the grade.
void findWorksheet(RosterColumns& columns, RosterLayout& layout) {
    const std::size_t account = findKey(columns, " identifier ").value_or(0);
    if (!holdsParticipants(columns[account])) return;
    auto grade = findKey(columns, " grade ");
    auto maximum = findKey(columns, " maximumgrade ");
    for (std::size_t at = columns.size() - 1; !maximum && at > 1; --at) {
        const RosterColumn& before = columns[at - 1];
        const bool followsGrades =
            before.role == RosterRole::none &&
            (before.values.empty() || before.isMostly(table::isNumber));
        if (followsGrades && columns[at].distinctValues() == 1 &&
            columns[at].isMostly(table::isNumber)) {
            grade = at - 1;
            maximum = at;
        }
    }
    const std::string word =
        headerKey(withoutTrailingNumber(columns[account].values.front()));
    if (!maximum &&
        !table::hasAnyWord(
            {word}, " participant participante partecipante teilnehmerin "))
        return;
    layout.platform = Platform::moodle;
    layout.accountColumn = account;
    columns[account].role = RosterRole::id;
    if (!grade || !maximum) return;
    layout.gradeColumn = grade;
    layout.maximumColumn = maximum;
    // Large grades would otherwise pass for student numbers.
    columns[*grade].values.clear();
    columns[*maximum].values.clear();
}

bool holdsIds(const RosterColumn& column) {
    if (column.isUnrelated || !column.isVaried()) return false;
    if (column.isMostly(isIdentifier)) return true;
    const std::string& key = column.key;
    const bool hasIdHeader = key.ends_with("id") || key.ends_with("number") ||
                             key.ends_with("login");
    return hasIdHeader && column.isMostly([](const std::string& cell) {
        return cell.size() > 2 && (isDigits(cell) || !table::isNumber(cell));
    });
}

// A name is one column of several words, or two columns side by side. Matching
// ignores which of the two comes first.
void findNames(RosterColumns& columns) {
    std::map<RosterRole, std::size_t> known;
    for (std::size_t at = 0; at < columns.size(); ++at)
        known.emplace(columns[at].role, at);
    for (const RosterRole role :
         {RosterRole::none, RosterRole::id, RosterRole::preferredName,
          RosterRole::middleName, RosterRole::nameSuffix})
        known.erase(role);
    if (known.size() > 1 || known.contains(RosterRole::fullName)) return;
    for (const char* hint : {"name", ""}) {
        for (std::size_t at = 0; known.empty() && at < columns.size(); ++at) {
            if (columns[at].key.find(hint) != std::string::npos &&
                columns[at].isUnknownText() && columns[at].isVaried())
                known.emplace(RosterRole::givenName, at);
        }
    }
    if (known.empty()) return;
    const auto [role, at] = *known.begin();
    columns[at].role = role;
    if (columns[at].isMostly([](const std::string& cell) {
            return cell.find_first_of(" ,") != std::string::npos;
        }))
        return;
    RosterColumn* partner = nullptr;
    for (const std::size_t side : {at + 1, at - 1}) {
        if (side >= columns.size() || !columns[side].isUnknownText()) continue;
        if (!partner ||
            columns[side].distinctValues() > partner->distinctValues())
            partner = &columns[side];
    }
    if (partner)
        partner->role = role == RosterRole::givenName ? RosterRole::familyName
                                                      : RosterRole::givenName;
}

RosterColumns sampleColumns(const std::vector<table::Record>& records,
                            const RosterLayout& layout) {
    RosterColumns columns;
    for (const std::string& header : records[layout.header].cells)
        columns.push_back(
            {headerKey(header),
             roleOf(header),
             {},
             table::hasAnyWord(nameWords(header), unrelatedHeaderWords)});
    for (const std::size_t row : layout.studentRecords) {
        const table::Record& record = records[row];
        columns.resize(std::max(columns.size(), record.cells.size()));
        for (std::size_t at = 0; at < record.cells.size(); ++at) {
            if (columns[at].values.size() == sampledRows) continue;
            std::string cell = cellAt(record, at);
            if (!cell.empty() && cell != "-")
                columns[at].values.push_back(std::move(cell));
        }
    }
    std::size_t students = 0;
    for (const RosterColumn& column : columns)
        students = std::max(students, column.distinctValues());
    for (RosterColumn& column : columns)
        column.students = students;
    return columns;
}

}  // namespace

RosterLayout findLayout(const std::vector<table::Record>& records) {
    RosterLayout layout;
    const auto header = findHeader(records);
    if (!header) return layout;
    layout.header = *header;
    for (std::size_t at = *header + 1; at < records.size(); ++at) {
        const std::vector<std::string>& cells = records[at].cells;
        if (std::any_of(cells.begin(), cells.end(), [](const auto& cell) {
                return table::asName(singleLine(cell)) == "points possible";
            })) {
            layout.pointsRecord = at;
        } else if (cells != records[*header].cells) {
            layout.studentRecords.push_back(at);
        }
    }
    RosterColumns columns = sampleColumns(records, layout);
    const auto id = findKey(columns, " id ");
    if (id &&
        (layout.pointsRecord || findKey(columns, " sisuserid sisloginid "))) {
        layout.platform = Platform::canvas;
        layout.accountColumn = *id;
    } else {
        findWorksheet(columns, layout);
    }
    for (RosterColumn& column : columns) {
        const bool isOpen = column.role == RosterRole::none ||
                            column.role == RosterRole::fullName;
        if (isOpen && holdsIds(column)) column.role = RosterRole::id;
    }
    // An anonymous worksheet has no names, and its status is not one.
    const bool hasIds =
        std::count_if(columns.begin(), columns.end(), [](const auto& column) {
            return column.role == RosterRole::id;
        }) > 1;
    if (layout.platform != Platform::moodle || hasIds ||
        layout.gradeColumn > std::size_t{2})
        findNames(columns);
    for (const RosterColumn& column : columns)
        layout.roles.push_back(column.role);
    return layout;
}

std::string headerKey(std::string_view header) {
    std::string key;
    for (const std::string& word : nameWords(header)) {
        // "Week 1.1" is not "Week 11".
        if (isDigits(word) && withoutTrailingNumber(key) != key) key += '.';
        key += word;
    }
    return singleLine(header).ends_with('#') ? key + "number" : key;
}

RosterRole roleOf(std::string_view header) {
    const std::string key = headerKey(header);
    for (const auto& [role, names] : knownHeaders) {
        if (table::hasAnyWord({key}, names)) return role;
    }
    return RosterRole::none;
}

GradeHeader parseGradeHeader(const std::string& header) {
    // The text before and after the points.
    constexpr std::pair<std::string_view, std::string_view> formats[] = {
        {" [Total Pts: ", " Score]"},               // Blackboard
        {" Points Grade <Numeric MaxPoints:", ""},  // Brightspace
        {" [", "]"},                                // Sakai
        {" (", " pts)"},
        {" (", " points)"},
        {" (out of ", ")"}};
    for (const auto& [before, after] : formats) {
        const std::size_t start = header.rfind(before);
        if (start == std::string::npos) continue;
        const std::string rest = header.substr(start + before.size());
        const std::string points =
            rest.substr(0, rest.find_first_not_of("0123456789.,"));
        if (table::isNumber(points) &&
            rest.substr(points.size()).starts_with(after))
            return {header.substr(0, start), points};
    }
    return {header};
}

std::string cellAt(const table::Record& record, std::size_t column) {
    if (column >= record.cells.size()) return {};
    const std::string& cell = record.cells[column];
    // Exports for Excel write ="0042" to keep the leading zeros.
    if (cell.size() > 2 && cell.starts_with("=\"") && cell.ends_with('"'))
        return singleLine(cell.substr(2, cell.size() - 3));
    return singleLine(table::withoutGuard(cell));
}

std::string withoutTrailingNumber(const std::string& cell) {
    return cell.substr(0, cell.find_last_not_of("0123456789") + 1);
}

}  // namespace lockstep::grading
