// SPDX-License-Identifier: GPL-3.0-or-later
// Saves anything as an image, slides, a video or a web page. It starts with the last choices.
#pragma once

#include <QComboBox>
#include <QDialog>
#include <QElapsedTimer>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QProgressBar>
#include <QPushButton>
#include <QTimer>
#include <functional>
#include <utility>

#include "io/input_guard.h"
#include "window/export/export_subject.h"
#include "window/export/picture_data.h"
#include "window/look.h"

namespace lockstep::window {

class FormFields;

using ExportSource = publish::ExportSource;
using Extent = publish::Extent;

class ExportDialog final : public QDialog {
    Q_OBJECT

public:
    // `choices` are as choices() had them.
    ExportDialog(const Look& look, std::unique_ptr<ExportSubject> subject, const QString& folder,
                 std::vector<std::string> choices, QWidget* parent);

    QStringList choices() const;
    Extent extent() const { return chosen_.extent; }
    // Runs before anything is written. The export happens only if it calls `proceed`.
    using Confirmation = std::function<void(const std::function<void()>& proceed)>;
    void setConfirmation(Confirmation confirm) { confirm_ = std::move(confirm); }
    // The files that the export must not replace.
    io::InputGuard& inputs() { return inputs_; }
    // Shows a link that closes the dialog and triggers this command.
    void offer(const QString& text, QAction* command);

    QComboBox* extents() { return findChild<QComboBox*>(QStringLiteral("extent")); }
    QComboBox* formats() { return findChild<QComboBox*>(QStringLiteral("format")); }
    QListWidget* slideList() { return slides_; }
    QLineEdit* path() { return path_; }
    QPushButton* saveButton() { return save_; }
    QString fault() const { return fault_->text(); }

    // While it saves, that ends instead of the dialog.
    void reject() override;

Q_SIGNALS:
    void saved(const QString& path, const QString& warning);

private:
    void build();
    exporting::ExportOptions file() const;
    void setField(std::size_t index, const std::string& value);
    void showChoices();
    void listSlides();
    void updateFileName(bool wasHandout = false);
    void pathTyped(const QString& path);
    void showPreview();
    void browse();
    void save();
    void writeFiles();
    bool noteProgress(double done);
    void complain(const QString& line);

    std::unique_ptr<ExportSubject> subject_;
    std::vector<std::string> earlierChoices_;
    io::InputGuard inputs_;
    publish::ExportChoices chosen_;
    FormFields* fields_;
    QLineEdit* path_;
    QLabel* fault_;
    QLabel* size_;
    PicturePreview* preview_;
    QListWidget* slides_;
    QProgressBar* progress_;
    QPushButton* save_;
    QHBoxLayout* links_ = nullptr;
    Confirmation confirm_;
    QTimer previewTimer_;
    QElapsedTimer saving_;
    bool isCancelled_ = false;
    QStringList replaces_;  // the file that the next press may replace
};

std::vector<std::string> lastExportChoices();
// Opens the dialog with the choices of the last export, and remembers the new ones.
ExportDialog* openExportDialog(std::unique_ptr<ExportSubject> subject, const Look& look,
                               QWidget* parent);
// Adds "Copy NAME" and "Export NAME…". `draw` is called when one of them is chosen.
void addPictureActions(QMenu& menu, const QString& name, const std::function<Picture()>& draw,
                       const Look& look, QWidget* parent);

}  // namespace lockstep::window
