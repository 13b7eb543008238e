// SPDX-License-Identifier: GPL-3.0-or-later
// The text of a PDF's pages, and the heading and alt text that a slide takes from it.
#pragma once

#include <QByteArray>
#include <QImage>
#include <QRectF>
#include <QString>
#include <map>
#include <utility>
#include <vector>

namespace lockstep::window::author {

struct PdfPageText {
    QString heading;
    QString text;  // without running headers, footers and page numbers
};

class PdfText {
public:
    PdfText() = default;
    // Takes the output of `pdftotext -bbox-layout`.
    explicit PdfText(const QByteArray& layout);

    int pageCount() const { return static_cast<int>(pages_.size()); }
    // Given the page's image, this leaves out words that are covered or have the background's
    // color.
    PdfPageText describe(int page, const QImage& image = {}) const;

private:
    struct Line {
        std::vector<std::pair<QString, QRectF>> words;
        QRectF box;  // in points, on the page as it is displayed
        int block = 0;
    };
    struct Page {
        QSizeF size;  // before rotation
        std::vector<Line> lines;
    };

    std::vector<Page> pages_;
    // On how many pages a line is at one height, exactly and apart from its digits.
    std::map<QString, int> repeats_;
    std::map<QString, int> numberedRepeats_;
};

}  // namespace lockstep::window::author
