// SPDX-License-Identifier: GPL-3.0-or-later
// A text field that covers an item, with a panel of buttons for use without a keyboard.
#include <QGridLayout>
#include <QKeyEvent>
#include <QLineEdit>
#include <algorithm>

#include "window/forms/field_editor.h"
#include "window/forms/form_widget.h"
#include "window/widgets/announce.h"
#include "window/widgets/plain_text.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

namespace {

class InPlaceEditor final : public QLineEdit, public FormWidget {
public:
    InPlaceEditor(session::FormHost& owner, const Look& look, QWidget* window,
                  std::function<void(int)> submitAndMove)
        : QLineEdit(window),
          FormWidget(owner),
          submitAndMove_(std::move(submitAndMove)),
          look_(look),
          field_(current()->form.fields.front()),
          panel_(new QFrame(window)),
          error_(plainLabel({}, "small", "no", panel_)),
          chips_(new QGridLayout) {
        setRole(this, "cell");
        setAccessibleName(QString::fromStdString(field_.label));
        setAlignment(Qt::AlignCenter);
        setText(QString::fromStdString(field_.value));
        setRole(panel_, "chips");
        const int margin = look.pixels(6);
        chips_->setSpacing(look.pixels(3));
        error_->setMinimumWidth(look.pixels(170));
        addToBox(columnIn(panel_, {margin, margin, margin, margin}, margin), {error_, chips_});
        addChips(current()->form);
        connect(this, &QObject::destroyed, panel_, &QObject::deleteLater);
        connect(this, &QLineEdit::textChanged, this, [this] {
            if (current()) host().setField(0, text().toStdString());
            if (current()) refresh(anchor_);
        });
    }

    QWidget& widget() override { return *this; }

    void openAt(const QRect& anchor) override {
        ensurePolished();
        refresh(anchor);
        show();
        setFocus();
        selectAll();
    }

    void refresh(const QRect& anchor) override {
        anchor_ = anchor;
        const QRect bounds = parentWidget()->rect();
        const QSize least(fontMetrics().horizontalAdvance(text()) + look_.pixels(22),
                          fontMetrics().height() + look_.pixels(10));
        QRect box({},
                  anchor.size()
                      .boundedTo({look_.pixels(260), look_.pixels(current()->isBlank ? 96 : 48)})
                      .expandedTo(least)
                      .boundedTo(bounds.size()));
        box.moveCenter(parentWidget()->mapFromGlobal(anchor.center()));
        box.moveLeft(std::clamp(box.left(), 0, bounds.width() - box.width()));
        setGeometry(box);
        const QString error = QString::fromStdString(current()->error);
        if (!error.isEmpty() && error != error_->text()) announce(*parentWidget(), error);
        error_->setText(error);
        error_->setVisible(!error.isEmpty());
        panel_->setVisible(!error.isEmpty() || chips_->count() > 0);
        panel_->adjustSize();
        panel_->move(placeNear(box, panel_->size(), bounds));
    }

protected:
    bool event(QEvent* event) override {
        if (event->type() == QEvent::HideToParent) panel_->hide();
        if (event->type() == QEvent::KeyPress && pressKey(*static_cast<QKeyEvent*>(event)))
            return true;
        if (event->type() == QEvent::ShortcutOverride &&
            !(static_cast<QKeyEvent*>(event)->modifiers() &
              (Qt::ControlModifier | Qt::AltModifier))) {
            event->accept();
            return true;
        }
        return QLineEdit::event(event);
    }

    void focusOutEvent(QFocusEvent* event) override {
        QLineEdit::focusOutEvent(event);
        if (event->reason() == Qt::PopupFocusReason ||
            event->reason() == Qt::ActiveWindowFocusReason)
            return;
        submit();
        dismiss();
    }

private:
    void submit() const {
        if (current()) host().submitForm();
    }

    void step(int direction) {
        if (field_.kind == figures::FormField::Kind::number)
            setText(steppedNumber(field_, text(), direction));
    }

    bool pressKey(const QKeyEvent& key) {
        if (!current()) return false;
        switch (key.key()) {
            case Qt::Key_Return:
            case Qt::Key_Enter: current()->isBlank ? submitAndMove_(1) : submit(); break;
            case Qt::Key_Escape: host().closeForm(); break;
            case Qt::Key_Tab: submitAndMove_(key.modifiers() & Qt::ShiftModifier ? -1 : 1); break;
            case Qt::Key_Backtab: submitAndMove_(-1); break;
            case Qt::Key_Up: step(1); break;
            case Qt::Key_Down: step(-1); break;
            default: return false;
        }
        return true;
    }

    // A long label has a row of its own.
    QPushButton* addChip(const QString& label, bool startsRow, const std::function<void()>& press) {
        constexpr int columns = 5;
        const int span = startsRow || label.size() > 12 ? columns : 1;
        if (span == columns) nextChip_ = (nextChip_ + columns - 1) / columns * columns;
        auto* chip = makeButton(withoutKey(label), "chip", panel_);
        chip->setFocusPolicy(Qt::NoFocus);  // losing the focus would submit the field
        connect(chip, &QPushButton::clicked, this, press);
        chips_->addWidget(chip, nextChip_ / columns, nextChip_ % columns, 1, span);
        nextChip_ += span;
        return chip;
    }

    void addChips(const figures::Form& form) {
        if (field_.kind == figures::FormField::Kind::number) {
            addChip(u"−"_s, false, [this] { step(-1); })->setAutoRepeat(true);
            addChip(u"+"_s, false, [this] { step(1); })->setAutoRepeat(true);
            addChip(tr("OK"), false, [this] { submit(); });
        }
        for (const figures::FormField::Choice& choice : field_.choices) {
            addChip(QString::fromStdString(choice.label), false, [this, value = choice.value] {
                setText(QString::fromStdString(value));
                submit();
            });
        }
        for (std::size_t i = 0; i < form.buttons.size(); ++i) {
            const figures::Form::Button& button = form.buttons[i];
            QPushButton* chip = addChip(QString::fromStdString(button.label), button.startsGroup,
                                        [this, i] { pressButton(i); });
            chip->setEnabled(button.refusal.empty());
            chip->setToolTip(QString::fromStdString(button.refusal));
        }
    }

    std::function<void(int)> submitAndMove_;
    const Look& look_;
    figures::FormField field_;
    QRect anchor_;
    QFrame* panel_;
    QLabel* error_;
    QGridLayout* chips_;
    int nextChip_ = 0;  // counts the grid's cells row by row
};

}  // namespace

FormWidget* makeInPlaceEditor(session::FormHost& host, const Look& look, QWidget* window,
                              const std::function<void(int)>& submitAndMove) {
    return new InPlaceEditor(host, look, window, submitAndMove);
}

}  // namespace lockstep::window
