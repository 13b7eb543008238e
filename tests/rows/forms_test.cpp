// SPDX-License-Identifier: GPL-3.0-or-later
// Each form in which people and spreadsheets save a table, with the rows that are in it.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "rows/table_file.h"

namespace lockstep::testing {
namespace {

using ::testing::HasSubstr;

struct FormCase {
    const char* form;
    std::string bytes;
    Pairs rows;
};

const Pairs cities = {{"anna", "Köln"}, {"bob", "New York"}};

std::string utf16(std::u16string_view text, bool bigEndian) {
    std::string bytes;
    for (const char16_t c : text) {
        const auto high = static_cast<char>(c >> 8);
        const auto low = static_cast<char>(c & 0xFF);
        bytes += bigEndian ? high : low;
        bytes += bigEndian ? low : high;
    }
    return bytes;
}

void expectRows(const std::vector<FormCase>& cases) {
    for (const FormCase& one : cases) {
        // Its name says nothing of what is in it.
        TableFile file("table.txt", one.bytes);
        EXPECT_EQ(file.read(), one.rows) << one.form << ": " << file.fault().message;
    }
}

TEST(TableForms, SeparatorsAreFoundByWhatTheLinesHave) {
    expectRows({
        {"comma", "key,value\nanna,Köln\nbob,New York\n", cities},
        {"semicolon", "key;value\nanna;Köln\nbob;New York\n", cities},
        {"tab", "key\tvalue\nanna\tKöln\nbob\tNew York\n", cities},
        {"bar", "key|value\nanna|Köln\nbob|New York\n", cities},
        {"sep=", "sep=;\r\nkey;value\r\nanna;Köln\r\nbob;New York\r\n", cities},
        {"sep= in quotes", "\"sep=|\"\nkey|value\nanna|Köln\nbob|New York\n", cities},
        {"a space behind each", "key, value\nanna, Köln\nbob, New York\n", cities},
        {"decimal commas", "what;price\ntea;1,5\nmilk;2,25\n", {{"tea", "1,5"}, {"milk", "2,25"}}},
        {"semicolons in values", "key,value\na,1;2\nb,3;4\n", {{"a", "1;2"}, {"b", "3;4"}}},
        {"a comma in quotes", "key,value\na,\"x, y\"\n", {{"a", "x, y"}}},
        {"quotes among tabs", "key\tvalue\ntv\t55\" wide\n", {{"tv", "55\" wide"}}},
    });
}

TEST(TableForms, EncodingsAreFoundByTheBytes) {
    const std::u16string_view text = u"key\tvalue\r\nanna\tKöln\r\nbob\tNew York\r\n";
    expectRows({
        {"byte order mark", "\xEF\xBB\xBFkey,value\nanna,Köln\nbob,New York\n", cities},
        {"UTF-16 of Windows", "\xFF\xFE" + utf16(text, false), cities},
        {"UTF-16, the other way", "\xFE\xFF" + utf16(text, true), cities},
        {"UTF-16 without a mark", utf16(text, false), cities},
        {"Windows-1252", "key,value\nanna,K\xF6ln\nbob,New York\n", cities},
        {"signs of Windows-1252", "key,value\na,5 \x80 \x96 it\x92s\n", {{"a", "5 € – it’s"}}},
    });
}

TEST(TableForms, LineEndsAndWhatStandsAround) {
    expectRows({
        {"Windows", "key,value\r\nanna,Köln\r\nbob,New York\r\n", cities},
        {"old Mac", "key,value\ranna,Köln\rbob,New York\r", cities},
        {"mixed, the last one missing", "key,value\r\nanna,Köln\nbob,New York", cities},
        {"empty lines", "\nkey,value\n\nanna,Köln\n  \nbob,New York\n,\n\n", cities},
        {"empty columns", ",key,,value,\n,anna,,Köln,\n,bob,,New York,\n", cities},
        {"a title", "Customers of 2024,\n,\nkey,value\nanna,Köln\nbob,New York\n", cities},
        {"remarks", "# Exported: today\n# by hand\nname,city\nanna,Köln\nbob,New York\n", cities},
        {"a fence", "```csv\nkey,value\nanna,Köln\nbob,New York\n```\n", cities},
    });
}

TEST(TableForms, HeadersInAnyCaseAndOrder) {
    expectRows({
        {"capitals", "KEY, Value \nanna,Köln\nbob,New York\n", cities},
        {"the other way", "Value,Key\nKöln,anna\nNew York,bob\n", cities},
        {"other names", "name;city\nanna;Köln\nbob;New York\n", cities},
        {"one more column", "key,value,remark\nanna,Köln,x\nbob,New York,\n", cities},
        {"years are names", "city,2024\nanna,Köln\nbob,New York\n", cities},
        {"the first has none", ",city\nanna,Köln\nbob,New York\n", cities},
        {"no rows", "key,value\n", {}},
    });
}

// Spaces, zeros and signs are the user's.
TEST(TableForms, ValuesStayAsTyped) {
    expectRows({
        {"numbers", "key,value\n007,42.50\n1e3,+5\n", {{"007", "42.50"}, {"1e3", "+5"}}},
        {"spaces", "key,value\n a ,\" b \"\n", {{" a ", " b "}}},
        {"a line break", "key,value\na,\"one\r\ntwo\"\nb,c\n", {{"a", "one\ntwo"}, {"b", "c"}}},
        {"backslash and quote", "key,value\nC:\\temp,\"tv 55\"\"\"\n", {{"C:\\temp", "tv 55\""}}},
    });
}

struct WrongCase {
    std::string bytes;
    int line;
    const char* message;
};

void expectFaults(const std::vector<WrongCase>& cases) {
    for (const WrongCase& one : cases) {
        TableFile file("table.csv", one.bytes);
        EXPECT_EQ(file.read(), Pairs()) << one.bytes;
        EXPECT_EQ(file.fault().line, one.line) << one.bytes;
        EXPECT_THAT(file.fault().message, HasSubstr(one.message)) << one.bytes;
    }
}

TEST(TableForms, WhatCouldMeanTwoThingsIsAsked) {
    expectFaults({
        {"id,name,email\n1,Anna,a@x.org\n", 1, "3 columns: id, name, email; choose two with --key"},
        {"a;b,c\nd;e,f\n", 1, "add a line such as sep="},
        // Polish in Windows-1250, Russian in Windows-1251, one wrong byte in UTF-8.
        {"key,value\na,Wa\xB3\xEAsa\n", 2, "--encoding windows-1250"},
        {"key,value\na,\xCF\xF0\xE8\xE2\xE5\xF2\n", 2, "not valid UTF-8 or Windows-1252"},
        {"key,value\na,Zoë\nb,Zo\xEB\n", 3, "not valid UTF-8 or Windows-1252"},
        // Without a header the first row would be lost to it.
        {"k1,Anna\nk2,Bob\nk3,Eve\n", 1, "missing header row"},
        {"foo,1\n", 1, "missing header row"},
    });
}

TEST(TableForms, WhatIsBrokenIsToldWithItsLine) {
    expectFaults({
        {"key\na\n", 1, "the table has only one column"},
        {"key,value\r\n\r\nfoo\r\n", 3, "this line has 1 field"},
        {"id,name,email\n1,Anna\n", 1, "3 columns"},
        {"key,value\na,\"x\ny\"\na,2\n", 4, "first used on line 2"},
        {"PK\x03\x04 xl/workbook.xml", 0, "spreadsheet workbook; save the sheet as CSV"},
    });
}

TEST(TableForms, ColumnsGoByNameOrNumber) {
    TableFile file("people.csv", "id,name,email\n1,Anna,a@x.org\n2,Bob,b@x.org\n");
    const Pairs byId = {{"1", "a@x.org"}, {"2", "b@x.org"}};
    EXPECT_EQ(file.read(), Pairs());
    EXPECT_EQ(file.question().columns, (std::vector<std::string>{"id", "name", "email"}));
    EXPECT_EQ(file.read({"ID", "email", "", ""}), byId);
    EXPECT_EQ(file.read({"1", "3", "", ""}), byId);
    EXPECT_EQ(file.read({"#1", "#3", "", ""}), byId);
    EXPECT_EQ(file.read({"id", "mail", "", ""}), Pairs());
    EXPECT_THAT(file.fault().message, HasSubstr("did you mean email?"));
    EXPECT_EQ(file.read({"id", "id", "", ""}), Pairs());
    EXPECT_THAT(file.fault().message, HasSubstr("the same column"));
}

TEST(TableForms, ANamedEncodingDecides) {
    TableFile file("polish.csv", "key,value\na,Wa\xB3\xEAsa\n");
    EXPECT_EQ(file.read({"", "", "", "windows-1250"}), (Pairs{{"a", "Wałęsa"}}));
    EXPECT_EQ(file.read({"", "", "", "nonsense"}), Pairs());
    EXPECT_THAT(file.fault().message, HasSubstr("unknown encoding 'nonsense'"));
}

TEST(TableForms, WesternTextIsNotMistakenForAnotherEncoding) {
    const std::pair<const char*, const char*> words[] = {
        {"\x84Hallo\x93", "„Hallo“"},
        {"\x84Gru\xDF\x93", "„Gruß“"},
        {"p\xE4\xE4\xF6ljy", "pääöljy"},
        {"\xC4\xD6\xDC\xE4\xF6\xFC\xDF", "ÄÖÜäöüß"},
        {"\xAB\xA0\xE9t\xE9\xA0\xBB", "«\u00A0été\u00A0»"},
        {"cr\xE9\xE9\xE9 Preis\x80 Temp\xB0", "crééé Preis€ Temp°"},
        {"\xFE\xFD\xF0ing", "þýðing"}};
    for (const auto& [bytes, text] : words)
        expectRows({{text, std::string("key,value\na,") + bytes + '\n', {{"a", text}}}});
}

TEST(TableForms, Utf16MayContainTheReplacementCharacterButNotHalfAPair) {
    expectRows({{"U+FFFD", utf16(u"\uFEFFkey,value\na,x\uFFFDy\n", false), {{"a", "x\uFFFDy"}}}});
    const std::u16string broken = std::u16string(u"\uFEFFkey,value\na,") + char16_t{0xD800} + u'x';
    expectFaults({{utf16(broken, false), 2, "invalid UTF-16"}});
}

TEST(TableForms, ColumnNumbersNeverMatchARow) {
    TableFile file("stock.csv", "code,owner,count\n2,eve,1\nX1,max,some\n");
    EXPECT_EQ(file.read({"1", "2", "", ""}), (Pairs{{"2", "eve"}, {"X1", "max"}}));
    EXPECT_EQ(file.read({"2", "1", "", ""}), (Pairs{{"eve", "2"}, {"max", "X1"}}));
}

TEST(TableForms, ColumnNumbersCountEmptyColumns) {
    TableFile file("stock.csv", ",id,name,city\n,7,eve,Bonn\n");
    EXPECT_EQ(file.read({"2", "3", "", ""}), (Pairs{{"7", "eve"}}));
}

TEST(TableForms, OneKnownNameDecidesTheOrder) {
    expectRows({{"key is second", "city,key\nKöln,anna\nNew York,bob\n", cities},
                {"value is first", "value,name\nKöln,anna\nNew York,bob\n", cities}});
}

TEST(TableForms, TitlesAndRowsAreNotHeaders) {
    expectRows({
        {"a title with a comma", "Visitors, May\nname,city\nanna,Köln\nbob,New York\n", cities},
        {"a title with quotes", "The \"A\" list\nname,city\nanna,Köln\nbob,New York\n", cities},
        {"two header rows", "Item,Details\nkey,value\na,1\nb,2\n", {{"a", "1"}, {"b", "2"}}},
        {"a row that reads key,value",
         "word,rhyme\nkey,value\ncat,hat\n",
         {{"key", "value"}, {"cat", "hat"}}},
    });
    expectFaults({
        {"1,ann\nA7,bob\nB8,cyd\n", 1, "missing header row"},
        {"name,city\nann,Bonn,x\nbob,Rome,y\n", 1, "either this line or line 2"},
        {"Drinks, May\nGetränk,Preis\ntea,1\nmilk,2\n", 1, "either this line or line 2"},
        {"key,value,value\na,1,2\n", 1, "several columns are named 'value'"},
    });
}

TEST(TableForms, AHeaderThatCouldBeARowGetsAWarning) {
    TableFile unclear("unclear.csv", "ann,Bonn\nbob,Rome\n");
    EXPECT_EQ(unclear.read(), (Pairs{{"bob", "Rome"}}));
    EXPECT_TRUE(unclear.question().warning.has_value());
    TableFile clear("clear.csv", "name,city\nbob,Rome\n");
    EXPECT_EQ(clear.read(), (Pairs{{"bob", "Rome"}}));
    EXPECT_FALSE(clear.question().warning.has_value());
}

TEST(TableForms, TooManyRowsOrColumnsAreRefused) {
    std::string rows = "key,value\n";
    for (int i = 0; i < 500'000; ++i)
        rows += "a,b\n";
    TableFile tall("tall.csv", rows);
    EXPECT_EQ(tall.read(), Pairs());
    EXPECT_THAT(tall.fault().message, HasSubstr("exceeds the limit of 400000 rows"));
    expectFaults({{"key,value\na" + std::string(20'000, ','), 2, "limit of 16,384 columns"}});
}

}  // namespace
}  // namespace lockstep::testing
