// SPDX-License-Identifier: GPL-3.0-or-later
// Saves what is open: this moment or all of them, as slides, a film, a page or a picture. It begins
// with what was chosen last.
#pragma once

#include <QComboBox>
#include <QDialog>
#include <QElapsedTimer>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QProgressBar>
#include <QPushButton>
#include <QTimer>
#include <functional>
#include <utility>

#include "io/input_guard.h"
#include "publish/export_choices.h"
#include "publish/save.h"
#include "window/dialogs/picture_data.h"
#include "window/look.h"
#include "window/stage_view.h"

namespace lockstep::window {

class Banner;
class FormFields;
class Settings;

using ExportSource = publish::ExportSource;
using Extent = publish::Extent;

class ExportDialog final : public QDialog {
    Q_OBJECT

public:
    // `path` is offered; its ending says the format. `choices` are as choices() had them.
    ExportDialog(const Look& look, const figures::FigureCatalog& figures, ExportSource source,
                 const QString& path, const QStringList& choices, QWidget* parent);

    QStringList choices() const;
    Extent extent() const { return chosen_.extent; }
    // Runs before anything is written. The export happens only if it calls `proceed`.
    using Confirmation = std::function<void(const std::function<void()>& proceed)>;
    void setConfirmation(Confirmation confirm) { confirm_ = std::move(confirm); }
    // The files that the export must not replace.
    io::InputGuard& inputs() { return inputs_; }
    // Shows a link that closes the dialog and triggers this command.
    void offerBuilder(QAction* command);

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
    publish::Order order() const;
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

    const figures::FigureCatalog& figures_;
    ExportSource source_;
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
    QPushButton* builder_ = nullptr;
    Confirmation confirm_;
    QTimer previewTimer_;
    QElapsedTimer saving_;
    bool isCancelled_ = false;
    QStringList replaces_;  // the file that the next press may replace
};

// Opens the dialog with the choices of the last export, and remembers the new ones.
ExportDialog* openExportDialog(ExportSource source, const figures::FigureCatalog& figures,
                               const Look& look, Settings& settings, QWidget* parent);
void copyPicture(const StageView& stage, Banner& banner);

}  // namespace lockstep::window
