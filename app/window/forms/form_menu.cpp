// SPDX-License-Identifier: GPL-3.0-or-later
// A form without fields is a menu, and so is a choice that is edited in place.
#include <QApplication>
#include <QElapsedTimer>
#include <QMouseEvent>
#include <QWidgetAction>

#include "window/call_later.h"
#include "window/forms/form_widget.h"
#include "window/widgets/plain_text.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

namespace {

// The first letter that no other entry has taken becomes the mnemonic.
QString withMnemonic(const QString& label, QString& taken) {
    for (qsizetype i = 0; i < label.size(); ++i) {
        const QChar letter = label[i].toLower();
        if (!letter.isLetter() || taken.contains(letter)) continue;
        taken += letter;
        return withoutKey(label.left(i)) + u'&' + withoutKey(label.mid(i));
    }
    return withoutKey(label);
}

class FormMenu final : public QMenu, public FormWidget {
public:
    FormMenu(session::FormHost& owner, const Look& look, QWidget* window,
             std::function<void(const std::string&)> doubleClick)
        : QMenu(window), FormWidget(owner), doubleClick_(std::move(doubleClick)) {
        const figures::Form& form = current()->form;
        setAccessibleName(form.title.empty() ? tr("Actions") : QString::fromStdString(form.title));
        if (!form.fields.empty()) {
            addChoices(form.fields.front());
        } else if (!form.title.empty() || !form.details.empty()) {
            addHeading(form, look);
        }
        addMenuEntries(*this, form.buttons, [this](std::size_t index) { pressButton(index); });
        foldUnavailable();
        // A menu hides before it triggers the chosen entry.
        connect(this, &QMenu::aboutToHide, this,
                [this] { callQueued(this, [this] { dismiss(); }); });
    }

    QWidget& widget() override { return *this; }
    void refresh(const QRect&) override {}
    void openAt(const QRect& anchor) override {
        anchor_ = anchor;
        sinceOpened_.start();
        popup(placeNear(anchor, sizeHint(), popupBounds(*parentWidget(), sizeHint())));
        // After a click, a highlighted first entry would look like the current value.
        if (anchor.adjusted(-8, -8, 8, 8).contains(QCursor::pos())) return;
        for (QAction* entry : actions()) {
            const bool canChoose = entry->isEnabled() && !entry->text().isEmpty();
            if (canChoose && (!activeAction() || entry->isChecked())) setActiveAction(entry);
        }
    }

protected:
    // The click that closes the menu must not also act on the diagram.
    void mousePressEvent(QMouseEvent* event) override {
        setAttribute(Qt::WA_NoMouseReplay);
        QMenu::mousePressEvent(event);
        // The first click of a double click has opened this menu, which gets the second.
        const bool isDoubleClick = !sinceOpened_.hasExpired(QApplication::doubleClickInterval()) &&
                                   anchor_.contains(event->globalPosition().toPoint());
        if (isDoubleClick && isHidden() && current() && doubleClick_)
            doubleClick_(std::string(current()->item));
    }

private:
    void addHeading(const figures::Form& form, const Look& look) {
        QWidget* heading = makeFormHeading(form, form.details.empty() ? "small" : "heading", this);
        heading->setContentsMargins(look.pixels(14), look.pixels(6), look.pixels(14),
                                    look.pixels(4));
        auto* entry = new QWidgetAction(this);
        entry->setDefaultWidget(heading);
        addAction(entry);
        entry->setEnabled(false);  // so that the arrow keys skip it
        heading->setEnabled(true);
        if (!form.details.empty()) addSeparator();
        QStringList details;
        for (const auto& [name, value] : form.details)
            details << QString::fromStdString(name + ": " + value);
        setAccessibleDescription(details.join(u", "_s));
    }

    // With their reasons, disabled entries would make a long menu cover the diagram.
    void foldUnavailable() {
        constexpr std::size_t longMenu = 8;
        if (current()->form.buttons.size() < longMenu) return;
        QMenu* unavailable = nullptr;
        for (QAction* entry : actions()) {
            if (entry->data().toString().isEmpty()) continue;
            if (!unavailable) unavailable = addMenu(tr("Unavailable actions"));
            removeAction(entry);
            unavailable->addAction(entry);
        }
    }

    void addChoices(const figures::FormField& field) {
        for (const figures::FormField::Choice& choice : field.choices) {
            QAction* entry = addAction(withoutKey(QString::fromStdString(choice.label)));
            entry->setCheckable(true);
            entry->setChecked(choice.value == field.value);
            connect(entry, &QAction::triggered, this, [this, value = choice.value] {
                if (current()) host().setField(0, value);
                if (current()) host().submitForm();
            });
        }
        addSeparator();
    }

    std::function<void(const std::string&)> doubleClick_;
    QRect anchor_;
    QElapsedTimer sinceOpened_;
};

}  // namespace

void addMenuEntries(QMenu& menu, const std::vector<figures::Form::Button>& buttons,
                    const std::function<void(std::size_t)>& press) {
    QString taken;
    std::vector<QString> labels(buttons.size());
    // Entries that act at once get their mnemonics first, so that C stands for Crash.
    for (const bool asks : {false, true}) {
        for (std::size_t i = 0; i < buttons.size(); ++i) {
            const QString label = QString::fromStdString(buttons[i].label);
            if (buttons[i].refusal.empty() && label.endsWith(u'…') == asks)
                labels[i] = withMnemonic(label, taken);
        }
    }
    for (std::size_t i = 0; i < buttons.size(); ++i) {
        const QString label = QString::fromStdString(buttons[i].label);
        const QString refusal = QString::fromStdString(buttons[i].refusal);
        if (buttons[i].startsGroup && i > 0) menu.addSeparator();
        // The reason is in the label, because few people look for a tooltip on a disabled entry.
        QAction* entry =
            menu.addAction(refusal.isEmpty() ? labels[i] : withoutKey(label + u" – "_s + refusal));
        entry->setEnabled(refusal.isEmpty() && buttons[i].isEnabled);
        entry->setData(refusal);
        QObject::connect(entry, &QAction::triggered, &menu, [press, i] { press(i); });
    }
}

FormWidget* makeFormMenu(session::FormHost& host, const Look& look, QWidget* window,
                         const std::function<void(const std::string&)>& doubleClick) {
    return new FormMenu(host, look, window, doubleClick);
}

}  // namespace lockstep::window
