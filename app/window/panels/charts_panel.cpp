// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/panels/charts_panel.h"

#include <QAction>
#include <QFileDialog>
#include <QGridLayout>
#include <algorithm>

#include "exporting/exporting.h"
#include "figures/kit/chart_panel.h"
#include "window/widgets/picture_menu.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

ChartsPanel::ChartsPanel(Session& session, const Look& look, const figures::FigureCatalog& figures,
                         QWidget* parent)
    : QWidget(parent), session_(session), look_(look), figures_(figures), list_(new QWidget(this)) {
    new QVBoxLayout(list_);
    list_->layout()->setContentsMargins(look_.pixels(8), look_.pixels(4), look_.pixels(8),
                                        look_.pixels(4));
    auto* area = new QScrollArea(this);
    area->setWidgetResizable(true);
    area->setFrameShape(QFrame::NoFrame);
    area->setWidget(list_);
    area->setAccessibleName(tr("Charts"));
    columnIn(this)->addWidget(area);
    connect(&session_, &Session::runChanged, this, &ChartsPanel::rebuild);
    connect(&session_, &Session::moved, this, &ChartsPanel::refresh);
    connect(&look_, &Look::changed, this, &ChartsPanel::refresh);
}

// A chart with its button to save it.
QWidget* ChartsPanel::buildRow(std::size_t index) {
    auto* row = new QWidget(list_);
    auto* view = new charts::ChartView(row);
    auto* button = new QToolButton(row);
    setRole(button, "tool");
    button->setText(tr("Save"));
    button->setAccessibleName(tr("Save %1").arg(QString::fromStdString(specs_[index].title)));
    button->setToolTip(tr("Save as an image (SVG, PDF, PNG) or as data (CSV)"));
    connect(button, &QToolButton::clicked, this, [this, index] { askAndSave(index); });
    connect(view, &charts::ChartView::timeChosen, this, &ChartsPanel::goTo);
    row->setContextMenuPolicy(Qt::ActionsContextMenu);
    connect(row->addAction(tr("Copy chart")), &QAction::triggered, this,
            [this, index] { copy(index); });
    connect(row->addAction(tr("Save chart as…")), &QAction::triggered, button, &QToolButton::click);
    // The button stands in the corner beside the title.
    auto* corner = new QGridLayout(row);
    corner->setContentsMargins(0, 0, 0, 0);
    corner->addWidget(view, 0, 0);
    corner->addWidget(button, 0, 0, Qt::AlignTop | Qt::AlignRight);
    views_.push_back(view);
    return row;
}

void ChartsPanel::rebuild() {
    if (!session_.hasRun()) return;
    if (builtFor_ != &session_.topic()) {
        builtFor_ = &session_.topic();
        qDeleteAll(list_->findChildren<QWidget*>(Qt::FindDirectChildrenOnly));
        views_.clear();
        const figures::TopicFigures* topic = figures_.find(builtFor_->id);
        specs_ = figures::chartsOf(*builtFor_,
                                   topic ? topic->charts : std::vector<figures::ChartSpec>());
        for (std::size_t i = 0; i < specs_.size(); ++i)
            list_->layout()->addWidget(buildRow(i));
    }
    refresh();
}

void ChartsPanel::refresh() {
    if (!isVisible() || !session_.hasRun()) return;
    for (std::size_t i = 0; i < views_.size(); ++i) {
        views_[i]->setMinimumHeight(look_.pixels(170));
        // A chart's size hint grows with the chart, which would push its axis out of view.
        views_[i]->setMaximumHeight(std::max(look_.pixels(170), height() - look_.pixels(40)));
        views_[i]->show(figures::chartOf(session_.timeline(), specs_[i], views_[i]->columns()),
                        look_.theme(), look_.textSize());
    }
}

void ChartsPanel::goTo(double milliseconds) {
    const Timeline& timeline = session_.timeline();
    const auto wanted = Time(static_cast<std::int64_t>(milliseconds * 1000));
    Step low = 0;
    Step high = timeline.stepCount();
    while (low < high) {
        const Step middle = low + (high - low + 1) / 2;
        timeline.timeAt(middle) <= wanted ? low = middle : high = middle - 1;
    }
    session_.run().goTo(low);
}

QString ChartsPanel::save(std::size_t index, const QString& path) const {
    if (path.endsWith(u".csv"_s, Qt::CaseInsensitive)) {
        const std::string text = figures::csvOf(session_.timeline(), specs_[index]);
        return exporting::writeFile(path, QByteArray::fromStdString(text)).error;
    }
    const auto format = exporting::formatOf(path);
    if (!format || !exporting::isPicture(*format))
        return tr("Could not save %1. Use the file extension .svg, .pdf, .png or .csv.").arg(path);
    constexpr drawing::Size fileSize{960, 400};
    const auto chart = figures::chartOf(session_.timeline(), specs_[index],
                                        static_cast<std::size_t>(fileSize.width));
    return exporting::exportFigure(figures::chartFigure(chart, fileSize), {path, *format}).error;
}

void ChartsPanel::copy(std::size_t index) const {
    constexpr drawing::Size size{640, 320};
    const auto chart =
        figures::chartOf(session_.timeline(), specs_[index], static_cast<std::size_t>(size.width));
    copyPicture({figures::chartFigure(chart, size)});
}

void ChartsPanel::askAndSave(std::size_t index) {
    const QString path = QFileDialog::getSaveFileName(
        this, tr("Save chart"), QString::fromStdString(specs_[index].id) + u".svg"_s,
        tr("Images and data (*.svg *.pdf *.png *.csv)"));
    if (path.isEmpty()) return;
    const QString why = save(index, path);
    session_.tell(why.isEmpty() ? tr("Saved as %1.").arg(path) : why);
}

void ChartsPanel::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    rebuild();
}

void ChartsPanel::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    refresh();
}

}  // namespace lockstep::window
