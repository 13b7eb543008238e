// SPDX-License-Identifier: GPL-3.0-or-later
// The page behind each of the start page's five choices: a way back, a title and tools, above
// scrolling views. Escape goes back.
#pragma once

#include <QBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QStackedWidget>
#include <QStringList>
#include <QWidget>

#include "window/look.h"

namespace lockstep::window {

class SectionPage : public QWidget {
    Q_OBJECT

public:
    SectionPage(const QString& title, const Look& look, QWidget* parent = nullptr);

    // Adds a button or a search field beside the title.
    void addTool(QWidget* tool);
    // For a page with one view: replaces it with a sentence above a grid of cards.
    void setContent(const QString& introduction, QWidget* cards);

    // For the header's breadcrumb.
    const QStringList& trail() const { return trail_; }
    QPushButton* backButton() { return back_; }
    QWidget* toolBar() { return bar_; }
    QWidget* body() { return views_; }

Q_SIGNALS:
    void left();
    void trailChanged();

protected:
    // A view needs a layout, whose margins the page sets.
    void addView(QWidget* view);
    // `path` leads from the page's first view to this one.
    void showView(QWidget* view, const QStringList& path);
    QScrollArea* currentArea() const;
    virtual void goBack() { Q_EMIT left(); }

    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

    const Look& look_;

private:
    void layOut();

    QStringList trail_;
    QWidget* bar_;
    QPushButton* back_;
    QLabel* title_;
    QBoxLayout* tools_;
    QStackedWidget* views_;
};

}  // namespace lockstep::window
