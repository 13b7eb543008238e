// SPDX-License-Identifier: GPL-3.0-or-later
// Loads the site's files from the server, or from the page itself if it is a single file.
import { XzReadableStream } from 'xz-decompress';
import { fromBase64 } from './bytes';
import type { EngineCode } from './engine';
import { joinStreams } from './module_streams.js';

const embedded = (path: string) => document.getElementById(path)?.textContent;

export const isSingleFile = embedded('lessons.json') !== undefined;

/** Keeps a successful result. After a failure, the next call tries again. */
export function once<Result>(load: () => Promise<Result>): () => Promise<Result> {
    let result: Promise<Result> | null = null;
    return () =>
        (result ??= load().catch((error: unknown) => {
            result = null;
            throw error;
        }));
}

/**
 * Reads the service worker's cache without waking the worker. In Chromium, a request that reaches it
 * while it hands over to a newer one can leave the newer one waiting.
 */
async function savedCopy(path: string): Promise<Response | undefined> {
    try {
        return navigator.serviceWorker.controller ? await caches.match(path) : undefined;
    } catch {
        // Insecure pages and sandboxed frames have no service worker.
        return undefined;
    }
}

async function download(path: string): Promise<Response> {
    const hasHash = path.endsWith('.bin');
    const response =
        (hasHash ? await savedCopy(path) : undefined) ??
        (await fetch(path, { cache: hasHash ? 'default' : 'no-cache' }));
    if (!response.ok)
        throw new Error(`${path} could not be loaded (error ${response.status}).`, {
            cause: response.status,
        });
    return response;
}

/** The file is compressed with xz, which is a third smaller than gzip and needs no server support. */
export async function loadCompressed(path: string): Promise<Response> {
    const inline = embedded(path);
    const { body } = inline ? new Response(fromBase64(inline)) : await download(path);
    if (!body) throw new Error(`${path} is empty.`);
    return new Response(new XzReadableStream(body));
}

export async function loadEngineCode({
    engine,
    worker,
}: typeof ASSETS.student): Promise<EngineCode> {
    const response = await loadCompressed(engine);
    return { module: await WebAssembly.compile(joinStreams(await response.arrayBuffer())), worker };
}

/** What a teacher has added with `lockstep publish`. */
export interface Published {
    files: { path: string; data: string }[];
    courses?: string[];
    hasNotes?: boolean;
    isScorm?: boolean;
}

export const loadPublished = once(async () => {
    const text = embedded('lessons.json') ?? (await (await download('lessons.json')).text());
    return JSON.parse(text) as Published;
});

/** The license notices of everything that the site contains. */
export async function loadLicenses(): Promise<string> {
    const inline = embedded(ASSETS.licenses);
    return (inline ? new Response(fromBase64(inline)) : await download(ASSETS.licenses)).text();
}

let workerUrl: string | undefined;

export function startWorker(path: string): Worker {
    const inline = embedded(path);
    if (!inline) return new Worker(path);
    workerUrl ??= URL.createObjectURL(new Blob([fromBase64(inline)], { type: 'text/javascript' }));
    return new Worker(workerUrl);
}

export function saveFile(name: string, data: BlobPart, type = 'text/plain'): void {
    const link = document.createElement('a');
    link.href = URL.createObjectURL(new Blob([data], { type }));
    link.download = name;
    link.click();
    setTimeout(() => {
        URL.revokeObjectURL(link.href);
    }, 60_000);
}
