// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gtest/gtest.h>

#include <QApplication>

#include "window/export/export_dialog.h"

namespace lockstep::testing {

// Types a file name into the open Export dialog, and saves.
inline void exportTo(const QString& path) {
    auto* dialog = qobject_cast<window::ExportDialog*>(QApplication::activeModalWidget());
    ASSERT_NE(dialog, nullptr);
    dialog->path()->setText(path);
    dialog->saveButton()->click();
    EXPECT_EQ(dialog->fault().toStdString(), "");
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
}

}  // namespace lockstep::testing
