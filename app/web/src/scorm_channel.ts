// SPDX-License-Identifier: GPL-3.0-or-later
// Delivers values to a learning platform, and sends them again if they may have been lost.
//
// A successful LMSCommit proves nothing. Moodle reports success once it has queued a beacon, even
// offline (mod/scorm/request.js), and it sends only the values that differ from the previous commit,
// whether or not that one arrived (datamodels/scorm_12.js). So each commit is followed by a check that
// the server is reachable, and a value is resent by first committing a placeholder for it.

export interface ScormApi {
    LMSInitialize(argument: ''): unknown;
    LMSGetValue(name: string): unknown;
    LMSSetValue(name: string, value: string): unknown;
    LMSCommit(argument: ''): unknown;
    LMSFinish(argument: ''): unknown;
    LMSGetLastError(): unknown;
}

const PROBE_TIMEOUT_MS = 10_000;
const RETRY_MS = 10_000;
// Beacons are not ordered, so the placeholders get a head start on the real values.
const HEAD_START_MS = 500;

/** Some platforms return a Boolean instead of the string "true", and some throw when offline. */
export function succeeds(call: () => unknown): boolean {
    try {
        return String(call()) === 'true';
    } catch {
        return false;
    }
}

/** A different valid value that costs the student no work if it is the last one to arrive. */
function placeholderFor(name: string, value: string): string {
    // Moodle compares scores as numbers, and rounds them to two decimals for the gradebook.
    if (name.includes('.score.')) return Math.abs(Number(value) - 0.001).toFixed(3);
    switch (name.split('.').at(-1) ?? '') {
        case 'suspend_data':
            return value.replace(/^lockstep/, 'Lockstep');
        case 'lesson_status':
            return 'incomplete';
        case 'id':
            return `_${value}`.slice(0, 255);
        case 'type':
            return value === 'fill-in' ? 'performance' : 'fill-in';
        case 'result':
            return 'unanticipated';
        case 'lesson_location':
        case 'student_response':
        case 'exit':
            return '';
        default:
            return value;
    }
}

export class ScormChannel {
    /** After a new login, the platform's page still commits with the key of the old session. */
    isSignedOut = false;
    hasFailed = false;
    isClosed = false;

    /** What the platform's API has accepted in this session. */
    private readonly values = new Map<string, string>();
    /** The names whose values may not have arrived, each with the number of its latest change. */
    private readonly unconfirmed = new Map<string, number>();
    private changeCount = 0;
    private committedCount = 0;
    private needsResend = false;
    private hasReachedServer = false;
    private delivery: Promise<void> | null = null;
    private retryTimer: ReturnType<typeof setTimeout> | undefined;

    constructor(
        private readonly api: ScormApi,
        private readonly onChange: () => void,
    ) {
        addEventListener('online', () => void this.deliver());
    }

    get needsCommit(): boolean {
        return this.committedCount < this.changeCount;
    }

    get isDelivered(): boolean {
        return this.unconfirmed.size === 0;
    }

    /** Returns null on an error. */
    get(name: string): string | null {
        try {
            const value = this.api.LMSGetValue(name);
            if (Number(this.api.LMSGetLastError()) !== 0) return null;
            const text =
                typeof value === 'string' || typeof value === 'number' ? String(value) : '';
            return name === 'cmi.suspend_data' ? text.replace(/^Lockstep/, 'lockstep') : text;
        } catch {
            return null;
        }
    }

    set(name: string, value: string): boolean {
        if (this.values.get(name) === value) return true;
        if (!succeeds(() => this.api.LMSSetValue(name, value))) return false;
        this.values.set(name, value);
        this.unconfirmed.set(name, ++this.changeCount);
        return true;
    }

    commit(): void {
        this.committedCount = this.changeCount;
        if (!succeeds(() => this.api.LMSCommit('')) || !navigator.onLine) this.needsResend = true;
    }

    /** Confirms or resends what has been committed. After a failure, it keeps trying by itself. */
    deliver(): Promise<void> {
        // It starts in a microtask, so that it covers every commit of the current event.
        this.delivery ??= Promise.resolve()
            .then(() => this.confirmAll())
            .finally(() => {
                this.delivery = null;
            });
        return this.delivery;
    }

    /** Sends the score, status and progress again, because a brief outage can escape the checks. */
    async deliverAgain(): Promise<void> {
        await this.delivery;
        for (const name of this.values.keys())
            if (!name.includes('.interactions.')) this.unconfirmed.set(name, this.changeCount);
        this.needsResend = true;
        await this.deliver();
    }

    /** Ends the session without waiting, since the page may be closing. Returns true on success. */
    close(): boolean {
        this.isClosed = true;
        if (this.needsResend) this.rewrite(placeholderFor);
        this.rewrite((_, value) => value);
        return succeeds(() => this.api.LMSFinish(''));
    }

    private async confirmAll() {
        clearTimeout(this.retryTimer);
        if (this.isDelivered) return;
        while (this.unconfirmed.size > 0 && !this.isClosed) {
            this.hasFailed = !(await this.confirm());
            if (!this.hasFailed) continue;
            this.needsResend = true;
            this.retryTimer = setTimeout(() => void this.deliver(), RETRY_MS);
            break;
        }
        this.onChange();
    }

    private async confirm(): Promise<boolean> {
        if (this.needsResend && !(await this.resend())) return false;
        const confirmedCount = this.changeCount;
        if (!(await this.isReachable())) return false;
        for (const [name, change] of this.unconfirmed)
            if (change <= confirmedCount) this.unconfirmed.delete(name);
        return true;
    }

    private async resend(): Promise<boolean> {
        if (!(await this.isReachable()) || this.isClosed) return false;
        this.needsResend = false;
        this.rewrite(placeholderFor);
        return this.restoreValues();
    }

    private async restoreValues(): Promise<boolean> {
        await new Promise((resolve) => setTimeout(resolve, HEAD_START_MS));
        const isReachable = await this.isReachable();
        return !this.isClosed && this.rewrite((_, value) => value) && isReachable;
    }

    /** Sets every unconfirmed value again, and commits. */
    private rewrite(valueOf: (name: string, value: string) => string): boolean {
        for (const [name, value] of this.values)
            if (this.unconfirmed.has(name))
                succeeds(() => this.api.LMSSetValue(name, valueOf(name, value)));
        return succeeds(() => this.api.LMSCommit(''));
    }

    /** Asks for this page's headers. A refusal, such as 403 or 405, also shows a connection. */
    private async isReachable(): Promise<boolean> {
        // A player that works offline serves the package from the device.
        if (!location.protocol.startsWith('http')) return true;
        const response = await fetch(location.href, {
            method: 'HEAD',
            cache: 'no-store',
            redirect: 'manual',
            signal: AbortSignal.timeout(PROBE_TIMEOUT_MS),
        }).catch(() => null);
        const isRedirect = response?.type === 'opaqueredirect';
        const isAnswered = response !== null && !isRedirect && response.status < 500;
        this.hasReachedServer ||= isAnswered;
        // The platform may forbid this request altogether.
        if (!this.hasReachedServer) return navigator.onLine;
        this.isSignedOut ||= isRedirect;
        return isAnswered;
    }
}
