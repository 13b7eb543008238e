// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/panels/invariant_editor.h"

#include <algorithm>

#include "session/sandbox/user_invariants.h"
#include "window/widgets/roles.h"

namespace lockstep::window {
namespace {

constexpr QMargins invariantMargins{16, 4, 16, 4};
constexpr int invariantGap = 6;
constexpr int maxInvariantListHeight = 140;

}  // namespace

InvariantEditor::InvariantEditor(Session& session, const Look& look, QWidget* parent)
    : SessionPanel(session, look, parent),
      rows_(new QWidget),
      list_(makeScrollArea(rows_, this)),
      open_(makeButton(tr("Add an invariant…"), "link", this,
                       tr("Check a condition of your own after every step"))),
      form_(new QWidget(this)),
      condition_(new QLineEdit(form_)),
      name_(new QLineEdit(form_)),
      error_(plainLabel({}, "body", "no", form_)) {
    setRole(this, "footer");
    setAttribute(Qt::WA_StyledBackground);
    columnIn(rows_, {}, invariantGap);
    list_->setAccessibleName(tr("Your invariants"));
    list_->hide();
    buildForm();
    auto* column = columnIn(this, invariantMargins, invariantGap);
    addToBox(column, {list_, form_});
    column->addWidget(open_, 0, Qt::AlignLeft);
    connect(open_, &QPushButton::clicked, this, [this] { showForm(true); });
    connect(&session_, &Session::lessonChanged, this, &InvariantEditor::invalidate);
    connect(&session_, &Session::setUpToggled, this, &InvariantEditor::invalidate);
}

void InvariantEditor::buildForm() {
    condition_->setAccessibleName(tr("Condition"));
    name_->setAccessibleName(tr("Invariant name"));
    name_->setPlaceholderText(tr("Name (optional)"));
    auto* add = makeButton(tr("Add"), "primary", form_);
    auto* cancel = makeButton(tr("Cancel"), nullptr, form_);
    auto* row = rowIn(nullptr, {}, invariantGap);
    addToBox(row, {{name_, 1}, add, cancel});
    addToBox(columnIn(form_, {}, invariantGap),
             {makeLabel(tr("Condition that must always hold"), "muted", form_), condition_, row,
              error_});
    form_->hide();
    for (QLineEdit* field : {condition_, name_})
        connect(field, &QLineEdit::returnPressed, this, &InvariantEditor::submit);
    connect(add, &QPushButton::clicked, this, &InvariantEditor::submit);
    connect(cancel, &QPushButton::clicked, this, [this] { showForm(false); });
}

void InvariantEditor::showForm(bool isShown) {
    condition_->clear();
    condition_->setPlaceholderText(
        tr("Example: %1")
            .arg(QString::fromStdString(session::exampleCondition(session_.timeline()))));
    name_->clear();
    error_->hide();
    form_->setVisible(isShown);
    refresh();
    isShown ? condition_->setFocus() : open_->setFocus();
}

void InvariantEditor::submit() {
    const std::string error = session::addInvariant(
        session_.simulation(), name_->text().toStdString(), condition_->text().toStdString());
    if (error.empty()) return showForm(false);
    error_->setText(QString::fromStdString(error));
    error_->show();
}

void InvariantEditor::addRow(std::size_t invariant) {
    const InvariantSpec& spec = session_.timeline().invariants()[invariant];
    const QString name = QString::fromUtf8(spec.title);
    auto* row = new QWidget(rows_);
    statuses_.push_back(plainLabel(name, "body", nullptr, row));
    auto* find = makeButton(tr("Find a counterexample"), "link", row);
    find->setAccessibleName(tr("Find a counterexample to %1").arg(name));
    auto* remove = makeButton(tr("Remove"), "link", row);
    remove->setAccessibleName(tr("Remove %1").arg(name));
    auto* buttons = rowIn(nullptr, {}, invariantGap);
    addToBox(buttons, {find, flexibleSpace, remove});
    addToBox(columnIn(row),
             {statuses_.back(), plainLabel(QString::fromUtf8(spec.claim), "muted", nullptr, row),
              buttons});
    rows_->layout()->addWidget(row);
    row->show();
    setTabOrder(tabStopBefore(open_), find);
    setTabOrder(find, remove);
    connect(find, &QPushButton::clicked, this,
            [this, invariant] { Q_EMIT counterexampleRequested(static_cast<int>(invariant)); });
    connect(remove, &QPushButton::clicked, this, [this, invariant] {
        open_->setFocus();
        session_.run().tell(session::removeInvariant(session_.simulation(), invariant));
    });
}

void InvariantEditor::refresh() {
    const Timeline& timeline = session_.timeline();
    const std::size_t builtIn = session_.topic().invariants.size();
    if (listed_ != timeline.setup().scenario.invariants) {
        listed_ = timeline.setup().scenario.invariants;
        statuses_.clear();
        clearLayout(*rows_->layout());
        for (std::size_t i = 0; i < listed_.size(); ++i)
            addRow(builtIn + i);
        const int needed = rows_->heightForWidth(rect().marginsRemoved(invariantMargins).width());
        list_->setFixedHeight(std::clamp(needed, 0, look_.pixels(maxInvariantListHeight)));
    }
    const bool canEdit = session::canEditInvariants(session_.simulation());
    if (!canEdit) form_->hide();
    open_->setVisible(canEdit && form_->isHidden());
    list_->setVisible(canEdit && form_->isHidden() && !listed_.empty());
    for (std::size_t i = 0; i < statuses_.size(); ++i) {
        const bool isViolated = (timeline.brokenSoFar() >> (builtIn + i) & 1U) != 0;
        const QString status =
            (isViolated ? tr("“%1” is violated") : tr("“%1” holds so far"))
                .arg(QString::fromUtf8(timeline.invariants()[builtIn + i].title));
        if (statuses_[i]->text() == status) continue;
        statuses_[i]->setText(status);
        setState(statuses_[i], isViolated ? "no" : "yes");
    }
}

}  // namespace lockstep::window
