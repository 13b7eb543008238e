// SPDX-License-Identifier: GPL-3.0-or-later
#include "session/session.h"

#include <algorithm>
#include <utility>

#include "script/action_text.h"
#include "session/mend.h"
#include "session/playback.h"

namespace lockstep::session {

namespace {

// How far a search for the next milestone looks ahead.
constexpr Step farthestLook = 20'000;
constexpr Duration longestLook = std::chrono::seconds(60);

QString inWords(const std::vector<Fault>& faults) {
    return faults.empty() ? Session::tr("The run cannot be started.")
                          : QString::fromStdString(faults.front().message);
}

}  // namespace

Session::Session(const Catalog& catalog, QObject* parent)
    : QObject(parent), catalog_(catalog), playback_(std::make_unique<Playback>(*this)) {}

Session::~Session() = default;

// --- The run ------------------------------------------------------------------------------------

QString Session::start(const Scenario& scenario) { return start(scenario, LeftRun::Why::replaced); }

QString Session::start(const Scenario& scenario, LeftRun::Why why) {
    const TopicInterface* topic = catalog_.find(scenario.topic);
    if (!topic) return tr("There is no topic %1.").arg(QString::fromStdString(scenario.topic));
    std::vector<Fault> faults;
    std::shared_ptr<Timeline> timeline = Timeline::start(*topic, scenario, faults);
    if (!timeline) return inWords(faults);
    noticeLeaving();
    leaveFor(timeline.get(), why);
    take(std::move(timeline), {});
    return {};
}

void Session::adopt(std::shared_ptr<Timeline> timeline, const RunFile& file) {
    noticeLeaving();
    leaveFor(timeline.get(), LeftRun::Why::replaced);
    take(std::move(timeline), file);
}

// Whoever keeps runs sees this one as it was to the last.
void Session::leaveFor(const Timeline* next, LeftRun::Why why) {
    playback_->pause();
    if (!isOwnWork() || timeline_.get() == next) return;
    Q_EMIT runLeft({timeline_, file_, why, isPagesRun()});
}

void Session::take(std::shared_ptr<Timeline> timeline, const RunFile& file) {
    playback_->pause();
    timeline_ = std::move(timeline);
    file_ = file;
    factsAreCurrent_ = false;
    facts_.reset();
    if (!focusServer_.isEmpty() && !timeline_->setup().find(focusServer_.toStdString())) {
        setFocusServer({});
    }
    playback_->settle();
    Q_EMIT runChanged();
    Q_EMIT historyChanged();
    Q_EMIT moved(Move::jump);
}

Scenario Session::presentScenario() const {
    Scenario scenario = timeline_->setup().scenario;
    const AnyWorld& world = timeline_->world();
    scenario.dials.clear();
    for (std::size_t i = 0; i < topic().dials.size(); ++i) {
        const DialInfo& dial = topic().dials[i];
        if (isOfServer(dial.kind)) {
            // One value a server: those of the head stay.
            for (const Setting& setting : timeline_->setup().scenario.dials) {
                if (setting.name == dial.name) scenario.dials.push_back(setting);
            }
            continue;
        }
        const std::string value = toText(dial, world.dial(i), &timeline_->setup());
        if (value != dial.defaultText) scenario.dials.push_back({dial.name, value, {}, {}});
    }
    scenario.flaws.clear();
    scenario.flawPlaces.clear();
    for (std::size_t i = 0; i < topic().flaws.size(); ++i) {
        if (world.flaws().has(static_cast<int>(i))) scenario.flaws.push_back(topic().flaws[i].name);
    }
    return scenario;
}

QString Session::restart(const std::function<void(Scenario&)>& change) {
    Scenario scenario = presentScenario();
    const std::vector<ScenarioServer> before = scenario.servers;
    change(scenario);
    // What was given for servers that are gone would be an error.
    if (scenario.servers != before) {
        std::erase_if(scenario.givens, [&](const Given& given) {
            return std::none_of(scenario.servers.begin(), scenario.servers.end(),
                                [&](const auto& server) { return server.name == given.server; });
        });
    }
    return start(scenario, LeftRun::Why::restarted);
}

void Session::mendRules() {
    timeline_->seek(timeline_->stepCount());
    const Mended mended = mend(*timeline_);
    if (!mended.timeline) return;
    adopt(mended.timeline, {});
    if (!mended.impossible.empty()) {
        goTo(mended.differs);
        Q_EMIT told(tr("The rule holds again: \u201c%1\u201d does not happen now.")
                        .arg(QString::fromStdString(mended.impossible)));
    } else if (mended.differs == 0) {
        Q_EMIT told(tr("The rule holds again: the same steps now break nothing."));
    } else {
        goTo(mended.differs);
        Q_EMIT told(
            mended.instead.empty()
                ? tr("The rule holds again: this step now does less.")
                : tr("The rule holds again. %1").arg(QString::fromStdString(mended.instead)));
    }
}

// --- Acting -------------------------------------------------------------------------------------

QString Session::act(const Action& action) {
    std::string why;
    play(Move::step, [&](Timeline& timeline) {
        if (timeline.world().refusal(action).empty()) keepPagesTime();
        // What is on screen is what one acts on: if packets have flown on since the last step, the
        // action happens then, not earlier.
        timeline.wait(playback_->shown());
        why = timeline.act(action);
        if (!why.empty()) return false;
        factsAreCurrent_ = false;
        noticeTouch();
        return true;
    });
    return QString::fromStdString(why);
}

QString Session::act(const QString& line) {
    Fault fault;
    const auto written = parseAction(line.toStdString(), topic(), timeline_->setup(), fault);
    if (!written) return QString::fromStdString(fault.message);
    std::string why;
    const auto action = resolve(*written, timeline_->world(), why);
    return action ? act(*action) : QString::fromStdString(why);
}

void Session::change(const std::function<void(Timeline&)>& work, Move move) {
    play(move, [&](Timeline& timeline) {
        work(timeline);
        return true;
    });
}

void Session::changeByHand(const std::function<void(Timeline&)>& work) {
    playback_->pause();
    noticeTouch();
    keepPagesTime();
    timeline_->wait(playback_->shown());
    change(work, Move::step);
}

// --- Moving -------------------------------------------------------------------------------------

bool Session::canStep() const { return hasRun() && nextTime().has_value(); }

std::optional<Time> Session::nextTime() const {
    if (!timeline_->atTip()) return timeline_->timeAt(timeline_->step() + 1);
    const auto due = timeline_->world().next();
    if (!due) return std::nullopt;
    return due->time;
}

bool Session::step() {
    playback_->pause();
    if (holdsBack()) return false;
    const bool moved = play(Move::step, [](Timeline& timeline) {
        return timeline.atTip() ? timeline.stepClock() : timeline.forward();
    });
    if (!moved) tellNothingIsDue();
    return moved;
}

void Session::tellNothingIsDue() {
    Q_EMIT told(
        tr("Nothing happens by itself now. Click a server, change a dial, or let time pass: press "
           "A and type run 1 s."));
}

bool Session::back() {
    playback_->pause();
    return play(Move::step, [](Timeline& timeline) { return timeline.back(); });
}

bool Session::advance(Time until, int budget) {
    const Step count = timeline_->stepCount();
    const int branch = timeline_->branch();
    const Step from = timeline_->step();
    bool more = true;
    for (int played = 0; more && played < budget; ++played) {
        const auto next = nextTime();
        if (!next || *next > until) break;
        if (playback_->isHeldBack()) {
            more = false;
            break;
        }
        more = timeline_->atTip() ? timeline_->stepClock() : timeline_->forward();
    }
    if (timeline_->step() != from) {
        factsAreCurrent_ = false;
        if (timeline_->stepCount() != count || timeline_->branch() != branch) {
            Q_EMIT historyChanged();
        }
        Q_EMIT moved(Move::step);
    }
    return more;
}

// Plays a copy of the world ahead, so that a search in vain leaves no trace.
Step Session::stepsToNextMilestone(Step most) const {
    const auto copy = timeline_->world().clone();
    const Time latest = copy->now() + longestLook;
    Events events;
    for (Step count = 1; count <= most; ++count) {
        const auto due = copy->next();
        if (!due || due->time > latest) return 0;
        events.clear();
        copy->setNow(due->time);
        copy->play(due->action, &events);
        for (const Event& event : events) {
            if (event.kind->weight == Weight::milestone) return count;
        }
    }
    return 0;
}

bool Session::nextMilestone() {
    playback_->pause();
    if (holdsBack()) return false;
    bool found = false;
    play(Move::step, [&](Timeline& timeline) {
        const std::vector<Mark> marks = timeline.marks();
        const auto next = std::find_if(marks.begin(), marks.end(), [&](const Mark& mark) {
            return mark.step > timeline.step();
        });
        found = next != marks.end();
        // Whoever is to say what comes sees the world before it.
        const Step before = playback_->hasAsker() ? 1 : 0;
        timeline.seek(found ? next->step - before : timeline.stepCount());
        if (found) return true;
        const Step steps = stepsToNextMilestone(farthestLook);
        found = steps > 0;
        for (Step i = before; i < steps; ++i)
            timeline.stepClock();
        return true;
    });
    if (found && playback_->hasAsker()) return step();
    if (!found) Q_EMIT told(tr("No milestone comes by itself within a minute."));
    return found;
}

bool Session::previousMilestone() {
    playback_->pause();
    const Step here = timeline_->step();
    if (here == 0) return false;
    Step found = 0;
    for (const Mark& mark : timeline_->marks()) {
        if (mark.step < here) found = mark.step;
    }
    goTo(found);
    return true;
}

void Session::goTo(Step step) { goTo(timeline_->branch(), step); }

void Session::goTo(int branch, Step step) {
    playback_->pause();
    play(Move::jump, [&](Timeline& timeline) {
        const Step wanted = std::min(step, timeline.stepCount());
        if (branch != timeline.branch()) {
            timeline.switchTo(branch, step);
        } else if (wanted == timeline.step() + 1) {
            timeline.forward();
        } else {
            timeline.seek(wanted);
        }
        return true;
    });
}

bool Session::play(Move move, const std::function<bool(Timeline&)>& work) {
    const Step count = timeline_->stepCount();
    const int branch = timeline_->branch();
    if (!work(*timeline_)) return false;
    factsAreCurrent_ = false;
    playback_->settle();
    if (timeline_->stepCount() != count || timeline_->branch() != branch) Q_EMIT historyChanged();
    Q_EMIT moved(move);
    return true;
}

// --- Looking ------------------------------------------------------------------------------------

const std::shared_ptr<const FactTable>& Session::factTable() const {
    if (factsAreCurrent_) return facts_;
    const Moment moment = timeline_->moment();
    const bool isNext =
        facts_ && factsBranch_ == timeline_->branch() && factsStep_ + 1 == moment.step;
    facts_ = isNext ? std::make_shared<const FactTable>(moment, *facts_)
                    : std::make_shared<const FactTable>(moment);
    factsAreCurrent_ = true;
    factsBranch_ = timeline_->branch();
    factsStep_ = moment.step;
    return facts_;
}

void Session::setFocusServer(const QString& name) {
    if (name == focusServer_) return;
    focusServer_ = name;
    Q_EMIT focusChanged();
}

void Session::pointAt(const QStringList& markIds) { Q_EMIT pointed(markIds); }

void Session::forgetSelection() {
    Q_EMIT selectionForgotten();
    setFocusServer({});
    pointAt({});
}

// --- The lesson ---------------------------------------------------------------------------------

Session::Place Session::placeNow() const {
    return {timeline_, file_, timeline_->branch(), timeline_->step()};
}

void Session::comeBackTo(const Place& place) {
    if (timeline_ == place.timeline) return goTo(place.branch, place.step);
    leaveFor(place.timeline.get(), LeftRun::Why::switched);
    place.timeline->switchTo(place.branch, place.step);
    take(place.timeline, place.file);
}

void Session::openLessonRun(const QString& title, std::shared_ptr<Timeline> timeline) {
    // A run of one's own is kept, to be taken up again after the lesson.
    if (hasRun() && !isPagesRun()) ownRun_ = placeNow();
    leaveFor(timeline.get(), LeftRun::Why::replaced);
    lesson_ = {title, {timeline, {}}};
    learnerActs_ = false;
    questionWaits_ = false;
    forgetSelection();
    take(std::move(timeline), {});
    holdLessonPlace();
}

void Session::holdLessonPlace() {
    if (!inLesson()) return;
    lesson_.place = placeNow();
    lesson_.place.file = {};
    lesson_.left = false;
    Q_EMIT lessonChanged();
}

// Back and forth before the question's place is free: that was seen already.
bool Session::holdsBack() {
    const Place& place = lesson_.place;
    const bool isBefore = timeline_->branch() == place.branch && timeline_->step() < place.step;
    const bool waits = questionWaits_ && !lesson_.left && isPagesRun() && !isBefore;
    if (!waits) return playback_->isHeldBack();
    Q_EMIT heldBack();
    return true;
}

void Session::setAsking(Withheld withheld) {
    if (withheld == withheld_) return;
    withheld_ = withheld;
    Q_EMIT askingChanged();
}

void Session::setPageAhead(std::function<PlayedPage()> play) {
    playAhead_ = std::move(play);
    ahead_.reset();
}

Session::PlayedPage Session::pageAhead() const {
    if (!hasRun() || !isPagesRun()) return nullptr;
    if (playAhead_) ahead_ = std::exchange(playAhead_, nullptr)();
    return ahead_;
}

void Session::noticeLeaving() {
    if (!inLesson() || lesson_.left) return;
    lesson_.left = true;
    Q_EMIT lessonChanged();
}

bool Session::isOwnWork() const { return hasRun() && (!isPagesRun() || lesson_.touched); }

void Session::noticeTouch() {
    if (isPagesRun()) lesson_.touched = true;
    if (!learnerActs_) noticeLeaving();
}

// A page may stand where only time has passed. What is done earlier than that goes to a branch of
// its own, so that the page finds its time again.
void Session::keepPagesTime() {
    if (!isPagesRun() || !timeline_->atTip()) return;
    const auto branch = static_cast<std::size_t>(timeline_->branch());
    if (playback_->shown() < timeline_->branches()[branch].tipTime) timeline_->openBranch({});
}

void Session::returnToLesson() {
    if (!inLesson()) return;
    ownRun_ = placeNow();
    lesson_.left = false;
    comeBackTo(Place(lesson_.place));
    // Time may have gone by there without a step.
    change([](Timeline& run) { run.resume(); });
    Q_EMIT lessonChanged();
}

void Session::resumeOwnRun() {
    if (!ownRun_) return;
    noticeLeaving();
    comeBackTo(Place(*ownRun_));
}

void Session::setTeacherNotes(const QString& html) {
    if (html == teacherNotes_) return;
    teacherNotes_ = html;
    Q_EMIT teacherNotesChanged();
}

}  // namespace lockstep::session
