// SPDX-License-Identifier: GPL-3.0-or-later
// A chart on screen, without its title. A click asks to go to that time.
#pragma once

#include <QWidget>
#include <memory>

#include "charts/earlier_lines.h"
#include "figures/chart.h"
#include "theme/theme.h"

namespace lockstep::charts {

class ChartLegend;
class ChartPlot;

class ChartView final : public QWidget {
    Q_OBJECT

public:
    explicit ChartView(QWidget* parent = nullptr);
    ~ChartView() override;

    void show(figures::Chart chart, const theme::Theme& theme, double scale,
              EarlierLines earlier = {});
    using QWidget::show;
    const figures::Chart& chart() const { return chart_; }
    const EarlierLines& earlier() const { return earlier_; }
    // How many points side by side can be told apart.
    std::size_t columns() const;

Q_SIGNALS:
    void timeChosen(double milliseconds);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    figures::Chart chart_;
    EarlierLines earlier_;
    ChartPlot* view_;
    ChartLegend* legend_;
};

}  // namespace lockstep::charts
