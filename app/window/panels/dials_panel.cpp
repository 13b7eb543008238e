// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/panels/dials_panel.h"

#include <QGridLayout>
#include <QRandomGenerator>

#include "kernel/network_dials.h"
#include "window/widgets/dial_editor.h"
#include "window/widgets/roles.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

DialsPanel::DialsPanel(Session& session, const Look& look, QWidget* parent)
    : SessionPanel(session, look, parent) {
    auto* inner = new QWidget(this);
    auto* column = columnIn(inner, {20, 16, 16, 16}, 10);
    auto* title = new QLabel(tr("DIALS"), inner);
    setRole(title, "caps");
    back_ = new QPushButton(tr("To the lesson"), inner);
    setRole(back_, "link");
    connect(back_, &QPushButton::clicked, this, &DialsPanel::lessonAsked);
    auto* head = new QHBoxLayout;
    head->addWidget(title, 1);
    head->addWidget(back_);
    column->addLayout(head);
    column->addWidget(buildRunPart());
    dials_ = new QWidget(inner);
    dialsLayout_ = columnIn(dials_, {}, 10);
    column->addWidget(dials_);
    column->addStretch(1);

    columnIn(this)->addWidget(makeScrollArea(inner, this));
}

QWidget* DialsPanel::buildRunPart() {
    auto* part = new QWidget(this);
    auto* grid = new QGridLayout(part);
    grid->setContentsMargins(0, 0, 0, 4);
    grid->setVerticalSpacing(8);
    servers_ = new QSpinBox(part);
    servers_->setAccessibleName(tr("Number of servers"));
    servers_->setKeyboardTracking(false);
    servers_->setButtonSymbols(QAbstractSpinBox::NoButtons);
    servers_->setAlignment(Qt::AlignCenter);
    auto* fewer = new QPushButton(u"−"_s, part);
    auto* more = new QPushButton(u"+"_s, part);
    fewer->setAccessibleName(tr("One server fewer"));
    more->setAccessibleName(tr("One server more"));
    connect(fewer, &QPushButton::clicked, servers_, &QSpinBox::stepDown);
    connect(more, &QPushButton::clicked, servers_, &QSpinBox::stepUp);
    auto* count = new QHBoxLayout;
    count->setSpacing(4);
    count->addWidget(fewer);
    count->addWidget(servers_);
    count->addWidget(more);
    seed_ = new QLineEdit(part);
    seed_->setAccessibleName(tr("Seed"));
    seed_->setAlignment(Qt::AlignRight);
    auto* draw = new QPushButton(tr("New"), part);
    draw->setAccessibleName(tr("Draw a new seed"));
    draw->setToolTip(tr("Choose a new seed at random, for other timeouts and latencies"));
    auto* serversLabel = new QLabel(tr("Servers"), part);
    serversRow_ = {serversLabel, fewer, servers_, more};
    grid->addWidget(serversLabel, 0, 0);
    grid->addLayout(count, 0, 1, 1, 2);
    grid->addWidget(new QLabel(tr("Seed"), part), 1, 0);
    grid->addWidget(seed_, 1, 1);
    grid->addWidget(draw, 1, 2);
    grid->setColumnStretch(0, 1);
    const auto scale = [this, fewer, more] {
        for (QPushButton* button : {fewer, more})
            button->setFixedWidth(look_.pixels(34));
        servers_->setFixedWidth(look_.pixels(44));
        seed_->setFixedWidth(look_.pixels(62));
    };
    connect(&look_, &Look::changed, part, scale);
    scale();
    const QString again =
        tr("Another number of servers or another seed starts a new run. This one is kept.");
    grid->addWidget(makeLabel(again, "small", part), 2, 0, 1, 3);
    fault_ = makeLabel({}, "body", part);
    setState(fault_, "no");
    fault_->hide();
    grid->addWidget(fault_, 3, 0, 1, 3);
    connect(servers_, &QSpinBox::valueChanged, this, &DialsPanel::changeServers);
    connect(seed_, &QLineEdit::editingFinished, this, &DialsPanel::changeSeed);
    connect(draw, &QPushButton::clicked, this, &DialsPanel::drawSeed);
    return part;
}

void DialsPanel::rebuild() {
    builtFor_ = &session_.topic();
    qDeleteAll(dials_->findChildren<QWidget*>(Qt::FindDirectChildrenOnly));
    editors_.clear();
    bool hasHeadOnly = false;
    for (const DialInfo& dial : session_.topic().dials) {
        hasHeadOnly = hasHeadOnly || dial.headOnly;
        auto* editor = new DialEditor(look_, dial, dials_);
        connect(editor, &DialEditor::turned, this,
                [this, index = editors_.size()](DialValue value) { turn(index, value); });
        connect(editor, &DialEditor::faulty, this, &DialsPanel::complain);
        dialsLayout_->addWidget(editor);
        // A number with one value is no choice, and without a network its dials do nothing.
        const bool oneValue = dial.most.low > 0 && dial.least.low == dial.most.low;
        const bool ofNetwork = editors_.size() < networkDialCount;
        if (oneValue || (ofNetwork && !session_.topic().network)) editor->hide();
        editors_.push_back(editor);
    }
    dialsLayout_->addWidget(makeLabel(
        hasHeadOnly ? tr("Changing one of these is a step. It applies from here on, and a step "
                         "back undoes it. A dial that shapes the world starts a new run.")
                    : tr("Changing one of these is a step. It applies from here on, and a step "
                         "back undoes it."),
        "small", dials_));
}

// What shapes the world begins it again; everything else is a step.
void DialsPanel::turn(std::size_t index, DialValue value) {
    const DialInfo& dial = session_.topic().dials[index];
    const Setup& setup = session_.timeline().setup();
    const std::string text = toText(dial, value, &setup);
    if (!dial.headOnly) {
        const std::uint32_t symbol = fieldOf(setup.symbols.intern(text));
        const auto number = static_cast<std::uint32_t>(index);
        return complain(session_.act(Action{Verb::setDial, {}, {}, number, symbol}));
    }
    restart([&](Scenario& scenario) {
        std::erase_if(scenario.dials,
                      [&](const Setting& setting) { return setting.name == dial.name; });
        scenario.dials.push_back({dial.name, text, {}, {}});
    });
}

void DialsPanel::refresh() {
    if (builtFor_ != &session_.topic()) rebuild();
    fault_->hide();
    back_->setVisible(session_.lesson().isOpen());
    const Scenario& scenario = session_.timeline().setup().scenario;
    const QSignalBlocker quiet(servers_);
    servers_->setRange(session_.topic().fewestServers, session_.topic().mostServers);
    servers_->setValue(static_cast<int>(scenario.servers.size()));
    // Where the topic names the servers, its dials say how many there are.
    for (QWidget* part : serversRow_)
        part->setVisible(!scenario.derivedServers);
    if (!seed_->hasFocus()) seed_->setText(QString::number(scenario.seed));
    for (std::size_t i = 0; i < editors_.size(); ++i) {
        editors_[i]->show(session_.timeline().world().dial(i), session_.timeline().setup());
    }
}

DialEditor* DialsPanel::editor(const QString& dial) {
    for (DialEditor* editor : editors_) {
        if (editor->dial().name == dial.toStdString()) return editor;
    }
    return nullptr;
}

void DialsPanel::restart(const std::function<void(Scenario&)>& change) {
    complain(QString::fromStdString(session_.run().restart(change)));
}

void DialsPanel::complain(const QString& why) {
    fault_->setText(why);
    fault_->setVisible(!why.isEmpty());
    if (!why.isEmpty()) session_.tell(why);
}

void DialsPanel::changeServers() {
    const int wanted = servers_->value();
    restart([wanted](Scenario& scenario) {
        // Names that were given stay as far as they go.
        const auto numbered = numberedServers(wanted);
        const auto kept = std::min(scenario.servers.size(), numbered.size());
        scenario.servers.resize(kept);
        scenario.servers.insert(scenario.servers.end(),
                                numbered.begin() + static_cast<std::ptrdiff_t>(kept),
                                numbered.end());
    });
}

void DialsPanel::changeSeed() {
    if (!session_.hasRun()) return;
    bool isNumber = false;
    const qulonglong wanted = seed_->text().trimmed().toULongLong(&isNumber);
    if (!isNumber) {
        seed_->setText(QString::number(session_.timeline().setup().scenario.seed));
        complain(tr("A seed is a whole number, such as 7."));
        return;
    }
    if (wanted == session_.timeline().setup().scenario.seed) return;
    restart([wanted](Scenario& scenario) { scenario.seed = wanted; });
}

void DialsPanel::drawSeed() {
    const std::uint64_t drawn = QRandomGenerator::global()->bounded(1u, 10'000u);
    restart([drawn](Scenario& scenario) { scenario.seed = drawn; });
}

}  // namespace lockstep::window
