// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps preferences and the engine's progress folder in the browser's local storage.
import type { FileSystem } from 'lockstep-engine';

const FOLDER = '/progress';
const PREFIX = 'lockstep/progress/';

const UNAVAILABLE =
    'This browser does not let Lockstep save your progress. To keep it, use Export progress before you close this tab.';
const FULL =
    'Your browser’s storage is full, so your progress is not being saved. Free some space, or use Export progress.';

export function readPreference(name: string): string {
    try {
        return localStorage.getItem(`lockstep/${name}`) ?? '';
    } catch {
        return '';
    }
}

export function writePreference(name: string, value: string): void {
    try {
        localStorage.setItem(`lockstep/${name}`, value);
    } catch {
        // The preference then lasts only for this visit.
    }
}

/**
 * The engine merges its changes with what is in the folder, just as two desktop windows do. So two
 * tabs stay consistent if each calls `pull` before a command and `push` after it.
 */
export class ProgressStorage {
    /** Why progress cannot be saved; empty if it can. */
    problem = '';
    /** Each file's stored value when it was last read or written: its time, then its text. */
    private readonly stored = new Map<string, string>();

    constructor(private readonly files: FileSystem) {
        files.mkdirTree(FOLDER);
    }

    pull(): void {
        try {
            const names = Object.keys(localStorage)
                .filter((key) => key.startsWith(PREFIX))
                .map((key) => key.slice(PREFIX.length));
            for (const name of names) {
                const value = localStorage.getItem(PREFIX + name) ?? '';
                if (value === this.stored.get(name) || !/^\w[\w.-]*$/.test(name)) continue;
                this.stored.set(name, value);
                const time = parseInt(value) || 0;
                this.files.writeFile(`${FOLDER}/${name}`, textOf(value));
                this.files.utime(`${FOLDER}/${name}`, time, time);
            }
        } catch {
            this.problem = UNAVAILABLE;
        }
    }

    push(): void {
        try {
            for (const name of this.files.readdir(FOLDER)) {
                if (name.startsWith('.')) continue;
                const text = this.files.readFile(`${FOLDER}/${name}`, { encoding: 'utf8' });
                if (text === textOf(this.stored.get(name) ?? '')) continue;
                const value = `${Date.now()}\n${text}`;
                localStorage.setItem(PREFIX + name, value);
                this.stored.set(name, value);
                this.problem = '';
            }
        } catch (error) {
            this.problem =
                error instanceof DOMException && error.name === 'QuotaExceededError'
                    ? FULL
                    : UNAVAILABLE;
        }
    }
}

function textOf(value: string): string {
    return value.slice(value.indexOf('\n') + 1);
}
