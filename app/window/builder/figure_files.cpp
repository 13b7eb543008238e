// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/builder/figure_files.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileDialog>
#include <QMessageBox>
#include <QProgressDialog>
#include <utility>

#include "builder/named_items.h"
#include "builder/sources.h"
#include "io/output_guard.h"
#include "publish/save.h"
#include "publish/save_document.h"
#include "session/run/autosave.h"
#include "window/call_later.h"
#include "window/runs/run_files.h"
#include "window/widgets/banner.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

namespace {

constexpr io::DocumentFormat figureDraftFormat{
    "figure", "figure", 1, [](std::string_view contents) -> std::optional<std::string> {
        const std::string_view text = session::draftText(contents);
        if (!text.starts_with("---") || text.find("\n---") == std::string_view::npos) return "";
        return io::keepCompleteLines(contents);
    }};

std::string originOfFile(const QString& path) {
    QString ignored;
    return session::draftOrigin(QFileInfo(path).absoluteFilePath().toStdString(),
                                readRunFile(path, ignored).toStdString());
}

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

session::DraftFolder figureDrafts(io::SavedFiles& files) {
    return {&files, (Settings::dataFolder() + u"/figures"_s).toStdWString(), &figureDraftFormat,
            builder::figureExtension};
}

FigureOrigin findFigureOrigin(io::SavedFiles& files, const QString& path) {
    if (path.isEmpty()) return {files};
    const session::DraftFolder drafts = figureDrafts(files);
    if (QFileInfo(path).dir() == QDir(QString::fromStdWString(drafts.folder.wstring())))
        return {files, {}, drafts.read(path.toStdWString())};
    return {files, path, drafts.findLatest(originOfFile(path))};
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

FigureFiles::FigureFiles(builder::BuilderController& controller, const FigureOrigin& origin,
                         Settings& settings, Banner& banner)
    : controller_(controller),
      settings_(settings),
      banner_(banner),
      savedFiles_(origin.files),
      draft_(figureDrafts(origin.files)),
      isOnlyAutosaved_(origin.draft.has_value()) {
    if (origin.draft) {
        draft_.continueFrom(*origin.draft);
        origin_ = origin.draft->origin;
    }
    if (!origin.path.isEmpty()) {
        settings_.addRecentFile(origin.path);
        origin_ = originOfFile(origin.path);
        file_ = KnownFile::read(origin.path);
        if (!origin.isFileReplaceable) file_.bytes.clear();
    }
    setUpDelay(delay_, session::Autosave::delayAfterEdit.count(), this, [this] { autosave(); });
    controller.changed.subscribe(lifetime_, [this] {
        needsAutosave_ = true;
        if (!delay_.isActive()) delay_.start();
    });
}

QString FigureFiles::baseName() const {
    if (!file_.path.isEmpty()) return QFileInfo(file_.path).completeBaseName();
    return QString::fromStdString(fileBaseName(controller_.document()));
}

void FigureFiles::autosave() {
    delay_.stop();
    if (!std::exchange(needsAutosave_, false)) return;
    clearAutosaveError();
    if (!controller_.isModified() && !isOnlyAutosaved_) return draft_.discard();
    const builder::Document& document = controller_.document();
    // Reading the text again takes too long for a frame, so the worker does it.
    draft_.save(fileTitle(document), origin_,
                [text = builder::writeDocument(document), check = lastCheck_] {
                    check->error = builder::checkSavedDocument(text);
                    check->isDone = true;
                    // The last autosave that can be opened must stay.
                    return check->error.empty() ? text : std::string();
                });
}

void FigureFiles::clearAutosaveError() { lastCheck_ = std::make_shared<Check>(); }

QString FigureFiles::autosaveError() const {
    return lastCheck_->isDone ? QString::fromStdString(lastCheck_->error) : QString();
}

void FigureFiles::discardAutosave() {
    draft_.discard();
    clearAutosaveError();
    isOnlyAutosaved_ = needsAutosave_ = false;
}

void FigureFiles::markExported() {
    if (!isNew_ || !file_.path.isEmpty()) return;
    isOnlyAutosaved_ = needsAutosave_ = true;
    delay_.start();
}

bool FigureFiles::keep() {
    autosave();
    savedFiles_.flush();
    const auto failure = savedFiles_.failure(draft_.file());
    const QString error = failure ? QString::fromStdString(failure->message()) : autosaveError();
    if (error.isEmpty()) return true;
    if (!confirmLoss(banner_.window(),
                     tr("The figure was not autosaved: %1\n\nDiscard your changes? To keep them, "
                        "cancel and save the figure somewhere else.")
                         .arg(error),
                     QMessageBox::Discard))
        return false;
    savedFiles_.discardUnsaved(draft_.file());
    clearAutosaveError();
    return true;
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
    // The file dialog has not asked about the files that a number pattern stands for.
    std::optional<io::OutputGuard> guard;
    if (!progress && isBuild && publish::isNumbered(path)) guard.emplace();
    std::string advice;
    const auto result =
        publish::saveDocument(controller_.document(), controller_.topic(), output, &advice);
    guard.reset();
    if (progress && progress->wasCanceled()) return false;
    if (!result) {
        banner_.complain(result.error);
        return false;
    }
    const QString name = QFileInfo(path).fileName();
    QString message = tr("Saved as %1.").arg(name);
    if (isFigureFile(path)) {
        file_ = KnownFile::read(path);
        origin_ = originOfFile(path);
        discardAutosave();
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
    if (!advice.empty() && advice != builder::warningsOf(controller_.composition()))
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
