// SPDX-License-Identifier: GPL-3.0-or-later
// Opens a figure from a link or a file. The engine holds one at a time, with its undo history.
import { entryState } from '../../history';
import { navigate, unpackScript } from '../../routes';
import type { Store } from '../../store';
import type { Source } from './protocol';
import { isSavedFigure, readSaved, writeSaved } from './saved';
import { FigureSession, type Origin, standardLink } from './session';

const MAX_FILE_BYTES = 16 << 20;
const MISSING =
    'This figure is not saved in this browser. To move a figure to another computer, choose Save for editing and open that file there.';

let current: FigureSession | null = null;

/** Returns an error message if the figure cannot be opened. */
export function openSource(store: Store, source: Source, origin: Origin): FigureSession | string {
    current?.flush();
    return store.query('loadFigure', { source }) || (current = new FigureSession(store, origin));
}

/** `path` is the part of a link after `#/figure/`. */
export async function openPath(store: Store, path: string): Promise<FigureSession | string> {
    const link = standardLink(path);
    current?.flush();
    if (current?.link === link && !current.isOutdated) return current;
    const [kind, name = ''] = path.split('/');
    if (kind === 'run') {
        const parent = { link: `#/${path}`, label: 'Sandbox' };
        const run = { script: await unpackScript(name), scenario: '' };
        return openSource(store, run, { link, parent });
    }
    if (kind !== 'my') return openSource(store, { id: path }, { link });
    const entry = entryState();
    const [figure] = [readSaved(store, name), entry]
        .filter(isSavedFigure)
        .filter(({ id }) => id === name)
        .sort((a, b) => b.time - a.time);
    if (!figure) return MISSING;
    // An autosave that storage refused has come back from the history entry.
    if ('isAutosave' in figure && figure.isAutosave && figure === entry) writeSaved(store, figure);
    return openSource(store, { name: figure.name, text: figure.text }, { id: name });
}

/** Returns an error message, which is empty on success. */
export async function openFigureFile(store: Store, file: File): Promise<string> {
    if (file.size > MAX_FILE_BYTES) return 'The file is larger than the 16 MB limit.';
    const bytes = await file.arrayBuffer().catch(() => null);
    if (!bytes) return 'The file could not be read. Choose a .lockstep-figure file on this device.';
    const path = '/figure-file';
    store.files.writeFile(path, new Uint8Array(bytes));
    const opened = openSource(
        store,
        { name: file.name, path },
        { fileName: file.name.replace(/\.[^.]*$/, '') },
    );
    store.files.unlink(path);
    if (typeof opened === 'string') return opened;
    navigate(opened.link);
    return '';
}
