// SPDX-License-Identifier: GPL-3.0-or-later
// A grid of all topics, each with its picture, name and summary. The arrow keys move in the grid.
#pragma once

#include <QWidget>

#include "catalog/catalog.h"
#include "figures/catalog.h"
#include "window/look.h"

namespace lockstep::window {

// The topics in the order to show them: by group, as each group first comes.
std::vector<const TopicInterface*> topicsByGroup(const Catalog& catalog);

class TopicPicker final : public QWidget {
    Q_OBJECT

public:
    // The widest that the grid gets, at scale 1.
    static constexpr int preferredWidth = 1240;

    // `windowWidth` decides the number of columns.
    TopicPicker(const Catalog& catalog, const figures::FigureCatalog& figures, const Look& look,
                int windowWidth);

    void focusFirst();

Q_SIGNALS:
    void chosen(const lockstep::TopicInterface* topic);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    QList<QWidget*> cards_;
    int columns_;
};

}  // namespace lockstep::window
