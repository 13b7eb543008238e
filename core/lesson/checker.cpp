// SPDX-License-Identifier: GPL-3.0-or-later
#include "lesson/checker.h"

#include <algorithm>
#include <map>
#include <utility>

#include "base/text.h"
#include "lesson/course_checker.h"
#include "lesson/excellence.h"
#include "lesson/images.h"
#include "lesson/link.h"
#include "lesson/page_player.h"
#include "lesson/reader.h"
#include "lesson/run.h"
#include "lesson/stopwatch.h"
#include "lesson/trial.h"
#include "script/compare.h"
#include "script/text.h"

namespace lockstep::lesson {

namespace {

// Plays a lesson as a learner would who answers everything, and tells what
// does not fit: scripts, expects, answers, goals, links, images.
class Rehearsal {
public:
    Rehearsal(const Lesson& lesson, const Surroundings& around, Faults& faults)
        : lesson_(lesson), around_(around), faults_(faults) {}

    Observed play() {
        for (page_ = 0; page_ < lesson_.pages.size(); ++page_) {
            if (!page().scenario.empty()) openScenario();
            if (run_) playPage();
            stopwatch_.read(page().title);
        }
        for (const std::string& sentence : lesson_.meta.remember)
            stopwatch_.read(sentence);
        observed_.minutes = stopwatch_.minutes();
        return std::move(observed_);
    }

private:
    const Page& page() const { return lesson_.pages[page_]; }

    void openScenario() {
        std::vector<Fault> found;
        run_ = openPage(lesson_, page_, around_.catalog, found);
        addAll(found);
        steps_ = 0;
        breakIsTold_ = false;
        if (!run_ || page_ > 0) return;
        const std::string& topic = run_->topic().info().id;
        if (topic == lesson_.meta.topic) return;
        faults_.add({page().scenario.body.line, 1},
                    "the first scenario has the topic " + script::shown(topic) +
                        ", and the lesson has " +
                        script::shown(lesson_.meta.topic) +
                        "; use the same for both");
    }

    void playPage() {
        using State = PagePlayer::State;
        PagePlayer player(lesson_, page_, run_);
        while (player.state() != State::over) {
            while (const Piece* piece = player.next())
                visit(*piece, player);
            bool isSettled = false;
            if (player.state() == State::asking) {
                player.answer({});
                isSettled =
                    player.questions().back().ask->role != AskRole::predict;
            } else if (player.state() == State::watching) {
                stopwatch_.watch(player.recording(), *run_);
                player.finishWatching();
                isSettled = player.recording().kind == Recording::Kind::outcome;
            }
            addAll(player.takeFaults());
            if (isSettled) checkAnswer(player.questions().back());
        }
        checkInvariants();
    }

    void visit(const Piece& piece, const PagePlayer& player) {
        stopwatch_.read(piece);
        if (const auto* prose = std::get_if<Prose>(&piece)) {
            checkLinks(prose->nodes);
        } else if (const auto* block = std::get_if<Play>(&piece)) {
            observe(*block, player.recording());
        } else if (const auto* ask = std::get_if<Ask>(&piece)) {
            noteWait(ask->place);
            targets_ = targetsOf(*ask, *run_);
            checkLinks(ask->text);
            checkLinks(ask->hint);
            for (const Choice& choice : ask->choices)
                checkLinks(choice.text);
        } else if (const auto* goal = std::get_if<Goal>(&piece)) {
            noteWait(goal->place);
            checkLinks(goal->text);
            for (const auto& hint : goal->hints)
                checkLinks(hint);
            checkGoal(*goal, player.goals());
        }
    }

    // Steps that pass before a learner does something are a wait.
    void noteWait(Place place) {
        observed_.waits.push_back({place, std::exchange(steps_, 0)});
    }

    void observe(const Play& block, const Recording& played) {
        const std::string& text = block.script.text;
        const bool tellsBreak =
            text.find("expect broken ") != std::string::npos;
        breakIsTold_ = breakIsTold_ || tellsBreak;
        if (played.kind == Recording::Kind::setup || played.isEmpty()) return;
        // Where requests come by themselves a run of a thousand steps is one
        // thing to watch, so its commands count; where messages fly each step
        // does.
        const auto lines = std::count(text.begin(), text.end(), '\n');
        const std::size_t steps = played.end.step - played.start;
        steps_ += run_->topic().info().network
                      ? steps
                      : std::min(steps, static_cast<std::size_t>(lines));
        if (played.kind == Recording::Kind::event) noteGivenAway(block, played);
    }

    void noteGivenAway(const Play& block, const Recording& played) {
        const std::string prefix = run_->topic().info().id + '.';
        for (Step step = played.start + 1; step <= played.end.step; ++step) {
            for (const Event& event : run_->eventsAt(step)) {
                const std::string id = event.kind->id;
                if (event.kind->weight != Weight::milestone) continue;
                if (!id.starts_with(prefix)) continue;
                observed_.givenAway.push_back({block.place, id});
                return;
            }
        }
    }

    // What is said once it is answered stands beside the outcome.
    void checkAnswer(const PagePlayer::Question& question) {
        const Ask& ask = *question.ask;
        if (question.key) {
            checkRightChoices(ask, *question.key);
            observed_.asked.push_back({&page(), &ask, *question.key, targets_});
        }
        checkLinks(ask.explain);
        checkLinks(ask.otherwise);
        for (std::size_t at = 0; at < ask.choices.size(); ++at) {
            checkLinks(ask.choices[at].feedback);
            if (!ask.choices[at].trial.empty()) checkTrial(question, at);
        }
    }

    // A wrong answer that is run has to show something, and what it shows
    // holds.
    void checkTrial(const PagePlayer::Question& question, std::size_t choice) {
        const Choice& made = question.ask->choices[choice];
        ++observed_.trials;
        faults_.require(
            made.trial.text.find("expect ") != std::string::npos, made.place,
            "a 'try:' without an expect; add one for what it shows");
        addAll(tryOut(lesson_, page_, question.piece, choice, around_.catalog)
                   .faults);
    }

    void checkRightChoices(const Ask& ask, const AnswerKey& key) {
        const auto right = std::count(key.right.begin(), key.right.end(), true);
        const std::string inTheWorld =
            " right in the world" +
            (ask.answer.empty() ? "" : " (the answer is " + key.value + ")");
        const bool isClick = ask.kind == AskKind::click;
        const bool needsOne =
            ask.kind == AskKind::one || ask.kind == AskKind::next;
        const bool needsSome =
            ask.kind == AskKind::some || (isClick && ask.answer.empty());
        faults_.require(!needsOne || right == 1, ask.place,
                        std::to_string(right) + " choices are" + inTheWorld +
                            "; exactly one has to be");
        faults_.require(
            !needsSome || right > 0, ask.place,
            "no choice is" + inTheWorld + "; at least one has to be");
        faults_.require(
            ask.kind != AskKind::number || script::isNumber(key.value),
            ask.place,
            "the answer is '" + key.value +
                "', which is not a number; ask for a number, or choose another "
                "kind");
        // What is right may be typed; then nobody can tell what comes true.
        const bool isTyped =
            std::any_of(ask.choices.begin(), ask.choices.end(),
                        [](const Choice& choice) { return choice.right; });
        for (std::size_t at = 0; at < ask.choices.size(); ++at) {
            const Choice& choice = ask.choices[at];
            faults_.require(
                !key.right[at] || choice.misconception.empty(), choice.place,
                "this choice is for the misconception " + choice.misconception +
                    " but it is right; mark a wrong choice instead");
            faults_.require(
                !choice.hasWrongReason || isTyped || key.comesTrue[at],
                choice.place,
                "not only the reason is wrong: the choice is not" + inTheWorld +
                    "; leave out 'reason: wrong', or correct the choice");
            faults_.require(!isClick || !choice.mark.empty() ||
                                run_->setup().find(choice.value),
                            choice.valuePlace,
                            script::shown(choice.value) +
                                " cannot be clicked; name a server");
        }
    }

    void checkGoal(const Goal& goal,
                   const std::vector<PagePlayer::OpenGoal>& goals) {
        const auto& when = goals.back().when;
        if (!when || goal.solution.empty()) return;
        const Place place = goal.when.body.place({1, 1});
        if (when->holds(*run_)) {
            faults_.add(place,
                        "the goal is reached before anything is done; ask for "
                        "something that is not so yet");
            return;
        }
        // On a run of its own: what follows goes on from where the page stands.
        std::vector<Fault> known;
        const auto own = openPage(lesson_, page_, around_.catalog, known);
        if (!own) return;
        PagePlayer player(lesson_, page_, own);
        while (player.forward()) {
        }
        addAll(lesson::play(goal.solution, *own));
        player.noticeSteps();
        if (!player.goals()[goals.size() - 1].isReached) {
            faults_.add(
                place,
                "the solution does not reach the goal; correct one of them");
        }
    }

    void checkLinks(const std::vector<Node>& nodes) {
        visitLinks(nodes, [this](const Node& link) {
            const std::string why = whyNowhere(link);
            if (!why.empty()) faults_.add(link.place, why);
        });
    }

    std::string whyNowhere(const Node& link) {
        std::string why;
        switch (link.link) {
            case LinkKind::show: markOf(link.target, *run_, why); break;
            case LinkKind::act:
                ++observed_.changes;
                return whyNoAction(link.target, *run_);
            case LinkKind::code: codeOf(link.target, why); break;
            case LinkKind::term:
                if (around_.glossary.find(link.target)) break;
                return script::shown(link.target) + " is not in the glossary" +
                       script::didYouMean(link.target, around_.glossary.words(),
                                          "explain it in lessons/glossary.md");
            case LinkKind::none: break;
        }
        return why;
    }

    // With all rules in force no invariant may break, unless the page says so,
    // for clocks may drift; where a rule is broken on purpose, it has to be
    // seen.
    void checkInvariants() {
        const bool isBroken = run_->brokenSoFar() != 0;
        const FlawSet broken = run_->world().flaws();
        if (broken != FlawSet{}) {
            const auto& flaws = run_->topic().info().flaws;
            bool canBreak = false;
            for (std::size_t at = 0; at < flaws.size(); ++at) {
                canBreak |= flaws[at].safety && broken.has(int(at));
            }
            observed_.showsFlaw = true;
            observed_.flawIsSeen |= isBroken || !canBreak;
        } else if (isBroken && !breakIsTold_) {
            faults_.add(
                page().place,
                "an invariant breaks on this page without a flaw: " +
                    run_->breaks().front().explanation +
                    "; this is a mistake in the program, please report it");
        }
    }

    void addAll(const std::vector<Fault>& faults) {
        for (const Fault& fault : faults)
            faults_.add(fault.place, fault.message);
    }

    const Lesson& lesson_;
    const Surroundings& around_;
    Faults& faults_;
    Observed observed_;
    Stopwatch stopwatch_;
    std::size_t page_ = 0;
    std::shared_ptr<Timeline> run_;  // goes on from page to page
    std::vector<Target> targets_;    // of the last question, as it was asked
    bool breakIsTold_ = false;       // by an expect of this scenario
    std::size_t steps_ = 0;          // since the last thing to do
};

// A lesson's id is where it lies, so that a link to it finds it.
void checkId(const LessonFile& file, const Lesson& lesson, Faults& faults) {
    const std::string& id = lesson.meta.id;
    std::string path = '/' + file.name;
    if (hasLessonEnding(path)) path.resize(path.size() - 3);
    if (id.empty() || path.ends_with('/' + id)) return;
    const std::size_t slash = id.rfind('/');
    const std::string name =
        slash == std::string::npos ? id : id.substr(slash + 1);
    // A file on its own may lie anywhere; its name says enough.
    if (path.ends_with('/' + name)) return;
    faults.add({1, 1}, "the id is " + script::shown(id) +
                           ", so the file has to be " + name + ".md");
}

void checkMeta(const LessonFile& file, const Lesson& lesson,
               const Surroundings& around, Faults& faults) {
    checkId(file, lesson, faults);
    const std::string& topic = lesson.meta.topic;
    if (!topic.empty() && !around.catalog.find(topic)) {
        std::vector<std::string> topics;
        for (const auto& known : around.catalog.topics()) {
            topics.push_back(known->info().id);
        }
        faults.add({1, 1}, "there is no topic " + script::shown(topic) +
                               script::didYouMean(
                                   topic, topics,
                                   "there is " + text::list(topics, "or")));
    }
    for (const std::string& need : lesson.meta.needs) {
        if (around.lessonIds.count(need) > 0) continue;
        faults.add({1, 1}, "it needs the lesson " + script::shown(need) +
                               ", which does not exist; name one by its id");
    }
}

void addGlossary(const LessonFile& file, Surroundings& around,
                 std::vector<FileFault>& told) {
    Faults faults;
    around.glossary.add(Glossary::read(file.text, faults));
    for (const Fault& fault : faults.sorted()) {
        told.push_back({file.name, fault});
    }
}

}  // namespace

Surroundings embeddedSurroundings(const Catalog& catalog) {
    Surroundings around{catalog, {}, {}};
    std::vector<FileFault> ignored;
    for (const LessonFile& file : embeddedGlossaries())
        addGlossary(file, around, ignored);
    for (const LessonFile& file : embeddedLessonFiles()) {
        around.lessonIds.insert(
            readLesson(file.name, file.text).lesson.meta.id);
    }
    return around;
}

std::vector<Fault> checkLesson(const LessonFile& file,
                               const Surroundings& around,
                               const CheckOptions& options) {
    Reading reading = readLesson(file.name, file.text);
    Faults faults;
    for (const Fault& fault : loadImages(reading.lesson, file))
        faults.add(fault.place, fault.message);
    for (const Fault& fault : reading.faults)
        faults.add(fault.place, fault.message);
    const Lesson& lesson = reading.lesson;
    if (lesson.pages.empty()) return faults.sorted();
    checkMeta(file, lesson, around, faults);
    const Observed observed = Rehearsal(lesson, around, faults).play();
    if (options.strict) {
        checkExcellence(lesson, observed, around.catalog, faults);
    }
    return faults.sorted();
}

CheckResult check(const std::vector<std::string>& paths,
                  const CheckOptions& options, const Catalog& catalog) {
    OpenedPaths opened;
    if (paths.empty()) {
        opened.lessons = embeddedLessonFiles();
        opened.glossaries = embeddedGlossaries();
        opened.courses = embeddedCourseFiles();
    } else {
        opened = openPaths(paths);
    }
    CheckResult result;
    result.unreadable = std::move(opened.unreadable);
    result.lessons = opened.lessons.size();
    Surroundings around = embeddedSurroundings(catalog);
    for (const LessonFile& glossary : opened.glossaries) {
        addGlossary(glossary, around, result.faults);
    }
    checkCourses(opened.courses, catalog, result.faults);
    KindsByTopic kinds;
    std::map<std::string, std::string> owners;  // id to file
    for (const LessonFile& file : opened.lessons) {
        const Lesson lesson = readLesson(file.name, file.text).lesson;
        addKinds(lesson, kinds);
        const std::string& id = lesson.meta.id;
        around.lessonIds.insert(id);
        const auto [owner, isNew] = owners.try_emplace(id, file.name);
        if (!isNew && !id.empty()) {
            result.faults.push_back(
                {file.name,
                 {{1, 1},
                  "the id " + script::shown(id) + " already belongs to " +
                      owner->second + "; give each lesson its own"}});
        }
    }
    if (options.strict) checkVariety(opened.courses, kinds, result.faults);
    for (const LessonFile& file : opened.lessons) {
        for (Fault& fault : checkLesson(file, around, options)) {
            result.faults.push_back({file.name, std::move(fault)});
        }
    }
    return result;
}

}  // namespace lockstep::lesson
