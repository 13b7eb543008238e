// SPDX-License-Identifier: GPL-3.0-or-later
// Wrapped text that is shaped once. QFontMetrics and QPainter::drawText() shape it again at every
// call, which is most of the cost of showing a sentence.
#pragma once

#include <QFont>
#include <QPainter>
#include <QTextLayout>
#include <memory>

namespace lockstep::window {

class Paragraph {
public:
    // Recent paragraphs are cached.
    static std::shared_ptr<const Paragraph> of(const QString& text, const QFont& font, int width);
    Paragraph(QString text, const QFont& font, int width);

    int height() const { return height_; }
    int lineCount() const { return layout_.lineCount(); }
    QTextLine firstLine() const { return layout_.lineAt(0); }
    // Paints with the painter's pen, from the top left corner of `area` and only inside it.
    void paint(QPainter& painter, const QRect& area) const;

private:
    QTextLayout layout_;
    int height_ = 0;
};

}  // namespace lockstep::window
