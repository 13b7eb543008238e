// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps a student's progress in local storage until their learning platform has received it, so
// that closing the page during an outage loses nothing.
import { readItem, removeItem, saveItem } from './saved_items';

export interface PlatformProgress {
    suspendData: string;
    location: string;
}

export class ScormOutbox {
    private readonly key: string;
    /** The progress that the platform last confirmed, followed by each state sent since. */
    private states: string[] = [];

    /** Each package has its own address. */
    constructor(learner: string) {
        this.key = `lockstep/unsent/${encodeURIComponent(learner)}${location.pathname}`;
    }

    /**
     * Returns the unsent progress if it continues the platform's. Otherwise the student has worked
     * elsewhere since, or the instructor has reset the attempt, so the platform is right.
     */
    latestAfter(saved: PlatformProgress): PlatformProgress {
        const [location = '', ...states] = readItem(this.key)?.split('\n') ?? [];
        this.states = [saved.suspendData];
        const latest = states.at(-1);
        if (latest !== undefined && states.includes(saved.suspendData))
            return { suspendData: latest, location };
        removeItem(this.key);
        return saved;
    }

    add({ suspendData, location }: PlatformProgress): void {
        if (this.states.at(-1) === suspendData) return;
        this.states.push(suspendData);
        // Neither value can contain a line break.
        saveItem(this.key, [location, ...this.states].join('\n'), true);
    }

    confirm(): void {
        this.states = this.states.slice(-1);
        removeItem(this.key);
    }
}
