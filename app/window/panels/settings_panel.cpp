// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/panels/settings_panel.h"

#include <QEvent>
#include <QRandomGenerator>
#include <algorithm>
#include <utility>

#include "window/panels/preset_row.h"
#include "window/widgets/dial_editor.h"
#include "window/widgets/icons.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using session::SettingGroup;

SettingsPanel::SettingsPanel(Session& session, const Look& look, QWidget* parent)
    : SessionPanel(session, look, parent),
      content_(new QWidget(this)),
      area_(makeScrollArea(content_, this)),
      mainRows_(columnIn(nullptr, {}, 6)),
      advancedRows_(columnIn(nullptr, {}, 6)),
      advanced_(makeButton(tr("More settings"), "disclosure", content_)),
      error_(makeLabel({}, "small", content_)) {
    setAccessibleName(tr("Settings"));
    auto* title = new QLabel(tr("Settings"), content_);
    setRole(title, "heading");
    advanced_->setCheckable(true);
    setState(error_, "no");
    error_->hide();
    buildServersRow();
    buildSeedRow();

    auto* heading = rowIn(nullptr);
    addToBox(heading, {{title, 1}, advanced_});
    auto* column = columnIn(content_, {}, 6);
    addToBox(column, {heading, error_, mainRows_, advancedRows_, flexibleSpace});
    columnIn(this)->addWidget(area_);
    area_->setFocusPolicy(Qt::NoFocus);
    keepFocusInSight(area_, 20);
    content_->installEventFilter(this);

    connect(advanced_, &QPushButton::toggled, this, [this] {
        applyLook();
        invalidate();
    });
    connect(&session_, &Session::runChanged, this, [this] { isNewRun_ = true; });
    // A change that waits for the user's consent to start over is not in effect yet.
    connect(&session_, &Session::formChanged, this, [this] {
        const session::OpenForm* form = session_.diagram().form();
        if (form && form->asksToRestart) invalidate();
    });
    connect(&look_, &Look::changed, this, &SettingsPanel::applyLook);
    applyLook();
}

void SettingsPanel::buildServersRow() {
    serversRow_ = new QWidget(content_);
    serversRow_->setToolTip(tr("The number of servers at this step."));
    servers_ = new QSpinBox(serversRow_);
    servers_->setAccessibleName(tr("Number of servers"));
    auto* row = rowIn(serversRow_);
    row->addWidget(new QLabel(tr("Servers"), serversRow_), 1);
    row->addWidget(makeStepper(look_, servers_, serversRow_));
    connect(servers_, &QSpinBox::valueChanged, this, &SettingsPanel::changeServers);
}

void SettingsPanel::buildSeedRow() {
    seedRow_ = new QWidget(content_);
    seedRow_->setToolTip(
        tr("The same seed always gives the same delays and timeouts. It applies from the start of "
           "a run."));
    seed_ = new QLineEdit(seedRow_);
    seed_->setAccessibleName(tr("Random seed"));
    seed_->setAlignment(Qt::AlignRight);
    newSeed_ = makeButton(tr("New"), "link", seedRow_);
    newSeed_->setAccessibleName(tr("New random seed"));
    auto* row = rowIn(seedRow_, {}, 4);
    row->addWidget(new QLabel(tr("Random seed"), seedRow_), 1);
    addToBox(row, {newSeed_, seed_});
    connect(seed_, &QLineEdit::editingFinished, this, &SettingsPanel::changeSeed);
    connect(newSeed_, &QPushButton::clicked, this,
            [this] { setSeed(QString::number(QRandomGenerator::global()->bounded(1u, 10'000u))); });
}

void SettingsPanel::applyLook() {
    content_->layout()->setContentsMargins(look_.pixels(16), look_.pixels(6), look_.pixels(12),
                                           look_.pixels(10));
    seed_->setFixedWidth(look_.pixels(84));
    advanced_->setIcon(iconFor(advanced_->isChecked() ? Sign::chevron : Sign::chevronRight, look_,
                               drawing::Ink::accent));
    advanced_->setIconSize(QSize(look_.pixels(12), look_.pixels(12)));
}

QSize SettingsPanel::sizeHint() const {
    const QLayout* rows = content_->layout();
    return {look_.pixels(240), rows->hasHeightForWidth()
                                   ? rows->totalHeightForWidth(content_->width())
                                   : rows->totalSizeHint().height()};
}

bool SettingsPanel::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::LayoutRequest || event->type() == QEvent::Resize) updateGeometry();
    return SessionPanel::eventFilter(watched, event);
}

// Each scenario arranges the rows in its own way. Editors outlive a restart of the same topic,
// because one of them may have caused it.
void SettingsPanel::rebuild() {
    isNewRun_ = false;
    const session::SettingList old = std::exchange(
        list_, session::listSettings(session_.sandbox().content(), session_.timeline()));
    const auto isSame = [](const auto& a, const auto& b) {
        return a.setting == b.setting && a.group == b.group;
    };
    std::vector<DialEditor*> kept(list_.rows.size());
    // A reloaded sandbox file has other labels.
    const lesson::Sandbox* file = &lesson::builtInSandbox(session_.topic().id);
    builtFor_ = &session_.topic();
    if (std::exchange(builtFrom_, file) != file) {
        qDeleteAll(editors_);
        qDeleteAll(presets_);
    } else if (old.serverCount == list_.serverCount &&
               std::ranges::equal(old.rows, list_.rows, isSame)) {
        return;
    } else {
        for (std::size_t i = 0; i < editors_.size(); ++i) {
            const auto row =
                std::ranges::find(list_.rows, old.rows[i].setting, &session::SettingRow::setting);
            if (row != list_.rows.end()) {
                kept[row - list_.rows.begin()] = editors_[i];
            } else {
                editors_[i]->hide();
                editors_[i]->deleteLater();
            }
            if (!presets_[i]) continue;
            presets_[i]->hide();
            presets_[i]->deleteLater();
        }
    }
    editors_.clear();
    presets_.clear();
    const auto rowsFor = [this](SettingGroup group) {
        return group == SettingGroup::main ? mainRows_ : advancedRows_;
    };
    for (QVBoxLayout* rows : {mainRows_, advancedRows_})
        while (rows->count() > 0)
            delete rows->takeAt(0);
    rowsFor(list_.serverCount)->addWidget(serversRow_);
    for (const session::SettingRow& row : list_.rows) {
        DialEditor* editor = kept[editors_.size()];
        if (!editor) {
            editor = new DialEditor(look_, session_.sandbox(), *builtFor_, row.setting, row.text,
                                    DialEditor::Layout::row, content_);
            connect(editor, &DialEditor::faulty, this, &SettingsPanel::showError);
        }
        rowsFor(row.group)->addWidget(editor);
        editors_.push_back(editor);
        presets_.push_back(makePresets(row, editor));
    }
    advancedRows_->addWidget(seedRow_);

    // New widgets would otherwise come last in the whole window's tab order.
    QWidget* previous = advanced_;
    for (const QVBoxLayout* rows : {mainRows_, advancedRows_}) {
        for (int i = 0; i < rows->count(); ++i) {
            for (QWidget* part : rows->itemAt(i)->widget()->findChildren<QWidget*>()) {
                const bool isTabStop = (part->focusPolicy() & Qt::TabFocus) != 0;
                if (!isTabStop || part->focusProxy() || part->window() != window()) continue;
                setTabOrder(previous, part);
                previous = part;
            }
        }
    }
}

PresetRow* SettingsPanel::makePresets(const session::SettingRow& row, DialEditor* fullEditor) {
    if (row.group != SettingGroup::main || !session::hasPresets(fullEditor->dial())) return nullptr;
    auto* presets = new PresetRow(session_, look_, row, content_);
    mainRows_->addWidget(presets);
    connect(presets, &PresetRow::failed, this, &SettingsPanel::showError);
    const auto startTyping = [this, fullEditor] {
        advanced_->setChecked(true);
        fullEditor->findChild<QLineEdit*>()->setFocus(Qt::TabFocusReason);
    };
    connect(presets, &PresetRow::otherRequested, fullEditor, startTyping, Qt::QueuedConnection);
    return presets;
}

void SettingsPanel::refresh() {
    if (isNewRun_) rebuild();
    error_->hide();
    const Timeline& timeline = session_.timeline();
    const bool showsAdvanced = advanced_->isChecked();
    const session::CompactSettings compact = session::compactSettings(list_, timeline);
    const Scenario& scenario = timeline.setup().scenario;
    const QSignalBlocker quiet(servers_);
    // Setting even the same range would lay out the whole side panel again.
    const TopicInfo& topic = session_.topic();
    const auto serverCount = session_.sandbox().serverCount();
    const int fewest = std::min<int>(topic.fewestServers, serverCount);  // all may have left
    if (servers_->minimum() != fewest || servers_->maximum() != topic.mostServers)
        servers_->setRange(fewest, topic.mostServers);
    if (servers_->value() != serverCount) servers_->setValue(serverCount);
    serversRow_->findChild<QLabel*>()->setText(
        QString::fromStdString(session_.sandbox().content().serversLabel));
    serversRow_->setVisible(list_.serverCount != SettingGroup::hidden &&
                            (compact.hasServerCount || showsAdvanced));
    seedRow_->setVisible(showsAdvanced);
    if (!seed_->hasFocus()) seed_->setText(QString::number(scenario.seed));
    for (std::size_t i = 0; i < editors_.size(); ++i) {
        const session::SettingRow& row = list_.rows[i];
        editors_[i]->show(timeline);
        const bool isCompact =
            !showsAdvanced && std::count(compact.rows.begin(), compact.rows.end(), i) > 0;
        editors_[i]->setVisible(showsAdvanced ? row.groupAt(timeline) != SettingGroup::hidden
                                              : isCompact && !presets_[i]);
        if (!presets_[i]) continue;
        if (isCompact) presets_[i]->refresh();
        presets_[i]->setVisible(isCompact);
    }
}

DialEditor* SettingsPanel::editor(const QString& name) {
    for (DialEditor* editor : editors_) {
        if (editor->setting().name(*builtFor_) == name.toStdString()) return editor;
    }
    return nullptr;
}

// After an error, the editors go back to the values that are in effect.
void SettingsPanel::showError(const QString& error) {
    if (error.isEmpty()) return;
    refresh();
    error_->setText(error);
    error_->show();
    session_.tell(error);
}

void SettingsPanel::changeServers() {
    showError(QString::fromStdString(session_.sandbox().changeServerCount(servers_->value())));
}

void SettingsPanel::setSeed(const QString& seed) {
    showError(QString::fromStdString(session_.sandbox().changeSeed(seed.toStdString())));
}

void SettingsPanel::changeSeed() {
    if (!session_.hasRun()) return;
    const auto current = [this] {
        return QString::number(session_.timeline().setup().scenario.seed);
    };
    if (seed_->text() != current()) setSeed(seed_->text());
    seed_->setText(current());
}

}  // namespace lockstep::window
