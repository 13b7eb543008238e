// SPDX-License-Identifier: GPL-3.0-or-later
// Adds title, text, image and PDF slides, from the menu, the clipboard or a drop.
#pragma once

#include <QMenu>
#include <QMimeData>
#include <QObject>
#include <QTextEdit>
#include <vector>

#include "authoring/document.h"

namespace lockstep::window::author {

class Editor;
class Files;

class Inserter final : public QObject {
    Q_OBJECT

public:
    Inserter(Editor& editor, Files& files, QObject* parent);

    void fill(QMenu& menu);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void addTitleSlide();
    void addAfterSelection(const std::vector<authoring::NewSlide>& slides);
    void chooseFiles(const QString& title, const QString& filter);
    // With a field, images go into its text. Otherwise, each becomes a slide.
    void insert(const QMimeData* data, QTextEdit* field);
    void insertFiles(const QStringList& paths, QTextEdit* field);
    void insertImages(const std::vector<authoring::Image>& images, QTextEdit* field);
    void openPdf(const QString& path);

    Editor& editor_;
    Files& files_;
};

}  // namespace lockstep::window::author
