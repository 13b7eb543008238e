// SPDX-License-Identifier: GPL-3.0-or-later
// Opens a comparison file, or a run for one lane.
import type { Command } from '../../protocol';
import { links, navigate, packScript } from '../../routes';
import type { Store } from '../../store';

const MAX_FILE_BYTES = 16 << 20;

const picker = Object.assign(document.createElement('input'), { type: 'file' });

/** A string is an error message. */
async function readBytes(file: File): Promise<Uint8Array | string> {
    if (file.size > MAX_FILE_BYTES) return 'The file is larger than the 16 MB limit.';
    const bytes = await file.arrayBuffer().catch(() => null);
    return bytes ? new Uint8Array(bytes) : 'The file could not be read.';
}

export async function linkToComparison(store: Store): Promise<string> {
    return links.compare(await packScript(store.query('compareFile', {}).text));
}

/** Returns an error message, which is empty on success. */
export async function openCompareFile(store: Store, file: File): Promise<string> {
    const bytes = await readBytes(file);
    if (typeof bytes === 'string') return bytes;
    const source = { name: file.name, text: new TextDecoder().decode(bytes) };
    const error = store.query('loadCompare', { source });
    if (!error) navigate(await linkToComparison(store));
    return error;
}

export function chooseLaneFile(store: Store, lane: number, send: (command: Command) => void): void {
    picker.value = '';
    picker.onchange = async () => {
        const file = picker.files?.[0];
        if (!file) return;
        const bytes = await readBytes(file);
        if (typeof bytes === 'string') {
            store.complain(bytes);
            return;
        }
        const path = '/lane-file';
        store.files.writeFile(path, bytes);
        send({ call: 'loadLane', index: lane, name: file.name, path });
        store.files.unlink(path);
    };
    picker.click();
}
