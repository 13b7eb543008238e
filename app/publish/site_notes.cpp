// SPDX-License-Identifier: GPL-3.0-or-later
#include "publish/site_notes.h"

#include <algorithm>
#include <set>

#include "lesson/front_matter.h"
#include "lesson/markdown.h"
#include "lesson/markdown_source.h"
#include "script/text.h"

namespace lockstep::publish {
namespace {

// The numbers of the lines inside notes blocks, from 1.
std::set<int> linesOfNotes(std::string_view source) {
    lesson::Faults ignored;  // the lesson checker reports them
    const auto frontMatter = lesson::cutFrontMatter(source, {}, ignored);
    std::set<int> lines;
    for (const lesson::Block& block :
         lesson::readMarkdown(source, frontMatter ? frontMatter->nextLine : 1, ignored)) {
        if (block.name != "notes") continue;
        const auto count = static_cast<int>(std::count(block.text.begin(), block.text.end(), '\n'));
        for (int offset = 0; offset < count; ++offset)
            lines.insert(block.body.line + offset);
    }
    return lines;
}

}  // namespace

lesson::LessonFile withoutComments(lesson::LessonFile file) {
    Fault unreadable;
    const auto source = script::cleanText(file.text, unreadable);
    if (!source || source->find("<!--") == std::string::npos) return file;
    lesson::Faults ignored;
    std::string_view body = *source;
    lesson::cutFrontMatter(body, {}, ignored);
    file.text = source->substr(0, source->size() - body.size()) + lesson::cleanMarkdown(body);
    return file;
}

lesson::LessonFile withoutNotes(lesson::LessonFile file) {
    // Notes cannot be located in a file that is not valid text, so none of it is kept.
    Fault ignored;
    const std::string source = script::cleanText(file.text, ignored).value_or("");
    const std::set<int> removed = linesOfNotes(source);
    file.text.clear();
    int number = 0;
    for (const std::string_view line : script::linesOf(source)) {
        if (!removed.contains(++number)) file.text.append(line) += '\n';
    }
    return file;
}

}  // namespace lockstep::publish
