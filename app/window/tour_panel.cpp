// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/tour_panel.h"

#include "drawing/bounds.h"
#include "window/lesson/flow_layout.h"
#include "window/stage_view.h"
#include "window/widgets/announce.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

TourPanel::TourPanel(const Catalog& catalog, const figures::FigureCatalog& figures,
                     const Look& look, QWidget* parent)
    : QFrame(parent),
      look_(look),
      session_(catalog),
      headline_(makeLabel({}, "title", this)),
      detail_(makeLabel({}, "body", this)),
      diagram_(new StageView(session_, look, figures, nullptr, this)),
      proceed_(makeButton({}, "quiet", this)),
      lesson_(makeButton(tr("Take the lesson"), "primary", this)),
      sandbox_(makeButton(tr("Open the sandbox"), nullptr, this)),
      pause_(makeButton(tr("Play animation"), "link", this)) {
    setRole(this, "outline");
    detail_->setAlignment(Qt::AlignTop);
    auto* buttons = new QWidget(this);
    buttons->setLayout(new LessonFlowLayout(nullptr, 8));
    for (QPushButton* button : {proceed_, lesson_, sandbox_, pause_})
        buttons->layout()->addWidget(button);
    addToBox(columnIn(this, {20, 16, 20, 14}, 4), {headline_, detail_, {diagram_, 1}, buttons});
    // Its size hint follows its last size, which would keep the page from shrinking.
    diagram_->stage()->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    diagram_->stage()->setFocusPolicy(Qt::TabFocus);
    diagram_->stage()->setInputHandler(this);
    diagram_->setClickTaker([this](const QString& mark) {
        tour_.click(mark.toStdString());
        return true;
    });
    tour_.changed.subscribe([this] { showCaption(); });
    connect(proceed_, &QPushButton::clicked, this, [this] { tour_.proceed(); });
    connect(lesson_, &QPushButton::clicked, this, [this] {
        Q_EMIT lessonRequested(QString::fromStdString(lesson::startContent().lesson));
    });
    connect(sandbox_, &QPushButton::clicked, this,
            [this] { Q_EMIT sandboxRequested(&session_.timeline().topic()); });
    connect(pause_, &QPushButton::clicked, this, [this] {
        plays_ = !session_.playback().isPlaying();
        tour_.setPlaying(*plays_);
    });
    connect(&session_, &Session::playbackChanged, this, [this] {
        pause_->setText(session_.playback().isPlaying() ? tr("Pause animation")
                                                        : tr("Play animation"));
    });
    connect(&look_, &Look::changed, this, &TourPanel::applyLook);
    if (!tour_.start()) hide();
    applyLook();
}

// The diagram refers to the members, so it must go first.
TourPanel::~TourPanel() { delete diagram_; }

void TourPanel::applyLook() {
    // Two lines are reserved, so that the servers stay in place when the caption changes.
    detail_->setMinimumHeight(look_.pixels(36));
    diagram_->setMinimumHeight(look_.pixels(300));
    if (isVisible()) tour_.setPlaying(plays_.value_or(!look_.reducedMotion()));
}

void TourPanel::showCaption() {
    const session::TourView& view = tour_.view();
    const QString headline = QString::fromStdString(view.headline);
    const QString detail = QString::fromStdString(view.detail);
    const QString spoken = headline + u' ' + detail;
    if (isVisible() && spoken != proceed_->accessibleDescription()) announce(*this, spoken);
    headline_->setText(headline);
    detail_->setText(detail);
    proceed_->setText(QString::fromStdString(view.button));
    proceed_->setAccessibleDescription(spoken);
    lesson_->setVisible(view.isDone);
    sandbox_->setVisible(view.isDone);
}

void TourPanel::showEvent(QShowEvent*) { applyLook(); }

void TourPanel::hideEvent(QHideEvent*) { session_.playback().pause(); }

std::optional<stage::InputHandler::Marks> TourPanel::focusableMarks() const {
    Marks servers;
    if (const drawing::Figure* figure = diagram_->stage()->figure()) {
        for (const drawing::Mark& mark : figure->marks)
            if (mark.role == drawing::Role::node) servers.push_back(&mark);
    }
    return servers;
}

std::optional<stage::Target> TourPanel::targetAt(drawing::Point at, double slop) const {
    for (const drawing::Mark* server : focusableMarks().value_or(Marks())) {
        if (contains(grown(boundsOf(*server), slop), at))
            return stage::Target{QString::fromStdString(server->id.key()), Qt::PointingHandCursor};
    }
    return stage::Target();
}

}  // namespace lockstep::window
