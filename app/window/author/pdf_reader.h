// SPDX-License-Identifier: GPL-3.0-or-later
// Reads a PDF with Poppler's command-line tools. In a separate process, a slow or damaged file
// cannot freeze or crash the editor, and Lockstep starts without loading a PDF library.
#pragma once

#include <QImage>
#include <QObject>
#include <QProcess>
#include <QStringList>
#include <QTimer>
#include <functional>

#include "window/author/pdf_text.h"

namespace lockstep::window::author {

inline constexpr int maxPdfPages = 1000;

// Does one job at a time. Starting another cancels the first, whose result is then never reported.
class PdfReader final : public QObject {
    Q_OBJECT

public:
    explicit PdfReader(const QString& path);
    ~PdfReader() override { cancel(); }

    // Reads only the text within each page's crop box.
    void readText(const std::function<void(PdfText)>& then);
    // Pages count from 0, and `pixels` is the length of the longer side.
    void render(int page, int pixels, const std::function<void(const QImage&)>& then);
    bool isBusy() const { return process_ != nullptr; }
    void cancel();

Q_SIGNALS:
    void failed(const QString& message);

private:
    void run(const QString& tool, const QStringList& arguments,
             const std::function<void(const QByteArray&)>& then);
    void fail(const QString& reason);

    QString path_;
    QProcess* process_ = nullptr;
    QTimer deadline_;
};

}  // namespace lockstep::window::author
