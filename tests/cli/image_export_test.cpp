// SPDX-License-Identifier: GPL-3.0-or-later
// What the commands do with a lecture's images and emoji.
#include <gmock/gmock.h>

#include <algorithm>
#include <filesystem>
#include <string>

#include "cli/fake_player.h"
#include "cli/process.h"

namespace lockstep::testing::image_export_test {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

const std::string pathText =
    "<path id='p' d='M0 50H90'/><text><textPath href='#p'>renew</textPath></text>";

class ImageExport : public ::testing::Test {
protected:
    void writeLecture(const std::string& layout, const std::string& text) const {
        folder.write("a.md",
                     "---\ntitle: Logs\nkind: lecture\ntopic: raft\n---\n## Agenda\n"
                     "```view\nlayout: " +
                         layout + "\n```\n" + text + '\n');
    }

    void writeDrawing(const std::string& content) const {
        writeLecture("image", "![A drawing](d.svg)");
        folder.write("d.svg", "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 100 100'>" +
                                  content + "</svg>");
    }

    Ended run(const std::string& line) const { return shell(line, folder.path("")); }

    // No theme has pure green, and the check mark emoji is green too.
    int greenPixelsIn(const std::string& pdf) const {
        const std::string image = run("pdftoppm -r 60 " + pdf + " | tail -n +4").output;
        int count = 0;
        for (std::size_t at = 0; at + 2 < image.size(); at += 3) {
            const auto channel = [&](std::size_t i) {
                return static_cast<unsigned char>(image[at + i]);
            };
            if (channel(1) > std::max(channel(0), channel(2)) + 40) ++count;
        }
        return count;
    }

    int greenPixelsOfDrawing(const std::string& content) const {
        writeDrawing(content);
        EXPECT_EQ(run("lockstep export a.md -o a.pdf").errors, "") << content;
        return greenPixelsIn("a.pdf");
    }

    void expectRefusal(const std::string& output, const std::string& reason) const {
        const Ended ended = run("lockstep export a.md -o " + output);
        EXPECT_NE(ended.status, 0) << output;
        EXPECT_THAT(ended.errors, HasSubstr(reason)) << output;
        EXPECT_EQ(std::count(ended.errors.begin(), ended.errors.end(), '\n'), 1) << ended.errors;
        EXPECT_FALSE(std::filesystem::exists(folder.path(output)));
    }

    Folder folder;
};

TEST_F(ImageExport, DrawsWhatDrawingProgramsWrite) {
    if (!isInstalled("pdftoppm")) GTEST_SKIP() << "pdftoppm is not installed";
    for (const char* content :
         {"<rect width='100%' height='100%' fill='hsl(120, 100%, 50%)'/>",
          "<style>path{marker-end:url(#m)}</style><path d='M0 0L9 9' stroke='#000'/>"
          "<marker id='m' overflow='visible'><circle r='40' fill='rgba(0,255,0,.9)'/></marker>",
          "<switch><foreignObject>M</foreignObject>"
          "<text y='80' font-size='90' fill='light-dark(#00ff00, #000000)'>M</text></switch>"})
        EXPECT_GT(greenPixelsOfDrawing(content), 2000) << content;
    for (const char* content :
         {"<clipPath id='c'><rect width='9' height='9'/></clipPath>"
          "<rect x='20' width='80' height='80' fill='#0f0' clip-path='url(#c)'/>",
          "<symbol id='s'><image width='100%' height='100%' href='data:image/png;base64,"
          "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAIAAACQd1PeAAAADElEQVR4nGNg+M8AAAICAQB7CYF4"
          "AAAAAElFTkSuQmCC'/>"
          "</symbol><use href='#s' x='-10' width='9' height='9'/>",
          "<switch><g requiredFeatures='http://www.w3.org/TR/SVG11/feature#Extensibility'/>"
          "<a><text y='50' fill='#0f0'>Text is not SVG</text></a></switch>"})
        EXPECT_EQ(greenPixelsOfDrawing(content), 0) << content;
}

TEST_F(ImageExport, KeepsTheSpacesBetweenMermaidsWords) {
    const auto pictureOf = [&](const std::string& text) {
        writeDrawing("<text y='50'>" + text + "</text>");
        return run("lockstep export a.md -o a.png && cat a.png").output;
    };
    EXPECT_TRUE(pictureOf("<tspan>a</tspan><tspan> b</tspan>") !=
                pictureOf("<tspan>a</tspan><tspan>b</tspan>"));
}

TEST_F(ImageExport, TakesNoDigitsFromAnEmojiFont) {
    const auto pictureOf = [&](const std::string& font) {
        writeDrawing("<text y='50' " + font + ">Node 12</text>");
        return run("lockstep export a.md -o a.png && cat a.png").output;
    };
    const std::string expected = pictureOf("font-family='Helvetica'");
    for (const char* font : {"font-family='Excalifont, Xiaolai, Segoe UI Emoji'",
                             R"(style='font-family: X, "Apple Color Emoji", "Noto Color Emoji"')"})
        EXPECT_TRUE(pictureOf(font) == expected) << font;
}

TEST_F(ImageExport, OpensNoFileThatAnSvgNames) {
    if (!isInstalled("pdftoppm")) GTEST_SKIP() << "pdftoppm is not installed";
    const std::string css = folder.write("green.css", "rect { fill: #0f0 }");
    const std::string paint =
        folder.write("green.svg",
                     "<svg xmlns='http://www.w3.org/2000/svg'><linearGradient id='g'>"
                     "<stop stop-color='#0f0'/></linearGradient></svg>");
    EXPECT_EQ(greenPixelsOfDrawing("<style>@import 'green.css'; @import url(file://" + css +
                                   ");</style><rect width='50' height='50'/>"
                                   "<circle r='50' fill='url(file://" +
                                   paint + "#g)'/>"),
              0);
}

TEST_F(ImageExport, LoadsLibrsvgOnlyToDrawAnSvg) {
    const auto librariesOf = [&](const std::string& command) {
        return run("export LD_DEBUG=files; lockstep " + command).errors;
    };
    writeLecture("text", "Words.");
    EXPECT_THAT(librariesOf("export a.md -o a.png"), Not(HasSubstr("librsvg")));
    writeDrawing("<rect width='9' height='9'/>");
    EXPECT_THAT(librariesOf("check a.md"), Not(HasSubstr("librsvg")));
    EXPECT_THAT(librariesOf("export a.md -o a.png"), HasSubstr("librsvg"));
}

TEST_F(ImageExport, FailsInEveryFormatIfAnImageIsMissingOrDamaged) {
    // The chunks are in order, but their contents are damaged.
    constexpr char damaged[] =
        "\x89PNG\r\n\x1a\n\0\0\0\x0dIHDR\0\0\0\4\0\0\0\4\x08\2\0\0\0crc."
        "\0\0\0\2IDATxxcrc.\0\0\0\0IENDcrc.";
    folder.write("bad.png", {damaged, sizeof damaged - 1});
    for (const std::string name : {"gone.png", "bad.png"}) {
        writeLecture("image", "![A rack](" + name + ')');
        for (const char* output :
             {"a.png", "a.svg", "a.pdf", "a.pptx", "a.html", "a.gif", "a%d.png"})
            expectRefusal(output, name);
    }
}

TEST_F(ImageExport, FailsIfThePacksLogoIsMissing) {
    writeLecture("text", "Words.");
    folder.write("course.md", "---\ntitle: Systems\nlogo: crest.png\n---\n");
    expectRefusal("a.pptx", "crest.png");
}

TEST_F(ImageExport, ReportsLostTextAndFailsUnlessABrowserDrawsIt) {
    writeDrawing(pathText);
    const Ended checked = run("lockstep check a.md");
    EXPECT_EQ(checked.status, 1);
    EXPECT_THAT(checked.output + checked.errors, HasSubstr("textPath"));
    for (const char* output : {"a.png", "a.pdf", "a.pptx", "a.gif"})
        expectRefusal(output, "textPath");
    writeFakePlayer(folder);
    folder.write("deck.md", "---\nmarp: true\n---\n# A\n\n![A drawing](d.svg)\n");
    for (const std::string command :
         {"export a.md -o a.html", "export a.md -o a.svg", "publish a.md --player player -o site",
          "new lecture b.md --from deck.md"}) {
        const Ended ended = run("lockstep " + command);
        EXPECT_EQ(ended.status, 0) << command;
        EXPECT_THAT(ended.output + ended.errors, HasSubstr("textPath")) << command;
    }
}

TEST_F(ImageExport, WarnsAboutAShortenedLabel) {
    writeDrawing("<switch><foreignObject>Old leader</foreignObject><text>Old...</text></switch>");
    for (const std::string command : {"check a.md", "export a.md -o a.png"}) {
        const Ended ended = run("lockstep " + command);
        EXPECT_EQ(ended.status, 0) << command;
        EXPECT_THAT(ended.output + ended.errors, HasSubstr("shortened")) << command;
    }
}

TEST_F(ImageExport, AQuizFailsIfItsImageLosesText) {
    writeDrawing(pathText);
    folder.write("q.md",
                 "---\ntitle: Q\nkind: lecture\ntopic: raft\n---\n"
                 "```lockstep\ntopic raft\n```\n## P\n"
                 "```ask\nkind: one\ntext: Is ![this](d.svg) a lease?\nchoices:\n"
                 "  - text: It is\n    right: yes\n    feedback: Correct.\n"
                 "  - text: It is not\n    feedback: Look again.\n```\n");
    const Ended ended = run("lockstep quiz q.md -o q.xml");
    EXPECT_NE(ended.status, 0);
    EXPECT_THAT(ended.errors, HasSubstr("textPath"));
}

TEST_F(ImageExport, ColorEmojiAreVisibleInPdfFilesAndOutlines) {
    if (!isInstalled("pdftoppm") || run("fc-list | grep -q NotoColorEmoji").status != 0)
        GTEST_SKIP() << "pdftoppm or Noto Color Emoji is not installed";
    writeLecture("text", "| Raft |\n|---|\n| ✅ |");
    for (const std::string options : {"", " --outlines"}) {
        EXPECT_EQ(run("lockstep export a.md -o a.pdf" + options).errors, "");
        EXPECT_GT(greenPixelsIn("a.pdf"), 40) << options;
    }
    EXPECT_THAT(run("lockstep export a.md -o a.svg --outlines && cat a.svg").output,
                HasSubstr("✅</text>"));
    folder.write("q.md",
                 "---\ntitle: Q\nkind: lecture\ntopic: raft\n---\n"
                 "```lockstep\ntopic raft\n```\n## P\n"
                 "```ask\nkind: one\ntext: Does Raft deserve ✅✅✅✅?\nchoices:\n"
                 "  - text: It does\n    right: yes\n    feedback: Correct.\n"
                 "  - text: It does not\n    feedback: Look again.\n```\n");
    ASSERT_EQ(run("lockstep quiz q.md -o q.pdf --variants 1").status, 0);
    EXPECT_GT(greenPixelsIn("q.pdf"), 40);
}

}  // namespace
}  // namespace lockstep::testing::image_export_test
