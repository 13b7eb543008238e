// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps progress in a learning platform through the SCORM 1.2 API. The engine decides what to send
// (engine/scorm_session.cpp). Nothing goes to local storage, which students may share.
import type { ScormReport, Student } from './protocol';
import type { ProgressStorage } from './storage';

export interface ScormApi {
    LMSInitialize(argument: ''): unknown;
    LMSGetValue(name: string): unknown;
    LMSSetValue(name: string, value: string): unknown;
    LMSCommit(argument: ''): unknown;
    LMSFinish(argument: ''): unknown;
    LMSGetLastError(): unknown;
}

const MAX_FRAME_DEPTH = 500;
const TYPING_PAUSE_MS = 1000;

const NOT_CONNECTED =
    'Lockstep could not connect to your learning platform, so your work is not being saved. Close this activity and open it again.';
const UNREADABLE =
    'Lockstep cannot read the progress saved in your learning platform. Your score there is unchanged, and new work is not being saved. Ask your instructor to reset your attempt.';
const NOT_SAVED =
    'Your learning platform did not save your latest work. Check your connection. Lockstep tries again after your next answer.';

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

/** Some platforms return a Boolean instead of the string "true", and some throw when offline. */
function succeeds(call: () => unknown): boolean {
    try {
        return String(call()) === 'true';
    } catch {
        return false;
    }
}

function timespan(milliseconds: number): string {
    const seconds = Math.round(milliseconds / 1000);
    const pad = (number: number, width: number) => String(Math.floor(number)).padStart(width, '0');
    return `${pad(Math.min(seconds / 3600, 9999), 4)}:${pad((seconds / 60) % 60, 2)}:${pad(seconds % 60, 2)}`;
}

export class ScormStorage implements ProgressStorage {
    problem = '';
    student: Student = { name: '', id: '' };
    /** A sentence about the score; empty while nothing is being reported. */
    summary = '';
    hasFinished = false;

    private readonly startTime = performance.now();
    private readonly isConnected: boolean;
    /** Null until the platform's progress has been restored, so that it is never overwritten. */
    private report: (() => ScormReport) | null = null;
    /** What the platform has accepted. */
    private readonly sent = new Map<string, string>();
    private needsCommit = false;
    private timer: ReturnType<typeof setTimeout> | undefined;

    /** Returns null if the page is not running in a learning platform. */
    static connect(): ScormStorage | null {
        const api = findApi();
        return api && new ScormStorage(api);
    }

    private constructor(private readonly api: ScormApi) {
        this.isConnected = succeeds(() => api.LMSInitialize(''));
        if (!this.isConnected) {
            this.problem = NOT_CONNECTED;
            return;
        }
        this.student = { name: this.get('cmi.core.student_name') ?? '', id: '' };
        // Otherwise, Moodle would count a visit without any work as completed.
        const status = this.get('cmi.core.lesson_status') ?? '';
        this.sent.set('cmi.core.lesson_status', status);
        if (['', 'not attempted', 'browsed'].includes(status))
            this.set('cmi.core.lesson_status', 'incomplete');
        this.set('cmi.core.exit', 'suspend');
        addEventListener('pagehide', () => {
            this.push(false);
            this.finish();
        });
        // A page that comes back from the browser's cache has already finished its session.
        addEventListener('pageshow', (event) => {
            if (event.persisted) location.reload();
        });
    }

    /** Passes the platform's data to `restore`, and starts reporting unless that returns null. */
    resume<Start>(
        restore: (saved: { suspendData: string; location: string }) => Start | null,
        report: () => ScormReport,
    ): Start | null {
        if (!this.isConnected) return null;
        const suspendData = this.get('cmi.suspend_data');
        if (suspendData === null) {
            this.problem = NOT_CONNECTED;
            return null;
        }
        const start = restore({
            suspendData,
            location: this.get('cmi.core.lesson_location') ?? '',
        });
        if (start === null) this.problem = UNREADABLE;
        else this.report = report;
        this.push(false);
        return start;
    }

    pull(): void {
        // Only this page changes the platform's data during a session.
    }

    /** A commit blocks the page in some platforms, so it waits for a pause in typing. */
    push(isTyping: boolean): void {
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
        const values: Record<string, string> = {
            'cmi.suspend_data': suspendData,
            'cmi.core.lesson_location': location,
        };
        if (score) {
            values['cmi.core.score.min'] = '0';
            values['cmi.core.score.max'] = '100';
            values['cmi.core.score.raw'] = score;
        }
        // The platform may have compared the score with a passing mark of its own.
        if (isComplete && this.sent.get('cmi.core.lesson_status') !== 'passed')
            values['cmi.core.lesson_status'] = 'completed';
        const isAccepted = Object.entries(values)
            .map(([name, value]) => this.set(name, value))
            .every(Boolean);
        for (const fields of interactions) this.addInteraction(fields);
        this.problem = this.commit() && isAccepted ? '' : NOT_SAVED;
    }

    /** Ends the session. Some platforms record a grade only then. */
    finish(): void {
        if (!this.isConnected || this.hasFinished) return;
        this.hasFinished = true;
        this.needsCommit = true;
        this.commit();
        succeeds(() => this.api.LMSFinish(''));
    }

    saveStudent(student: Student): void {
        this.student = student;
    }

    /** Returns null on an error. */
    private get(name: string): string | null {
        try {
            const value = this.api.LMSGetValue(name);
            if (Number(this.api.LMSGetLastError()) !== 0) return null;
            return typeof value === 'string' || typeof value === 'number' ? String(value) : '';
        } catch {
            return null;
        }
    }

    private set(name: string, value: string): boolean {
        if (this.sent.get(name) === value) return true;
        if (!succeeds(() => this.api.LMSSetValue(name, value))) return false;
        this.sent.set(name, value);
        this.needsCommit = true;
        return true;
    }

    /** Platforms need not support interactions, so errors are ignored. */
    private addInteraction({ id, ...fields }: ScormReport['interactions'][number]) {
        const index = this.get('cmi.interactions._count');
        if (!index) return;
        const { type, result, student_response } = fields;
        // The platform checks the response against the type, so the order matters.
        for (const [field, value] of Object.entries({ id, type, student_response, result }))
            if (value !== undefined) this.set(`cmi.interactions.${index}.${field}`, value);
    }

    private commit(): boolean {
        if (!this.needsCommit) return true;
        this.set('cmi.core.session_time', timespan(performance.now() - this.startTime));
        this.needsCommit = !succeeds(() => this.api.LMSCommit(''));
        return !this.needsCommit;
    }
}
