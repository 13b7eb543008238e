// SPDX-License-Identifier: GPL-3.0-or-later
// Makes the site work offline. The page and the teacher's lessons come from the network whenever it
// answers in time, and otherwise from the cache. Other files have a hash in their names.

declare const FILES: Record<'shared' | 'student' | 'teaching' | 'notes', string[]>;
declare const VERSION: string;

const worker = self as unknown as ServiceWorkerGlobalScope;
const { scope } = worker.registration;
// Several copies of the site can share one origin.
const cachePrefix = `lockstep ${scope} `;
const cacheName = cachePrefix + VERSION;
const NETWORK_TIMEOUT_MS = 4000;
// The teaching engine also plays lessons, so nobody needs both.
const files = FILES.shared.concat(location.search === '?teaching' ? FILES.teaching : FILES.student);
const knownFiles = new Set(Object.values(FILES).flat());

async function install() {
    const cache = await caches.open(cacheName);
    const missing: Request[] = [];
    const published = await fetch('lessons.json', { cache: 'no-cache' });
    const { hasNotes = true } = (await published.clone().json()) as { hasNotes?: boolean };
    await cache.put('lessons.json', published);
    for (const path of files.concat(hasNotes ? FILES.notes : [])) {
        if (path === 'lessons.json') continue;
        const isAsset = path.startsWith('assets/');
        const earlier = isAsset && (await caches.match(path));
        if (earlier) await cache.put(path, earlier);
        else missing.push(new Request(path, { cache: isAsset ? 'default' : 'no-cache' }));
    }
    await cache.addAll(missing);
    await worker.skipWaiting();
}

async function activate() {
    const stale = (await caches.keys()).filter(
        (name) => name.startsWith(cachePrefix) && name !== cacheName,
    );
    await Promise.all(stale.map((name) => caches.delete(name)));
    await worker.clients.claim();
}

/** Resolves to null if the download fails or takes too long. It is not canceled. */
function inTime<Result>(download: Promise<Result>): Promise<Result | null> {
    return new Promise((resolve) => {
        const giveUp = () => {
            resolve(null);
        };
        setTimeout(giveUp, NETWORK_TIMEOUT_MS);
        download.then(resolve, giveUp);
    });
}

async function downloadLessons(cache: Cache): Promise<Blob> {
    const response = await fetch('lessons.json', { cache: 'no-cache' });
    if (!response.ok) throw new Error(`lessons.json: error ${response.status}`);
    const lessons = await response.blob();
    // A sign-in page must not replace the saved lessons.
    JSON.parse(await lessons.text());
    await cache.put('lessons.json', new Response(lessons)).catch(() => undefined);
    return lessons;
}

// Visits share a slow download, so that reloading does not make it slower still.
let slowDownload: Promise<Blob> | null = null;

/** A slow download continues after the page has started with the saved lessons. */
async function respondWithLessons(event: FetchEvent, cache: Cache, cached: Response) {
    const download = slowDownload ?? downloadLessons(cache);
    const lessons = await inTime(download);
    if (lessons) return new Response(lessons, { headers: { 'content-type': 'application/json' } });
    slowDownload = download;
    const saved = cached.clone();
    const announce = async (newer: Blob) => {
        if ((await newer.text()) === (await saved.text())) return;
        (await worker.clients.get(event.clientId))?.postMessage('lessonsUpdated');
    };
    event.waitUntil(
        download
            .finally(() => (slowDownload = null))
            .then(announce)
            .catch(() => undefined),
    );
    return cached;
}

async function respond(event: FetchEvent, path: string): Promise<Response> {
    const { request } = event;
    const cache = await caches.open(cacheName);
    const saved = await cache.match(path);
    if (!saved) {
        const response = await fetch(request);
        // The site may have been published again, this time with speaker notes.
        if (response.ok && FILES.notes.includes(path))
            await cache.put(path, response.clone()).catch(() => undefined);
        return response;
    }
    // Many hosts redirect index.html to its folder, and a navigation rejects such a response.
    const cached = saved.redirected ? new Response(saved.body, saved) : saved;
    if (path.startsWith('assets/')) return cached;
    if (path === 'lessons.json') return respondWithLessons(event, cache, cached);
    // A newer page is cached only together with its assets, by the next version of this worker.
    const response = await inTime(
        fetch(request.url, { cache: 'no-cache', redirect: request.redirect }),
    );
    return response && response.status < 400 ? response : cached;
}

worker.addEventListener('install', (event) => {
    event.waitUntil(install());
});
worker.addEventListener('activate', (event) => {
    event.waitUntil(activate());
});
worker.addEventListener('fetch', (event) => {
    const { request } = event;
    if (request.method !== 'GET' || !request.url.startsWith(scope)) return;
    const path = request.url.slice(scope.length).replace(/[?#].*/, '') || 'index.html';
    if (knownFiles.has(path)) event.respondWith(respond(event, path));
});
