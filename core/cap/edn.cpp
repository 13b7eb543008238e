// SPDX-License-Identifier: GPL-3.0-or-later
#include "cap/edn.h"

namespace lockstep::cap {
namespace {

constexpr int deepest = 100;

bool isSpace(char c) {
    return c == ' ' || c == ',' || c == '\t' || c == '\n' || c == '\r';
}

bool endsWord(char c) {
    return isSpace(c) ||
           std::string_view("()[]{}\";").find(c) != std::string_view::npos;
}

}  // namespace

const Edn* Edn::find(std::string_view key) const {
    if (kind != Kind::map) return nullptr;
    for (std::size_t i = 0; i + 1 < parts.size(); i += 2) {
        if (parts[i].is(key)) return &parts[i + 1];
    }
    return nullptr;
}

void EdnReader::advance() {
    if (text_[at_++] != '\n') return;
    ++line_;
    lineStart_ = at_;
}

void EdnReader::skipSpace() {
    while (!atEnd()) {
        if (here() == ';') {
            while (!atEnd() && here() != '\n')
                advance();
        } else if (isSpace(here())) {
            advance();
        } else {
            return;
        }
    }
}

// A tag stands before its value, and #_ before what does not count. ##Inf is a
// number.
void EdnReader::skipToValue() {
    for (skipSpace(); !atEnd() && here() == '#'; skipSpace()) {
        const std::string_view sign = text_.substr(at_, 2);
        if (sign == "##") return;
        if (sign != "#_") {
            readWord();
            continue;
        }
        at_ += sign.size();
        if (++depth_ > deepest) wrong("there are too many #_ in a row");
        next();
        --depth_;
    }
}

Edn EdnReader::wrong(const char* message) {
    const auto column = static_cast<int>(at_ - lineStart_) + 1;
    if (!fault_) fault_ = Fault{{line_, column}, message};
    at_ = text_.size();
    return {};
}

Edn EdnReader::readText() {
    Edn value;
    value.kind = Edn::Kind::text;
    for (advance(); !atEnd() && here() != '"'; advance()) {
        if (here() == '\\') advance();
        if (atEnd()) break;
        const bool isEscaped = text_[at_ - 1] == '\\';
        value.text += isEscaped && here() == 'n'   ? '\n'
                      : isEscaped && here() == 't' ? '\t'
                                                   : here();
    }
    if (atEnd()) return wrong("a text has no end; close it with \"");
    advance();
    return value;
}

Edn EdnReader::readWord() {
    Edn value;
    while (!atEnd() && !endsWord(here())) {
        value.text += here();
        advance();
    }
    return value;
}

Edn EdnReader::readParts(char end) {
    Edn value;
    value.kind = end == '}' ? Edn::Kind::map : Edn::Kind::list;
    if (++depth_ > deepest) return wrong("the lists are nested too deeply");
    advance();
    for (skipToValue(); !atEnd() && here() != end; skipToValue()) {
        auto part = next();
        if (!part) break;
        value.parts.push_back(std::move(*part));
    }
    --depth_;
    if (atEnd()) return wrong("a list has no end; close it");
    advance();
    return value;
}

bool EdnReader::enterList() {
    skipSpace();
    if (atEnd() || (here() != '[' && here() != '(')) return false;
    listEnd_ = here() == '[' ? ']' : ')';
    advance();
    return true;
}

std::optional<Edn> EdnReader::next() {
    skipToValue();
    if (!atEnd() && depth_ == 0 && here() == listEnd_) {
        listEnd_.reset();
        advance();
        skipToValue();
    }
    if (atEnd()) return std::nullopt;
    const Place place{line_, static_cast<int>(at_ - lineStart_) + 1};
    Edn value;
    switch (here()) {
        case '"': value = readText(); break;
        case '[': value = readParts(']'); break;
        case '(': value = readParts(')'); break;
        case '{': value = readParts('}'); break;
        case ']':
        case ')':
        case '}': wrong("this bracket closes nothing; delete it"); break;
        default: value = readWord();
    }
    if (fault_) return std::nullopt;
    value.place = place;
    return value;
}

}  // namespace lockstep::cap
