// SPDX-License-Identifier: GPL-3.0-or-later
// "Your figures". The engine saves each as a file, which is mirrored in local storage, or in memory
// if storage is blocked or full.
import { isUnsaved, markItemDownloaded } from '../../saved_items';
import { FolderMirror } from '../../storage';
import type { Store } from '../../store';
import type { FigureText } from './protocol';

const FOLDER = '/figures';
const PREFIX = 'lockstep/figures/';

let mirror: FolderMirror | undefined;

/** Even a read can change the folder, by keeping a damaged figure aside. */
function inFolder<Result>(store: Store, work: () => Result): Result {
    store.files.mkdirTree(FOLDER);
    mirror ??= new FolderMirror(store, { folder: FOLDER, prefix: PREFIX, hasTimes: false });
    mirror.pull();
    const result = work();
    mirror.push();
    return result;
}

export interface SavedFigure extends FigureText {
    id: string;
    time: number;
}

export const newFigureId = () => Math.random().toString(36).slice(2);
export const isOnlyInMemory = (id: string) => isUnsaved(PREFIX + id);

export function markDownloaded(id: string): void {
    markItemDownloaded(PREFIX + id);
}

export function isSavedFigure(value: unknown): value is SavedFigure {
    const { id, name, text, time } = Object(value) as Record<string, unknown>;
    return [id, name, text].every((field) => typeof field === 'string') && typeof time === 'number';
}

function readFigure(store: Store, id: string): SavedFigure | null {
    const value: unknown = JSON.parse(store.query('readSavedFigure', { id }) || 'null');
    return isSavedFigure(value) ? value : null;
}

export const readSaved = (store: Store, id: string) => inFolder(store, () => readFigure(store, id));

/** Newest first. */
export function savedFigures(store: Store): SavedFigure[] {
    return inFolder(store, () =>
        store.query('savedFigureIds', {}).flatMap((id) => readFigure(store, id) ?? []),
    ).sort((a, b) => b.time - a.time);
}

export function writeSaved(store: Store, figure: SavedFigure): void {
    const text = JSON.stringify(figure);
    inFolder(store, () => store.query('writeSavedFigure', { id: figure.id, text }));
}

export function removeSaved(store: Store, id: string): void {
    inFolder(store, () => store.query('writeSavedFigure', { id, text: '' }));
}
