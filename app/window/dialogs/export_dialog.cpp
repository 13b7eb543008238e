// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/dialogs/export_dialog.h"

#include <QAction>
#include <QApplication>
#include <QDir>
#include <QFileDialog>
#include <QFileInfo>

#include "figures/picture.h"
#include "session/diagram/form_input.h"
#include "window/call_later.h"
#include "window/forms/form_fields.h"
#include "window/settings.h"
#include "window/stage_view.h"
#include "window/widgets/banner.h"
#include "window/widgets/message_label.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using exporting::Format;
using namespace Qt::StringLiterals;

namespace {

// Nobody is told of work that is over sooner.
constexpr qint64 patienceMilliseconds = 500;

}  // namespace

ExportDialog::ExportDialog(const Look& look, const figures::FigureCatalog& figures,
                           ExportSource source, const QString& path, const QStringList& choices,
                           QWidget* parent)
    : QDialog(parent),
      figures_(figures),
      source_(std::move(source)),
      fields_(new FormFields(
          look, this,
          [this](std::size_t index, const std::string& value, bool) { setField(index, value); })),
      path_(new QLineEdit(this)),
      fault_(new MessageLabel(this, "no")),
      size_(new QLabel(this)),
      preview_(new PicturePreview(this)),
      slides_(new QListWidget(this)),
      progress_(new QProgressBar(this)),
      save_(new QPushButton(tr("Save"), this)) {
    setWindowTitle(tr("Export"));
    setAttribute(Qt::WA_DeleteOnClose);
    connect(this, &QDialog::finished, this, [this] { inputs_.clear(); });
    fields_->setMinimumWidth(look.pixels(420));
    preview_->setFixedSize(look.pixels(400), look.pixels(260));
    slides_->setAccessibleName(tr("Slides to export"));
    slides_->setWordWrap(true);
    slides_->setFixedWidth(preview_->width());
    std::vector<std::string> stored;
    for (const QString& choice : choices)
        stored.push_back(choice.toStdString());
    chosen_ = restoredChoices(source_, stored);
    setUpDelay(previewTimer_, 0, this, &ExportDialog::showPreview);
    showChoices();
    build();
    connect(path_, &QLineEdit::textChanged, this, &ExportDialog::pathTyped);
    connect(save_, &QPushButton::clicked, this, &ExportDialog::save);
    connect(slides_, &QListWidget::itemChanged, this, [this](QListWidgetItem* item) {
        toggleSlide(chosen_, static_cast<std::size_t>(slides_->row(item)));
        previewTimer_.start();
    });
    connect(slides_, &QListWidget::currentRowChanged, this, [this](int row) {
        if (row >= 0) chosen_.previewedStop = static_cast<std::size_t>(row);
        previewTimer_.start();
    });
    path_->setText(path);
    updateFileName();
}

void ExportDialog::build() {
    setRole(size_, "small");
    fault_->hide();
    setRole(save_, "primary");
    save_->setDefault(true);
    progress_->setRange(0, 1000);
    progress_->setTextVisible(false);
    progress_->hide();
    auto* choosePath = new QPushButton(tr("Browse…"), this);
    auto* cancel = new QPushButton(tr("Cancel"), this);
    connect(choosePath, &QPushButton::clicked, this, &ExportDialog::browse);
    connect(cancel, &QPushButton::clicked, this, &ExportDialog::reject);

    path_->setAccessibleName(tr("File"));
    auto* pathRow = rowIn(nullptr, {}, 8);
    addToBox(pathRow, {{path_, 1}, choosePath});
    auto* file = columnIn(nullptr, {5, 10, 5, 0}, 7);
    addToBox(file, {makeLabel(tr("FILE"), "caps", this), pathRow});
    auto* form = columnIn(nullptr);
    addToBox(form, {{fields_, 1}, file});
    setTabOrder(fields_->editors().back()->focusProxy(), path_);
    setTabOrder(path_, save_);

    auto* picture = new QVBoxLayout;
    addToBox(picture, {preview_, size_, {slides_, 1}, flexibleSpace});
    auto* top = rowIn(nullptr, {}, 24);
    addToBox(top, {{form, 1}, picture});
    auto* buttons = new QHBoxLayout;
    builder_ = makeButton(tr("Make a figure with several frames, or a worksheet…"), "link", this);
    builder_->setAutoDefault(false);
    builder_->hide();
    addToBox(buttons, {builder_, {progress_, 1}, flexibleSpace, cancel, save_});
    addToBox(columnIn(this, {24, 20, 24, 20}, 14), {top, fault_, buttons});
}

void ExportDialog::offerBuilder(QAction* command) {
    if (!command) return;
    builder_->show();
    connect(builder_, &QPushButton::clicked, this, &ExportDialog::reject);
    connect(builder_, &QPushButton::clicked, command, &QAction::trigger, Qt::QueuedConnection);
}

QStringList ExportDialog::choices() const {
    QStringList all;
    for (const std::string& choice : storedChoices(chosen_))
        all << QString::fromStdString(choice);
    return all;
}

publish::Order ExportDialog::order() const {
    const publish::Plan plan = planFor(source_, chosen_);
    publish::Order order{plan, {}};
    order.file.format = plan.format;
    order.file.outlines = chosen_.outlines;
    order.file.path = path_->text().trimmed();
    const bool isFile = !order.file.path.isEmpty() && !order.file.path.endsWith(u'/');
    if (isFile && exporting::formatOf(order.file.path) != order.file.format)
        order.file.path += u'.' + exporting::endingOf(order.file.format);
    order.file.theme = plan.theme;
    order.file.transparent = chosen_.transparent;
    order.writesCaptions = isVideo(plan.format) && chosen_.subtitles;
    return order;
}

void ExportDialog::setField(std::size_t index, const std::string& value) {
    const publish::ExportChoices before = chosen_;
    session::setPanelField(exportForm(source_, chosen_), index, value);
    if (chosen_.format != before.format || chosen_.extent != before.extent)
        updateFileName(before.extent == Extent::handout);
    showChoices();
}

void ExportDialog::showChoices() {
    fields_->showForm(exportForm(source_, chosen_));
    listSlides();
    previewTimer_.start();
}

void ExportDialog::listSlides() {
    const std::vector<publish::SlideChoice> choices = slideChoices(source_, chosen_);
    slides_->setVisible(!choices.empty());
    if (slides_->count() > 0) return;
    for (const publish::SlideChoice& choice : choices) {
        auto* item = new QListWidgetItem(QString::fromStdString(choice.title));
        item->setCheckState(choice.isChosen ? Qt::Checked : Qt::Unchecked);
        slides_->addItem(item);
    }
}

// Sets the extension, the number pattern for a series of files, and the suffix of a handout.
void ExportDialog::updateFileName(bool wasHandout) {
    const bool isHandout = chosen_.extent == Extent::handout;
    const Format format = order().file.format;
    const bool isNumbered = planFor(source_, chosen_).isNumbered;
    const QFileInfo file(path_->text());
    QString name = file.completeBaseName();
    name.remove(u"-%03d"_s);
    const QLatin1String handout(publish::handoutSuffix);
    if (isHandout != wasHandout && name.endsWith(handout)) name.chop(handout.size());
    if (isHandout && !wasHandout) name += handout;
    if (isNumbered && !publish::isNumbered(name)) name += u"-%03d"_s;
    path_->setText(file.dir().filePath(name + u'.' + exporting::endingOf(format)));
}

// The ending that is typed says the format too.
void ExportDialog::pathTyped(const QString& path) {
    replaces_.clear();
    fault_->hide();
    save_->setText(tr("Save"));
    const auto format = exporting::formatOf(path);
    if (!format || format == chosen_.format || format == Format::vtt) return;
    chosen_.format = *format;
    chosen_.outlines = false;
    showChoices();
}

void ExportDialog::showPreview() {
    const publish::Order asked = order();
    const std::vector<slides::Slide> chosen = previewedSlides(source_, chosen_);
    const publish::Look look = publish::lookFor(asked, chosen.size());
    save_->setEnabled(!chosen.empty());
    if (chosen.empty()) {
        complain(QString::fromUtf8(publish::noSlidesChosen));
        return;
    }
    fault_->hide();
    exporting::ExportOptions file = asked.file;
    file.larger = look.larger;
    const drawing::Figure figure =
        chosen_.isAsOnScreen()
            ? screenFigure(*source_.screen(), chosen_)
            : publish::preview(asked, chosen, source_.figuresFor(extent(), figures_));
    preview_->show(figure, file);
    size_->setText(QString::fromStdString(describeSize(figure, asked.file.format, look)));
}

void ExportDialog::browse() {
    const QString pattern = u"*."_s + exporting::endingOf(order().file.format);
    const QString chosen =
        QFileDialog::getSaveFileName(this, tr("Save as"), path_->text(), pattern);
    if (chosen.isEmpty()) return;
    path_->setText(chosen);
    replaces_ = QStringList{chosen};  // the file dialog has asked already
}

void ExportDialog::complain(const QString& line) {
    fault_->setText(line);
    fault_->show();
}

// Called while it saves: the dialog stays alive, and what is pressed is heard.
bool ExportDialog::noteProgress(double done) {
    if (saving_.elapsed() >= patienceMilliseconds) {
        progress_->show();
        progress_->setValue(static_cast<int>(done * progress_->maximum()));
    }
    QApplication::processEvents();
    return !isCancelled_;
}

// A file that is there already is replaced only by a second press.
void ExportDialog::save() {
    const QString path = order().file.path;
    const QFileInfo file(path);
    QStringList existing{path};
    if (order().writesCaptions) existing << publish::captionsPath(path);
    for (std::size_t number = 1; publish::isNumbered(path) && number <= slides::maxSlides; ++number)
        existing << file.dir().filePath(publish::numberedName(file.fileName(), number));
    existing.removeIf(
        [this](const QString& one) { return !QFileInfo(one).isFile() || replaces_.contains(one); });
    if (!existing.isEmpty()) {
        replaces_ << existing;
        const QString name = QFileInfo(existing.front()).fileName();
        complain(existing.size() == 1
                     ? tr("%1 already exists. Do you want to replace it?").arg(name)
                     : tr("%1 files already exist, starting with %2. Do you want to replace them?")
                           .arg(QString::number(existing.size()), name));
        save_->setText(tr("Replace"));
        return;
    }
    confirm_ ? confirm_([this] { writeFiles(); }) : writeFiles();
}

void ExportDialog::writeFiles() {
    const publish::Order asked = order();
    fault_->hide();
    save_->setEnabled(false);
    isCancelled_ = false;
    saving_.start();
    const exporting::Result result =
        chosen_.isAsOnScreen()
            ? publish::saveFigure(asked, screenFigure(*source_.screen(), chosen_))
            : publish::save(asked, chosenSlides(source_, chosen_),
                            source_.figuresFor(extent(), figures_),
                            [this](double done) { return noteProgress(done); });
    saving_.invalidate();
    progress_->hide();
    save_->setEnabled(true);
    if (isCancelled_) return;
    if (!result) return complain(result.error);
    Q_EMIT saved(asked.file.path, result.warning);
    accept();
}

void ExportDialog::reject() {
    if (saving_.isValid())
        isCancelled_ = true;
    else
        QDialog::reject();
}

ExportDialog* openExportDialog(ExportSource source, const figures::FigureCatalog& figures,
                               const Look& look, Settings& settings, QWidget* parent) {
    const QString saved = settings.lastPicture();
    const QFileInfo last(saved);
    const bool isKnown = !saved.isEmpty() && last.dir().exists();
    const QDir folder = isKnown ? last.dir() : QDir(settings.lastFolder());
    // A whole lecture starts as slides, whatever the last picture was.
    const QString extension = !source.hasRun() ? u"pptx"_s : isKnown ? last.suffix() : u"svg"_s;
    const QStringList choices = source.hasRun() ? settings.exportChoices() : QStringList();
    const QString path =
        folder.filePath(QString::fromStdString(source.fileName()) + u'.' + extension);
    auto* dialog = new ExportDialog(look, figures, std::move(source), path, choices, parent);
    dialog->setObjectName(u"export"_s);
    QObject::connect(dialog, &ExportDialog::saved, dialog,
                     [&settings, dialog](const QString& file) {
                         settings.setLastPicture(file);
                         settings.setExportChoices(dialog->choices());
                     });
    dialog->open();
    return dialog;
}

void copyPicture(const StageView& stage, Banner& banner) {
    copyPicture({figures::cropped(stage.screenView().figure)});
    banner.inform(ExportDialog::tr("Diagram copied to the clipboard in the Print theme."));
}

}  // namespace lockstep::window
