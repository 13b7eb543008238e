// SPDX-License-Identifier: GPL-3.0-or-later
// What the room reads beside the picture: the words of a stop, a question with its choices and the
// hands for each, or what the last step did. As large as there is room for, and never smaller than
// the last row can read.
#pragma once

#include <QImage>
#include <QTextDocument>
#include <QWidget>
#include <memory>
#include <vector>

#include "window/look.h"
#include "window/presenting/stop_player.h"
#include "window/session.h"

namespace lockstep::window {

// Sizes of words on a slide that is 540 points high.
namespace slide {
inline constexpr double smallest = 18;
inline constexpr double largest = 30;
inline constexpr double largestAlone = 40;
inline constexpr double height = 540;
inline constexpr double width = 960;
}  // namespace slide

class WallWords final : public QWidget {
    Q_OBJECT

public:
    WallWords(const StopPlayer& player, Session& session, const Look& look,
              QWidget* parent = nullptr);

    // Pixels for a point of the slide.
    void setPoint(double pixels);
    // All that stands here, for tests and screen readers.
    QString words() const;
    // Of the words, in points.
    double size() const { return size_; }
    // Something found no room.
    bool isCut() const { return isCut_; }
    // What to remember has the wall to itself.
    bool wantsAll() const;

    void refresh();

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    enum class Part { heading, text, question, choice, right, wrong, answer, lesson };
    struct Line {
        Part part = Part::text;
        QString html;
        QString letter = {};  // of a choice
        std::size_t choice = 0;
        QImage image = {};  // if set, `html` is its description
    };

    void readStop(const lesson::Stop& stop);
    void readChoices(const lesson::Stop& stop);
    void readStep();
    void add(Part part, const std::vector<lesson::Node>& nodes);
    void addImages(const std::vector<lesson::Node>& nodes);
    QSizeF imageSize(const QImage& image) const;
    void fit();
    double pixels(double points) const { return points * point_; }
    double sizeOf(Part part) const;
    double indentOf(const Line& line) const;
    double lineHeight(const Line& line, QTextDocument& document) const;
    // How high all of it is; painted, if there is a painter.
    double layOut(QPainter* painter) const;
    void paintChoice(QPainter& painter, const Line& line, QRectF place) const;
    double handsHeight() const;
    void paintHands(QPainter& painter, const Line& line, QRectF place) const;

    const StopPlayer& player_;
    Session& session_;
    const Look& look_;
    double point_ = 1;
    double size_ = slide::largest;
    double imageHeight_ = 0;  // the most that one image may take, in pixels
    std::vector<Line> lines_;
    bool isCut_ = false;
};

}  // namespace lockstep::window
