// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/learn/search_page.h"

#include <QFrame>
#include <QPainter>
#include <QPushButton>
#include <algorithm>
#include <utility>

#include "session/library/shelf_text.h"
#include "window/learn/words.h"
#include "window/lesson/text.h"
#include "window/widgets/button_frame.h"
#include "window/widgets/plain_text.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using drawing::Ink;
using namespace Qt::StringLiterals;

namespace {

// The excerpt as HTML, with the matches in bold.
QString excerptHtml(const lesson::SearchHit& hit) {
    QString html;
    bool isMatch = false;
    for (const std::string& piece : session::excerptPieces(hit)) {
        const QString text = QString::fromStdString(piece).toHtmlEscaped();
        html += std::exchange(isMatch, !isMatch) ? u"<b>%1</b>"_s.arg(text) : text;
    }
    return html;
}

QString resultLine(const QString& html, const QColor& color) {
    if (html.isEmpty()) return {};
    return u"<div style='margin-top:3px; color:%1'>%2</div>"_s.arg(color.name(), html);
}

}  // namespace

FoundButton::FoundButton(const QString& kind, const QString& title, const QString& words,
                         const Look& look, QWidget* parent)
    : QAbstractButton(parent), look_(look), document_(std::make_unique<QTextDocument>()) {
    const auto color = [&](Ink ink) { return look_.color(ink).name(); };
    document_->setDocumentMargin(0);
    document_->setDefaultFont(look_.words(12.5));
    document_->setHtml(
        u"<div style='color:%1'><span style='font-size:%2px; font-weight:600; color:%3'>%4</span>"
        "&nbsp;&nbsp;%5</div>%6"_s.arg(color(Ink::muted), QString::number(look_.pixels(14)),
                                       color(Ink::text), title.toHtmlEscaped(),
                                       kind.toHtmlEscaped(), words));
    setAccessibleName(title);
    setAccessibleDescription(document_->toPlainText());
    setFocusPolicy(Qt::StrongFocus);
    setCursor(Qt::PointingHandCursor);
    setAttribute(Qt::WA_Hover);
    QSizePolicy policy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
}

int FoundButton::heightForWidth(int width) const {
    document_->setTextWidth(width - look_.pixels(28));
    return static_cast<int>(document_->size().height()) + look_.pixels(20);
}

QSize FoundButton::sizeHint() const {
    return {look_.pixels(480), heightForWidth(look_.pixels(480))};
}

QSize FoundButton::minimumSizeHint() const { return {look_.pixels(200), look_.pixels(40)}; }

void FoundButton::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    paintButtonFrame(painter, *this, look_);
    painter.translate(look_.pixels(14), look_.pixels(10));
    document_->setTextWidth(width() - look_.pixels(28));
    document_->drawContents(&painter);
}

SearchPage::SearchPage(const LessonShelf& shelf, const Look& look, QWidget* parent)
    : QWidget(parent), shelf_(shelf), look_(look), column_(columnIn(this, {}, 8)) {}

void SearchPage::find(const QString& typed) {
    found_.clear();
    clearLayout(*column_);
    const lesson::SearchResults results = shelf_.searchIndex().find(typed.toStdString());
    definition_ = results.term ? makeDefinition(*results.term) : nullptr;
    if (definition_) column_->addWidget(definition_);
    for (const lesson::SearchHit& hit : results.hits) {
        if (found_.size() == session::maxSearchResults) break;
        const bool isCourse = hit.kind == lesson::SearchKind::course;
        found_.push_back(isCourse ? makeCourseButton(hit) : makeLessonButton(hit));
        column_->addWidget(found_.back());
    }
    if (results.hits.empty() && !definition_)
        showNoResults(typed.trimmed(), QString::fromStdString(results.suggestion));
    if (results.hits.size() > session::maxSearchResults) {
        const QString note =
            tr("Showing the first %1 of %2 results. Add a word to narrow them down.");
        column_->addWidget(
            makeLabel(note.arg(session::maxSearchResults).arg(results.hits.size()), "muted", this));
    }
    column_->addStretch(1);
}

QWidget* SearchPage::makeDefinition(const lesson::Term& term) {
    auto* frame = new QFrame(this);
    setRole(frame, "callout");
    auto* column = columnIn(frame, {15, 12, 15, 12}, 4);
    column->addWidget(makeLabel(tr("DEFINITION"), "caps", frame));
    column->addWidget(readLabel(QString::fromStdString(term.word), "heading", nullptr, frame));
    column->addWidget(readLabel(plainOf(term.meaning), "body", nullptr, frame));
    return frame;
}

FoundButton* SearchPage::makeLessonButton(const lesson::SearchHit& hit) {
    const QString id = QString::fromStdString(hit.id);
    const auto found = shelf_.find(id);
    const QString course = QString::fromStdString(shelf_.courseFor(*found)->name());
    const bool isLecture = hit.kind == lesson::SearchKind::lecture;
    const QString status =
        isLecture ? tr("Lecture · %1").arg(QString::fromStdString(session::durationOf(*found)))
                  : QString::fromStdString(session::lineOf(*found, shelf_.progressOf(*found)));
    const QString terms = termsOf(*found).join(u" · "_s);
    const QString html = resultLine(subtitleOf(*found).toHtmlEscaped(), look_.color(Ink::text)) +
                         resultLine(terms.toHtmlEscaped(), look_.color(Ink::accent)) +
                         resultLine(excerptHtml(hit), look_.color(Ink::muted));
    auto* button = new FoundButton(course + u" · "_s + status, titleOf(*found), html, look_, this);
    button->setObjectName(id);
    connect(button, &FoundButton::clicked, this, [this, isLecture, id] {
        isLecture ? Q_EMIT lectureAsked(id) : Q_EMIT lessonAsked(id);
    });
    return button;
}

FoundButton* SearchPage::makeCourseButton(const lesson::SearchHit& hit) {
    const ShelfCourse& course = *shelf_.findCourse(hit.id);
    const QString problem = QString::fromStdString(course.course.problem).toHtmlEscaped();
    auto* button = new FoundButton(
        tr("Course · %1").arg(QString::fromStdString(session::lineOf(course, 0))),
        QString::fromStdString(course.course.title),
        resultLine(hit.excerpt.empty() ? problem : excerptHtml(hit), look_.color(Ink::muted)),
        look_, this);
    const QString topic = QString::fromStdString(hit.id);
    button->setObjectName(topic);
    connect(button, &FoundButton::clicked, this, [this, topic] { Q_EMIT courseAsked(topic); });
    return button;
}

void SearchPage::showNoResults(const QString& query, const QString& suggestion) {
    column_->addWidget(makeLabel(tr("No results for \"%1\".").arg(query), "body", this));
    if (suggestion.isEmpty()) return;
    auto* button = makeButton(withoutKey(tr("Did you mean \"%1\"?").arg(suggestion)), "link", this);
    column_->addWidget(button, 0, Qt::AlignLeft);
    connect(
        button, &QPushButton::clicked, this, [this, suggestion] { Q_EMIT wordsAsked(suggestion); },
        Qt::QueuedConnection);
}

}  // namespace lockstep::window
