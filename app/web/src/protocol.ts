// SPDX-License-Identifier: GPL-3.0-or-later
// The JSON that the C++ engine (app/web/engine) sends and receives.

export type NodeKind =
    | 'paragraph'
    | 'heading'
    | 'bullets'
    | 'numbers'
    | 'item'
    | 'quote'
    | 'listing'
    | 'rule'
    | 'text'
    | 'emphasis'
    | 'strong'
    | 'code'
    | 'link'
    | 'image'
    | 'lineBreak'
    | 'math'
    | 'displayMath';

/** A MathML element. The engine chooses its tag and the names of its attributes. */
export interface MathNode {
    tag: string;
    text: string;
    children: MathNode[];
    attributes?: Record<string, string>;
}

export interface TextNode {
    kind: NodeKind;
    text: string;
    children: TextNode[];
    scheme?: string;
    target?: string;
    source?: string;
    math?: MathNode;
    /** The first number of a list, unless it is 1. */
    start?: number;
    isRightToLeft?: boolean;
}

export interface Term {
    word: string;
    aliases: string[];
    meaning: TextNode[];
}

// --- Diagrams

export interface Figure {
    width: number;
    height: number;
    description: string;
    slides: boolean;
    /** A new mark's markup, an unchanged mark's previous position, or both for a changed mark. */
    marks: (string | number | [number, string])[];
    panels: { name: string; label: string; isShown: boolean }[];
}

export interface DiagramUpdate {
    slot: number;
    time: number;
    figure: Figure | null;
    /** The markup of the hover and focus rings, if they have changed. */
    rings: string[] | null;
}

export interface Stage {
    what: string;
    why: string;
    ink: string;
    step: number;
    steps: number;
    flawedSteps: number[];
    time: string;
    showsSheet: boolean;
    /** Blanks can be filled in, or items marked. */
    takesAnswers: boolean;
    canStep: boolean;
    canUndo: boolean;
    isPlaying: boolean;
    /** The headline is a milestone or a violation, whose causes can be replayed. */
    canExplain: boolean;
    pace: 'Guided' | 'Steady';
    speed: string;
    speedMeaning: string;
}

/** In the figure's coordinates. `slop` is how far from a mark still counts as touching it. */
export interface Pointer {
    x: number;
    y: number;
    slop: number;
}

export interface Item {
    id: string;
    label: string;
}

export interface FormField {
    label: string;
    kind: 'text' | 'number' | 'choice' | 'toggle' | 'slider';
    value: string;
    choices: { value: string; label: string }[];
    min: number;
    max: number;
    decimals: number;
    unit: string;
}

export interface Form {
    /** Stays the same while only the values and the error change. */
    id: number;
    /** The diagram item that it belongs to, if any. */
    item: string;
    title: string;
    /** It fills in a question's blank, and Enter moves to the next one. */
    isBlank: boolean;
    takesOnlyDigits: boolean;
    style: 'popup' | 'inPlace' | 'live';
    fields: FormField[];
    buttons: { label: string; refusal: string; startsGroup: boolean }[];
    details: [string, string][];
    /** Empty if there is nothing to submit. */
    submitLabel: string;
    error: string;
    /** The item's x, y, width and height in the figure. */
    anchor?: [number, number, number, number];
}

export interface Setting {
    dial: number;
    label: string;
    help: string;
    value: string;
    choices: { value: string; label: string; description: string }[];
    /** The number or duration that goes with the choice, if it has one. */
    amount: string;
    /** Why the setting has no effect, or else the values of single servers and links. */
    note: string;
    /** The values that the slider offers, and the one or two that it is at. */
    stops: number[];
    handles: number[];
}

// --- Lessons

export interface Question {
    kind: 'one' | 'some' | 'number' | 'click' | 'order' | 'next' | 'fill' | 'mark';
    text: TextNode[];
    instruction: string;
    /** `rank` is the order in which a choice was selected, or 0. */
    choices: { index: number; text: string; rank: number }[];
    /** The number that has been typed so far. */
    typed: string;
    /** A node's state change and reply. */
    groups?: { question: string; decisions: Decision[] }[];
    /** The last check of an answer in the diagram, if it found a mistake. */
    check?: AnswerText;
    hasHint: boolean;
    hint: TextNode[];
    isLocked: boolean;
    /** What to ask before showing the answer. Absent if that costs no points. */
    forfeit?: { question: string; details: string; confirmLabel: string };
}

export interface Decision {
    item: number;
    label: string;
    chosen: string;
    options: { value: string; label: string }[];
}

export interface AnswerText {
    rows: {
        text: string;
        status: 'right' | 'wrong' | 'missed' | 'follows';
        tag: string;
        number: number;
        detail: TextNode[];
        /** The blank that the row leads to. */
        item?: number;
    }[];
    state: 'right' | 'wrong' | 'skipped';
    verdict: string;
    explanation: TextNode[];
    calculation: string[];
}

export interface Feedback extends AnswerText {
    text: TextNode[];
    /** The label for switching between a node's view and the whole system. */
    sheetToggle?: string;
    misconception: string;
    note: string;
}

export interface Goal {
    text: TextNode[];
    summary: string;
    conditions: {
        status: 'met' | 'failed' | 'pending';
        label: string;
        value: string;
        target: string;
    }[];
    tools: { index: number; label: string }[];
    settings: Setting[];
    hint: TextNode[];
    result: string;
    explanation: TextNode[];
    isReached: boolean;
}

export interface Comparison {
    question: string;
    remark: string;
    sides: { title: string; heading: string; settings: string; narration: string }[];
    difference: string;
    frame: number;
    frames: number;
    isPlaying: boolean;
}

export interface Page {
    /** Changes whenever another screen is entered. */
    visit: number;
    heading: string;
    origin?: string;
    errors: string[];
    text: TextNode[];
    primary: string;
    isPrimaryEnabled: boolean;
    secondary: string;
    /** Empty unless the secondary button is slow. */
    busyLabel: string;
    canSkip: boolean;
    canGoBack: boolean;
    canReplay: boolean;
    isWatching: boolean;
    hasLeft: boolean;
    /** How much of the page this screen completes, up to 1. */
    share?: number;
    stage?: Stage;
    canSetUp?: boolean;
    setUp?: SetUp;
    question?: Question;
    feedback?: Feedback;
    goal?: Goal;
    comparison?: Comparison;
}

export interface Task {
    page: number;
    piece: number;
}

export interface Unfinished {
    summary: string;
    first: Task;
    pages: { task: Task; title: string; tasks: string }[];
}

export interface Report {
    isDone: boolean;
    takeaways: string[];
    score: string;
    firstTry: string;
    canRedo: boolean;
    missed: { task: Task; text: string; detail: string }[];
    retiredHeading: string;
    retired: { text: string; detail: string }[];
    next?: { id: string; title: string };
}

export interface LessonView {
    kind: 'lesson';
    id: string;
    title: string;
    number: number;
    pages: number;
    course?: { topic: string; name: string; hasSummary: boolean };
    page?: Page;
    unfinished?: Unfinished;
    report?: Report;
}

export interface ReviewView {
    kind: 'review';
    number: number;
    count: number;
    page?: Page;
    end?: { nextDay: number; canPractice: boolean };
}

export interface PracticeView {
    kind: 'practice';
    /** Empty before the first answer. */
    tally: string;
    /** Absent if it would make no difference. */
    includesUnopened?: boolean;
    course?: { topic: string; name: string };
    page: Page;
}

export interface RoleView {
    kind: 'role';
    title: string;
    tally: string;
    progress: string;
    rules: { title: string; lesson: string; status: 'right' | 'wrong' | 'unseen'; tag: string }[];
    course: { topic: string; name: string };
    page: Page;
}

// --- Results

export interface Student {
    name: string;
    id: string;
}

export type HandInTarget = { course: string } | { lesson: string };

export interface ScormReport {
    suspendData: string;
    location: string;
    isComplete: boolean;
    /** A percentage; empty before the first answer. */
    score: string;
    /** The first attempts since the previous report. */
    interactions: { id: string; type: string; student_response?: string; result: string }[];
    summary: string;
}

// --- The sandbox

export interface Rule {
    /** The rule does not apply under the current settings. */
    isHidden?: boolean;
    title: string;
    code: string;
    lines: { text: string; isStruckOut: boolean; active?: { actor: string; values: string } }[];
}

export interface Settings {
    main: Setting[];
    advanced: Setting[];
    seed: string;
    servers?: { count: number; fewest: number; most: number };
}

export interface Invariant {
    title: string;
    claim: string;
    source: string;
    violation?: { step: number; explanation: string };
    exemption?: string;
}

export interface Chart {
    title: string;
    unit: string;
    isBars: boolean;
    across: string;
    isLogarithmic: boolean;
    from: number;
    until: number;
    present: number;
    least: number;
    most: number;
    lines: {
        name: string;
        ink: string;
        now: number;
        isDots: boolean;
        points: [number, number][];
    }[];
    bands: { name: string; ink: string; from: number; until: number }[];
}

export type Tab = 'rules' | 'settings' | 'invariants' | 'charts';

export interface ReachQuestion {
    header: string;
    expression: string;
}

export interface ReachAnswer {
    verdict: 'yes' | 'no' | 'notFound';
    title: string;
    explanation: string;
    script: string;
}

export interface SetUp {
    hint: string;
    examples: string[];
    canUndo: boolean;
    canRedo: boolean;
    canAsk: boolean;
    /** Present while the page should be searching for its answer. */
    question?: ReachQuestion;
    answer?: ReachAnswer;
}

export interface SandboxView {
    kind: 'sandbox';
    topic: string;
    title: string;
    scenarios: { name: string; description: string }[];
    scenario?: number;
    /** The run is a scenario in which the user has not acted. */
    isUnchanged: boolean;
    /** The run is from a link or a file, and the user has not acted in it. */
    isAsOpened: boolean;
    /** The user has started over, and the run before that can be restored. */
    hasPreviousRun: boolean;
    /** Empty unless the run is from a file. */
    fileName: string;
    stage: Stage;
    actions: { index: number; label: string; help: string; refusal: string; isMain: boolean }[];
    flaws: {
        label: string;
        list: { index: number; title: string; summary: string; isOn: boolean }[];
        canSearch: boolean;
    };
    status: { text: string; isViolated: boolean; canRestore?: boolean };
    canSetUp: boolean;
    setUp?: SetUp;
    branches: string[];
    branch: number;
    hasRules: boolean;
    hasCharts: boolean;
    tab: Tab;
    allRules: Rule[];
    activeLines?: { rule: number; line: number; actor: string; values: string }[];
    /** The store combines the two fields above into this one. */
    rules?: Rule[];
    settings?: Settings;
    invariants?: Invariant[];
    charts?: Chart[];
}

export type SearchOptions = ViolationSearch & { largestLimit: number; note: string };

export interface SearchLimit {
    kind: string;
    label: string;
    count: number;
}
export interface ViolationSearch {
    script: string;
    limits: SearchLimit[];
}
export interface ViolationResult {
    message: string;
    script?: string;
}

// --- The library

export interface LessonCard {
    id: string;
    title: string;
    subtitle: string;
    terms: string[];
    line: string;
    needs: string;
    share: number;
}

export interface TopicCard {
    /** A topic, or a course pack's id. */
    topic: string;
    name: string;
    description: string;
    line: string;
    share: number;
    emblem: string[];
}

export interface TopicGroup {
    name: string;
    cards: TopicCard[];
}

export interface PublishedSection {
    /** Stands for `lessons` wherever a course's key is expected. */
    key: string;
    name: string;
    courses: TopicCard[];
    lessons: LessonCard[];
    canPractice: boolean;
}

export interface NextLesson {
    lesson: LessonCard;
    emblem: string[];
    isBeginning: boolean;
}

export interface Course {
    name: string;
    description: string;
    problem: string;
    outcomes: string[];
    line: string;
    next: NextLesson | null;
    lessons: LessonCard[];
    lectures: LessonCard[];
    hasSandbox: boolean;
    /** Each of these has its own sandbox. */
    otherTopics: { id: string; title: string }[];
    canPractice: boolean;
    summary: { heading: string; text: TextNode[] }[];
}

export interface SearchResults {
    term: Term | null;
    /** An excerpt alternates between plain and matching text. */
    hits: { id: string; isCourse: boolean; title: string; line: string; excerpt: string[] }[];
    total: number;
    suggestion: string;
}

export interface Misconception {
    id: string;
    belief: string;
    text: TextNode[];
    script: string;
}

// --- Requests and replies

// The folders in `teach` add their own entries to Views, Commands and Queries.

export interface Views {
    lesson: LessonView;
    review: ReviewView;
    practice: PracticeView;
    role: RoleView;
    sandbox: SandboxView;
    none: { kind: 'none'; error: string };
}
export type View = Views[keyof Views];

export interface Commands {
    student: StudentCommand;
}
export type Command = Commands[keyof Commands];

type StudentCommand =
    | { call: 'close' | 'play' | 'step' | 'stepBack' | 'faster' | 'slower' | 'restoreRules' }
    | { call: 'pace' | 'explain' }
    | { call: 'previousRun' }
    | { call: 'primary' | 'secondary' | 'skip' | 'back' | 'return' | 'replay' | 'rewind' }
    | { call: 'hint' | 'reveal' | 'tryAgain' | 'showReport' | 'lastPage' | 'practice' }
    | { call: 'playComparison' | 'closeComparison' | 'redoMistakes' }
    | { call: 'openRunFile'; draft?: string }
    | {
          call: 'pick' | 'tool' | 'pressButton' | 'startFrom' | 'action' | 'flaw' | 'branch';
          index: number;
      }
    | { call: 'type' | 'note' | 'seed'; text: string }
    | { call: 'openLesson'; id: string; page?: number; atEnd?: boolean; bookmark?: unknown }
    | { call: 'closeForm' | 'submitForm' | 'cancelDrag' | 'undo' | 'redo' }
    | { call: 'setField'; form: number; index: number; value: string; isDragging: boolean }
    | { call: 'submitAndMove'; direction: number }
    | { call: 'openSetUp' | 'cancelSetUp' | 'switchToRun' | 'runFromHere' }
    | { call: 'ask' | 'cancelSearch' | 'showFoundRun' }
    | ({ call: 'finishSearch' } & ReachAnswer)
    | { call: 'openReview'; isPractice: boolean }
    | { call: 'setValue'; item: number; value: string }
    | { call: 'editBlank'; item: number }
    | { call: 'toggleSheet' }
    | { call: 'includeUnopened'; isIncluded: boolean }
    | { call: 'openRole'; role: string; seed: number }
    | { call: 'openPractice'; course: string; seed: number }
    | ({ call: 'openSandbox'; draft?: string } & (
          | { topic: string; scenario: number; resumes?: boolean }
          | { script: string; isSetUp: boolean }
      ))
    | ({ call: 'openTask' } & Task)
    | { call: 'tick'; seconds: number }
    | { call: 'seek'; step: number }
    | { call: 'seekComparison'; frame: number }
    | { call: 'clickItem' | 'itemMenu' | 'renameItem' | 'editCell'; id: string }
    | ({ call: 'release' | 'menuAt' } & Pointer)
    | { call: 'link'; scheme: string; target: string }
    | { call: 'tab'; name: Tab }
    | { call: 'servers'; count: number }
    | { call: 'typeSetting'; dial: number; text: string }
    | { call: 'releaseSlider' }
    | { call: 'slideSetting'; dial: number; handle: number; stop: number };

export type Nothing = Record<string, never>;

/** Each query's arguments and result. */
export interface Queries {
    /** The lesson's current screen, which only the engine reads. */
    bookmark: [object, object];
    look: [{ theme: string; reducesMotion: boolean; isPhone: boolean }, Record<string, string>];
    resize: [{ slot: number; width: number; height: number }, null];
    /** With an empty course, it lists all roles. */
    roles: [
        { course: string },
        { introduction: string; roles: { key: string; title: string; progress: string }[] },
    ];
    panel: [{ name: string }, null];
    /** Without `at`, the pointer has left the diagram. */
    hover: [{ slot: number; at?: Pointer }, { cursor: string; hint: string } | null];
    press: [Pointer, { canDrag: boolean; item: string }];
    /** The result is true once the press has become a drag. */
    move: [Pointer, boolean];
    items: [Nothing, Item[]];
    focus: [{ id: string }, null];
    setLearner: [{ token: string }, null];
    addPublished: [
        { folder: string; files: string[]; courses: string[]; hasNotes: boolean },
        string[],
    ];
    overview: [
        { isPackage: boolean },
        {
            groups: TopicGroup[];
            published: PublishedSection;
            next: NextLesson | null;
            review?: { title: string; detail: string; isDue: boolean };
        },
    ];
    course: [{ topic: string }, Course | null];
    summaryDiagram: [
        { topic: string; width: number; isPrinted: boolean },
        {
            marks: string[];
            width: number;
            height: number;
            caption: string;
            description: string;
        } | null,
    ];
    topics: [Nothing, TopicGroup[]];
    search: [{ text: string }, SearchResults];
    glossary: [Nothing, Term[]];
    term: [{ word: string }, Term | null];
    code: [{ link: string }, { path: string; code: string } | null];
    misconceptions: [Nothing, Misconception[]];
    reportFile: [{ name: string; date: string }, string];
    handInScopes: [HandInTarget, { label: string; summary: string }[]];
    resultsFile: [
        HandInTarget & Student & { scope: number; savedAt: number },
        { name: string; text: string } | { error: string },
    ];
    scormResume: [
        { suspendData: string; location: string },
        { lesson?: string; course?: string } | null,
    ];
    scormReport: [Nothing, ScormReport];
    reviewEnd: [{ nextDate: string }, { title: string; detail: string }];
    exportProgress: [Nothing, { name: string; text: string }];
    importProgress: [{ text: string }, { succeeded: boolean; message: string }];
    settingError: [object, string];
    /** The run, or the draft while Set up is open. */
    script: [{ ignoresDraft?: true }, string];
    /** The result is an error message, which is empty on success. */
    loadRunFile: [{ path: string; name: string; isChanged?: boolean }, string];
    /** The latest run from a file, with the user's changes. */
    runFile: [Nothing, { name: string; script: string; isChanged: boolean } | null];
    transcript: [{ script: string }, string];
    /** The result is null for a topic that cannot be searched. */
    searchOptions: [Nothing, SearchOptions | null];
    findViolation: [ViolationSearch, ViolationResult];
    answerReach: [ReachQuestion, ReachAnswer];
}

export interface Reply {
    failure?: string;
    result?: unknown;
    view?: View;
    diagrams?: DiagramUpdate[];
    isAnimating?: boolean;
    notice: string;
    /** It comes with every view while a form is open. */
    form?: Form;
    hasSaved: boolean;
    /** What it saved is an unsubmitted answer or an unfinished goal. */
    isOnlyDraft: boolean;
}
