// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the opened lessons and course packs in IndexedDB, so that they survive a reload.
import { transact } from '../../database';
import { writePreference } from '../../storage';

export interface SavedFile {
    key: string;
    /** By path. Safari cannot store blobs in a private window. */
    contents: Map<string, Uint8Array<ArrayBuffer>>;
    /** Saved, because checking again would slow down every visit. */
    problems?: string[];
}

/** Returns null if storage is blocked or full. */
async function withFiles(act: (table: IDBObjectStore) => IDBRequest): Promise<IDBRequest | null> {
    const done = await transact('files', (table) => ({
        request: act(table),
        count: table.count(),
    }));
    // This tells the next visit to start with the teaching module.
    if (done) writePreference('own-files', done.count.result > 0 ? 'yes' : '');
    return done?.request ?? null;
}

export async function loadSaved(): Promise<SavedFile[]> {
    const request = await withFiles((table) => table.getAll());
    return (request?.result ?? []) as SavedFile[];
}

/** Returns false on failure. */
export async function deleteSaved(key: string): Promise<boolean> {
    return (await withFiles((table) => table.delete(key))) !== null;
}

/** Returns false on failure. */
export async function save(file: SavedFile): Promise<boolean> {
    if (await withFiles((table) => table.put(file))) return true;
    // A reload must not bring back an outdated version.
    await deleteSaved(file.key);
    return false;
}
