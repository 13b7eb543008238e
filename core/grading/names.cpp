// SPDX-License-Identifier: GPL-3.0-or-later
#include "grading/names.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "grading/results_file.h"
#include "kernel/characters.h"
#include "table/records.h"

namespace lockstep::grading {

namespace {

// The base letter of each character from U+00C0 and from U+1E00 on, or a dot if
// it has none.
constexpr std::string_view latinBases =
    "aaaaaa.ceeeeiiiidnooooo.ouuuuy..aaaaaa.ceeeeiiiidnooooo.ouuuuy.y"
    "aaaaaaccccccccddddeeeeeeeeeegggggggghhhhiiiiiiiiii..jjkk.lllllll"
    "lllnnnnnn.nnoooooo..rrrrrrssssssssttttttuuuuuuuuuuuuwwyyyzzzzzz."
    "...............e................oo.............uu..............."
    ".............aaiioouuuuuuuuuu.aaaa....ggkkoooo..j...gg..nnaa..oo"
    "aaaaeeeeiiiioooorrrruuuusstt..hh......aaeeooooooooyy............";
constexpr std::string_view additionalLatinBases =
    "aabbbbbbccddddddddddeeeeeeeeeeffgghhhhhhhhhhiiiikkkkkkllllllllmm"
    "mmmmnnnnnnnnoooooooopppprrrrrrrrssssssssssttttttttuuuuuuuuuuvvvv"
    "wwwwwwwwwwxxxxyyzzzzzzhtwy......aaaaaaaaaaaaaaaaaaaaaaaaeeeeeeee"
    "eeeeeeeeiiiioooooooooooooooooooooooouuuuuuuuuuuuuuyyyyyyyy......";

// Pairs of a character and the one that it is compared as.
constexpr std::u32string_view greekAndCyrillicBases =
    U"άαέεήηίιόούυώωϊιϋυΆαΈεΉηΊιΌοΎυΏωςσёейиїіўуҐґ";

char32_t lowercaseOf(char32_t code) {
    const bool isUpper = (code >= 'A' && code <= 'Z') ||
                         (code >= 0x391 && code <= 0x3A9) ||
                         (code >= 0x410 && code <= 0x42F);
    if (isUpper) return code + 0x20;
    return code >= 0x400 && code <= 0x40F ? code + 0x50 : code;
}

std::string foldedLetter(char32_t code) {
    if (code == U'ß' || code == U'ẞ') return "ss";
    if (code == U'æ' || code == U'Æ') return "ae";
    if (code == U'œ' || code == U'Œ') return "oe";
    if (code == U'þ' || code == U'Þ') return "th";
    for (const auto& [first, bases] :
         {std::pair(char32_t{0xC0}, latinBases),
          std::pair(char32_t{0x1E00}, additionalLatinBases)}) {
        if (code >= first && code - first < bases.size() &&
            bases[code - first] != '.') {
            return {bases[code - first]};
        }
    }
    code = lowercaseOf(code);
    const std::size_t at = greekAndCyrillicBases.find(code);
    const bool hasBase = at != std::u32string_view::npos && at % 2 == 0;
    return inUtf8(hasBase ? greekAndCyrillicBases[at + 1] : code);
}

bool isIgnoredInName(char32_t code) {
    const bool isAccent = code >= 0x300 && code <= 0x36F;
    return isAccent || nameOfInvisible(code) != nullptr ||
           std::u32string_view(U"'`´‘’ʼʻ").find(code) !=
               std::u32string_view::npos;
}

bool separatesNameWords(char32_t code) {
    if (code >= 0x80) return code >= 0x2010 && code <= 0x201F;
    code = lowercaseOf(code);
    return (code < 'a' || code > 'z') && (code < '0' || code > '9');
}

void appendWords(std::string_view text, NameWords& words) {
    bool startsWord = true;
    while (!text.empty()) {
        const auto [code, length] = firstCharacter(text);
        text.remove_prefix(std::max<std::size_t>(length, 1));
        if (isIgnoredInName(code)) continue;
        if (separatesNameWords(code)) {
            startsWord = true;
            continue;
        }
        if (std::exchange(startsWord, false)) words.emplace_back();
        words.back() += foldedLetter(code);
    }
}

bool isRotationOf(NameWords words, const NameWords& other) {
    const std::string joined = text::join(other, "");
    for (std::size_t turn = 0; turn < words.size(); ++turn) {
        if (text::join(words, "") == joined) return true;
        std::rotate(words.begin(), words.begin() + 1, words.end());
    }
    return false;
}

std::size_t lengthOf(const NameWords& words) {
    std::size_t length = 0;
    for (const std::string& word : words)
        length += word.size();
    return length;
}

}  // namespace

NameWords nameWords(std::string_view name) {
    const std::string line =
        singleLine(firstCharacters(name, 2 * maxNameLength));
    const std::string_view text = line;
    const std::size_t comma = std::min(text.find(','), text.size());
    NameWords words;
    appendWords(text.substr(comma), words);
    appendWords(text.substr(0, comma), words);
    return words;
}

bool isSameName(const NameWords& a, const NameWords& b) {
    return lengthOf(a) == lengthOf(b) &&
           (isRotationOf(a, b) || isRotationOf(b, a));
}

bool sharesAWord(const NameWords& a, const NameWords& b) {
    return isSameName(a, b) || std::find_first_of(a.begin(), a.end(), b.begin(),
                                                  b.end()) != a.end();
}

std::string idKey(std::string_view id) {
    std::string key = table::asName(singleLine(id));
    if (!key.empty() &&
        key.find_first_not_of("0123456789") == std::string::npos)
        key.erase(0, std::min(key.find_first_not_of('0'), key.size() - 1));
    return key;
}

}  // namespace lockstep::grading
