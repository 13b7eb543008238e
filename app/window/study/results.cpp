// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/study/results.h"

#include <QFrame>
#include <utility>

#include "window/learn/set_rows.h"
#include "window/lesson/flow_layout.h"
#include "window/lesson/text.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

namespace {

void addResultText(QWidget& parent, const std::string& words, const char* role) {
    if (!words.empty())
        parent.layout()->addWidget(
            readLabel(QString::fromStdString(words), role, nullptr, &parent));
}

QLayout* addButtonRow(QWidget& parent, const Look& look) {
    auto* row = new QWidget(&parent);
    parent.layout()->addWidget(row);
    row->setLayout(new LessonFlowLayout(nullptr, look.pixels(8)));
    return row->layout();
}

QWidget* makeProblemCard(const session::ProblemRow& listed, const Look& look,
                         const StudyHandler& handler,
                         const std::function<void(std::size_t)>& explain) {
    auto* card = new QFrame;
    setRole(card, "sheet");
    columnIn(card, {14, 10, 14, 10}, 4);
    addResultText(*card, listed.title, "heading");
    addResultText(*card, listed.question, "body");
    addResultText(*card, listed.detail, "muted");
    QLayout* row = addButtonRow(*card, look);
    if (!listed.openLabel.empty()) {
        QPushButton* button = makeButton(QString::fromStdString(listed.openLabel), "quiet", card);
        button->setObjectName(u"explain:%1"_s.arg(listed.problem));
        button->setAccessibleDescription(QString::fromStdString(listed.title));
        QObject::connect(button, &QPushButton::clicked, card,
                         [explain, at = listed.problem] { explain(at); });
        row->addWidget(button);
    }
    if (!listed.lesson.label.empty())
        row->addWidget(makeStudyButton(listed.lesson, "link", handler, card));
    return card;
}

}  // namespace

QWidget* makeStudyResults(const session::StudySummary& summary, const QString& heading,
                          const Look& look, const StudyHandler& handler,
                          const std::function<void(std::size_t)>& explain) {
    auto* page = new QWidget;
    auto* content = new QWidget(page);
    content->setMaximumWidth(look.pixels(1080));
    addToBox(rowIn(page, {24, 24, 24, 24}), {flexibleSpace, {content, 100}, flexibleSpace});
    QVBoxLayout* column = columnIn(content, {}, 8);
    column->addWidget(makeLabel(heading.toUpper(), "caps", content));
    addResultText(*content, summary.title, "title");
    addResultText(*content, summary.detail, "body");
    const auto addHeading = [&](const QString& words) {
        column->addSpacing(10);
        column->addWidget(makeLabel(words, "caps", content));
    };
    if (!summary.nextSteps.empty()) addHeading(QObject::tr("WHAT TO DO NEXT"));
    const char* role = "primary";
    for (const session::SetRow& step : summary.nextSteps)
        column->addWidget(makeSetRow(step, std::exchange(role, nullptr), handler, content));
    QLayout* row = addButtonRow(*content, look);
    for (const session::StudyAction& action : summary.actions)
        row->addWidget(makeStudyButton(action, std::exchange(role, nullptr), handler, content));
    content->findChild<QPushButton*>()->setObjectName(u"next"_s);
    const auto addProblems = [&](const QString& words,
                                 const std::vector<session::ProblemRow>& problems) {
        if (!problems.empty()) addHeading(words);
        for (const session::ProblemRow& listed : problems)
            column->addWidget(makeProblemCard(listed, look, handler, explain));
    };
    addProblems(QObject::tr("UNFINISHED PROBLEMS"), summary.unanswered);
    addProblems(QObject::tr("MISTAKES"), summary.mistakes);
    if (!summary.skills.empty()) {
        addHeading(QObject::tr("SKILLS, WEAKEST FIRST"));
        column->addWidget(makeSkillList(summary.skills, look, handler, content));
    }
    addProblems(QObject::tr("CORRECT ANSWERS"), summary.correct);
    column->addStretch(1);
    return page;
}

}  // namespace lockstep::window
