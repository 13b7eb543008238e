// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/builder/gallery_page.h"

#include <QAction>
#include <QDateTime>
#include <QLocale>
#include <QMessageBox>
#include <QPainter>
#include <QScrollBar>
#include <algorithm>

#include "window/builder/figure_preview.h"
#include "window/call_later.h"
#include "window/runs/run_files.h"
#include "window/widgets/announce.h"
#include "window/widgets/banner.h"
#include "window/widgets/button_frame.h"
#include "window/widgets/grouped_grid.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

// A click anywhere but on one of its buttons opens the figure.
class GalleryPage::Card final : public QAbstractButton {
public:
    Card(GalleryPage& page, const FigureSource& from, const QString& title)
        : source(from), page_(page), row_(rowIn(nullptr, {}, 4)) {
        setObjectName(from.path + QString::fromStdString(from.id));
        setAccessibleName(title);
        setFocusPolicy(Qt::StrongFocus);
        setCursor(Qt::PointingHandCursor);
        setAttribute(Qt::WA_Hover);
        row_->addWidget(plainLabel(title, "body", "active", this), 1);
        addToBox(columnIn(this, {14, 0, 12, 12}), {flexibleSpace, row_});
    }

    QPushButton* addButton(const QString& label, const char* role) {
        QPushButton* button = makeButton(label, role, this);
        button->setAccessibleName(label + u": "_s + accessibleName());
        row_->addWidget(button);
        return button;
    }
    int heightForWidth(int width) const override {
        return width / 2 + 10 + layout()->totalHeightForWidth(width);
    }

    const FigureSource source;

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        paintButtonFrame(painter, *this, page_.look_);
        const auto found = page_.pictures_.find(objectName());
        if (found == page_.pictures_.end()) return page_.drawTimer_.start();
        Drawn& drawn = found->second;
        const QRect paper(8, 8, width() - 16, width() / 2 - 8);
        if (!drawn.error.isEmpty()) {
            painter.setPen(page_.look_.color(drawing::Ink::muted));
            return painter.drawText(paper, Qt::AlignCenter | Qt::TextWordWrap, drawn.error);
        }
        const Picture& picture = drawn.picture;
        const QSize space = paper.size() - QSize(10, 10);
        if (drawn.thumbnailSpace != space) {
            const drawing::Size size = picture.figure.size;
            const double zoom = std::min(space.width() / size.width, space.height() / size.height);
            drawn.thumbnail = figurePixmap(picture.figure, picture.theme, zoom, *this);
            drawn.thumbnailSpace = space;
        }
        painter.setPen(Qt::NoPen);
        painter.setBrush(theme::toQColor(theme::Palette{picture.theme}.rgba(drawing::Ink::ground)));
        painter.drawRoundedRect(paper, 5, 5);
        QRect target({}, drawn.thumbnail.deviceIndependentSize().toSize());
        target.moveCenter(paper.center());
        painter.drawPixmap(target.topLeft(), drawn.thumbnail);
    }

private:
    GalleryPage& page_;
    QHBoxLayout* row_;
};

GalleryPage::GalleryPage(const Catalog& catalog, session::DraftFolder drafts,
                         const figures::FigureCatalog& figures, const Look& look, Banner& banner)
    : SectionPage(tr("Figures"), look),
      catalog_(catalog),
      drafts_(std::move(drafts)),
      figures_(figures),
      banner_(banner),
      search_(new QLineEdit(this)) {
    search_->setAccessibleName(tr("Search figures"));
    search_->setPlaceholderText(tr("Search figures"));
    search_->setClearButtonEnabled(true);
    auto* open = makeButton(tr("Open…"), "link", this, tr("Open a figure that you saved"));
    auto* create = makeButton(tr("New figure…"), "primary", this,
                              tr("Set up a run in the sandbox, and then choose Make a figure"));
    addTool(search_);
    addTool(open);
    addTool(create);
    connect(open, &QPushButton::clicked, this, &GalleryPage::fileRequested);
    connect(create, &QPushButton::clicked, this, &GalleryPage::newFigureRequested);
    connect(search_, &QLineEdit::textChanged, this, &GalleryPage::showCards);
    connect(search_, &QLineEdit::returnPressed, this, [this] {
        if (!cards_.empty()) cards_.front()->setFocus();
    });
    connect(addAction(tr("Search"), QKeySequence::Find), &QAction::triggered, this,
            [this] { search_->setFocus(Qt::ShortcutFocusReason); });
    setUpDelay(drawTimer_, 0, this, [this] { drawNextVisible(); });
}

void GalleryPage::refresh() {
    for (const QFileInfo& file : autosaved_)
        pictures_.erase(file.absoluteFilePath());
    autosaved_.clear();
    autosavedEntries_.clear();
    for (const session::Draft& draft : drafts_.list()) {
        autosaved_ << QFileInfo(QString::fromStdWString(draft.file.wstring()));
        autosavedEntries_.push_back(builder::savedEntry(draft.title, draft.text));
    }
    const int position = currentArea() ? currentArea()->verticalScrollBar()->value() : 0;
    showCards();
    callQueued(this, [this, position] { currentArea()->verticalScrollBar()->setValue(position); });
}

void GalleryPage::showCards() {
    const QString query = search_->text().simplified();
    auto* grid = new GroupedGrid(look_, {300, 5});
    cards_.clear();
    const auto view = galleryView(catalog_, query.toStdString(), autosavedEntries_);
    addAutosaved(*grid, view.saved);
    for (const builder::GalleryView::Group& group : view.groups) {
        grid->beginGroup(QString::fromStdString(group.heading));
        for (const builder::GalleryEntry* entry : group.entries) {
            addCard(*grid, {entry->id}, QString::fromStdString(entry->title))
                ->setAccessibleDescription(QString::fromStdString(entry->altText));
        }
    }
    const QString note = QString::fromStdString(view.note);
    if (!view.hasExactResults) announce(*this, note);
    setContent(note, grid);
}

GalleryPage::Card* GalleryPage::addCard(GroupedGrid& grid, const FigureSource& source,
                                        const QString& title) {
    constexpr int confirmationMilliseconds = 2000;
    Card* card = cards_.emplace_back(new Card(*this, source, title));
    grid.addCard(card);
    connect(card, &Card::clicked, this, [this, source] { Q_EMIT openRequested(source); });
    if (!source.path.isEmpty()) {
        connect(card->addButton(tr("Delete"), "link"), &QPushButton::clicked, this,
                [this, source, title] { confirmDelete(source.path, title); });
    }
    QPushButton* copy = card->addButton(tr("Copy"), "quiet");
    copy->setMinimumWidth(look_.pixels(74));
    connect(copy, &QPushButton::clicked, this, [=, this] {
        const Drawn& drawn = draw(*card);
        if (!drawn.error.isEmpty()) return banner_.complain(drawn.error);
        copyPicture(drawn.picture);
        copy->setText(tr("Copied"));
        announce(*this, tr("Figure copied to the clipboard."));
        callAfter(confirmationMilliseconds, copy, [copy] { copy->setText(tr("Copy")); });
    });
    return card;
}

void GalleryPage::addAutosaved(GroupedGrid& grid, const std::vector<std::size_t>& matches) {
    for (const std::size_t index : matches) {
        const QFileInfo& file = autosaved_.at(static_cast<qsizetype>(index));
        if (cards_.empty()) grid.beginGroup(tr("Your figures"));
        const QString when = QLocale().toString(file.lastModified(), QLocale::ShortFormat);
        addCard(grid, {{}, file.absoluteFilePath()},
                QString::fromStdString(autosavedEntries_[index].title))
            ->setToolTip(tr("Autosaved %1").arg(when));
    }
}

void GalleryPage::confirmDelete(const QString& path, const QString& title) {
    auto* box = new QMessageBox(QMessageBox::Question, tr("Delete figure"),
                                tr("Delete “%1”? This cannot be undone.").arg(title),
                                QMessageBox::Cancel, this);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setTextFormat(Qt::PlainText);
    box->setDefaultButton(QMessageBox::Cancel);
    connect(box->addButton(tr("Delete"), QMessageBox::DestructiveRole), &QPushButton::clicked, this,
            [this, path] {
                drafts_.files->remove(path.toStdWString(), *drafts_.format);
                Q_EMIT figureDeleted(path);
                refresh();
            });
    box->open();
}

const GalleryPage::Drawn& GalleryPage::draw(const Card& card) {
    const auto [found, isNew] = pictures_.try_emplace(card.objectName());
    Drawn& drawn = found->second;
    if (!isNew) return drawn;
    if (const auto document = loadFigure(card.source, catalog_, drawn.error)) {
        const figures::TopicFigures& topic = *figures_.find(document->run->topic().info().id);
        drawn.picture = {compose(*document, topic).figure, document->theme};
    }
    return drawn;
}

// One at a time, so that scrolling and typing stay responsive.
void GalleryPage::drawNextVisible() {
    for (Card* card : cards_) {
        if (pictures_.contains(card->objectName()) || card->visibleRegion().isEmpty()) continue;
        draw(*card);
        card->update();
        return drawTimer_.start();
    }
}

}  // namespace lockstep::window
