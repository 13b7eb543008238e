// SPDX-License-Identifier: GPL-3.0-or-later
#include "charts/chart_view.h"

#include <QMouseEvent>
#include <QPainter>
#include <QVBoxLayout>
#include <QtCharts/QChartView>
#include <algorithm>
#include <tuple>

#include "charts/chart_painter.h"

namespace lockstep::charts {

namespace {

constexpr int leastPlot = 110;

// In the legend, where a line's sign stands before its name.
constexpr int signWidth = 22;
constexpr int gap = 6;
constexpr int between = 14;

bool isOverTime(const figures::Chart& chart) { return !chart.bars && chart.across.empty(); }

bool isSameLine(const figures::ChartLine& one, const figures::ChartLine& other) {
    return one.ink == other.ink && one.number == other.number && one.points == other.points;
}

// Whether two charts differ at most in their current time.
bool haveSameCurves(const figures::Chart& a, const figures::Chart& b) {
    const auto isSameBand = [](const figures::ChartBand& one, const figures::ChartBand& other) {
        return one.from == other.from && one.until == other.until && one.name == other.name;
    };
    return isOverTime(a) && isOverTime(b) &&
           std::tie(a.id, a.until, a.least, a.most) == std::tie(b.id, b.until, b.least, b.most) &&
           std::equal(a.lines.begin(), a.lines.end(), b.lines.begin(), b.lines.end(), isSameLine) &&
           std::equal(a.bands.begin(), a.bands.end(), b.bands.begin(), b.bands.end(), isSameBand);
}

}  // namespace

// The legend of a chart on screen: as many rows as its names need.
class ChartLegend final : public QWidget {
public:
    using QWidget::QWidget;

    void show(std::vector<LegendItem> items, const QFont& font, const QColor& words);
    // How high it is where it is so wide; 0 without names.
    int heightFor(int width) const;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    // Where each name begins.
    std::vector<QPoint> placesIn(int width) const;
    int itemWidth(const LegendItem& item) const;

    std::vector<LegendItem> items_;
    QColor words_;
};

void ChartLegend::show(std::vector<LegendItem> items, const QFont& font, const QColor& words) {
    items_ = std::move(items);
    words_ = words;
    setFont(font);
    update();
}

int ChartLegend::itemWidth(const LegendItem& item) const {
    return signWidth + gap + fontMetrics().horizontalAdvance(item.name);
}

std::vector<QPoint> ChartLegend::placesIn(int width) const {
    std::vector<QPoint> places;
    const int step = fontMetrics().height() + 3;
    QPoint at(0, 0);
    for (const LegendItem& item : items_) {
        if (at.x() > 0 && at.x() + itemWidth(item) > width) at = {0, at.y() + step};
        places.push_back(at);
        at.rx() += itemWidth(item) + between;
    }
    return places;
}

int ChartLegend::heightFor(int width) const {
    if (items_.empty()) return 0;
    return placesIn(width).back().y() + fontMetrics().height() + 4;
}

void ChartLegend::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    const std::vector<QPoint> places = placesIn(width());
    for (std::size_t i = 0; i < items_.size(); ++i) {
        const LegendItem& item = items_[i];
        const int middle = places[i].y() + fontMetrics().height() / 2;
        const int left = places[i].x();
        painter.setPen(item.pen);
        painter.setBrush(item.brush);
        if (item.box) {
            painter.drawRect(QRectF(left + 5.5, middle - 5.5, 11, 11));
        } else {
            painter.drawLine(left, middle, left + signWidth, middle);
        }
        painter.setPen(words_);
        painter.drawText(left + signWidth + gap, places[i].y() + fontMetrics().ascent(), item.name);
    }
}

// Draws the current time over the chart, so that stepping does not rebuild a long run's curves.
class ChartPlot final : public QChartView {
public:
    explicit ChartPlot(QWidget* parent) : QChartView(parent) {}

    void display(const figures::Chart& value, const theme::Theme& theme, double scale, QSizeF room,
                 const EarlierLines& earlier, bool hasSameCurves) {
        const QPen pen(theme.color(drawing::Ink::muted), scale);
        const QColor ground = theme.color(drawing::Ink::ground);
        if (!hasSameCurves || pen != pen_ || ground != ground_ || room != room_) {
            const std::unique_ptr<QChart> previous(chart());
            setChart(makeChart(value, theme, scale, room, earlier).release());
            std::tie(pen_, ground_, room_) = std::tie(pen, ground, room);
        }
        QRectF changed = future();
        showsTime_ = isOverTime(value);
        elapsed_ = value.until > 0 ? value.present / value.until : 0;
        hasFuture_ = value.present < value.until;
        changed.setRight(future().left());
        scene()->update(changed.normalized().adjusted(-scale, -scale, scale, scale));
    }

protected:
    void drawForeground(QPainter* painter, const QRectF&) override {
        if (!showsTime_) return;
        // The curves would give away how a scenario ends.
        if (hasFuture_) painter->fillRect(future(), ground_);
        painter->setPen(pen_);
        painter->drawLine(future().topLeft(), future().bottomLeft());
    }

private:
    QRectF future() const {
        const QRectF plot = chart()->plotArea();
        return plot.adjusted(plot.width() * elapsed_, 0, 0, 0);
    }

    QPen pen_;
    QColor ground_;
    QSizeF room_;
    bool showsTime_ = false;
    bool hasFuture_ = false;
    double elapsed_ = 0;  // from 0 to 1
};

ChartView::ChartView(QWidget* parent)
    : QWidget(parent), view_(new ChartPlot(this)), legend_(new ChartLegend(this)) {
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 4, 0, 6);
    layout->setSpacing(2);
    layout->addWidget(view_, 1);
    layout->addWidget(legend_);
    view_->setFrameShape(QFrame::NoFrame);
    view_->setRenderHint(QPainter::Antialiasing);
    view_->setFocusPolicy(Qt::NoFocus);
    view_->viewport()->installEventFilter(this);
    setMinimumHeight(150);
}

ChartView::~ChartView() = default;

std::size_t ChartView::columns() const {
    return static_cast<std::size_t>(std::max(80, width() - 60));
}

void ChartView::show(figures::Chart chart, const theme::Theme& theme, double scale,
                     EarlierLines earlier) {
    const bool hasSameCurves = haveSameCurves(chart_, chart) &&
                               earlier_.currentEnd == earlier.currentEnd &&
                               std::ranges::equal(earlier_.lines, earlier.lines, isSameLine);
    earlier_ = std::move(earlier);
    chart_ = std::move(chart);
    const QSizeF room(width(), std::max(view_->height(), static_cast<int>(leastPlot * scale)));
    view_->display(chart_, theme, scale, room, earlier_, hasSameCurves);
    const QColor words = theme.color(drawing::Ink::text);
    std::vector<LegendItem> legend = legendOf(chart_, theme, scale);
    if (!earlier_.lines.empty())
        legend.push_back({tr("Before the change"), faded(QPen(words, 2 * scale))});
    legend_->show(std::move(legend), chartFont(11, scale), words);
    legend_->setFixedHeight(legend_->heightFor(width()));
    setMinimumHeight(legend_->height() + static_cast<int>(leastPlot * scale));
    setAccessibleName(descriptionOf(chart_));
    setToolTip(descriptionOf(chart_));
}

bool ChartView::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize) legend_->setFixedHeight(legend_->heightFor(width()));
    if (event->type() == QEvent::MouseButtonPress && isOverTime(chart_)) {
        const auto* mouse = static_cast<QMouseEvent*>(event);
        const QRectF plot = view_->chart()->plotArea();
        const double share = (mouse->position().x() - plot.left()) / std::max(1.0, plot.width());
        if (share >= 0 && share <= 1) Q_EMIT timeChosen(share * chart_.until);
        return true;
    }
    return QWidget::eventFilter(watched, event);
}

}  // namespace lockstep::charts
