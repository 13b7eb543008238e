// SPDX-License-Identifier: GPL-3.0-or-later
// Lets the author choose pages of a PDF, and turns them into full-image slides.
#pragma once

#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <vector>

#include "authoring/document.h"
#include "window/author/pdf_reader.h"
#include "window/look.h"

namespace lockstep::window::author {

class PdfDialog final : public QDialog {
    Q_OBJECT

public:
    // The images are stored in `imageFolder`.
    PdfDialog(const QString& path, QString imageFolder, const Look& look, QWidget* parent);

    // Complete once the dialog has been accepted.
    const std::vector<authoring::NewSlide>& slides() const { return slides_; }
    void done(int result) override;

Q_SIGNALS:
    // The file cannot be used, and the dialog closes.
    void refused(const QString& message);

private:
    void setUpList();
    void showPages(PdfText text);
    void drawNextThumbnail();
    void setThumbnail(int page, const QImage& image);
    std::vector<int> selectedPages() const;
    void selectTyped();
    void showSelection();
    void setConverting(bool isConverting);
    void convertNext();
    void showError(const QString& message);

    const Look& look_;
    PdfReader reader_;
    QString name_;
    QString imageFolder_;
    PdfText text_;
    QListWidget* list_;
    QLineEdit* range_;
    QPushButton* all_;
    QLabel* status_;
    QPushButton* insert_;
    bool isTyping_ = false;
    std::vector<authoring::NewSlide> slides_;
};

}  // namespace lockstep::window::author
