// SPDX-License-Identifier: GPL-3.0-or-later
// Connects the page to the engine: it sends commands, holds the latest view, and runs the animation.
import type { FileSystem } from 'lockstep-engine';
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { isSingleFile, once, type Published } from './assets';
import { fromBase64 } from './bytes';
import { allCourses, installCourses } from './courses';
import { createFile, type Engine, type EngineCode } from './engine';
import { Notices } from './notices';
import { cacheTeaching } from './offline';
import type {
    Command,
    CommandInfo,
    CommandTable,
    DiagramUpdate,
    Form,
    Queries,
    Reply,
    View,
    ViewUpdate,
} from './protocol';
import { links, navigate } from './routes';
import { onRetrySucceeded } from './saved_items';
import type { ScormStorage } from './scorm';
import {
    BrowserStorage,
    PROGRESS_FOLDER,
    type ProgressStorage,
    readPreference,
    writePreference,
} from './storage';
import type { KeptScreen, TeachingTools } from './teaching_tools';

export type Teaching = TeachingTools<Store>;

export interface DiagramListener {
    picture: SVGSVGElement;
    update(update: DiagramUpdate): void;
    /** Returns true if it needs another frame. */
    paint(now: number): boolean;
}

export const NO_TEACHING = 'The teaching tools are not available in a learning platform.';
const MS_PER_DAY = 86_400_000;
// After the tab has been hidden or busy, the run continues instead of jumping ahead.
export const LONGEST_FRAME_SECONDS = 0.1;
const REST_MS = 250;
// The timeline's handle widens the area to repaint, so it moves less often beside a busy diagram.
const BUSY_HANDLE_INTERVAL_MS = 60;

const prefersDark = matchMedia('(prefers-color-scheme: dark)');
const phoneScreen = matchMedia('(max-width: 599px), (max-height: 540px)');
// In a learning platform's narrow frame, the text column is as small as a phone's.
const narrowScreen = matchMedia('(max-width: 899px)');
export const uprightPhone = matchMedia('(max-width: 599px)');
export const prefersStill = matchMedia('(prefers-reduced-motion: reduce)');

/** The engine leaves parts out of a sandbox's view while they stay the same. */
export function completeView(next: ViewUpdate, previous?: View): View {
    if (next.kind !== 'sandbox') return next;
    const controls = next.controls ?? (previous?.kind === 'sandbox' && previous.controls);
    if (!controls) throw new Error("A sandbox's first view must have its controls.");
    return { ...next, ...controls, controls };
}

export class Store {
    view: View = { kind: 'none', error: '' };
    form: Form | null = null;
    readonly notices = new Notices(() => {
        this.onChange();
    });
    theme = readPreference('theme') || 'auto';
    /** Changes whenever the results of the library's queries may have changed. */
    revision = 0;
    hasCrashed = false;
    /** The address bar has a new link, but the previous screen is still shown. */
    isOpeningLink = false;
    /** Null until loadTeaching() has finished. */
    teaching: Teaching | null = null;
    /** The figure builder has sent the user to the sandbox to change its run. */
    isEditingFigure = false;
    /** Where a presentation or the figure builder returns to. */
    previousLink = links.teach;
    /** The screen that was open when the teaching engine took over, until the user leaves it. */
    private keptScreen: KeptScreen<Store> | null = null;
    /** The latest requests that decide the diagrams' sizes and panels. */
    private readonly layout = new Map<unknown, { call: string }>();
    onChange: () => void = () => undefined;
    onTimelineHandle: ((x: number) => void) | null = null;

    readonly commandTable: CommandTable;
    readonly storage: ProgressStorage;
    readonly diagrams = new Map<number, DiagramListener>();
    private isAnimating = false;
    private isExiting = false;
    private frame = 0;
    private lastFrameTime = 0;
    private lastMotionTime = -Infinity;
    private lastHandleTime = -Infinity;

    constructor(
        private engine: Engine,
        private readonly published: Published,
        /** Null unless this is a SCORM package in a learning platform. */
        readonly platform: ScormStorage | null,
        private readonly startTeaching: () => Promise<{ engine: Engine; teaching: Teaching }>,
    ) {
        engine.files.mkdirTree(PROGRESS_FOLDER);
        this.storage = platform ?? new BrowserStorage(this);
        if (platform)
            platform.onChange = () => {
                this.onChange();
            };
        platform?.keepFilesOf(this);
        // A timer can save without a command, and must not undo what another tab has saved.
        addEventListener('storage', () => {
            this.storage.pull();
        });
        this.prepareEngine();
        this.commandTable = this.query('commandTable', {});
        for (const query of [prefersDark, prefersStill, phoneScreen, narrowScreen])
            query.addEventListener('change', () => {
                this.applyLook();
            });
        onRetrySucceeded(() => {
            this.refresh();
        });
        addEventListener('storage', () => {
            // The other tab may have worked on a course that this one has not downloaded yet.
            void this.loadCourses().then(() => {
                this.refresh();
            });
        });
    }

    /** Do not keep this across an `await`, because loadTeaching() replaces the engine. */
    get files(): FileSystem {
        return this.engine.files;
    }

    get code(): EngineCode {
        return this.engine.code;
    }

    /** A SCORM package is graded, so it does not offer slides with the answers. */
    get canTeach(): boolean {
        return !this.published.isScorm;
    }

    /** Otherwise, some topics are only listed; see on_demand.ts. */
    get hasAllTopics(): boolean {
        return isSingleFile || this.teaching !== null;
    }

    /** The sandbox is playing, or the user is dragging or stepping in it. */
    get isSandboxMoving(): boolean {
        return this.view.kind === 'sandbox' && performance.now() - this.lastMotionTime < REST_MS;
    }

    /** An instructor has published this site with their own choice of lessons. */
    get isCourseSite(): boolean {
        const { files, courses = [], isScorm = false } = this.published;
        return isScorm || files.length + courses.length > 0;
    }

    /** Switches to the teaching engine and keeps the screen. An error's message is for the user. */
    readonly loadTeaching: () => Promise<Teaching> = once(async () => {
        if (!this.canTeach) throw new Error(NO_TEACHING);
        const { engine, teaching } = await this.startTeaching();
        if (engine !== this.engine) {
            this.keptScreen = new teaching.KeptScreen(this.engine, engine, () => {
                this.keptScreen = null;
            });
            this.engine = engine;
            this.prepareEngine();
        }
        await teaching.restoreOwnFiles(this);
        this.teaching = teaching;
        this.refresh();
        void cacheTeaching();
        return teaching;
    });

    /** Like loadTeaching(), for tools that read the diagram on screen. */
    async loadTeachingForScreen(): Promise<Teaching> {
        const teaching = await this.loadTeaching();
        this.keptScreen?.copy(this, [...this.layout.values()]);
        return teaching;
    }

    command(id: string): CommandInfo {
        const command = this.commandTable.commands.find((other) => other.id === id);
        if (!command) throw new Error(`The command table has no "${id}".`);
        return command;
    }

    open(opener: Command): void {
        this.layout.clear();
        this.send(opener);
    }

    readonly send = (command: Command): void => {
        // The sandbox does not use progress.
        if (this.view.kind !== 'sandbox' || command.call.startsWith('open')) this.storage.pull();
        this.call({ ...command });
    };

    /** Does a command that has an action in the command table. */
    readonly perform = (id: string): void => {
        this.send({ call: 'perform', id });
    };

    /** Stays on the page if the platform does not save the latest work. */
    readonly exitPlatform = (): void => {
        const { platform } = this;
        if (!platform || this.isExiting) return;
        this.isExiting = true;
        this.tell('Saving your work…');
        void platform.saveAll().then((isSaved) => {
            this.isExiting = false;
            if (isSaved) {
                this.send({ call: 'close' });
                platform.finish();
            }
            this.tell('');
            if (!isSaved) this.tell('Your latest work is not saved yet.');
        });
    };

    query<Name extends keyof Queries>(name: Name, request: Queries[Name][0]): Queries[Name][1] {
        this.storage.pull();
        return this.call({ call: name, ...request }).result as Queries[Name][1];
    }

    /** Returns an error message, which is empty on success. The engine decodes the bytes. */
    loadRunFile(name: string, bytes: Uint8Array): string {
        const path = '/run-file';
        this.engine.files.writeFile(path, bytes);
        const error = this.query('loadRunFile', { path, name });
        this.engine.files.unlink(path);
        return error;
    }

    /** Waits for built-in courses. Returns an error message, which is empty on success. */
    loadCourses(courses = allCourses): Promise<string> {
        return installCourses(this.engine.files, courses).then(
            () => '',
            () => 'The lessons could not be loaded. Check your connection and try again.',
        );
    }

    /** Shows a notice, which disappears by itself. An empty text removes the notices. */
    tell(text: string): void {
        if (text) this.notices.add(text, 'notice');
        else this.notices.remove(({ kind }) => kind === 'notice');
    }

    /** Shows an error, which stays until the user closes it or leaves the page. */
    complain(text: string): void {
        this.notices.add(text, 'error');
    }

    refresh(): void {
        ++this.revision;
        this.onChange();
    }

    setTheme(theme: string): void {
        this.theme = theme;
        writePreference('theme', theme);
        this.applyLook();
    }

    private prepareEngine() {
        this.applyLook();
        this.query('setLearner', { token: this.storage.learner });
        const { files, courses = [], hasNotes = true } = this.published;
        const folder = '/lessons';
        for (const { path, data } of files)
            createFile(this.files, `${folder}/${path}`, fromBase64(data));
        const paths = files.map(({ path }) => path);
        const errors = this.query('addPublished', { folder, files: paths, courses, hasNotes });
        for (const error of errors) this.complain(error);
    }

    private applyLook() {
        const theme = this.theme !== 'auto' ? this.theme : prefersDark.matches ? 'dark' : 'light';
        const root = document.documentElement;
        const colors = this.query('look', {
            theme,
            reducesMotion: prefersStill.matches,
            isPhone: phoneScreen.matches || (this.platform !== null && narrowScreen.matches),
        });
        for (const [name, color] of Object.entries(colors))
            root.style.setProperty(`--${name}`, color);
        root.dataset.theme = theme;
        this.refresh();
    }

    private call(request: { call: string; [field: string]: unknown }): Reply {
        const now = new Date();
        const today = Date.UTC(now.getFullYear(), now.getMonth(), now.getDate()) / MS_PER_DAY;
        let reply: Reply;
        try {
            reply = (this.keptScreen ?? this.engine).call({ ...request, today });
        } catch (error) {
            this.hasCrashed = true;
            this.onChange();
            throw error;
        }
        if (request.call === 'resize' || request.call === 'panel')
            this.layout.set(request.slot, request);
        if (reply.hasSaved) this.storage.push(request.call === 'note' || reply.isOnlyDraft);
        if (reply.view) this.view = completeView(reply.view, this.view);
        if (reply.view) this.form = reply.form ?? null;
        // A notice may describe the change that has just been undone.
        if (request.call === 'undo') this.tell('');
        if (reply.notice) this.tell(reply.notice);
        for (const report of reply.savedFileReports) this.notices.add(report, 'error');
        for (const update of reply.diagrams) this.diagrams.get(update.slot)?.update(update);
        this.followMotion(reply, request.call === 'tick');
        if (!this.frame && (this.isAnimating || this.paint(performance.now()))) {
            this.lastFrameTime = performance.now();
            this.frame = requestAnimationFrame(this.animate);
        }
        if (reply.view) this.onChange();
        if (reply.course) navigate(links.course(reply.course));
        if (reply.lesson) navigate(links.lesson(reply.lesson));
        return reply;
    }

    private followMotion({ diagrams, isAnimating, timelineHandle }: Reply, isTick: boolean) {
        const now = performance.now();
        const isRedrawn = diagrams.some(({ figure }) => figure);
        this.isAnimating = isAnimating;
        if (isAnimating || isRedrawn) this.lastMotionTime = now;
        const isBusy = isTick && isAnimating && isRedrawn;
        if (timelineHandle === undefined) return;
        if (isBusy && now - this.lastHandleTime < BUSY_HANDLE_INTERVAL_MS) return;
        this.lastHandleTime = now;
        this.onTimelineHandle?.(timelineHandle);
    }

    /** Returns true if a diagram needs another frame. */
    private paint(now: number): boolean {
        return [...this.diagrams.values()].map((diagram) => diagram.paint(now)).includes(true);
    }

    private readonly animate = () => {
        const now = performance.now();
        const seconds = Math.min((now - this.lastFrameTime) / 1000, LONGEST_FRAME_SECONDS);
        this.lastFrameTime = now;
        if (this.isAnimating) this.call({ call: 'tick', seconds } satisfies Command);
        const needsFrame = this.paint(now);
        this.frame = this.isAnimating || needsFrame ? requestAnimationFrame(this.animate) : 0;
    };
}

export const StoreContext = createContext<Store | null>(null);

export function useStore(): Store {
    const store = useContext(StoreContext);
    if (!store) throw new Error('useStore needs a StoreContext.');
    return store;
}
