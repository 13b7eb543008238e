// SPDX-License-Identifier: GPL-3.0-or-later
// Starting and saving a simulation.

#include "api/simulation_impl.h"
#include "api/validation.h"
#include "base/message.h"
#include "io/atomic_write.h"
#include "io/read_file.h"
#include "kernel/words.h"
#include "script/header_warnings.h"
#include "script/reader.h"
#include "script/recording.h"
#include "script/saved_text.h"
#include "script/text.h"

namespace lockstep::api {
namespace {

Result<Scenario> scenarioFor(const SimulationOptions& options,
                             const TopicInfo& topic) {
    Validator check;
    check.require(options.serverCount == 0 || options.servers.empty(),
                  "set either serverCount or servers, not both");
    if (options.serverCount != 0)
        check.range("serverCount", options.serverCount, topic.fewestServers,
                    topic.mostServers);
    if (!options.servers.empty())
        check.servers(options.servers, topic.mostServers);
    if (check.failed()) return check.error();
    if (const Status status = checkSettings(options.settings, topic); !status)
        return status.error();

    Scenario scenario;
    scenario.topic = topic.id;
    scenario.seed = options.seed;
    scenario.servers = numberedServers(options.serverCount);
    for (const auto& [name, weight] : options.servers)
        scenario.servers.push_back({name, weight});
    for (const auto& [name, value] : options.settings)
        scenario.dials.push_back({name, value, {}, {}});
    for (const std::string& flaw : options.flaws)
        scenario.flaws.push_back(asWord(flaw));
    std::map<std::string, std::size_t> lines;
    for (const auto& [server, name, value] : options.initialValues) {
        const auto [line, isNew] = lines.try_emplace(server, lines.size());
        if (isNew) scenario.givens.push_back({server, {}, {}});
        scenario.givens[line->second].settings.push_back({name, value, {}, {}});
    }
    return scenario;
}

}  // namespace

std::string cleanScript(std::string_view source) {
    Fault ignored;
    return script::cleanText(source, ignored).value_or("");
}

Diagnostic toDiagnostic(const Fault& error) {
    Diagnostic diagnostic = invalid(error.message);
    diagnostic.line = error.place.line;
    diagnostic.column = error.place.column;
    return diagnostic;
}

Simulation::Simulation(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
Simulation::Simulation(Simulation&& other) noexcept = default;
Simulation& Simulation::operator=(Simulation&& other) noexcept = default;
Simulation::~Simulation() = default;

// Going through a script guarantees that the saved run can be read back.
Result<Simulation> Simulation::create(const SimulationOptions& options) {
    const auto found = topicNamed(options.topic);
    if (!found) return found.error();
    const auto scenario = scenarioFor(options, (*found)->info());
    if (!scenario) return scenario.error();
    auto simulation = fromScript(script::writeHead(*scenario), options.detail);
    if (!simulation) return invalid(simulation.error().message);
    // The caller never sees that script, so its line numbers would not help.
    for (std::string& warning : simulation->impl_->warnings)
        if (warning.starts_with("line "))
            warning.erase(0, warning.find(": ") + 2);
    return simulation;
}

Result<Simulation> Simulation::fromScript(std::string_view text,
                                          Detail detail) {
    std::vector<Fault> errors;
    const auto parsed = script::readScript(text, builtInTopics(), errors);
    if (!parsed) return toDiagnostic(errors.front());
    const bool isFull = detail != Detail::stateOnly;
    auto impl = std::make_unique<Impl>();
    impl->timeline = script::open(*parsed, {isFull, isFull});
    impl->checksInvariants = isFull;
    impl->warnings = script::allWarnings(*parsed);
    impl->ignoredSettings.readHeader(*impl->timeline);
    if (const Status status = impl->play(parsed->commands); !status)
        return status.error();
    Time end{};
    for (const BranchInfo& one : impl->timeline->branches())
        end = std::max(end, one.tipTime);
    impl->scriptEnd = end;
    return Simulation(std::move(impl));
}

Result<Simulation> Simulation::load(const std::string& path, Detail detail) {
    // Only the command line takes "-" for standard input.
    const io::ReadResult file =
        io::readFile(path == "-" ? "./-" : path, script::longestText + 1);
    if (!file.error.empty())
        return Diagnostic{Diagnostic::Code::fileError,
                          "cannot be read: " + file.error, path};
    auto simulation = fromScript(file.bytes, detail);
    if (simulation) return simulation;
    Diagnostic error = simulation.error();
    error.file = path;
    return error;
}

std::string Simulation::script() const {
    return script::writeSession(*impl_->timeline);
}

Status Simulation::save(const std::string& path) const {
    std::uint64_t steps = 0;
    for (const BranchInfo& one : impl_->timeline->branches())
        steps += one.tip - one.fork;
    if (steps > script::mostSteps)
        return refused("the run has over 10 million steps; save a shorter one");
    const std::string contents = script();
    if (const std::string why = script::exceededLimit(contents); !why.empty())
        return refused(text::message("the run {problem}; save a shorter one",
                                     {{"problem", why}}));
    if (const auto error = io::writeFile(path, contents))
        return Diagnostic{Diagnostic::Code::fileError,
                          "cannot be written: " + error->reason, path};
    return {};
}

std::vector<std::string> Simulation::warnings() const {
    std::vector<std::string> all = impl_->warnings;
    for (std::string& warning : impl_->ignoredSettings.warnings())
        all.push_back(std::move(warning));
    return all;
}

}  // namespace lockstep::api
