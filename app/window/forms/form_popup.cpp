// SPDX-License-Identifier: GPL-3.0-or-later
// A popup or live form: one labeled control for each field, and the form's buttons.
#include <QGridLayout>
#include <QKeyEvent>
#include <QScreen>
#include <QScrollBar>
#include <algorithm>

#include "window/forms/field_editor.h"
#include "window/forms/form_widget.h"
#include "window/widgets/announce.h"
#include "window/widgets/plain_text.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

namespace {

class FormPopup final : public QFrame, public FormWidget {
public:
    FormPopup(Session& session, const Look& look, QWidget* window)
        : QFrame(window, Qt::Popup),
          FormWidget(session),
          isLive_(current()->form.style == figures::Form::Style::live),
          content_(new QWidget),
          scroller_(makeScrollArea(content_, this)),
          error_(plainLabel({}, "small", "no", this)) {
        const figures::Form& form = current()->form;
        setRole(this, "popup");
        setAccessibleName(QString::fromStdString(form.title));
        const int margin = look.pixels(14);
        auto* column = columnIn(this, {margin, margin, margin, margin}, look.pixels(10));
        addToBox(column, {makeFormHeading(form, "heading", this), {scroller_, 1}, error_});
        error_->hide();
        scroller_->setFocusPolicy(Qt::NoFocus);
        scroller_->setHidden(form.fields.empty() && form.buttons.empty());
        auto* body = columnIn(content_);
        body->addLayout(makeFields(form, look));
        for (std::size_t i = 0; i < form.buttons.size(); ++i) {
            if (i == 0 || form.buttons[i].startsGroup) body->addSpacing(look.pixels(8));
            body->addWidget(makeEntry(form.buttons[i], i));
        }
        if (!isLive_) column->addLayout(makeFooter(form));
    }

    QWidget& widget() override { return *this; }

    void openAt(const QRect& anchor) override {
        ensurePolished();
        const QSize wanted = content_->sizeHint();
        const int maxHeight = parentWidget()->screen()->availableGeometry().height() * 2 / 3;
        const int bar =
            wanted.height() > maxHeight ? scroller_->verticalScrollBar()->sizeHint().width() : 0;
        scroller_->setMinimumWidth(wanted.width() + bar);
        scroller_->setFixedHeight(std::min(wanted.height(), maxHeight));
        resize(sizeHint());
        move(placeNear(anchor, size(), popupBounds(*parentWidget(), size())));
        show();
        QWidget* first = editors_.empty() ? findChild<QWidget*>(u"submit"_s) : editors_.front();
        first->setFocus(Qt::TabFocusReason);
    }

    void refresh(const QRect&) override {
        const session::OpenForm& open = *current();
        for (std::size_t i = 0; i < editors_.size(); ++i)
            editors_[i]->showValue(open.form.fields[i].value);
        const QString error = QString::fromStdString(open.error);
        if (error == error_->text()) return;
        error_->setText(error);
        error_->setVisible(!error.isEmpty());
        if (!error.isEmpty()) announce(*parentWidget(), error);
        layout()->activate();
        resize(width(), hasHeightForWidth() ? heightForWidth(width()) : sizeHint().height());
        move(x(), std::min(y(), popupBounds(*parentWidget(), size()).bottom() - height()));
    }

protected:
    void keyPressEvent(QKeyEvent* event) override {
        if (event->key() == Qt::Key_Escape) return cancel();
        if (event->key() != Qt::Key_Return && event->key() != Qt::Key_Enter) return;
        auto* button = qobject_cast<QAbstractButton*>(focusWidget());
        button && !button->isCheckable() ? button->click() : submit();
    }

    // The click that closes the popup must not also act on the diagram.
    void mousePressEvent(QMouseEvent* event) override {
        setAttribute(Qt::WA_NoMouseReplay);
        QFrame::mousePressEvent(event);
    }

    void hideEvent(QHideEvent*) override {
        if (!isLive_) return cancel();
        for (FieldEditor* editor : editors_)
            editor->finishTyping();
        dismiss();
    }

private:
    void cancel() const {
        if (current()) diagram().closeForm();
    }

    void submit() const {
        if (!current()) return;
        if (!isLive_) return diagram().submitForm();
        if (current()->error.empty()) cancel();
    }

    QLayout* makeFields(const figures::Form& form, const Look& look) {
        auto* grid = new QGridLayout;
        grid->setHorizontalSpacing(look.pixels(14));
        grid->setVerticalSpacing(look.pixels(6));
        grid->setColumnStretch(1, 1);
        for (const figures::FormField& field : form.fields) {
            const std::size_t index = editors_.size();
            const auto change = [this, index](const std::string& value, bool isDragging) {
                if (current()) diagram().setField(index, value, isDragging);
            };
            editors_.push_back(new FieldEditor(field, isLive_, change, look, content_));
            grid->addWidget(new QLabel(QString::fromStdString(field.label), content_),
                            static_cast<int>(index), 0);
            grid->addWidget(editors_.back(), static_cast<int>(index), 1);
        }
        return grid;
    }

    QWidget* makeEntry(const figures::Form::Button& button, std::size_t index) {
        auto* entry = makeButton(withoutKey(QString::fromStdString(button.label)), "entry",
                                 content_, QString::fromStdString(button.refusal));
        entry->setEnabled(button.refusal.empty());
        connect(entry, &QPushButton::clicked, this, [this, index] { pressButton(index); });
        return entry;
    }

    QLayout* makeFooter(const figures::Form& form) {
        auto* reject = makeButton(tr("Cancel"), "flat", this);
        auto* accept =
            makeButton(withoutKey(QString::fromStdString(form.submitLabel)), "primary", this);
        accept->setObjectName(u"submit"_s);
        connect(reject, &QPushButton::clicked, this, [this] { cancel(); });
        connect(accept, &QPushButton::clicked, this, [this] { submit(); });
        auto* row = rowIn(nullptr, {}, 6);
        addToBox(row, {flexibleSpace, reject, accept});
        return row;
    }

    bool isLive_;
    QWidget* content_;
    QScrollArea* scroller_;
    QLabel* error_;
    std::vector<FieldEditor*> editors_;
};

}  // namespace

FormWidget* makeFormPopup(Session& session, const Look& look, QWidget* window) {
    return new FormPopup(session, look, window);
}

}  // namespace lockstep::window
