// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/author/pdf_dialog.h"

#include <QFileInfo>
#include <QPainter>
#include <QRegularExpression>
#include <QScrollBar>
#include <algorithm>
#include <utility>

#include "window/author/image_files.h"
#include "window/call_later.h"
#include "window/widgets/roles.h"

namespace lockstep::window::author {

using namespace Qt::StringLiterals;

namespace {

// With these limits, the inserted pages fit in a lesson file.
constexpr std::size_t maxInsertedPages = 150;
constexpr qsizetype maxPageTextBytes = 600;
constexpr qsizetype maxPageTitleBytes = 80;
constexpr int hasThumbnailRole = Qt::UserRole;

QString shortenedAtWord(const QString& text, qsizetype maxBytes) {
    QString line = text.simplified();
    if (line.toUtf8().size() <= maxBytes) return line;
    line.truncate(maxBytes);
    while (line.toUtf8().size() > maxBytes || line.back().isHighSurrogate())
        line.chop(1);
    return line.left(line.lastIndexOf(u' ')) + u'…';
}

// "1-3, 7"
QString pageRanges(const std::vector<int>& pages) {
    QStringList ranges;
    for (std::size_t at = 0; at < pages.size(); ++at) {
        const int first = pages[at];
        while (at + 1 < pages.size() && pages[at + 1] == pages[at] + 1)
            ++at;
        ranges << (first == pages[at] ? QString::number(first + 1)
                                      : u"%1-%2"_s.arg(first + 1).arg(pages[at] + 1));
    }
    return ranges.join(u", "_s);
}

}  // namespace

PdfDialog::PdfDialog(const QString& path, QString imageFolder, const Look& look, QWidget* parent)
    : QDialog(parent),
      look_(look),
      reader_(path),
      name_(QFileInfo(path).completeBaseName()),
      imageFolder_(std::move(imageFolder)),
      list_(new QListWidget(this)),
      range_(new QLineEdit(this)),
      all_(makeButton(tr("Select all"), "quiet", this)),
      status_(plainLabel(tr("Reading the file…"), "muted", nullptr, this)),
      insert_(makeButton(tr("Insert"), "primary", this)) {
    setWindowTitle(tr("Insert pages from a PDF"));
    setUpList();
    range_->setObjectName(u"pdfRange"_s);
    range_->setAccessibleName(tr("Page numbers"));
    range_->setPlaceholderText(tr("For example: 1-3, 7"));
    insert_->setObjectName(u"insertPages"_s);
    insert_->setDefault(true);
    insert_->setEnabled(false);
    QPushButton* cancel = makeButton(tr("Cancel"), "quiet", this);
    auto* top = rowIn(nullptr, {}, 8);
    addToBox(top, {{plainLabel(QFileInfo(path).fileName(), "heading", nullptr, this), 2},
                   new QLabel(tr("Pages"), this),
                   {range_, 1},
                   all_});
    auto* bottom = rowIn(nullptr, {}, 8);
    addToBox(bottom, {{status_, 1}, cancel, insert_});
    addToBox(columnIn(this, {16, 16, 16, 16}, 12), {top, {list_, 1}, bottom});
    resize(QSize(look_.pixels(870), look_.pixels(620)).boundedTo(parent->size()));
    range_->setFocus();

    connect(range_, &QLineEdit::textEdited, this, &PdfDialog::selectTyped);
    connect(all_, &QPushButton::clicked, list_, &QListWidget::selectAll);
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(insert_, &QPushButton::clicked, this, [this] {
        setConverting(true);
        convertNext();
    });
    connect(&reader_, &PdfReader::failed, this, &PdfDialog::showError);
    callQueued(this,
               [this] { reader_.readText([this](PdfText text) { showPages(std::move(text)); }); });
}

void PdfDialog::setUpList() {
    list_->setObjectName(u"pdfPages"_s);
    list_->setAccessibleName(tr("Pages"));
    list_->setViewMode(QListView::IconMode);
    list_->setMovement(QListView::Static);
    list_->setResizeMode(QListView::Adjust);
    list_->setSelectionMode(QAbstractItemView::MultiSelection);
    list_->setUniformItemSizes(true);
    list_->setIconSize({look_.pixels(176), look_.pixels(110)});
    list_->setSpacing(look_.pixels(4));
    connect(list_, &QListWidget::itemSelectionChanged, this, &PdfDialog::showSelection);
    connect(list_->verticalScrollBar(), &QScrollBar::valueChanged, this,
            &PdfDialog::drawNextThumbnail);
    connect(list_->verticalScrollBar(), &QScrollBar::rangeChanged, this,
            &PdfDialog::drawNextThumbnail, Qt::QueuedConnection);
}

void PdfDialog::done(int result) {
    reader_.cancel();
    QDialog::done(result);
}

void PdfDialog::showError(const QString& message) {
    if (text_.pageCount() == 0) {
        Q_EMIT refused(message);
        return reject();
    }
    setConverting(false);
    status_->setText(message);
    drawNextThumbnail();
}

void PdfDialog::showPages(PdfText text) {
    text_ = std::move(text);
    QPixmap blank(list_->iconSize());
    blank.fill(look_.color(drawing::Ink::ground));
    for (int page = 0; page < text_.pageCount(); ++page) {
        list_->addItem(QString());
        list_->item(page)->setIcon(blank);
        list_->item(page)->setData(Qt::AccessibleDescriptionRole, text_.describe(page).heading);
    }
    selectTyped();
    if (text_.pageCount() == 1) list_->selectAll();
    drawNextThumbnail();
}

void PdfDialog::drawNextThumbnail() {
    if (reader_.isBusy() || !isVisible()) return;
    for (int page = 0; page < list_->count(); ++page) {
        QListWidgetItem* item = list_->item(page);
        if (item->data(hasThumbnailRole).toBool() ||
            !list_->visualItemRect(item).intersects(list_->rect()))
            continue;
        item->setData(hasThumbnailRole, true);
        return reader_.render(page, 2 * list_->iconSize().width(),
                              [this, page](const QImage& image) {
                                  setThumbnail(page, image);
                                  drawNextThumbnail();
                              });
    }
}

void PdfDialog::setThumbnail(int page, const QImage& image) {
    QPixmap picture(list_->iconSize() * 2);
    picture.fill(Qt::transparent);
    QRect frame({}, image.size().scaled(picture.size(), Qt::KeepAspectRatio));
    frame.moveCenter(picture.rect().center());
    QPainter painter(&picture);
    painter.setRenderHint(QPainter::SmoothPixmapTransform);
    painter.drawImage(frame, image);
    painter.setPen(QPen(look_.color(drawing::Ink::line), 2));
    painter.drawRect(frame.adjusted(1, 1, -1, -1));
    painter.end();
    QIcon icon(picture);
    icon.addPixmap(picture, QIcon::Selected);
    list_->item(page)->setIcon(icon);
}

std::vector<int> PdfDialog::selectedPages() const {
    std::vector<int> pages;
    for (int page = 0; page < list_->count(); ++page)
        if (list_->item(page)->isSelected()) pages.push_back(page);
    return pages;
}

void PdfDialog::selectTyped() {
    static const QRegularExpression form(uR"(^\s*(\d+)\s*(?:[-–]\s*(\d+)\s*)?$)"_s);
    QItemSelection selection;
    bool isValid = true;
    for (const QString& part : range_->text().trimmed().split(u',', Qt::SkipEmptyParts)) {
        const QRegularExpressionMatch match = form.match(part);
        const int first = match.captured(1).toInt();
        const int last = match.captured(2).isEmpty() ? first : match.captured(2).toInt();
        isValid = isValid && first >= 1 && first <= last && last <= list_->count();
        if (isValid)
            selection.merge(
                {list_->model()->index(first - 1, 0), list_->model()->index(last - 1, 0)},
                QItemSelectionModel::Select);
    }
    isTyping_ = true;
    list_->selectionModel()->select(selection, QItemSelectionModel::ClearAndSelect);
    showSelection();
    isTyping_ = false;
    if (isValid) return;
    insert_->setEnabled(false);
    status_->setText(
        tr("Enter page numbers from 1 to %1, separated by commas or hyphens.").arg(list_->count()));
}

void PdfDialog::showSelection() {
    const std::vector<int> pages = selectedPages();
    for (int page = 0; page < list_->count(); ++page) {
        QListWidgetItem* item = list_->item(page);
        item->setText((item->isSelected() ? tr("✓ Page %1") : tr("Page %1")).arg(page + 1));
    }
    if (!isTyping_) range_->setText(pageRanges(pages));
    insert_->setEnabled(!pages.empty() && pages.size() <= maxInsertedPages);
    insert_->setText(pages.size() > 1 ? tr("Insert %1 pages").arg(pages.size()) : tr("Insert"));
    status_->setText(pages.size() > maxInsertedPages
                         ? tr("You can insert at most %1 pages at a time.").arg(maxInsertedPages)
                         : tr("Click the pages to insert. Each page becomes a slide."));
}

void PdfDialog::setConverting(bool isConverting) {
    slides_.clear();
    for (QWidget* control : std::initializer_list<QWidget*>{list_, range_, all_, insert_})
        control->setEnabled(!isConverting);
    if (!isConverting) showSelection();
}

void PdfDialog::convertNext() {
    const std::vector<int> pages = selectedPages();
    if (slides_.size() == pages.size()) return accept();
    const int page = pages[slides_.size()];
    status_->setText(tr("Inserting page %1 of %2…").arg(slides_.size() + 1).arg(pages.size()));
    reader_.render(page, slideImagePixels, [this, page](const QImage& image) {
        const QString label = tr("%1, page %2").arg(name_, QString::number(page + 1));
        QString error;
        const std::string path = storeImage(imageFolder_, label, encodeImage(image), error);
        if (!error.isEmpty()) return showError(error);
        const auto orLabel = [&](const QString& text) {
            return (text.isEmpty() ? label : text).toStdString();
        };
        const PdfPageText visible = text_.describe(page, image);
        slides_.push_back(
            {lesson::SlideLayout::image,
             orLabel(shortenedAtWord(visible.heading, maxPageTitleBytes)),
             authoring::Image{path, orLabel(shortenedAtWord(visible.text, maxPageTextBytes))}});
        convertNext();
    });
}

}  // namespace lockstep::window::author
