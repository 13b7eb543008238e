// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps progress in a learning platform through the SCORM 1.2 API. The engine decides what to send
// (engine/scorm_session.cpp). Students may share a browser, so local storage is kept by student ID.
import type { ScormReport, Student } from './protocol';
import { type ScormApi, ScormChannel, succeeds } from './scorm_channel';
import { type PlatformProgress, ScormOutbox } from './scorm_outbox';
import { type FileOwner, FolderMirror, PROGRESS_FOLDER, type ProgressStorage } from './storage';

const MAX_FRAME_DEPTH = 500;
const TYPING_PAUSE_MS = 1000;

const NOT_CONNECTED =
    'Lockstep could not connect to your learning platform, so your work is not being saved. Close this activity and open it again.';
const UNREADABLE =
    'Lockstep cannot read the progress saved in your learning platform. Your score there is unchanged, and new work is not being saved. Ask your instructor to reset your attempt.';
const NOT_SAVED =
    'Your learning platform did not save your latest work. Check your connection, and keep this page open while Lockstep tries again.';
const SIGNED_OUT =
    'You seem to be signed out of your learning platform, so your work is not being saved. Sign in and open this activity again.';
const NOT_FINISHED =
    'Your learning platform reported an error when the session ended. Open this activity again and check your score.';

function findApiAbove(start: Window | null): ScormApi | null {
    let current = start;
    for (let depth = 0; current && depth < MAX_FRAME_DEPTH; ++depth) {
        try {
            const api = (current as { API?: Partial<ScormApi> }).API;
            if (api?.LMSInitialize) return api as ScormApi;
        } catch {
            // This window has another origin, but one above it may not.
        }
        current = current.parent === current ? null : current.parent;
    }
    return null;
}

function findApi(): ScormApi | null {
    return (
        findApiAbove(window) ??
        findApiAbove(window.opener as Window | null) ??
        findApiAbove((window.top?.opener ?? null) as Window | null)
    );
}

function timespan(milliseconds: number): string {
    const seconds = Math.round(milliseconds / 1000);
    const pad = (number: number, width: number) => String(Math.floor(number)).padStart(width, '0');
    return `${pad(Math.min(seconds / 3600, 9999), 4)}:${pad((seconds / 60) % 60, 2)}:${pad(seconds % 60, 2)}`;
}

export class ScormStorage implements ProgressStorage {
    student: Student = { name: '', id: '' };
    readonly learner: string = '';
    /** A sentence about the score; empty while nothing is being reported. */
    summary = '';
    onChange: () => void = () => undefined;

    private readonly startTime = performance.now();
    private readonly isConnected: boolean;
    /** Null until the platform's progress has been restored, so that it is never overwritten. */
    private report: (() => ScormReport) | null = null;
    private readonly channel: ScormChannel;
    private mirrors: FolderMirror[] = [];
    private readonly outbox: ScormOutbox | null = null;
    private wasComplete = false;
    private error = '';
    private timer: ReturnType<typeof setTimeout> | undefined;

    /** Returns null if the page is not running in a learning platform. */
    static connect(): ScormStorage | null {
        const api = findApi();
        return api && new ScormStorage(api);
    }

    private constructor(api: ScormApi) {
        this.channel = new ScormChannel(api, () => {
            if (this.channel.isDelivered && !this.error) this.outbox?.confirm();
            this.onChange();
        });
        this.isConnected = succeeds(() => api.LMSInitialize(''));
        if (!this.isConnected) {
            this.error = NOT_CONNECTED;
            return;
        }
        this.student = { name: this.channel.get('cmi.core.student_name') ?? '', id: '' };
        this.learner = this.channel.get('cmi.core.student_id') ?? '';
        if (this.learner) this.outbox = new ScormOutbox(this.learner);
        // Otherwise, Moodle would count a visit without any work as completed.
        const status = this.channel.get('cmi.core.lesson_status') ?? '';
        // The platform may have compared the score with a passing mark of its own.
        this.wasComplete = ['completed', 'passed'].includes(status);
        if (['', 'not attempted', 'browsed'].includes(status))
            this.channel.set('cmi.core.lesson_status', 'incomplete');
        this.channel.set('cmi.core.exit', 'suspend');
        addEventListener('pagehide', () => {
            this.push(false);
            this.finish();
        });
        addEventListener('beforeunload', (event) => {
            if (this.problem === NOT_SAVED && !this.hasFinished) event.preventDefault();
        });
        // A page that comes back from the browser's cache has already finished its session.
        addEventListener('pageshow', (event) => {
            if (event.persisted) location.reload();
        });
    }

    get problem(): string {
        if (this.channel.isSignedOut) return SIGNED_OUT;
        return this.error || (this.channel.hasFailed ? NOT_SAVED : '');
    }

    get hasFinished(): boolean {
        return this.channel.isClosed;
    }

    /** Passes the platform's data to `restore`, and starts reporting unless that returns null. */
    resume<Start>(
        restore: (saved: PlatformProgress) => Start | null,
        report: () => ScormReport,
    ): Start | null {
        if (!this.isConnected) return null;
        const suspendData = this.channel.get('cmi.suspend_data');
        if (suspendData === null) {
            this.error = NOT_CONNECTED;
            return null;
        }
        const saved = { suspendData, location: this.channel.get('cmi.core.lesson_location') ?? '' };
        const start = restore(this.outbox?.latestAfter(saved) ?? saved);
        if (start === null) this.error = UNREADABLE;
        else this.report = report;
        this.push(false);
        return start;
    }

    /** The platform has no room for skills, exams, other lessons, or every answer in a long course. */
    keepFilesOf(owner: FileOwner): void {
        if (!this.learner) return;
        const learner = `lockstep/learner/${encodeURIComponent(this.learner)}/`;
        const mirror = (prefix: string, names: RegExp) =>
            new FolderMirror(owner, { folder: PROGRESS_FOLDER, prefix, names, isOptional: true });
        this.mirrors = [
            mirror(learner, /^(skill\.|exam|practice)[\w.-]*$/),
            // Two packages can grade the same lesson, so each has its own copy.
            mirror(
                `${learner}${encodeURIComponent(location.pathname)}/`,
                /^(work\.)?lesson\.[\w.-]*$/,
            ),
        ];
    }

    /** Only this page changes the platform's data during a session. */
    pull(): void {
        for (const mirror of this.mirrors) mirror.pull();
    }

    /** A commit blocks the page in some platforms, so it waits for a pause in typing. */
    push(isTyping: boolean): void {
        for (const mirror of this.mirrors) mirror.push();
        clearTimeout(this.timer);
        if (!this.report || this.hasFinished) return;
        if (isTyping) {
            this.timer = setTimeout(() => {
                this.push(false);
            }, TYPING_PAUSE_MS);
            return;
        }
        const { suspendData, location, isComplete, score, interactions, summary } = this.report();
        this.summary = summary;
        this.outbox?.add({ suspendData, location });
        const values: Record<string, string> = {
            'cmi.suspend_data': suspendData,
            'cmi.core.lesson_location': location,
        };
        if (score) {
            values['cmi.core.score.min'] = '0';
            values['cmi.core.score.max'] = '100';
            values['cmi.core.score.raw'] = score;
        }
        if (isComplete && !this.wasComplete) values['cmi.core.lesson_status'] = 'completed';
        const isAccepted = Object.entries(values)
            .map(([name, value]) => this.channel.set(name, value))
            .every(Boolean);
        for (const fields of interactions) this.addInteraction(fields);
        this.error = isAccepted ? '' : NOT_SAVED;
        if (this.channel.needsCommit) {
            this.setSessionTime();
            this.channel.commit();
        }
        void this.channel.deliver();
    }

    /** Returns true if the session can end without losing work. */
    async saveAll(): Promise<boolean> {
        this.push(false);
        if (this.report) await this.channel.deliverAgain();
        return !this.problem;
    }

    /** Ends the session. Some platforms record a grade only then. */
    finish(): void {
        if (!this.isConnected || this.hasFinished) return;
        this.setSessionTime();
        if (!this.channel.close()) this.error = NOT_FINISHED;
    }

    saveStudent(student: Student): void {
        this.student = student;
    }

    /** Platforms need not support interactions, so errors are ignored. */
    private addInteraction({ id, ...fields }: ScormReport['interactions'][number]) {
        const index = this.channel.get('cmi.interactions._count');
        if (!index) return;
        const { type, result, response: student_response } = fields;
        // The platform checks the response against the type, so the order matters.
        for (const [field, value] of Object.entries({ id, type, student_response, result }))
            if (value !== undefined) this.channel.set(`cmi.interactions.${index}.${field}`, value);
    }

    private setSessionTime() {
        this.channel.set('cmi.core.session_time', timespan(performance.now() - this.startTime));
    }
}
