// SPDX-License-Identifier: GPL-3.0-or-later
// The user manual in a window of its own, so that it can stay open beside the program.
#pragma once

#include <QDialog>
#include <QLabel>
#include <QListWidget>
#include <QPushButton>
#include <QUrl>
#include <vector>

#include "window/manual/manual_pages.h"
#include "window/manual/manual_view.h"
#include "window/widgets/banner.h"

namespace lockstep::window {

class ManualWindow final : public QDialog {
    Q_OBJECT

public:
    ManualWindow(const Look& look, const QString& folder, QWidget* parent = nullptr);

    // A web address opens in the browser. For any other link that leaves the manual, the page
    // stays and a notice says where the link points.
    void followLink(const QUrl& url);

    QListWidget* pageList() { return list_; }
    ManualView* view() { return view_; }
    QPushButton* backButton() { return back_; }
    BannerRow* notice() { return notice_; }

private:
    struct Visit {
        int page;
        int scrollPosition;
    };

    void showPage(int page);
    void visit(int page);
    void goBack();
    void showNotice(const QString& message);

    std::vector<ManualPage> pages_;
    std::vector<Visit> history_;
    int current_ = 0;
    QListWidget* list_;
    ManualView* view_;
    QPushButton* back_;
    BannerRow* notice_;
};

}  // namespace lockstep::window
