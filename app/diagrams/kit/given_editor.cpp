// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagrams/kit/given_editor.h"

#include "diagrams/kit/widgets.h"
#include "diagrams/model/header_edits.h"
#include "kernel/protocol/network_dials.h"

namespace lockstep::figures {
namespace {

using GivenOptions = std::vector<GivenOption>;
using NodeLabels = std::vector<FormField::Choice>;

std::string withoutOuterSpaces(std::string text) {
    text.erase(text.find_last_not_of(' ') + 1);
    return text.erase(0, text.find_first_not_of(' '));
}

// Turns "x y" into "x,y", and "B:20 C:5" into "B:20,C:5". A node's label may contain spaces.
std::string withListCommas(const std::string& typed, GivenOption::Kind kind) {
    const bool isWords = kind == GivenOption::Kind::words;
    if (!isWords && kind != GivenOption::Kind::nodeItems) return typed;
    std::string list;
    bool isInValue = isWords;
    bool isComplete = false;
    for (std::size_t i = 0; i < typed.size(); ++i) {
        char next = typed[i];
        if (next == ' ' && isInValue) {
            if (!isComplete || i + 1 == typed.size() || typed[i + 1] == ' ' || typed[i + 1] == ',')
                continue;
            next = ',';
        }
        isComplete = isInValue && next != ',';
        isInValue = isWords || isComplete || next == ':';
        list += next;
    }
    return list;
}

// Replaces the node in each item of "B:20,C:5". An empty replacement removes the item.
std::string mapItemNodes(const std::string& list, std::string_view separator,
                         FunctionRef<std::string(const std::string&)> replace) {
    std::vector<std::string> items;
    for (std::size_t begin = 0; begin < list.size();) {
        const std::string item = list.substr(begin, list.find(',', begin) - begin);
        begin += item.size() + 1;
        const std::size_t colon = item.rfind(':');
        const std::string node = replace(withoutOuterSpaces(item.substr(0, colon)));
        if (node.empty()) continue;
        items.push_back(node);
        if (colon != std::string::npos)
            items.back() += ':' + withoutOuterSpaces(item.substr(colon + 1));
    }
    return items.empty() ? "none" : text::join(items, separator);
}

Form nodeSetForm(const std::string& title, const std::string& value, const NodeLabels& nodes,
                 const TextEdit& set) {
    Form form{title};
    const std::string members = ',' + value + ',';
    for (const FormField::Choice& node : nodes) {
        const bool isMember = members.find(',' + node.value + ',') != std::string::npos;
        form.fields.push_back({node.label, FormField::Kind::toggle, isMember ? "on" : "off"});
    }
    form.submit = [nodes, set](const FormValues& values, std::size_t) {
        std::vector<std::string> chosen;
        for (std::size_t i = 0; i < nodes.size(); ++i)
            if (values[i] == "on") chosen.push_back(nodes[i].value);
        return set(chosen.empty() ? "none" : text::join(chosen, ","));
    };
    return form;
}

Form nodeItemsForm(const GivenOption& option, const AnyWorld& world, ServerId owner,
                   const TextEdit& set) {
    const Setup& setup = world.setup();
    const std::string items = ',' + option.value(world, owner) + ',';
    Form form{setup.label(owner) + ": " + option.heading};
    std::vector<std::string> prefixes;
    for (std::size_t i = 0; i < world.serverCount(); ++i) {
        const std::vector<std::string> values = option.itemValues(world, serverAt(i));
        if (i == owner.index || values.empty()) continue;
        prefixes.push_back(setup.name(serverAt(i)) + ':');
        FormField field{"To " + setup.label(serverAt(i)), FormField::Kind::text, values.front()};
        if (std::size_t at = items.find(',' + prefixes.back()); at != std::string::npos) {
            at += prefixes.back().size() + 1;
            field.value = items.substr(at, items.find(',', at) - at);
        }
        for (const std::string& value : values)
            field.choices.push_back({value, value});
        form.fields.push_back(std::move(field));
    }
    form.submit = [prefixes, set, fields = form.fields](const FormValues& values, std::size_t) {
        std::vector<std::string> chosen;
        for (std::size_t i = 0; i < values.size(); ++i) {
            if (values[i].empty() || values[i] == fields[i].choices.front().value) continue;
            if (values[i].find_first_of(",:") != std::string::npos)
                return rejected(fields[i].label + ": enter one value, without commas or colons.");
            chosen.push_back(prefixes[i] + values[i]);
        }
        return set(text::join(chosen, ","));
    };
    return form;
}

void assignGiven(Scenario& header, const std::string& node, const GivenOption& option,
                 std::string value) {
    if (option.kind == GivenOption::Kind::oneNode && value == "yes") {
        for (const Given& given : std::vector(header.givens))
            setGiven(header, given.server, option.name, "");
    }
    if (!option.dependent.empty() && value != "yes") setGiven(header, node, option.dependent, "");
    for (auto at = value.find(", "); at != std::string::npos; at = value.find(", "))
        value.erase(at + 1, 1);
    setGiven(header, node, option.name, value);
}

GivenOptions applicableGivens(GivenOptions options, const AnyWorld& world) {
    std::erase_if(options, [&](const auto& one) { return one.applies && !one.applies(world); });
    return options;
}

void addGivenCell(Widgets& widgets, const Rect& rect, const GivenOption& option,
                  const AnyWorld& world, ServerId id) {
    const Setup& setup = world.setup();
    const bool hasNodes = option.kind >= GivenOption::Kind::nodeSet;
    const auto shown = [&](const std::string& value) {
        const auto labelOf = [&](const std::string& name) { return setup.label(name); };
        return hasNodes ? mapItemNodes(value, ", ", labelOf) : value;
    };
    NodeLabels others;
    for (std::size_t i = 0; i < setup.serverCount(); ++i)
        if (i != id.index) others.push_back({setup.name(serverAt(i)), setup.label(serverAt(i))});
    const TextEdit set = [node = setup.name(id), option](const std::string& value) {
        return Edit{{}, [=](Scenario& header) { assignGiven(header, node, option, value); }};
    };
    const std::string value = option.value(world, id);
    TextInput input{
        value.empty() ? "" : shown(value), [=](const std::string& entry) {
            const std::string typed = withListCommas(entry, option.kind);
            const auto nameFor = [&](const std::string& label) {
                for (const FormField::Choice& node : others)
                    if (node.label == label) return node.value;
                return label;
            };
            return set(hasNodes && !typed.empty() ? mapItemNodes(typed, ",", nameFor) : typed);
        }};
    if (option.suggestions) input.suggestions = option.suggestions(world, id);
    if (option.kind == GivenOption::Kind::oneNode) input.suggestions = {"yes"};
    for (std::string& suggestion : input.suggestions)
        suggestion = shown(suggestion);
    input.clear = set("");
    input.clear.summary = "Reset";
    const std::string title = setup.label(id) + ": " + option.heading;
    Control& control =
        widgets.textCell({{"given", setup.name(id), option.name}, rect, title}, std::move(input));
    if (option.kind != GivenOption::Kind::nodeSet && !option.itemValues) return;
    control.cursor = Cursor::hand;
    const Form form = option.itemValues ? nodeItemsForm(option, world, id, set)
                                        : nodeSetForm(title, value, others, set);
    control.click = [form](Point) { return showForm(form); };
}

constexpr double headerChoicePitch = 30;

double widestLabel(const std::vector<HeaderChoice>& settings) {
    constexpr double gap = 12;
    double widest = 0;
    for (const HeaderChoice& setting : settings)
        widest = std::max(widest, textWidth(setting.label, size::small) + gap);
    return widest;
}

double widestChoice(const std::vector<HeaderChoice>& settings) {
    double widest = 0;
    for (const HeaderChoice& setting : settings) {
        for (const auto& choice : setting.choices)
            widest = std::max(widest, Widgets::dropDownWidth(choice.label));
    }
    return widest;
}

// Returns the rest of the area.
Rect addHeaderChoices(Figure& figure, Widgets& widgets, const std::vector<HeaderChoice>& settings,
                      Rect area) {
    const double labelWidth = widestLabel(settings);
    const double cellWidth =
        std::min(std::max(160.0, widestChoice(settings)), area.width - labelWidth);
    for (const HeaderChoice& setting : settings) {
        const Rect cell{area.x + labelWidth, area.y + 2, cellWidth, headerChoicePitch - 5};
        Mark& mark =
            addMark(figure, {"setting-label", setting.name}, Role::decoration, Layer::nodes);
        addMuted(mark, "text", setting.label, {area.x + 2, cell.center().y}, Anchor::start);
        widgets.dropDown(
            {{"setting", setting.name}, cell, setting.label},
            setting.choices.at(setting.selected).value, setting.choices,
            [name = setting.name](const std::string& value) { return settingEdit(name, value); });
        area.y += headerChoicePitch;
        area.height -= headerChoicePitch;
    }
    return area;
}

Panel givenTablePanel(const GivenOptions& options, const std::vector<HeaderChoice>& settings,
                      const AnyWorld& world, const ViewState& view) {
    TableLayout table{{}, world.setup().serverCount(), 60};
    for (const GivenOption& option : options) {
        const double width = textWidth(option.heading, size::small, Weight::medium) + 8;
        table.columns.push_back({option.heading, width, 2 * width});
    }
    const Size least{
        std::max(table.minimumSize().width, widestLabel(settings) + widestChoice(settings)) +
            Widgets::cardPadding.width,
        Widgets::cardHeight(table.rows) + headerChoicePitch * static_cast<double>(settings.size())};
    const Size preferred{least.width + 30, 1.25 * least.height};
    const auto draw = [=, &world](Figure& figure, const Rect& area) {
        const Setup& setup = world.setup();
        Widgets widgets(figure, view.controls);
        TableLayout grid = table;
        const Rect card = around(area.center(), {std::min(area.width, 1.8 * least.width),
                                                 std::min(area.height, preferred.height)});
        const Rect inside = widgets.card("givens", card, "STARTING STATE");
        widgets.grid({"givens", "grid"}, grid, addHeaderChoices(figure, widgets, settings, inside),
                     view.firstColumn);
        for (std::size_t row = 0; row < grid.rows; ++row) {
            const std::string& name = setup.name(serverAt(row));
            widgets.editableName(
                {{"given", name}, grid.nameCell(row), "Name"}, setup.label(name),
                [form = renameForm(setup.scenario, name)] { return showForm(form); },
                Anchor::start);
            for (std::size_t i = 0; i < options.size(); ++i)
                addGivenCell(widgets, grid.cell(row, i), options[i], world, serverAt(row));
        }
    };
    return {"givens", {{Dock::right, least, preferred}, {Dock::bottom, least, preferred}}, draw};
}

void captureGivens(const GivenOptions& options, const AnyWorld& world, Scenario& header) {
    for (std::size_t i = 0; i < world.setup().serverCount(); ++i) {
        const std::string& node = world.setup().name(serverAt(i));
        for (const GivenOption& option : options) {
            const std::string value = option.isConstant
                                          ? givenText(world.setup().scenario, node, option.name)
                                          : option.value(world, serverAt(i));
            setGiven(header, node, option.name, value);
        }
    }
}

void removeFromGivens(const GivenOptions& options, Scenario& header, const std::string& gone) {
    const auto keep = [&](const std::string& node) { return node == gone ? "" : node; };
    for (const ScenarioServer& server : header.servers) {
        for (const GivenOption& option : options) {
            const std::string value = givenText(header, server.name, option.name);
            if (option.kind >= GivenOption::Kind::nodeSet && !value.empty())
                setGiven(header, server.name, option.name, mapItemNodes(value, ",", keep));
        }
    }
}

}  // namespace

std::string givenText(const Scenario& header, const std::string& node, const std::string& option) {
    for (const Given& given : header.givens)
        for (const Setting& setting : given.settings)
            if (given.server == node && setting.name == option) return setting.value;
    return {};
}

Form givensForm(const Setup& setup, const std::string& node, const GivenValues& options) {
    Form form{"Starting state of " + setup.label(node)};
    for (auto [label, value] : options) {
        label[0] = static_cast<char>(label[0] - 'a' + 'A');
        form.fields.push_back({label, FormField::Kind::text, value});
    }
    form.submit = [=](const FormValues& values, std::size_t) {
        return Edit{{}, [=](Scenario& header) {
                        for (std::size_t i = 0; i < options.size(); ++i)
                            if (values[i] != options[i].second)
                                assignGiven(header, node, {options[i].first, {}, {}}, values[i]);
                    }};
    };
    return form;
}

TopicEditor givenEditor(const GivenOptions& options,
                        const std::function<Panel(const Moment&, const ViewState&)>& preview,
                        const HeaderChoices& settings) {
    TopicEditor editor;
    editor.hint = "Click a value in the table to change it, or a node to rename or remove it.";
    editor.diagram = [=](const Moment& moment, const ViewState& view) {
        return Diagram{
            "The starting state.",
            "The starting state of each node.",
            {preview(moment, {}),
             givenTablePanel(applicableGivens(options, *moment.after),
                             settings ? settings(*moment.after) : std::vector<HeaderChoice>(),
                             *moment.after, view)}};
    };
    editor.capture = [=](const AnyWorld& world, Scenario& header) {
        captureGivens(applicableGivens(options, world), world, header);
    };
    editor.removeNode = [=](Scenario& header, const std::string& name) {
        removeFromGivens(options, header, name);
        TopicInfo network{};
        network.dials = networkDialInfos();
        removeNode(header, name, network);
    };
    return editor;
}

}  // namespace lockstep::figures
