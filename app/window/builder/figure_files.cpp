// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/builder/figure_files.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileDialog>
#include <QMessageBox>
#include <QProgressDialog>

#include "builder/sources.h"
#include "publish/save_document.h"
#include "window/call_later.h"
#include "window/folder_lock.h"
#include "window/runs/run_files.h"
#include "window/widgets/banner.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

namespace {

QDir autosaveFolder() { return {Settings::dataFolder() + u"/figures"_s}; }

bool confirmLoss(QWidget* parent, const QString& question, QMessageBox::StandardButton agree) {
    QMessageBox box(QMessageBox::Warning, FigureFiles::tr("Make a figure"), question,
                    agree | QMessageBox::Cancel, parent);
    box.setTextFormat(Qt::PlainText);
    box.setDefaultButton(QMessageBox::Cancel);
    return box.exec() == agree;
}

}  // namespace

std::vector<FigureFormat> figureFormats() {
    return {
        {u"SVG"_s, u"svg"_s},
        {u"PDF"_s, u"pdf"_s},
        {u"PNG"_s, u"png"_s},
        {u"PPTX"_s, u"pptx"_s},
        {FigureFiles::tr("PPTX build"), u"pptx"_s, true},
        {FigureFiles::tr("PDF build"), u"pdf"_s, true},
        {u"GIF"_s, u"gif"_s},
        {u"MP4"_s, u"mp4"_s},
        {FigureFiles::tr("Editable figure"), QString::fromUtf8(builder::figureExtension).mid(1)}};
}

QFileInfoList autosavedFigures() {
    return autosaveFolder().entryInfoList({u'*' + QString::fromUtf8(builder::figureExtension)},
                                          QDir::Files, QDir::Time);
}

std::optional<builder::Document> loadFigure(const FigureSource& source, const Catalog& catalog,
                                            QString& error) {
    const builder::GalleryEntry* entry = builder::findFigure(source.id);
    const QString name = QFileInfo(source.path).fileName();
    error.clear();
    const QByteArray contents = entry ? QByteArray() : readRunFile(source.path, error);
    if (!error.isEmpty()) {
        error.prepend(name + u": "_s);
        return std::nullopt;
    }
    std::string problem;
    auto document =
        entry ? openDocument(*entry, catalog, problem)
              : builder::openDocument(contents.toStdString(), name.toStdString(), catalog, problem);
    error = QString::fromStdString(problem);
    return document;
}

FigureFiles::KnownFile FigureFiles::KnownFile::read(const QString& file) {
    QString ignored;
    return {QFileInfo(file).absoluteFilePath(), readRunFile(file, ignored)};
}

bool FigureFiles::KnownFile::isUnchanged() const {
    return !bytes.isEmpty() && read(path).bytes == bytes;
}

FigureFiles::FigureFiles(builder::BuilderController& controller, const QString& path,
                         Settings& settings, Banner& banner)
    : controller_(controller), settings_(settings), banner_(banner) {
    constexpr int autosaveMilliseconds = 1500;
    isOnlyAutosaved_ = !path.isEmpty() && QFileInfo(path).dir() == autosaveFolder();
    if (isOnlyAutosaved_) {
        autosave_ = KnownFile::read(path);
        autosaveTitle_ = QString::fromStdString(fileTitle(controller.document()));
    } else if (!path.isEmpty()) {
        settings_.addRecentFile(path);
        file_ = KnownFile::read(path);
        // Saving would drop the comments and conditions of a handwritten file.
        if (file_.bytes.toStdString() != writeDocument(controller.document())) file_.bytes.clear();
    }
    setUpDelay(delay_, autosaveMilliseconds, this, [this] { autosaveError_ = autosave(); });
    controller.changed.subscribe(lifetime_, [this] {
        needsAutosave_ = true;
        delay_.start();
    });
}

QString FigureFiles::baseName() const {
    if (!file_.path.isEmpty()) return QFileInfo(file_.path).completeBaseName();
    return QString::fromStdString(fileBaseName(controller_.document()));
}

void FigureFiles::removeAutosave() {
    if (autosave_.isUnchanged()) QFile::remove(autosave_.path);
    autosave_ = {};
}

QString FigureFiles::autosave() {
    delay_.stop();
    if (!needsAutosave_) return {};
    if (!controller_.isModified() && !isOnlyAutosaved_) {
        removeAutosave();
        return {};
    }
    const FolderLock lock(autosaveFolder().path());
    const QString title = QString::fromStdString(fileTitle(controller_.document()));
    QString path = autosave_.path;
    if (title != autosaveTitle_ || !autosave_.isUnchanged()) {
        const QString extension = QString::fromUtf8(builder::figureExtension);
        path = autosaveFolder().filePath(title + extension);
        for (int copy = 2; QFileInfo::exists(path); ++copy)
            path = autosaveFolder().filePath(title + u" %1"_s.arg(copy) + extension);
    }
    const auto result = publish::saveDocument(controller_.document(), controller_.topic(), {path});
    if (!result) return result.error;
    if (path != autosave_.path) removeAutosave();
    autosave_ = KnownFile::read(path);
    autosaveTitle_ = title;
    needsAutosave_ = false;
    return {};
}

QString FigureFiles::retrySaving() {
    if (!autosaveError_.isEmpty()) autosaveError_ = autosave();
    return autosaveError_;
}

void FigureFiles::markExported() {
    if (!isNew_ || !file_.path.isEmpty()) return;
    isOnlyAutosaved_ = needsAutosave_ = true;
    delay_.start();
}

bool FigureFiles::keep() {
    const QString error = autosaveError_ = autosave();
    needsAutosave_ =
        !error.isEmpty() &&
        !confirmLoss(banner_.window(),
                     tr("The figure was not autosaved: %1\n\nDiscard your changes? To keep them, "
                        "cancel and save the figure somewhere else.")
                         .arg(error),
                     QMessageBox::Discard);
    return !needsAutosave_;
}

bool FigureFiles::saveAs(const QString& path, bool isBuild) {
    // Office programs replace an SVG's fonts, which can cut off its captions.
    publish::DocumentOutput output{path};
    output.outlines = exporting::formatOf(path) == exporting::Format::svg;
    output.isBuild = isBuild;
    std::optional<QProgressDialog> progress;
    if (const auto format = exporting::formatOf(path); format && isVideo(*format)) {
        progress.emplace(tr("Exporting the video…"), tr("Cancel"), 0, 100, banner_.window());
        progress->setWindowModality(Qt::WindowModal);
        progress->show();
        output.progress = [dialog = &*progress](double done) {
            dialog->setValue(static_cast<int>(done * dialog->maximum()));
            QCoreApplication::processEvents();
            return !dialog->wasCanceled();
        };
    }
    std::string advice;
    const auto result =
        publish::saveDocument(controller_.document(), controller_.topic(), output, &advice);
    if (progress && progress->wasCanceled()) return false;
    if (!result) {
        banner_.complain(result.error);
        return false;
    }
    const QString name = QFileInfo(path).fileName();
    QString message = tr("Saved as %1.").arg(name);
    if (isFigureFile(path)) {
        file_ = KnownFile::read(path);
        if (file_.path == autosave_.path) autosave_ = {};
        removeAutosave();
        isOnlyAutosaved_ = false;
        controller_.markSaved();
        settings_.addRecentFile(path);
    } else {
        markExported();
        settings_.setLastPicture(path);
        if (controller_.document().isWorksheet)
            message = tr("Saved as %1 and %2.").arg(name, publish::solutionPath(name));
    }
    banner_.dismissIfSeen();
    // The preview already shows the composition's own warning.
    if (!advice.empty() && advice != controller_.composition().warning)
        banner_.inform(QString::fromStdString(advice));
    if (!result.warning.isEmpty()) banner_.complain(tr("In this figure, %1.").arg(result.warning));
    controller_.tell(message.toStdString());
    return true;
}

void FigureFiles::chooseAndSave(const QString& formatId) {
    const QString beside = file_.path.isEmpty() ? settings_.lastPicture() : file_.path;
    QFileDialog dialog(banner_.window(), tr("Save figure"),
                       beside.isEmpty() ? settings_.lastFolder() : QFileInfo(beside).path());
    const auto filterOf = [](const FigureFormat& format) {
        return u"%1 (*.%2)"_s.arg(format.name, format.extension);
    };
    QStringList filters;
    FigureFormat chosen;
    for (const FigureFormat& format : figureFormats()) {
        filters << filterOf(format);
        if (format.id() == formatId) chosen = format;
    }
    dialog.setAcceptMode(QFileDialog::AcceptSave);
    dialog.setNameFilters(filters);
    dialog.selectNameFilter(filterOf(chosen));
    dialog.setDefaultSuffix(chosen.extension);
    dialog.selectFile(baseName() + (chosen.isBuild ? u"-build."_s : u"."_s) + chosen.extension);
    connect(&dialog, &QFileDialog::filterSelected, this, [&](const QString& filter) {
        for (const FigureFormat& format : figureFormats())
            if (filterOf(format) == filter) chosen = format;
        dialog.setDefaultSuffix(chosen.extension);
    });
    if (dialog.exec() != QDialog::Accepted || dialog.selectedFiles().isEmpty()) return;
    const QString path = dialog.selectedFiles().front();
    const QFileInfo solution(publish::solutionPath(path));
    if (controller_.document().isWorksheet && !isFigureFile(path) && solution.exists() &&
        !confirmLoss(
            banner_.window(),
            tr("%1 already exists. Replace it with the solution?").arg(solution.fileName()),
            QMessageBox::Yes))
        return;
    saveAs(path, chosen.isBuild);
}

void FigureFiles::saveEditable() {
    if (file_.isUnchanged()) {
        saveAs(QString(file_.path));
        return;
    }
    if (QFileInfo::exists(file_.path)) {
        banner_.inform(tr("%1 was edited outside this window. To keep those edits, choose another "
                          "name.")
                           .arg(QFileInfo(file_.path).fileName()));
    }
    chooseAndSave(figureFormats().back().extension);
}

}  // namespace lockstep::window
