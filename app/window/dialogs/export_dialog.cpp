// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/dialogs/export_dialog.h"

#include <QAction>
#include <QApplication>
#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QFormLayout>
#include <QGridLayout>

#include "figures/picture.h"
#include "window/call_later.h"
#include "window/settings.h"
#include "window/stage_view.h"
#include "window/widgets/banner.h"
#include "window/widgets/choice_box.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using exporting::Format;
using slides::Use;
using namespace Qt::StringLiterals;

namespace {

// Nobody is told of work that is over sooner.
constexpr qint64 patienceMilliseconds = 500;

// Of the entry for office programs, beside the one for the web.
constexpr int outlined = 100;

template <class Value>
int dataOf(Value value) {
    return static_cast<int>(value);
}

void addExportOptions(QComboBox* box, const std::vector<publish::ExportOption>& options) {
    for (const publish::ExportOption& option : options)
        box->addItem(QString::fromUtf8(option.label), option.value);
}

void select(QComboBox* box, const QString& data) {
    const int index = box->findData(data.toInt());
    if (index >= 0) box->setCurrentIndex(index);
}

}  // namespace

ExportDialog::ExportDialog(const Look& look, const figures::FigureCatalog& figures,
                           ExportSource source, const QString& path, const QStringList& choices,
                           QWidget* parent)
    : QDialog(parent),
      figures_(figures),
      source_(std::move(source)),
      extent_(new ChoiceBox(look, this)),
      from_(new QSpinBox(this)),
      to_(new QSpinBox(this)),
      format_(new ChoiceBox(look, this)),
      use_(new ChoiceBox(look, this)),
      theme_(new ChoiceBox(look, this)),
      caption_(new QCheckBox(tr("Text and captions"), this)),
      tables_(new QCheckBox(tr("Logs and tables"), this)),
      crop_(new QCheckBox(tr("Crop empty space"), this)),
      transparent_(new QCheckBox(tr("Transparent background"), this)),
      notes_(new QCheckBox(tr("Speaker notes"), this)),
      notesPages_(new QCheckBox(notes_->text(), this)),
      subtitles_(new QCheckBox(tr("Captions file (.vtt)"), this)),
      path_(new QLineEdit(this)),
      fault_(new QLabel(this)),
      size_(new QLabel(this)),
      preview_(new PicturePreview(this)),
      progress_(new QProgressBar(this)),
      save_(new QPushButton(tr("Save"), this)) {
    setWindowTitle(tr("Export"));
    setAttribute(Qt::WA_DeleteOnClose);
    connect(this, &QDialog::finished, this, [this] { inputs_.clear(); });
    path_->setMinimumWidth(look.pixels(300));
    preview_->setFixedSize(look.pixels(400), look.pixels(260));
    fillChoices();
    build();
    choose(choices);
    path_->setText(path);
    pathTyped(path);
    connectAll();
    formatChosen();
}

void ExportDialog::fillChoices() {
    addExportOptions(extent_, extentOptions(source_));
    format_->addItem(tr("PowerPoint"), dataOf(Format::pptx));
    format_->addItem(tr("Web page"), dataOf(Format::html));
    format_->addItem(tr("Video (MP4)"), dataOf(Format::mp4));
    format_->addItem(tr("Animated GIF"), dataOf(Format::gif));
    format_->addItem(tr("PDF"), dataOf(Format::pdf));
    format_->addItem(tr("SVG for the web"), dataOf(Format::svg));
    format_->addItem(tr("SVG for office apps"), dataOf(Format::svg) + outlined);
    format_->addItem(tr("PNG"), dataOf(Format::png));
    addExportOptions(use_, sizeOptions(source_, {}));
    addExportOptions(theme_, publish::themeOptions());
    const int last = static_cast<int>(source_.lastStep().value_or(0));
    for (QSpinBox* box : {from_, to_})
        box->setRange(0, last);
    to_->setValue(last);
    from_->setPrefix(tr("From step "));
    to_->setPrefix(tr("To step "));
    caption_->setChecked(true);
    tables_->setChecked(true);
    notes_->setChecked(true);
}

void ExportDialog::build() {
    setRole(size_, "small");
    setRole(fault_, "body");
    setState(fault_, "no");
    fault_->setWordWrap(true);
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

    auto* form = new QFormLayout;
    form->setVerticalSpacing(10);
    form->setHorizontalSpacing(16);
    const std::pair<QString, QWidget*> rows[] = {{tr("Content"), extent_},
                                                 {tr("Format"), format_},
                                                 {tr("Size"), use_},
                                                 {tr("Theme"), theme_}};
    for (const auto& [words, box] : rows) {
        box->setAccessibleName(words);
        form->addRow(words, box);
    }
    auto* steps = rowIn(nullptr, {}, 8);
    addToBox(steps, {from_, to_, flexibleSpace});
    form->insertRow(1, QString(), steps);
    auto* checks = new QGridLayout;
    checks->addWidget(caption_, 0, 0);
    checks->addWidget(tables_, 0, 1);
    checks->addWidget(crop_, 1, 0);
    checks->addWidget(transparent_, 1, 1);
    checks->addWidget(notes_, 2, 0);
    checks->addWidget(notesPages_, 2, 0);
    checks->addWidget(subtitles_, 2, 0);
    form->addRow(QString(), checks);
    auto* pathRow = rowIn(nullptr, {}, 8);
    addToBox(pathRow, {{path_, 1}, choosePath});
    path_->setAccessibleName(tr("File"));
    form->addRow(tr("File"), pathRow);

    auto* picture = new QVBoxLayout;
    addToBox(picture, {preview_, size_, flexibleSpace});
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

// In the order of choices().
void ExportDialog::choose(const QStringList& choices) {
    if (choices.size() < 8) return;
    notes_->setChecked(choices.value(8) != u"0"_s);  // 0.3.0 saved only eight
    QComboBox* const boxes[] = {extent_, format_, use_, theme_};
    QCheckBox* const checks[] = {caption_, tables_, crop_, transparent_};
    for (int i = 0; i < 4; ++i) {
        select(boxes[i], choices[i]);
        checks[i]->setChecked(choices[4 + i] == u"1"_s);
    }
}

QStringList ExportDialog::choices() const {
    QStringList all;
    for (const QComboBox* box : {extent_, format_, use_, theme_})
        all << box->currentData().toString();
    for (const QCheckBox* check : {caption_, tables_, crop_, transparent_, notes_})
        all << (check->isChecked() ? u"1"_s : u"0"_s);
    return all;
}

void ExportDialog::connectAll() {
    connect(format_, &QComboBox::currentIndexChanged, this, &ExportDialog::formatChosen);
    connect(extent_, &QComboBox::currentIndexChanged, this, &ExportDialog::formatChosen);
    connect(path_, &QLineEdit::textChanged, this, &ExportDialog::pathTyped);
    connect(save_, &QPushButton::clicked, this, &ExportDialog::save);
    setUpDelay(previewTimer_, 0, this, &ExportDialog::showPreview);
    const auto refresh = [this] { previewTimer_.start(); };
    for (QSpinBox* box : {from_, to_})
        connect(box, &QSpinBox::valueChanged, this, refresh);
    for (QComboBox* box : {use_, theme_})
        connect(box, &QComboBox::currentIndexChanged, this, refresh);
    for (QCheckBox* check : {caption_, tables_, crop_, transparent_})
        connect(check, &QCheckBox::toggled, this, refresh);
}

Extent ExportDialog::extent() const { return static_cast<Extent>(extent_->currentData().toInt()); }

publish::ExportChoices ExportDialog::selection() const {
    const int use = use_->currentData().toInt();
    return {.extent = extent(),
            .format = static_cast<Format>(format_->currentData().toInt() % outlined),
            .use = use == publish::screenSize ? std::nullopt : std::optional(static_cast<Use>(use)),
            .theme = static_cast<theme::Kind>(theme_->currentData().toInt()),
            .from = static_cast<Step>(from_->value()),
            .to = static_cast<Step>(to_->value()),
            .text = caption_->isChecked(),
            .tables = tables_->isChecked(),
            .crop = crop_->isChecked(),
            .notes = notes_->isChecked(),
            .notesPages = notesPages_->isChecked()};
}

publish::Order ExportDialog::order() const {
    const publish::Plan plan = planFor(source_, selection());
    publish::Order order{plan, {}};
    order.file.format = plan.format;
    order.file.outlines = format_->currentData().toInt() >= outlined;
    order.file.path = path_->text().trimmed();
    const bool isFile = !order.file.path.isEmpty() && !order.file.path.endsWith(u'/');
    if (isFile && exporting::formatOf(order.file.path) != order.file.format)
        order.file.path += u'.' + exporting::endingOf(order.file.format);
    order.file.theme = plan.theme;
    order.file.transparent = transparent_->isChecked();
    order.writesCaptions = isVideo(plan.format) && subtitles_->isChecked();
    return order;
}

void ExportDialog::enableChoices() {
    const publish::ExportChoices chosen = selection();
    const publish::ExportFields fields = fieldsFor(source_, chosen);
    use_->setEnabled(fields.size);
    notes_->setEnabled(fields.notes);
    notes_->setVisible(chosen.format != Format::pdf && !isVideo(chosen.format));
    subtitles_->setVisible(isVideo(chosen.format));
    notesPages_->setVisible(chosen.format == Format::pdf);
    notesPages_->setEnabled(fields.notesPages);
    tables_->setEnabled(fields.tables);
    tables_->setToolTip(tables_->isEnabled() ? QString()
                                             : tr("To choose panels, right-click the diagram."));
    use_->setItemText(0, QString::fromUtf8(sizeOptions(source_, chosen).front().label));
}

// The name has the ending, and a number where there is a file for each moment.
void ExportDialog::formatChosen() {
    const Format format = order().file.format;
    const bool isNumbered = planFor(source_, selection()).isNumbered;
    const QFileInfo file(path_->text());
    QString name = file.completeBaseName();
    if (isNumbered && !publish::isNumbered(name)) name += u"-%03d"_s;
    if (!isNumbered) name.remove(u"-%03d"_s);
    path_->setText(file.dir().filePath(name + u'.' + exporting::endingOf(format)));
    enableChoices();
    for (QSpinBox* box : {from_, to_})
        box->setVisible(fieldsFor(source_, selection()).range);
    previewTimer_.start();
}

// The ending that is typed says the format too.
void ExportDialog::pathTyped(const QString& path) {
    replaces_.clear();
    fault_->hide();
    save_->setText(tr("Save"));
    const auto format = exporting::formatOf(path);
    if (format && format != order().file.format) {
        const QSignalBlocker quiet(format_);
        select(format_, QString::number(dataOf(*format)));
        enableChoices();
        previewTimer_.start();
    }
}

void ExportDialog::showPreview() {
    const publish::Order asked = order();
    const std::vector<slides::Slide> chosen = chosenSlides(source_, selection());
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
        selection().isAsOnScreen()
            ? screenFigure(*source_.screen(), selection())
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
    replaces_ = chosen;  // the file dialog has asked already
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
    // Of many files the first says whether they are there.
    const QFileInfo file(path);
    const bool isThere =
        file.isFile() ||
        (order().writesCaptions && QFileInfo::exists(publish::captionsPath(path))) ||
        (publish::isNumbered(path) && file.dir().exists(publish::numberedName(file.fileName(), 1)));
    if (path != replaces_ && isThere) {
        replaces_ = path;
        complain(tr("A file with this name already exists. Do you want to replace it?"));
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
        selection().isAsOnScreen()
            ? publish::saveFigure(asked, screenFigure(*source_.screen(), selection()))
            : publish::save(asked, chosenSlides(source_, selection()),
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
