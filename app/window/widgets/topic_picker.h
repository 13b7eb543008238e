// SPDX-License-Identifier: GPL-3.0-or-later
// A grid of all topics by group, each with its picture, name and summary.
#pragma once

#include <QWidget>

#include "catalog/catalog.h"
#include "figures/catalog.h"
#include "window/look.h"

namespace lockstep::window {

class TopicPicker final : public QWidget {
    Q_OBJECT

public:
    // The widest that the grid gets, at scale 1.
    static constexpr int preferredWidth = 1320;

    TopicPicker(const Catalog& catalog, const figures::FigureCatalog& figures, const Look& look);

    void focusFirst();

Q_SIGNALS:
    void chosen(const lockstep::TopicInterface* topic);
};

class Sheets;

// Opens the picker as a sheet, unless there is only one topic.
void pickTopic(const QString& title, Sheets& sheets, const Catalog& catalog,
               const figures::FigureCatalog& figures, const Look& look,
               const std::function<void(const TopicInterface&)>& then);

}  // namespace lockstep::window
