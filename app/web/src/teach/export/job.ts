// SPDX-License-Identifier: GPL-3.0-or-later
// Runs an export in steps, between which the page handles input and paints.
import type { Store } from '../../store';
import { convertImage } from './bitmaps';
import { takeBytes, takeFiles } from './files';

/** Unlike a timer, a message is not delayed while the tab is in the background. */
function nextTask(): Promise<void> {
    const { port1, port2 } = new MessageChannel();
    return new Promise((resolve) => {
        port1.onmessage = () => {
            port1.close();
            resolve();
        };
        port2.postMessage(null);
    });
}

async function archiveOf(store: Store, files: File[], name: string): Promise<File> {
    const contents = await Promise.all(
        files.map(async (file) => ({ name: file.name, bytes: await file.arrayBuffer() })),
    );
    const entries = contents.map((file, index) => {
        const path = `/zip-entry-${index}`;
        store.files.writeFile(path, new Uint8Array(file.bytes));
        return { name: file.name, path };
    });
    const path = store.query('zipFiles', { files: entries });
    return new File([takeBytes(store, path)], `${name}.zip`, { type: 'application/zip' });
}

interface JobOptions {
    isCopy: boolean;
    signal: AbortSignal;
    onProgress: (fraction: number) => void;
}

export async function runExport(
    store: Store,
    { isCopy, signal, onProgress }: JobOptions,
): Promise<File[]> {
    const { images, isArchive, fileName } = store.query('startExport', { isCopy });
    const originals = images.map((image) => ({
        image,
        file: new Blob([takeBytes(store, image.path)], { type: image.type }),
    }));
    const converted = new Map<string, Uint8Array>();
    for (const { image, file } of originals) {
        const type = image.type === 'image/svg+xml' ? 'image/png' : image.type;
        converted.set(
            image.path,
            await convertImage(file, type, image).catch(() => {
                throw new Error(`Cannot draw the image ${image.name}. Save it again as PNG.`);
            }),
        );
    }
    await nextTask();
    signal.throwIfAborted();
    for (const [path, bytes] of converted) store.files.writeFile(path, bytes);

    const files: File[] = [];
    for (let isDone = false; !isDone;) {
        const step = store.query('continueExport', {});
        isDone = step.isDone;
        onProgress(step.progress);
        files.push(...(await takeFiles(store, step)));
        await nextTask();
        signal.throwIfAborted();
    }
    return isArchive ? [await archiveOf(store, files, fileName)] : files;
}
