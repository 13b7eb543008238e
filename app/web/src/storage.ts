// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps preferences and the engine's progress folder in the browser's local storage.
import type { FileSystem } from 'lockstep-engine';
import type { Student } from './protocol';
import { isUnsaved, itemNames, readItem, removeItem, saveError, saveItem } from './saved_items';

export const PROGRESS_FOLDER = '/progress';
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

/** Practice counts once it has an answer, which is also saved with its skill. */
export function hasSavedProgress(): boolean {
    return itemNames(PREFIX).some((name) => !/^(comparison-|practice)/.test(name));
}

function isStorageBlocked(): boolean {
    try {
        localStorage.getItem(PREFIX);
        return false;
    } catch {
        return true;
    }
}

/** Where the engine's progress folder is kept between visits. */
export interface ProgressStorage {
    /** Why progress cannot be saved; empty if it can. */
    readonly problem: string;
    readonly student: Student;
    /** Decides the order of this learner’s choices. */
    readonly learner: string;
    saveStudent(student: Student): void;
    /** Called before each request to the engine. */
    pull(): void;
    /** Called after the engine has saved something. */
    push(isTyping: boolean): void;
}

export interface FileOwner {
    readonly files: FileSystem;
}

export interface MirroredFolder {
    folder: string;
    /** Each file is the item with this prefix and its name. */
    prefix: string;
    names?: RegExp;
    /** Whether an item starts with a line that holds the file's time. */
    hasTimes?: boolean;
    /** An optional item never keeps the tab from closing. */
    isOptional?: boolean;
}

/**
 * The engine applies each change to what is in the folder, just as a desktop window does. So two
 * tabs stay consistent if each calls `pull` before a command and `push` after it.
 */
export class FolderMirror {
    /** Each file's item when it was last read or written. */
    private readonly stored = new Map<string, string>();
    /** What each file looked like then, so that `push` reads only the files that have changed. */
    private readonly stamps = new Map<string, string>();
    private readonly options: Required<MirroredFolder>;

    /** The file system changes when the teaching engine takes over. */
    constructor(
        private readonly owner: FileOwner,
        options: MirroredFolder,
    ) {
        this.options = { names: /^\w[\w.-]*$/, hasTimes: true, isOptional: false, ...options };
    }

    pull(): void {
        const { folder, prefix, names, hasTimes } = this.options;
        const { files } = this.owner;
        const present = itemNames(prefix).filter((name) => names.test(name));
        for (const name of new Set([...present, ...this.stored.keys()])) {
            const value = readItem(prefix + name) ?? undefined;
            if (value === this.stored.get(name)) continue;
            const path = `${folder}/${name}`;
            try {
                if (value === undefined) {
                    this.stored.delete(name);
                    files.unlink(path);
                    continue;
                }
                files.writeFile(path, this.textOf(value));
                this.stored.set(name, value);
                const time = parseInt(value) || 0;
                if (hasTimes) files.utime(path, time, time);
            } catch {
                // A key that cannot be a file name is not one of ours.
            }
        }
    }

    push(): void {
        const { folder, prefix, names, hasTimes, isOptional } = this.options;
        const present = this.owner.files.readdir(folder).filter((name) => names.test(name));
        for (const name of present) {
            const known = this.stored.get(name);
            const { ino, size, mtime } = this.owner.files.stat(`${folder}/${name}`);
            const stamp = [ino, size, mtime.getTime()].join();
            if (known !== undefined && this.stamps.get(name) === stamp) continue;
            this.stamps.set(name, stamp);
            const text = this.owner.files.readFile(`${folder}/${name}`, { encoding: 'utf8' });
            if (known !== undefined && text === this.textOf(known)) continue;
            const value = hasTimes ? `${Date.now()}\n${text}` : text;
            saveItem(prefix + name, value, isOptional);
            this.stored.set(name, value);
        }
        for (const [name, value] of [...this.stored]) {
            if (present.includes(name)) continue;
            this.stored.delete(name);
            // The file that replaces this one must be safe first, and so must another tab's edit.
            const mayRemove = isUnsaved(prefix + name) || saveError(prefix) === undefined;
            if (mayRemove && readItem(prefix + name) === value) removeItem(prefix + name);
        }
    }

    private textOf(value: string): string {
        if (!this.options.hasTimes) return value;
        return value.replace(/^\d+\n/, '');
    }
}

export class BrowserStorage extends FolderMirror implements ProgressStorage {
    readonly learner = readPreference('shuffle') || String(Math.random());

    constructor(owner: FileOwner) {
        super(owner, { folder: PROGRESS_FOLDER, prefix: PREFIX });
        writePreference('shuffle', this.learner);
    }

    get problem(): string {
        const error = saveError(PREFIX);
        if (error instanceof DOMException && error.name === 'QuotaExceededError') return FULL;
        return error !== undefined || isStorageBlocked() ? UNAVAILABLE : '';
    }

    get student(): Student {
        return { name: readPreference('name'), id: readPreference('student-id') };
    }

    saveStudent({ name, id }: Student): void {
        writePreference('name', name);
        writePreference('student-id', id);
    }
}
