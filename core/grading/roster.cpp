// SPDX-License-Identifier: GPL-3.0-or-later
#include "grading/roster.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/message.h"
#include "base/text.h"
#include "kernel/characters.h"
#include "table/csv.h"
#include "table/encoding.h"
#include "table/number.h"

namespace lockstep::grading {

namespace {

enum class RosterRole { none, id, fullName, givenName, familyName };

std::string headerKey(std::string_view header) {
    return text::join(nameWords(header), "");
}

// The headers of Canvas, and of Moodle in English, German, French and Spanish.
RosterRole roleOf(std::string_view header) {
    constexpr std::array<std::pair<RosterRole, std::string_view>, 4> headers{{
        {RosterRole::id,
         " id idnumber sisuserid sisloginid integrationid studentid userid "
         "studentnumber loginid login username email emailaddress mail "
         "idnummer matrikelnummer anmeldename emailadresse "
         "numerodidentification "
         "adressedecourriel courriel numerodeid direcciondecorreo "
         "nombredeusuario "},
        {RosterRole::fullName,
         " student name studentname fullname vollstandigername nomcomplet "
         "nombrecompleto "},
        {RosterRole::givenName, " firstname givenname vorname prenom nombre "},
        {RosterRole::familyName,
         " lastname surname familyname nachname nom nomdefamille apellidos "},
    }};
    const std::string key = headerKey(header);
    for (const auto& [role, names] : headers) {
        if (table::hasAnyWord({key}, names)) return role;
    }
    return RosterRole::none;
}

// The name that the teacher gave a grade item. Moodle exports it as
// "Assignment: NAME (Real)", and Canvas as "NAME (1234)".
bool namesGradeItem(std::string_view header, const std::string& key) {
    const std::size_t suffix = header.rfind(" (");
    const bool hasSuffix =
        suffix != std::string_view::npos && header.ends_with(')');
    if (hasSuffix) {
        const std::string kind = headerKey(header.substr(suffix));
        if (table::hasAnyWord({kind}, " feedback letter percentage "))
            return false;
    }
    const std::string_view name = hasSuffix ? header.substr(0, suffix) : header;
    const std::size_t colon = name.find(": ");
    return headerKey(name) == key || (colon != std::string_view::npos &&
                                      headerKey(name.substr(colon)) == key);
}

RosterStudent rosterStudentOf(const table::Record& record,
                              const std::vector<RosterRole>& roles) {
    RosterStudent student;
    std::map<RosterRole, std::string> first;
    for (std::size_t at = 0; at < record.cells.size(); ++at) {
        const std::string cell =
            singleLine(table::withoutGuard(record.cells[at]));
        RosterRole role = at < roles.size() ? roles[at] : RosterRole::none;
        const bool isEmail = cell.find('@') != std::string::npos &&
                             cell.find(' ') == std::string::npos;
        if (role == RosterRole::none && isEmail) role = RosterRole::id;
        if (cell.empty() || role == RosterRole::none) continue;
        first.emplace(role, cell);
        if (role == RosterRole::id) student.ids.push_back(idKey(cell));
    }
    const std::string& given = first[RosterRole::givenName];
    std::string& family = first[RosterRole::familyName];
    const std::string& full = first[RosterRole::fullName];
    // Beside a first name, a column called Name can hold the last name alone.
    if (family.empty() && !given.empty() &&
        full.find(given) == std::string::npos)
        family = full;
    const bool hasParts = full.empty() || (!given.empty() && !family.empty());
    student.label = hasParts ? singleLine(given + ' ' + family) : full;
    student.name = nameWords(student.label);
    if (student.label.empty()) student.label = first[RosterRole::id];
    return student;
}

struct FieldSpan {
    std::size_t begin = 0;
    std::size_t end = 0;
};

// Where the fields of a record are. readRecords() has checked its quotes.
std::vector<FieldSpan> fieldSpansAt(std::string_view text, std::size_t at,
                                    const table::Form& form) {
    std::vector<FieldSpan> spans;
    const std::string ends{form.separator, '\r', '\n'};
    for (;; ++at) {
        if (form.spaced && !spans.empty() && text.substr(at).starts_with(' '))
            ++at;
        const std::size_t begin = at;
        while (text.substr(at).starts_with('"'))
            at = std::min(text.find('"', at + 1), text.size() - 1) + 1;
        at = std::min(text.find_first_of(ends, at), text.size());
        spans.push_back({begin, at});
        if (at == text.size() || text[at] != form.separator) return spans;
    }
}

std::vector<std::size_t> lineStartsOf(std::string_view text) {
    std::vector<std::size_t> starts{0};
    for (std::size_t at = 0; at < text.size(); ++at) {
        if (text[at] == '\n' ||
            (text[at] == '\r' && !text.substr(at).starts_with("\r\n"))) {
            starts.push_back(at + 1);
        }
    }
    return starts;
}

bool usesDecimalComma(const std::vector<table::Record>& records) {
    for (const table::Record& record : records) {
        for (const std::string& cell : record.cells) {
            const std::size_t mark = cell.find_last_of(".,");
            const bool isDecimal = mark != std::string::npos &&
                                   cell.size() - mark != 4 &&
                                   table::isNumber(cell);
            if (isDecimal) return cell[mark] == ',';
        }
    }
    return false;
}

}  // namespace

std::optional<Roster> Roster::read(std::string_view bytes,
                                   table::TableFault& error) {
    const auto fail = [&](table::TableFault fault) {
        error = std::move(fault);
        return std::nullopt;
    };
    if (bytes.size() > maxRosterMegabytes << 20U) {
        return fail({0, text::message("larger than the limit of {limit} MB; "
                                      "export fewer grade items",
                                      {{"limit", maxRosterMegabytes}})});
    }
    if (bytes.starts_with("PK\x03\x04") || bytes.starts_with("\xD0\xCF\x11"))
        return fail({0, "this is a spreadsheet; export the gradebook as CSV"});
    const table::DecodedText decoded = table::decodeText(bytes);
    if (decoded.error) return fail(*decoded.error);
    Roster roster;
    roster.keepBytes(bytes, decoded.text);
    if (!table::findForm(decoded.text, {}, roster.form_, error) ||
        !table::readRecords(decoded.text, roster.form_, maxRosterRows + 1,
                            roster.records_, error)) {
        return {};
    }
    if (roster.records_.size() > maxRosterRows) {
        return fail(
            {0, text::message("more than the limit of {limit} rows; "
                              "export one section at a time",
                              {{"limit", text::grouped(maxRosterRows)}})});
    }
    roster.findStudents();
    if (!roster.students_.empty()) return roster;
    return fail(
        {0,
         "no students found; the roster needs a header such as Student, "
         "Last name, ID number or Email address, and a row for each "
         "student"});
}

void Roster::keepBytes(std::string_view bytes, const std::string& decoded) {
    for (const std::string_view mark :
         {"\xEF\xBB\xBF", "\xFF\xFE", "\xFE\xFF"}) {
        if (bytes.starts_with(mark)) byteOrderMark_ = mark;
    }
    bytes.remove_prefix(byteOrderMark_.size());
    text_ = decoded;
    if (bytes == decoded) return;
    if (bytes == table::encodeUtf16(decoded, false)) {
        encoding_ = Encoding::utf16Little;
    } else if (bytes == table::encodeUtf16(decoded, true)) {
        encoding_ = Encoding::utf16Big;
    } else {
        encoding_ = Encoding::windows1252;
        text_ = bytes;
    }
}

void Roster::findStudents() {
    std::vector<RosterRole> roles;
    for (header_ = 0; header_ < records_.size(); ++header_) {
        roles.clear();
        for (const std::string& cell : header().cells)
            roles.push_back(roleOf(cell));
        if (std::any_of(roles.begin(), roles.end(), [](RosterRole role) {
                return role != RosterRole::none;
            })) {
            break;
        }
    }
    for (std::size_t at = header_ + 1; at < records_.size(); ++at) {
        const std::vector<std::string>& cells = records_[at].cells;
        if (std::any_of(cells.begin(), cells.end(), [](const auto& cell) {
                return table::asName(cell) == "points possible";
            })) {
            pointsRecord_ = at;
            continue;
        }
        RosterStudent student = rosterStudentOf(records_[at], roles);
        student.record = at;
        if (!student.label.empty()) students_.push_back(std::move(student));
    }
}

std::string Roster::chooseColumn(const std::string& name) {
    const std::vector<std::string>& headers = header().cells;
    const std::string key = headerKey(name);
    std::vector<std::size_t> exact;
    std::vector<std::size_t> similar;
    for (std::size_t at = 0; at < headers.size(); ++at) {
        const std::string cell = singleLine(table::withoutGuard(headers[at]));
        if (table::asName(cell) == table::asName(name)) exact.push_back(at);
        if (!key.empty() &&
            (headerKey(cell) == key || namesGradeItem(cell, key)))
            similar.push_back(at);
    }
    const std::vector<std::size_t>& found = exact.empty() ? similar : exact;
    if (found.size() > 1) {
        return text::message(
            "both {first} and {second} match the column name; give --column "
            "the whole header of one",
            {{"first", shown(headers[found[0]])},
             {"second", shown(headers[found[1]])}});
    }
    column_ = found.empty() ? headers.size() : found.front();
    columnName_ = singleLine(found.empty() ? name : headers[column_]);
    if (roleOf(columnName_) != RosterRole::none) {
        return text::message(
            "the column {name} identifies students; choose another with "
            "--column",
            {{"name", shown(columnName_)}});
    }
    // A new column must not take over a cell that has no header.
    for (std::size_t at = header_; found.empty() && at < records_.size(); ++at)
        column_ = std::max(column_, records_[at].cells.size());
    return {};
}

std::optional<double> Roster::pointsPossible() const {
    if (!pointsRecord_ || column_ >= records_[*pointsRecord_].cells.size())
        return {};
    std::optional<table::TableFault> error;
    const auto points = table::readNumbers({&records_[*pointsRecord_]}, column_,
                                           form_.separator, error);
    if (error || points.empty() || points.front().value_or(0) <= 0) return {};
    return points.front();
}

bool Roster::isExcused(std::size_t student) const {
    const auto& cells = records_[students_[student].record].cells;
    return column_ < cells.size() && table::asName(cells[column_]) == "ex";
}

std::string Roster::headerField() const {
    std::string field = table::csvField(columnName_);
    if (encoding_ != Encoding::windows1252) return field;
    std::string bytes;
    for (std::string_view rest = field; !rest.empty();) {
        const auto [code, length] = firstCharacter(rest);
        rest.remove_prefix(std::max<std::size_t>(length, 1));
        bytes += code < 0x100 ? static_cast<char>(code) : '_';
    }
    return bytes;
}

std::string Roster::encoded(const std::string& text) const {
    const bool isBig = encoding_ == Encoding::utf16Big;
    const bool isWide = isBig || encoding_ == Encoding::utf16Little;
    return byteOrderMark_ + (isWide ? table::encodeUtf16(text, isBig) : text);
}

std::string Roster::filled(const std::map<std::size_t, double>& grades,
                           double points) const {
    const bool hasComma = usesDecimalComma(records_);
    const auto numberField = [&](double value) {
        std::string number = text::decimal(value);
        if (hasComma) std::replace(number.begin(), number.end(), '.', ',');
        const bool needsQuotes =
            number.find(form_.separator) != std::string::npos;
        return needsQuotes ? '"' + number + '"' : number;
    };
    std::map<std::size_t, std::string> fields;  // by record
    if (addsColumn()) {
        for (std::size_t at = header_ + 1; at < records_.size(); ++at)
            fields[at] = {};
        fields[header_] = headerField();
        if (pointsRecord_) fields[*pointsRecord_] = numberField(points);
    }
    for (const auto& [student, grade] : grades)
        fields[students_[student].record] = numberField(grade);

    const std::vector<std::size_t> lines = lineStartsOf(text_);
    const auto isQuoted = [&](const FieldSpan& span) {
        return span.begin < span.end && text_[span.begin] == '"';
    };
    std::string result;
    std::size_t copied = 0;
    for (const auto& [record, field] : fields) {
        const auto line = static_cast<std::size_t>(records_[record].line);
        const auto spans = fieldSpansAt(text_, lines[line - 1], form_);
        const bool exists = column_ < spans.size();
        const FieldSpan& old = exists ? spans[column_] : spans.back();
        result += text_.substr(copied, (exists ? old.begin : old.end) - copied);
        for (std::size_t at = spans.size(); at <= column_; ++at)
            result +=
                std::string(1, form_.separator) + (form_.spaced ? " " : "");
        const bool quotes =
            exists ? isQuoted(old)
                   : std::all_of(spans.begin(), spans.end(), isQuoted);
        result += quotes && !field.starts_with('"') ? '"' + field + '"' : field;
        copied = old.end;
    }
    return encoded(result + text_.substr(copied));
}

}  // namespace lockstep::grading
