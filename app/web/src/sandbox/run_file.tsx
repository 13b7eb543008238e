// SPDX-License-Identifier: GPL-3.0-or-later
// Opens saved runs from the user's device, with a file picker or by drag and drop.
import { useEffect, useState } from 'preact/hooks';
import { saveFile } from '../assets';
import { Dialog } from '../components/dialog';
import type { SandboxView } from '../protocol';
import { links, navigate } from '../routes';
import { type Store, useStore } from '../store';

const MAX_FILE_BYTES = 16 << 20;
// Long enough for the browser to paint the status before the replay blocks the page.
const PAINT_MS = 50;

// It has no `accept`, because iOS would then disable files whose extension it does not know.
const picker = Object.assign(document.createElement('input'), { type: 'file' });

export function chooseRunFile(): void {
    picker.value = '';
    picker.click();
}

export function OpenRunButton() {
    return (
        <button type="button" onClick={chooseRunFile}>
            Open a run…
        </button>
    );
}

export function downloadRun(view: SandboxView, store: Store): void {
    const stem = view.fileName.replace(/(-run)?\.\w+$/, '') || view.topic;
    // Some browsers add .txt to the name of a text/plain file.
    saveFile(`${stem}-run.lockstep`, store.query('script', {}), 'application/octet-stream');
}

/** Returns an error message, which is empty on success. */
async function load(file: File, store: Store): Promise<string> {
    if (file.size > MAX_FILE_BYTES) return 'The file is larger than the 16 MB limit.';
    const bytes = await file.arrayBuffer().catch(() => null);
    if (!bytes) return 'The file could not be read. Choose a .lockstep file on this device.';
    await new Promise((resolve) => setTimeout(resolve, PAINT_MS));
    return store.loadRunFile(file.name, new Uint8Array(bytes));
}

export function RunFileOpener() {
    const store = useStore();
    const [isDragging, setDragging] = useState(false);
    const [failure, setFailure] = useState<{ name: string; message: string } | null>(null);
    useEffect(() => {
        const open = async (files: FileList | null | undefined) => {
            const file = files?.[0];
            if (!file) return;
            setFailure(null);
            store.tell(`Opening ${file.name}…`);
            const message = await load(file, store);
            store.tell('');
            if (message) setFailure({ name: file.name, message });
            else navigate(links.runFile);
        };
        const onDrag = (event: DragEvent) => {
            if (!event.dataTransfer?.types.includes('Files')) return;
            event.preventDefault();
            setDragging(event.type === 'dragover');
            if (event.type === 'drop') void open(event.dataTransfer.files);
        };
        const listeners = new AbortController();
        const { signal } = listeners;
        picker.addEventListener('change', () => void open(picker.files), { signal });
        for (const type of ['dragover', 'dragleave', 'drop'] as const)
            addEventListener(type, onDrag, { signal });
        return () => {
            listeners.abort();
        };
    }, [store]);
    return (
        <>
            {isDragging && <p class="drop-target">Drop a .lockstep file to open the run</p>}
            {failure && (
                <Dialog
                    title="This file cannot be opened"
                    isNarrow
                    onClose={() => {
                        setFailure(null);
                    }}
                >
                    <div class="stack file-error">
                        <strong>{failure.name}</strong>
                        <p role="alert">{failure.message}</p>
                        <button type="button" onClick={chooseRunFile}>
                            Choose another file…
                        </button>
                    </div>
                </Dialog>
            )}
        </>
    );
}
