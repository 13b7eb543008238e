// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/panels/set_up_bars.h"

#include <QPainter>

#include "window/widgets/announce.h"
#include "window/widgets/command_button.h"
#include "window/widgets/icons.h"
#include "window/widgets/menu_button.h"
#include "window/widgets/plain_text.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using drawing::Ink;
using namespace Qt::StringLiterals;

namespace {

bool hasFoundRun(const session::SetUpView& view) {
    return view.answer && view.answer->verdict == session::ReachAnswer::Verdict::yes;
}

}  // namespace

SetUpToolbar::SetUpToolbar(Session& session, const Look& look, QWidget* parent)
    : QWidget(parent),
      session_(session),
      look_(look),
      hint_(plainLabel({}, "muted", nullptr, this)),
      undo_(makeCommandButton("undo", nullptr, this)),
      redo_(makeCommandButton("redo", nullptr, this)),
      examples_(new MenuButton(tr("Start from an example"), look, this)) {
    setAccessibleName(tr("Set up"));
    addToBox(rowIn(this), {{hint_, 1}, undo_, redo_, examples_});
    for (QPushButton* button : {undo_, redo_, examples_})
        button->setFocusPolicy(Qt::TabFocus);
    connect(undo_, &QPushButton::clicked, this, [this] { session_.setUp().undo(); });
    connect(redo_, &QPushButton::clicked, this, [this] { session_.setUp().redo(); });
    connect(examples_->menu(), &QMenu::aboutToShow, this, &SetUpToolbar::fillExamples);
    connect(&session_, &Session::setUpChanged, this, &SetUpToolbar::refresh);
    connect(&session_, &Session::setUpToggled, this, &QWidget::setVisible);
    connect(&look_, &Look::changed, this, &SetUpToolbar::refresh);
    setVisible(session_.isSettingUp());
}

void SetUpToolbar::refresh() {
    if (!session_.isSettingUp()) return;
    const session::SetUpView view = session_.setUp().view();
    layout()->setContentsMargins(look_.pixels(22), look_.air(10), look_.pixels(16), 0);
    layout()->setSpacing(look_.pixels(6));
    hint_->setText(width() < look_.pixels(600) ? QString() : QString::fromStdString(view.hint));
    undo_->setEnabled(view.canUndo);
    redo_->setEnabled(view.canRedo);
}

void SetUpToolbar::fillExamples() {
    QMenu& menu = *examples_->menu();
    menu.clear();
    const std::vector<std::string> examples = session_.setUp().view().examples;
    for (std::size_t i = 0; i < examples.size(); ++i) {
        menu.addAction(withoutKey(QString::fromStdString(examples[i])), this, [this, i] {
            if (session_.isSettingUp()) session_.setUp().startFrom(i);
        });
    }
}

SetUpFooter::SetUpFooter(Session& session, const Look& look, QWidget* parent)
    : QWidget(parent),
      session_(session),
      look_(look),
      parts_(rowIn(this)),
      sign_(new QLabel(this)),
      title_(plainLabel({}, "heading", nullptr, this)),
      text_(plainLabel({}, "muted", nullptr, this)),
      busy_(new QProgressBar(this)),
      cancel_(makeButton(tr("Cancel"), "flat", this, tr("Return to the previous run"))),
      ask_(new QPushButton(this)),
      run_(makeButton(tr("Run from here"), "primary", this)) {
    setAccessibleName(tr("Starting state"));
    // The buttons must not keep the bar from getting narrow enough to put them on their own row.
    parts_->setSizeConstraint(QLayout::SetNoConstraint);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    title_->setObjectName(u"setUpTitle"_s);
    sign_->setAlignment(Qt::AlignCenter);
    busy_->setRange(0, 0);
    busy_->setTextVisible(false);
    busy_->setAccessibleName(tr("Search progress"));
    auto* lines = columnIn(nullptr, {}, 2);
    addToBox(lines, {title_, text_});
    auto* message = rowIn(nullptr, {}, 12);
    addToBox(message, {sign_, {lines, 1}});
    auto* buttons = rowIn(nullptr, {}, 8);
    buttons->addStretch(0);
    addToBox(buttons, {cancel_, ask_, run_});
    addToBox(parts_, {{message, 1}, buttons});
    connect(cancel_, &QPushButton::clicked, this, [this] { session_.setUp().cancel(); });
    connect(run_, &QPushButton::clicked, this, [this] { session_.setUp().runFromHere(); });
    connect(ask_, &QPushButton::clicked, this, [this] {
        const session::SetUpView view = session_.setUp().view();
        if (hasFoundRun(view)) return session_.setUp().showFoundRun();
        view.isSearching || view.answer ? session_.setUp().cancelSearch() : session_.reach().ask();
    });
    connect(&session_, &Session::setUpChanged, this, &SetUpFooter::refresh);
    connect(&session_, &Session::setUpToggled, this, &QWidget::setVisible);
    connect(&session_.reach(), &ReachThread::progressed, this, &SetUpFooter::refresh);
    connect(&look_, &Look::changed, this, &SetUpFooter::refresh);
    setVisible(session_.isSettingUp());
}

void SetUpFooter::refresh() {
    if (!session_.isSettingUp()) return;
    const session::SetUpView view = session_.setUp().view();
    const bool isNarrow = width() < look_.pixels(760);
    const bool hasAsked = view.isSearching || view.answer;
    parts_->setDirection(isNarrow ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    parts_->setContentsMargins(look_.pixels(22), look_.air(13), look_.pixels(16), look_.air(12));
    parts_->setSpacing(look_.pixels(isNarrow ? 6 : 24));
    for (QLabel* label : {sign_, title_, text_})
        label->setVisible(hasAsked || !isNarrow);
    showMessage(view);
    busy_->setGeometry(0, 0, width(), look_.pixels(4));
    busy_->setVisible(view.isSearching && !look_.reducedMotion());
    ask_->setVisible(view.canAsk || hasAsked);
    ask_->setText(view.isSearching    ? tr("Stop searching")
                  : hasFoundRun(view) ? tr("Show the run")
                  : view.answer       ? tr("Dismiss")
                                      : tr("Can this happen?"));
    run_->setIcon(iconFor(Sign::play, look_, Ink::accent.on()));
    run_->setIconSize(QSize(look_.pixels(16), look_.pixels(16)));
    const QString size =
        u"QPushButton { min-height: %1px; }"_s.arg(look_.pixels(18) + look_.air(10));
    if (styleSheet() != size) setStyleSheet(size);
    cancel_->setMinimumWidth(isNarrow ? 0 : look_.pixels(80));
    for (QPushButton* button : {ask_, run_})
        button->setMinimumWidth(isNarrow ? 0 : look_.pixels(160));
    update();
}

// The three answers differ in their sign as well as in their color.
void SetUpFooter::showMessage(const session::SetUpView& view) {
    QString title = view.isSearching ? tr("Searching for a run that reaches this state…")
                                     : tr("You are editing the starting state.");
    QString text = view.isSearching ? session_.reach().progress()
                                    : tr("You can run it even if it violates an invariant.");
    Ink ink = Ink::accent;
    QString sign;
    if (view.answer) {
        const bool isNo = view.answer->verdict == session::ReachAnswer::Verdict::no;
        ink = hasFoundRun(view) ? Ink::yes : isNo ? Ink::no : Ink::candidate;
        sign = hasFoundRun(view) ? u"✓"_s : isNo ? u"✗"_s : u"?"_s;
        title = QString::fromStdString(view.answer->title);
        text = QString::fromStdString(view.answer->explanation);
    }
    if (title != title_->text()) announce(*this, title + u'\n' + text);
    title_->setText(title);
    text_->setText(text);
    background_ = view.answer ? ink.soft() : Ink::panel;
    const int radius = look_.pixels(view.answer ? 18 : 2);
    sign_->setText(sign);
    sign_->setFixedSize(2 * radius, 2 * look_.pixels(18));
    sign_->setStyleSheet(
        u"background: %1; color: %2; border-radius: %3px; font-size: %3px; font-weight: 700;"_s.arg(
            look_.color(ink).name(), look_.color(ink.on()).name(), QString::number(radius)));
}

void SetUpFooter::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.fillRect(rect(), look_.color(background_));
    painter.fillRect(0, 0, width(), 1, look_.color(Ink::line));
}

}  // namespace lockstep::window
