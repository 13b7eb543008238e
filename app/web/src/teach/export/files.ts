// SPDX-License-Identifier: GPL-3.0-or-later
// Takes exported files from the engine, and downloads or copies them.
import { saveFile } from '../../assets';
import type { Store } from '../../store';
import { convertImage } from './bitmaps';
import type { DrawPicture, Exported, ExportFormat, Raster } from './protocol';

export type { Exported };
export type Exporter = (format: ExportFormat, isBuild?: boolean) => Exported;

// Safari drops a download if another one starts right after it.
const DOWNLOAD_GAP_MS = 300;

const SVG = 'image/svg+xml';

/** The drawing from which each PNG was made. */
const originals = new WeakMap<File, { svg: File; raster: Raster }>();

export const failureOf = (error: unknown) =>
    error instanceof Error ? error.message : 'The export failed. Try again.';

export function takeBytes(store: Store, path: string): Uint8Array<ArrayBuffer> {
    const bytes = store.files.readFile(path);
    store.files.unlink(path);
    return bytes;
}

export function takeFiles(store: Store, { files }: Exported): Promise<File[]> {
    return Promise.all(
        files.map(async ({ name, type, path, raster }) => {
            const file = new File([takeBytes(store, path)], name, { type });
            if (!raster) return file;
            const png = await convertImage(file, 'image/png', raster);
            store.files.writeFile('/canvas.png', png);
            const described = store.query('describePng', { path: '/canvas.png', raster });
            const bitmap = new File([takeBytes(store, described)], name, { type: 'image/png' });
            originals.set(bitmap, { svg: file, raster });
            return bitmap;
        }),
    );
}

export async function saveFiles(store: Store, files: File[]): Promise<void> {
    for (const [index, file] of files.entries()) {
        if (index > 0) await new Promise((resolve) => setTimeout(resolve, DOWNLOAD_GAP_MS));
        saveFile(file.name, file, file.type);
    }
    store.tell(`Downloaded ${files.map((file) => file.name).join(' and ')}.`);
}

export async function firstFile(files: Promise<File[]>): Promise<Blob> {
    const [file] = await files;
    if (!file) throw new Error('There is no picture to copy.');
    return file.slice(0, file.size, file.type);
}

/** The first PNG as SVG, at the size that the PNG has in a document. */
async function firstAsSvg(files: Promise<File[]>): Promise<Blob> {
    const [file] = await files;
    const original = file && originals.get(file);
    if (!original) throw new Error('There is no picture to copy.');
    const { svg, raster } = original;
    const root = new DOMParser().parseFromString(await svg.text(), SVG).documentElement;
    for (const side of ['width', 'height'] as const)
        root.setAttribute(side, String(Math.round(raster[side] / raster.pixelRatio)));
    return new Blob([new XMLSerializer().serializeToString(root)], { type: SVG });
}

/** Safari allows this only during the click itself, so the picture arrives as a promise. */
export async function copyFile(store: Store, files: Promise<File[]>): Promise<void> {
    const png = firstFile(files);
    try {
        const types: Record<string, Promise<Blob>> = { 'image/png': png };
        if (Object.hasOwn(ClipboardItem, 'supports') && ClipboardItem.supports(SVG))
            types[SVG] = firstAsSvg(files);
        await navigator.clipboard.write([new ClipboardItem(types)]);
    } catch {
        await png;
        throw new Error('The browser did not allow copying. Download the picture as PNG instead.');
    }
    store.tell('Picture copied to the clipboard.');
}

export const drawWith =
    (store: Store, exporter: Exporter): DrawPicture =>
    async (format, isBuild) =>
        takeFiles(store, exporter(format, isBuild));

/** Tells the user the outcome, and returns true on success. Call it from a click or a key press. */
export function copyPicture(store: Store, exporter: Exporter): Promise<boolean> {
    return copyFile(store, takeFiles(store, exporter('clipboard'))).then(
        () => true,
        (error: unknown) => {
            store.complain(failureOf(error));
            return false;
        },
    );
}
