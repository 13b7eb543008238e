// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/panels/flaws_panel.h"

#include <QEvent>
#include <QTimer>
#include <algorithm>

#include "session/mend.h"
#include "window/panels/explore_page.h"
#include "window/widgets/roles.h"
#include "window/widgets/toggle_switch.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

FlawsPanel::FlawsPanel(Session& session, const Look& look, QWidget* parent)
    : SessionPanel(session, look, parent),
      find_(new QPushButton(tr("Find the failure"), this)),
      list_(new QWidget(this)),
      area_(makeScrollArea(list_, this)) {
    auto* title = new QLabel(tr("Break a rule"), this);
    setRole(title, "heading");
    auto* head = rowIn(nullptr, {20, 8, 16, 6}, -1);
    head->addWidget(title, 1);
    head->addWidget(find_);
    connect(find_, &QPushButton::clicked, this,
            [this] { Q_EMIT searchAsked(session_.timeline().world().flaws().bits() != 0); });
    columnIn(list_, {20, 0, 16, 12}, 6);
    area_->viewport()->installEventFilter(this);
    list_->installEventFilter(this);
    auto* layout = columnIn(this);
    layout->addLayout(head);
    layout->addWidget(area_, 1);
    keepFocusInSight(area_, 50);
}

void FlawsPanel::rebuild() {
    builtFor_ = &session_.topic();
    qDeleteAll(toggles_);
    toggles_.clear();
    broken_ = nullptr;
    while (QLayoutItem* rest = list_->layout()->takeAt(0))
        delete rest;
    // What is made late would else be the last of the whole window, behind the lesson's "Next".
    QWidget* before = find_;
    for (const FlawSpec& flaw : session_.topic().flaws) {
        auto* toggle = new ToggleSwitch(look_, QString::fromUtf8(flaw.title), true, list_);
        toggle->setToolTip(QString::fromUtf8(flaw.summary));
        toggle->setAccessibleDescription(QString::fromUtf8(flaw.summary));
        const auto index = static_cast<std::uint32_t>(toggles_.size());
        connect(toggle, &ToggleSwitch::clicked, this, [this, toggle, index](bool on) {
            const QString why = session_.act(Action{Verb::setFlaw, {}, {}, index, on});
            if (why.isEmpty()) return;
            toggle->setChecked(!on);
            session_.tell(why);
        });
        list_->layout()->addWidget(toggle);
        toggles_.push_back(toggle);
        setTabOrder(before, toggle);
        before = toggle;
    }
    static_cast<QVBoxLayout*>(list_->layout())->addStretch(1);
    const QString refusal = ExplorePage::refusal(session_);
    find_->setEnabled(refusal.isEmpty());
    find_->setToolTip(refusal.isEmpty()
                          ? tr("The shortest run that breaks a promise, found by trying them all")
                          : refusal);
}

void FlawsPanel::refresh() {
    if (builtFor_ != &session_.topic()) rebuild();
    const FlawSet flaws = session_.timeline().world().flaws();
    for (std::size_t i = 0; i < toggles_.size(); ++i) {
        ToggleSwitch* toggle = toggles_[i];
        const bool on = flaws.has(static_cast<int>(i));
        if (on && !toggle->isChecked()) {
            broken_ = toggle;
            showBroken();
        }
        toggle->setChecked(on);
    }
}

// What a script, a search or a lesson has broken is not left below the fold, nor when the panel
// gets its size only after that.
void FlawsPanel::showBroken() {
    if (!broken_) return;
    QTimer::singleShot(0, broken_, [this] {
        if (broken_) area_->ensureWidgetVisible(broken_);
    });
}

bool FlawsPanel::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize) showBroken();
    // From here on the list stands where it was scrolled to.
    if (event->type() == QEvent::Wheel) broken_ = nullptr;
    return QWidget::eventFilter(watched, event);
}

FailureBar::FailureBar(Session& session, const Look& look, QWidget* parent)
    : QFrame(parent),
      session_(session),
      look_(look),
      text_(new QLabel(this)),
      go_(new QPushButton(tr("Go there"), this)),
      watch_(new QPushButton(tr("From the start"), this)),
      mend_(new QPushButton(tr("Repair the rule"), this)) {
    setState(this, "failure");
    setAccessibleName(tr("A broken promise"));
    text_->setWordWrap(true);
    text_->setTextFormat(Qt::RichText);
    go_->setToolTip(tr("To the step at which it breaks"));
    watch_->setToolTip(tr("To the start, to step there"));
    mend_->setToolTip(tr("The same run with every rule in force"));
    setRole(mend_, "primary");
    auto* buttons = new QHBoxLayout;
    for (QPushButton* button : {go_, watch_}) {
        setRole(button, "link");
        buttons->addWidget(button);
    }
    buttons->addWidget(mend_);
    auto* row = new QHBoxLayout(this);
    row->addWidget(text_, 1);
    row->addLayout(buttons);
    connect(go_, &QPushButton::clicked, this, [this] { session_.run().goTo(step_); });
    connect(watch_, &QPushButton::clicked, this, [this] { session_.run().goToStart(); });
    // The run that is mended away must not be gone while its button is still at work.
    connect(
        mend_, &QPushButton::clicked, this, [this] { session_.run().mendRules(); },
        Qt::QueuedConnection);
    connect(&session_, &Session::moved, this, &FailureBar::refresh);
    connect(&session_, &Session::lessonChanged, this, &FailureBar::refresh);
    connect(&look_, &Look::changed, this, &FailureBar::applyLook);
    applyLook();
    refresh();
}

void FailureBar::applyLook() {
    layout()->setContentsMargins(look_.pixels(24), look_.pixels(8), look_.pixels(16),
                                 look_.pixels(8));
}

void FailureBar::refresh() {
    const bool isLesson = session_.lesson().isOnPage();
    if (!session_.hasRun() || isLesson) return hide();
    const std::vector<Break> breaks = session_.timeline().breaks();
    const auto first =
        std::min_element(breaks.begin(), breaks.end(),
                         [](const Break& a, const Break& b) { return a.step < b.step; });
    if (first == breaks.end()) return hide();
    // Looked up once a failure: a long run has many steps.
    const Place place{&session_.timeline(), session_.timeline().branch(), first->step};
    if (place != place_) mend_->setVisible(session::hasFlaws(session_.timeline(), first->step));
    place_ = place;
    step_ = first->step;
    const InvariantSpec& promise =
        session_.topic().invariants[static_cast<std::size_t>(first->invariant)];
    const bool isHere = session_.timeline().step() == step_;
    const QString where =
        isHere ? tr("is broken by this step.") : tr("is broken at step %1.").arg(step_);
    text_->setText(
        u"<b>%1</b> %2 %3"_s.arg(QString::fromUtf8(promise.title).toHtmlEscaped(), where,
                                 QString::fromStdString(first->explanation).toHtmlEscaped()));
    text_->setToolTip(QString::fromUtf8(promise.claim));
    go_->setVisible(!isHere);
    watch_->setVisible(isHere);
    show();
}

}  // namespace lockstep::window
