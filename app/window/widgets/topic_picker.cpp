// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/widgets/topic_picker.h"

#include <QGridLayout>
#include <QKeyEvent>
#include <algorithm>
#include <iterator>
#include <utility>

#include "session/first_run.h"
#include "window/widgets/entry_button.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

std::vector<const TopicInterface*> topicsByGroup(const Catalog& catalog) {
    std::vector<const TopicInterface*> all;
    for (const auto& topic : catalog.topics())
        all.push_back(topic.get());
    // What goes on by itself is what a newcomer should meet first.
    std::stable_partition(all.begin(), all.end(), [](const TopicInterface* topic) {
        return session::firstRunOf(*topic).livesByItself;
    });
    std::vector<const TopicInterface*> topics;
    for (const TopicInterface* first : all) {
        if (std::find(topics.begin(), topics.end(), first) != topics.end()) continue;
        std::copy_if(
            all.begin(), all.end(), std::back_inserter(topics),
            [&](const TopicInterface* topic) { return topic->info().tab == first->info().tab; });
    }
    return topics;
}

TopicPicker::TopicPicker(const Catalog& catalog, const figures::FigureCatalog& figures,
                         const Look& look, int windowWidth) {
    constexpr int maxColumns = 5;
    constexpr int sheetMargins = 90;
    constexpr double narrowestCard = 200;
    columns_ = std::clamp((windowWidth - sheetMargins) / look.pixels(narrowestCard), 1, maxColumns);
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 8, 0);
    grid->setSpacing(8);
    for (const TopicInterface* topic : topicsByGroup(catalog)) {
        const TopicInfo& info = topic->info();
        auto* card = new EntryButton(look, QString::fromStdString(info.title),
                                     QString::fromStdString(info.summary), this);
        if (const auto* drawn = figures.find(info.id); drawn && drawn->emblem) {
            drawing::Mark emblem;
            drawn->emblem(emblem);
            card->setEmblem(std::move(emblem));
        }
        const auto index = static_cast<int>(cards_.size());
        grid->addWidget(card, index / columns_, index % columns_);
        card->installEventFilter(this);
        connect(card, &QAbstractButton::clicked, this, [this, topic] { Q_EMIT chosen(topic); });
        cards_ << card;
    }
    for (int column = 0; column < columns_; ++column)
        grid->setColumnStretch(column, 1);
}

void TopicPicker::focusFirst() {
    if (!cards_.isEmpty()) cards_.front()->setFocus();
}

bool TopicPicker::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::KeyPress) return false;
    qsizetype next = cards_.indexOf(static_cast<QWidget*>(watched));
    switch (static_cast<QKeyEvent*>(event)->key()) {
        case Qt::Key_Left: --next; break;
        case Qt::Key_Right: ++next; break;
        case Qt::Key_Up: next -= columns_; break;
        case Qt::Key_Down: next += columns_; break;
        default: return false;
    }
    if (QWidget* card = cards_.value(next)) {
        card->setFocus(Qt::TabFocusReason);
        // In a small window, the sheet scrolls.
        if (auto* area = qobject_cast<QScrollArea*>(parentWidget()->parentWidget()))
            area->ensureWidgetVisible(card, 0, 0);
    }
    return true;
}

}  // namespace lockstep::window
