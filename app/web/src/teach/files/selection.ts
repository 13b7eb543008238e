// SPDX-License-Identifier: GPL-3.0-or-later
// Lists what the user has picked or dropped, and copies it to the engine.
import { createFile } from '../../engine';
import type { Chosen } from '../../teaching_tools';
import type { Store } from '../../store';
import type { OpenResult } from './protocol';

const MAX_ENTRIES = 20_000;

/** Its message is for the user. */
export class SelectionError extends Error {}

type Item = File | FileSystemEntry | FileSystemHandle;
type FolderHandle = FileSystemHandle & { values(): AsyncIterable<FileSystemHandle> };

/** Returns a file, or the items in a folder. */
async function contentsOf(item: Item): Promise<File | AsyncIterable<Item>> {
    if (item instanceof File) return item;
    if ('kind' in item)
        return item.kind === 'file'
            ? (item as FileSystemFileHandle).getFile()
            : (item as FolderHandle).values();
    if (item.isDirectory) return entriesIn(item as FileSystemDirectoryEntry);
    return new Promise<File>((item as FileSystemFileEntry).file.bind(item));
}

async function* entriesIn(folder: FileSystemDirectoryEntry): AsyncGenerator<FileSystemEntry> {
    const reader = folder.createReader();
    for (;;) {
        const batch = await new Promise<FileSystemEntry[]>(reader.readEntries.bind(reader));
        if (batch.length === 0) return;
        yield* batch;
    }
}

/** Returns the files by path, without reading them. */
export async function listFiles(chosen: Chosen[]): Promise<Map<string, Blob>> {
    const files = new Map<string, Blob>();
    let count = 0;
    const add = async (item: Item, path: string) => {
        // A .git folder alone could exceed the limit.
        if (path.includes('/.')) return;
        if (++count > MAX_ENTRIES) {
            throw new SelectionError(
                `The folder has more than ${MAX_ENTRIES.toLocaleString('en-US')} files. Choose a smaller one.`,
            );
        }
        const contents = await contentsOf(item);
        if (contents instanceof File) files.set(path, contents);
        else for await (const entry of contents) await add(entry, `${path}/${entry.name}`);
    };
    for (const item of chosen) {
        if (item instanceof File) await add(item, item.webkitRelativePath || item.name);
        else await add(await item.contents, item.name);
    }
    return files;
}

async function copyAndOpen(
    store: Store,
    selection: Map<string, Blob>,
    /** The id of the entry that the selection restores or updates, if that is known. */
    id = '',
    only?: { deck: string; tool: string; topic: string },
): Promise<OpenResult> {
    const folder = store.query('clearSelection', {});
    const sizes = [...selection].map(([path, { size }]) => ({ path, size }));
    try {
        for (;;) {
            const { files, error } = store.query('filesToCopy', { files: sizes });
            if (error) throw new SelectionError(error);
            if (files.length === 0)
                return only
                    ? store.query('reopenDeck', { ...only, id })
                    : store.query('openSelection', { id });
            for (const { path, size } of files) {
                const bytes = await selection
                    .get(path)
                    ?.slice(0, size)
                    .arrayBuffer()
                    .catch(() => null);
                if (!bytes)
                    throw new SelectionError(`${path}: the file cannot be read; choose it again`);
                createFile(store.files, `${folder}/${path}`, new Uint8Array(bytes));
            }
        }
    } finally {
        store.query('clearSelection', {});
    }
}

let latestOpening: Promise<unknown> = Promise.resolve();

/** The engine has one folder for a selection, so each call waits for the earlier ones. */
export function openInEngine(...request: Parameters<typeof copyAndOpen>): Promise<OpenResult> {
    const result = latestOpening.then(() => copyAndOpen(...request));
    latestOpening = result.catch(() => null);
    return result;
}
