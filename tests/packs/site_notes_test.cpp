// SPDX-License-Identifier: GPL-3.0-or-later
#include "publish/site_notes.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "lesson/history.h"
#include "lesson/reader.h"
#include "packs/unpack.h"
#include "publish/site_lessons.h"
#include "session/library/shelf.h"

namespace lockstep::publish {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

const std::string firstPage = "```lockstep\ntopic raft\n```\n## A page\nWords.\n";
const std::string lessonStart = "---\ntitle: Zebras\n---\n" + firstPage;

std::string notesIn(const lesson::Lesson& parsed) {
    std::string all;
    for (const lesson::Page& page : parsed.pages) {
        for (const lesson::Piece& piece : page.pieces) {
            if (const auto* notes = std::get_if<lesson::Notes>(&piece))
                all += lesson::plainText(notes->nodes);
        }
    }
    return all;
}

std::string asWindowsUtf16(const std::string& ascii) {
    std::string bytes = "\xff\xfe";
    for (const char letter : ascii) {
        if (letter == '\n') bytes += {'\r', '\0'};
        bytes += {letter, '\0'};
    }
    return bytes;
}

TEST(SiteNotes, AreRemovedInEverySyntax) {
    for (const char* block :
         {"```notes\nSECRET\n\nSECRET\n```", "~~~notes\nSECRET\n~~~~~",
          "   ```  notes \n SECRET\n  ```", "\t```\tnotes\nSECRET\n```",
          "````notes\n```\nSECRET\n```\n### SECRET\n````", "```&#110;otes\nSECRET $x\ny$\n```",
          "- An item\n```notes\n\nSECRET\n\n```"}) {
        const std::string rest = block + std::string("\nPublic.\n") + block;
        for (const std::string& source :
             {lessonStart + rest, "# Zebras\n" + firstPage + rest,
              "\xef\xbb\xbf\n" + lessonStart + rest, asWindowsUtf16(lessonStart + rest)}) {
            SCOPED_TRACE(source);
            const lesson::LessonFile original{"a.md", source, false, {}};
            ASSERT_THAT(notesIn(lesson::readLesson(original).lesson), HasSubstr("SECRET"));
            const lesson::LessonFile published = withoutNotes(original);
            EXPECT_THAT(published.text, Not(HasSubstr("SECRET")));
            EXPECT_THAT(published.text, HasSubstr("Public."));
            EXPECT_TRUE(lesson::readLesson(published).faults.empty());
        }
    }
}

TEST(SiteNotes, CommentsAreNotPublished) {
    const std::string source = lessonStart + "More. <!-- SECRET -->\n<!--\n## SECRET\n-->\n";
    EXPECT_EQ(withoutComments({"a.md", source, false, {}}).text, lessonStart + "More.\n\n\n\n");
}

TEST(SiteNotes, AListingThatShowsANotesBlockStays) {
    const std::string source = lessonStart + "````markdown\n```notes\nAn example\n```\n````\n";
    EXPECT_EQ(withoutNotes({"a.md", source, false, {}}).text, source);
}

TEST(SiteNotes, QuestionsKeepTheirIdentityAndPosition) {
    for (const lesson::LessonFile& file : lesson::embeddedLessonFiles()) {
        if (file.text.find("```notes") == std::string::npos) continue;
        SCOPED_TRACE(file.name);
        const lesson::Lesson before = lesson::readLesson(file).lesson;
        const lesson::Lesson after = lesson::readLesson(withoutNotes(file)).lesson;
        EXPECT_EQ(notesIn(after), "");
        EXPECT_EQ(lesson::outlineOf(after, {}).asked, lesson::outlineOf(before, {}).asked);
    }
}

TEST(SiteNotes, APackLosesItsNotesAndTheirImages) {
    std::string error;
    const auto folder = packs::makeTemporaryFolder(std::filesystem::temp_directory_path(), error);
    const std::string notes = "```notes\nSECRET ![The key](key.png)\n```\n";
    packs::writeInto(*folder, {{"course.md", "---\ntitle: Systems\n---\n"},
                               {"a.md", lessonStart + "\n![A rack](rack.png)\n" + notes},
                               {"practice.md", "## A question\n" + notes},
                               {"key.png", "SECRET"},
                               {"rack.png", "x"}});
    SiteSources sources;
    sources.courses = {lesson::readPack(*folder).pack};
    sources.lessons = sources.courses.front().lessons;
    EXPECT_EQ(collectContent(sources, error)->files.size(), 8U);
    sources.hasNotes = false;
    const SiteContent content = collectContent(sources, error).value();
    EXPECT_FALSE(content.hasNotes);
    EXPECT_EQ(content.files.size(), 6U);
    for (const SiteFile& file : content.files)
        EXPECT_THAT(file.bytes, Not(HasSubstr("SECRET"))) << file.path;
}

}  // namespace
}  // namespace lockstep::publish
