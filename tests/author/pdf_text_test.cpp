// SPDX-License-Identifier: GPL-3.0-or-later
// The headings and alt text of pages inserted from a PDF.
#include "window/author/pdf_text.h"

#include <gmock/gmock.h>

#include <QFile>
#include <QTemporaryDir>
#include <QTest>
#include <string>
#include <utility>
#include <vector>

#include "window/author/pdf_reader.h"

namespace lockstep::window::author::pdf_text_test {
namespace {

using ::testing::ElementsAre;
using ::testing::Pair;

std::string textAt(int x, int y, int size, const std::string& text) {
    return "BT/F " + std::to_string(size) + " Tf " + std::to_string(x) + ' ' + std::to_string(y) +
           " Td(" + text + ")Tj ET ";
}

// The heading and the text of each page. Poppler rebuilds the missing cross-reference table.
std::vector<std::pair<std::string, std::string>> describePages(
    const std::vector<std::string>& contents, const std::string& boxes = "/MediaBox[0 0 960 540]") {
    std::string objects;
    std::string kids;
    int number = 3;
    for (const std::string& content : contents) {
        const std::string page = std::to_string(number++);
        const std::string stream = std::to_string(number++);
        kids += page + " 0 R ";
        objects += page + " 0 obj\n<</Type/Page/Parent 2 0 R" + boxes + "/Contents " + stream +
                   " 0 R/Resources<</Font<</F<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>>>>>" +
                   ">>\nendobj\n" + stream + " 0 obj\n<</Length " + std::to_string(content.size()) +
                   ">>stream\n" + content + "\nendstream\nendobj\n";
    }
    const QTemporaryDir folder;
    QFile file(folder.filePath(QStringLiteral("deck.pdf")));
    EXPECT_TRUE(file.open(QIODevice::WriteOnly));
    file.write(QByteArray::fromStdString(
        "%PDF-1.4\n1 0 obj\n<</Type/Catalog/Pages 2 0 R>>\nendobj\n2 0 obj\n<</Type/Pages/Kids[" +
        kids + "]/Count " + std::to_string(contents.size()) + ">>\nendobj\n" + objects +
        "trailer<</Root 1 0 R>>\n"));
    file.close();

    PdfReader reader(file.fileName());
    const auto wait = [&] {
        EXPECT_TRUE(QTest::qWaitFor([&] { return !reader.isBusy(); }, 60'000));
    };
    PdfText text;
    reader.readText([&](PdfText read) { text = std::move(read); });
    wait();
    std::vector<std::pair<std::string, std::string>> pages;
    for (int page = 0; page < text.pageCount(); ++page) {
        reader.render(page, 960, [&](const QImage& image) {
            const PdfPageText visible = text.describe(page, image);
            pages.emplace_back(visible.heading.toStdString(), visible.text.toStdString());
        });
        wait();
    }
    return pages;
}

TEST(PdfText, HasOnlyWhatIsVisibleInTheCropBoxAtAnyRotation) {
    const std::string page = textAt(450, 300, 20, "Q&A") + textAt(50, 250, 20, "left") +
                             textAt(900, 250, 20, "right") + textAt(450, 50, 20, "below") +
                             textAt(450, 500, 20, "above") + textAt(450, 200, 20, "covered") +
                             "1 g 440 190 200 40 re f " + textAt(450, 150, 20, "white");
    for (const std::string angle : {"0", "90", "180", "270"}) {
        EXPECT_THAT(describePages(
                        {page}, "/MediaBox[0 0 1200 600]/CropBox[400 100 800 400]/Rotate " + angle),
                    ElementsAre(Pair("Q&A", "Q&A")))
            << angle;
    }
}

TEST(PdfText, HeadingsAreNotRunningHeadersFootersOrPageNumbers) {
    for (const int headerSize : {12, 20, 30}) {
        const auto page = [&](const std::string& number, const std::string& heading) {
            return textAt(30, 508, headerSize, "CS 101, Week 4") + textAt(60, 420, 20, heading) +
                   textAt(800, 15, 20, "Slide " + number);
        };
        EXPECT_THAT(
            describePages({page("9", "Election"), page("10", "Safety"), page("11", "")}),
            ElementsAre(Pair("Election", "Election"), Pair("Safety", "Safety"), Pair("", "")))
            << headerSize;
    }
}

TEST(PdfText, AHeadingMayWrapAndRepeatAndDoesNotNeedOtherPages) {
    const std::string heading = textAt(30, 515, 12, "CS 101") + textAt(60, 440, 36, "Leader") +
                                textAt(60, 400, 36, "election");
    EXPECT_EQ(describePages({heading}).at(0).first, "Leader election");
    const std::string first = heading + textAt(60, 300, 20, "Terms");
    EXPECT_THAT(describePages({first, first + textAt(60, 200, 20, "Votes")}),
                ElementsAre(Pair("Leader election", "Leader\nelection\nTerms"),
                            Pair("Leader election", "Leader\nelection\nTerms\nVotes")));
}

}  // namespace
}  // namespace lockstep::window::author::pdf_text_test
