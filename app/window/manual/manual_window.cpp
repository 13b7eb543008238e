// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/manual/manual_window.h"

#include <QDesktopServices>
#include <QDir>
#include <QFrame>
#include <QScreen>
#include <QScrollBar>

#include "window/widgets/roles.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

ManualWindow::ManualWindow(const Look& look, const QString& folder, QWidget* parent)
    : QDialog(parent, Qt::Window),
      pages_(readManual(folder)),
      list_(new QListWidget(this)),
      view_(new ManualView(look, folder, this)),
      back_(makeButton(tr("‹ Back"), "link", this)),
      notice_(new BannerRow(this)) {
    setWindowTitle(tr("User manual – Lockstep"));
    list_->setAccessibleName(tr("Pages"));
    list_->setWordWrap(true);
    list_->setTextElideMode(Qt::ElideNone);
    list_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    list_->setStyleSheet(u"QListWidget { background: transparent; }"_s);
    for (const ManualPage& page : pages_)
        list_->addItem(page.title);
    back_->setAutoDefault(false);
    back_->setShortcut(QKeySequence(Qt::ALT | Qt::Key_Left));

    auto* side = new QWidget(this);
    auto* navigation = columnIn(side, {10, 10, 10, 10}, 6);
    navigation->addWidget(back_, 0, Qt::AlignLeft);
    navigation->addWidget(list_, 1);
    auto* paper = new QFrame(this);
    setRole(paper, "panel");
    addToBox(columnIn(paper), {{view_, 1}, notice_});
    addToBox(rowIn(this), {{side, 2}, {paper, 7}});
    const auto limitSide = [side, &look] { side->setMaximumWidth(look.pixels(260)); };
    limitSide();
    resize(QSize(look.pixels(1120), look.pixels(800))
               .boundedTo(screen()->availableGeometry().size() * 0.9));

    connect(&look, &Look::changed, this, limitSide);
    connect(list_, &QListWidget::currentRowChanged, this, [this](int page) {
        if (page >= 0 && page != current_) visit(page);
    });
    connect(view_, &QTextBrowser::anchorClicked, this, &ManualWindow::followLink);
    connect(back_, &QPushButton::clicked, this, &ManualWindow::goBack);
    showPage(0);
    view_->setFocus();
}

void ManualWindow::showPage(int page) {
    current_ = page;
    list_->setCurrentRow(page);
    const ManualPage& shown = pages_[static_cast<std::size_t>(page)];
    view_->setAccessibleName(shown.title);
    view_->setPage(shown.html);
    back_->setEnabled(!history_.empty());
    notice_->setText({});
}

void ManualWindow::visit(int page) {
    history_.push_back({current_, view_->verticalScrollBar()->value()});
    showPage(page);
}

void ManualWindow::goBack() {
    if (history_.empty()) return;
    const Visit previous = history_.back();
    history_.pop_back();
    showPage(previous.page);
    view_->verticalScrollBar()->setValue(previous.scrollPosition);
    view_->setFocus();
}

void ManualWindow::followLink(const QUrl& url) {
    if (url.scheme() == u"https"_s || url.scheme() == u"http"_s) {
        if (!QDesktopServices::openUrl(url))
            showNotice(tr("Could not open %1 in a web browser.").arg(url.toDisplayString()));
        return;
    }
    const QString file = url.path().isEmpty() ? pages_[static_cast<std::size_t>(current_)].file
                                              : QDir::cleanPath(url.path());
    for (std::size_t page = 0; page < pages_.size(); ++page) {
        if (!url.isRelative() || pages_[page].file != file) continue;
        visit(static_cast<int>(page));
        if (url.hasFragment()) view_->scrollToHeading(url.fragment(QUrl::FullyDecoded));
        return;
    }
    if (url.isRelative() && file.startsWith(u"../"_s)) {
        showNotice(tr("This link points to %1 in Lockstep's source code.")
                       .arg(QDir::cleanPath(u"resources/manual/"_s + file)));
    } else {
        showNotice(tr("%1 is not a page of this manual.").arg(url.toDisplayString()));
    }
}

void ManualWindow::showNotice(const QString& message) {
    notice_->setText(message);
    notice_->show();  // even if the same message has been closed
}

}  // namespace lockstep::window
