// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/export/export_dialog.h"

#include <QAction>
#include <QApplication>
#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QMenu>

#include "session/diagram/form_input.h"
#include "window/call_later.h"
#include "window/forms/form_fields.h"
#include "window/settings.h"
#include "window/widgets/message_label.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

namespace {

// Nobody is told of work that is over sooner.
constexpr qint64 patienceMilliseconds = 500;

}  // namespace

ExportDialog::ExportDialog(const Look& look, std::unique_ptr<ExportSubject> subject,
                           const QString& folder, std::vector<std::string> choices, QWidget* parent)
    : QDialog(parent),
      subject_(std::move(subject)),
      earlierChoices_(std::move(choices)),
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
    setStyleSheet(look.styleSheet());  // not the larger text of a presentation that it opens over
    connect(this, &QDialog::finished, this, [this] { inputs_.clear(); });
    fields_->setMinimumWidth(look.pixels(420));
    preview_->setFixedSize(look.pixels(400), look.pixels(260));
    slides_->setAccessibleName(tr("Slides to export"));
    slides_->setWordWrap(true);
    slides_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    slides_->setMinimumHeight(look.pixels(190));
    slides_->setFixedWidth(preview_->width());
    chosen_ = subject_->initialChoices(earlierChoices_);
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
    path_->setText(
        QDir(folder).filePath(subject_->fileName() + u'.' + exporting::endingOf(chosen_.format)));
    updateFileName();
}

void ExportDialog::build() {
    setRole(size_, "small");
    size_->setAlignment(Qt::AlignTop);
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
    links_ = new QHBoxLayout;
    addToBox(buttons, {links_, {progress_, 1}, flexibleSpace, cancel, save_});
    addToBox(columnIn(this, {24, 20, 24, 20}, 14), {top, fault_, buttons});
}

void ExportDialog::offer(const QString& text, QAction* command) {
    if (!command) return;
    QPushButton* link = makeButton(text, "link", this);
    link->setAutoDefault(false);
    links_->addWidget(link);
    connect(link, &QPushButton::clicked, this, &ExportDialog::reject);
    connect(link, &QPushButton::clicked, command, &QAction::trigger, Qt::QueuedConnection);
}

QStringList ExportDialog::choices() const {
    QStringList all;
    publish::ExportChoices chosen = chosen_;
    for (const std::string& choice : storedChoices(subject_->form(chosen), chosen, earlierChoices_))
        all << QString::fromStdString(choice);
    return all;
}

exporting::ExportOptions ExportDialog::file() const {
    exporting::ExportOptions options{path_->text().trimmed(), chosen_.format, chosen_.theme};
    const bool isFile = !options.path.isEmpty() && !options.path.endsWith(u'/');
    if (isFile && exporting::formatOf(options.path) != options.format)
        options.path += u'.' + exporting::endingOf(options.format);
    options.outlines = chosen_.outlines;
    options.transparent = chosen_.transparent;
    return options;
}

void ExportDialog::setField(std::size_t index, const std::string& value) {
    const publish::ExportChoices before = chosen_;
    session::setPanelField(subject_->form(chosen_), index, value);
    if (chosen_.format != before.format || chosen_.extent != before.extent ||
        chosen_.isBuild != before.isBuild)
        updateFileName(before.extent == Extent::handout);
    showChoices();
}

void ExportDialog::showChoices() {
    fields_->showForm(subject_->form(chosen_));
    listSlides();
    previewTimer_.start();
}

void ExportDialog::listSlides() {
    const std::vector<publish::SlideChoice> choices = subject_->slides(chosen_);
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
    const bool isNumbered = subject_->isNumbered(chosen_);
    const QFileInfo file(path_->text());
    QString name = file.completeBaseName();
    name.remove(u"-%03d"_s);
    const QLatin1String handout(publish::handoutSuffix);
    if (isHandout != wasHandout && name.endsWith(handout)) name.chop(handout.size());
    if (isHandout && !wasHandout) name += handout;
    if (isNumbered && !publish::isNumbered(name)) name += u"-%03d"_s;
    path_->setText(file.dir().filePath(name + u'.' + exporting::endingOf(chosen_.format)));
}

// The ending that is typed says the format too.
void ExportDialog::pathTyped(const QString& path) {
    replaces_.clear();
    fault_->hide();
    save_->setText(tr("Save"));
    const auto format = exporting::formatOf(path);
    if (!format || format == chosen_.format) return;
    publish::chooseFormat(subject_->form(chosen_), *format);
    showChoices();
}

void ExportDialog::showPreview() {
    const auto preview = subject_->preview(chosen_, file());
    save_->setEnabled(preview.has_value());
    if (!preview) return complain(QString::fromUtf8(publish::noSlidesChosen));
    if (replaces_.isEmpty()) fault_->hide();
    preview_->show(preview->figure, preview->file);
    size_->setText(QString::fromStdString(preview->caption));
}

void ExportDialog::browse() {
    const QString pattern = u"*."_s + exporting::endingOf(chosen_.format);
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
    const QString path = file().path;
    QStringList existing = QStringList{path} + subject_->extraFiles(chosen_, path);
    for (const QString& pattern : QStringList(existing)) {
        if (!publish::isNumbered(pattern)) continue;
        const QFileInfo numbered(pattern);
        for (std::size_t number = 1; number <= slides::maxSlides; ++number)
            existing << numbered.dir().filePath(publish::numberedName(numbered.fileName(), number));
    }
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
    const exporting::ExportOptions asked = file();
    fault_->hide();
    save_->setEnabled(false);
    isCancelled_ = false;
    saving_.start();
    const exporting::Result result = subject_->write(
        publish::ExportChoices(chosen_), asked, [this](double done) { return noteProgress(done); });
    saving_.invalidate();
    progress_->hide();
    save_->setEnabled(true);
    if (isCancelled_) return;
    if (!result) return complain(result.error);
    Q_EMIT saved(asked.path, result.warning);
    accept();
}

void ExportDialog::reject() {
    if (saving_.isValid())
        isCancelled_ = true;
    else
        QDialog::reject();
}

std::vector<std::string> lastExportChoices() {
    std::vector<std::string> choices;
    for (const QString& choice : Settings().exportChoices())
        choices.push_back(choice.toStdString());
    return choices;
}

ExportDialog* openExportDialog(std::unique_ptr<ExportSubject> subject, const Look& look,
                               QWidget* parent) {
    const Settings settings;
    const QFileInfo last(settings.lastPicture());
    const bool isKnown = !last.filePath().isEmpty() && last.dir().exists();
    auto* dialog =
        new ExportDialog(look, std::move(subject), isKnown ? last.path() : settings.lastFolder(),
                         lastExportChoices(), parent);
    dialog->setObjectName(u"export"_s);
    QObject::connect(dialog, &ExportDialog::saved, dialog, [dialog](const QString& file) {
        Settings changed;
        changed.setLastPicture(file);
        changed.setExportChoices(dialog->choices());
    });
    dialog->open();
    return dialog;
}

void addPictureActions(QMenu& menu, const QString& name, const std::function<Picture()>& draw,
                       const Look& look, QWidget* parent) {
    // NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): the connections own their functions
    QObject::connect(menu.addAction(QMenu::tr("Copy %1").arg(name)), &QAction::triggered, parent,
                     [draw] { copyPicture(draw()); });
    QObject::connect(
        menu.addAction(QMenu::tr("Export %1…").arg(name)), &QAction::triggered, parent,
        [draw, &look, parent] { openExportDialog(pictureSubject(draw()), look, parent); });
    // NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)
}

}  // namespace lockstep::window
