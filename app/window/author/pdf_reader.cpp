// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/author/pdf_reader.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QStandardPaths>
#include <utility>

#include "window/call_later.h"

namespace lockstep::window::author {

using namespace Qt::StringLiterals;

// An absolute path cannot be mistaken for an option or a URL.
PdfReader::PdfReader(const QString& path) : path_(QFileInfo(path).absoluteFilePath()) {
    constexpr int maxMilliseconds = 60'000;
    setUpDelay(deadline_, maxMilliseconds, this,
               [this] { fail(tr("reading it took more than a minute. Export a smaller PDF")); });
}

void PdfReader::cancel() {
    deadline_.stop();
    QProcess* process = std::exchange(process_, nullptr);
    if (!process) return;
    process->disconnect(this);
    if (process->state() != QProcess::NotRunning) {
        process->kill();
        process->waitForFinished();
    }
    process->deleteLater();
}

void PdfReader::fail(const QString& reason) {
    cancel();
    Q_EMIT failed(tr("Cannot insert %1: %2.").arg(QFileInfo(path_).fileName(), reason));
}

void PdfReader::run(const QString& tool, const QStringList& arguments,
                    const std::function<void(const QByteArray&)>& then) {
    cancel();
    const QFileInfo file(path_);
    if (!file.isFile() || !file.isReadable()) return fail(tr("it is not a readable file"));
    // The portable archive has its own copy.
    const QString bundled = QStandardPaths::findExecutable(
        tool, {QCoreApplication::applicationDirPath() + u"/../lib"_s});
    process_ = new QProcess(this);
    connect(
        process_, &QProcess::finished, this, [this, then](int code, QProcess::ExitStatus status) {
            if (code == 0 && status == QProcess::NormalExit) {
                const QByteArray output = process_->readAllStandardOutput();
                cancel();
                return then(output);
            }
            constexpr int notPermitted = 3;
            const bool isLocked = code == notPermitted ||
                                  process_->readAllStandardError().contains("Incorrect password");
            fail(isLocked ? tr("it is protected by a password. Save a copy without one")
                          : tr("it is damaged or is not a PDF. Export it again"));
        });
    deadline_.start();
    process_->start(bundled.isEmpty() ? tool : bundled, arguments, QIODevice::ReadOnly);
    if (!process_->waitForStarted())
        fail(tr("the program %1 is missing. Install Poppler's tools (poppler-utils)").arg(tool));
}

void PdfReader::readText(const std::function<void(PdfText)>& then) {
    // Poppler 22.12 honors -cropbox only with -bbox-layout. Diagonal text is a watermark.
    run(u"pdftotext"_s,
        {u"-enc"_s, u"UTF-8"_s, u"-bbox-layout"_s, u"-cropbox"_s, u"-nodiag"_s, u"-l"_s,
         QString::number(maxPdfPages + 1), path_, u"-"_s},
        [this, then](const QByteArray& output) {
            PdfText text(output);
            if (text.pageCount() == 0) return fail(tr("it has no pages"));
            if (text.pageCount() > maxPdfPages)
                return fail(tr("it exceeds the limit of %L1 pages. Split it").arg(maxPdfPages));
            then(std::move(text));
        });
}

void PdfReader::render(int page, int pixels, const std::function<void(const QImage&)>& then) {
    const QString number = QString::number(page + 1);
    run(u"pdftoppm"_s,
        {u"-f"_s, number, u"-l"_s, number, u"-cropbox"_s, u"-scale-to"_s, QString::number(pixels),
         path_},
        [this, number, then](const QByteArray& output) {
            const QImage image = QImage::fromData(output, "ppm");
            if (image.width() <= 1)
                return fail(tr("page %1 is damaged. Export it again").arg(number));
            then(image);
        });
}

}  // namespace lockstep::window::author
