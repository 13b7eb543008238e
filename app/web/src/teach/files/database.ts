// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the opened lessons and course packs in IndexedDB, so that they survive a reload. The
// computer may be shared, so texts with speaker notes stay in the tab's own storage.
import { transact } from '../../database';
import { writePreference } from '../../storage';

type Contents = Map<string, Uint8Array<ArrayBuffer>>;

export interface SavedFile {
    key: string;
    /** By path. Safari cannot store blobs in a private window. */
    contents: Contents;
    /** Saved, because checking again would slow down every visit. */
    problems?: string[];
    report?: string;
    /**
     * Identifies the originals of the texts whose notes were removed, or is empty if none had notes.
     * Up to 0.7.0, it is missing and the texts have their notes.
     */
    originalsId?: string;
}

interface Originals {
    id: string;
    /** Paths and contents, with one character for each byte. */
    texts: [string, string][];
}

const originalsKey = (key: string) => `lockstep/originals/${key}`;

function storeOriginals(key: string, originals: Originals | null) {
    try {
        sessionStorage.removeItem(originalsKey(key));
        if (originals) sessionStorage.setItem(originalsKey(key), JSON.stringify(originals));
    } catch {
        // The notes then last until the next reload.
    }
}

/** Returns null if the file has notes that this tab does not have. */
export function contentsWithNotes({ key, contents, originalsId }: SavedFile): Contents | null {
    if (!originalsId) return contents;
    try {
        const stored = sessionStorage.getItem(originalsKey(key)) ?? 'null';
        const originals = JSON.parse(stored) as Originals | null;
        // Another tab may have opened a newer version.
        if (originals?.id !== originalsId) return null;
        const complete = new Map(contents);
        for (const [path, text] of originals.texts)
            complete.set(
                path,
                Uint8Array.from(text, (byte) => byte.charCodeAt(0)),
            );
        return complete;
    } catch {
        return null;
    }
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
    storeOriginals(key, null);
    return (await withFiles((table) => table.delete(key))) !== null;
}

/** Returns false on failure. */
export async function save(
    file: SavedFile,
    withoutNotes: Record<string, string>,
): Promise<boolean> {
    const contents = new Map(file.contents);
    const texts: Originals['texts'] = [];
    for (const [path, text] of Object.entries(withoutNotes)) {
        const bytes = Array.from(contents.get(path) ?? [], (byte) => String.fromCharCode(byte));
        texts.push([path, bytes.join('')]);
        contents.set(path, new TextEncoder().encode(text));
    }
    const id = texts.length > 0 ? crypto.getRandomValues(new Uint32Array(2)).join('-') : '';
    storeOriginals(file.key, id ? { id, texts } : null);
    if (await withFiles((table) => table.put({ ...file, contents, originalsId: id }))) return true;
    // A reload must not bring back an outdated version.
    await deleteSaved(file.key);
    return false;
}
