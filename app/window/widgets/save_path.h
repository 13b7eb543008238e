// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFileDialog>
#include <QFileInfo>

namespace lockstep::window {

// Returns an empty path if the user cancels. A name without an extension gets that of `suggested`
// inside the dialog, so that the dialog asks before it replaces a file of that name.
inline QString askSavePath(QWidget* parent, const QString& title, const QString& suggested,
                           const QString& filter) {
    const QFileInfo file(suggested);
    QFileDialog dialog(parent, title, file.path(), filter);
    dialog.setAcceptMode(QFileDialog::AcceptSave);
    dialog.setDefaultSuffix(file.suffix());
    dialog.selectFile(file.fileName());
    return dialog.exec() == QDialog::Accepted ? dialog.selectedFiles().value(0) : QString();
}

}  // namespace lockstep::window
