// SPDX-License-Identifier: GPL-3.0-or-later
// Registers the service worker, and keeps the browser's offer to install the site as an app.
import { isSingleFile } from './assets';

// The browser updates a worker from the URL that it was registered with, so the choice lasts.
const TEACHING_WORKER = 'sw.js?teaching';

export type OfflineStatus = 'saved' | 'failed' | 'unavailable';

export const installation = {
    offer: null as (Event & { prompt?: () => Promise<unknown> }) | null,
    isInstalled: matchMedia('(display-mode: standalone)').matches,
};

function serviceWorkers(): ServiceWorkerContainer | undefined {
    try {
        return isSingleFile ? undefined : navigator.serviceWorker;
    } catch {
        // A sandboxed frame may not even ask.
        return undefined;
    }
}

/** Resolves if the page started with the saved lessons, and newer ones have since arrived. */
export const lessonsUpdated = new Promise<void>((resolve) => {
    serviceWorkers()?.addEventListener('message', ({ data }) => {
        if (data === 'lessonsUpdated') resolve();
    });
});

const cachesTeaching = (worker?: ServiceWorker | null) =>
    worker?.scriptURL.endsWith(TEACHING_WORKER) ?? false;

/** If so, the student's engine may not be in the cache. */
export const isTeachingCached = () => cachesTeaching(serviceWorkers()?.controller);

/** Resolves once everything is in the cache, or that has failed. */
export async function cacheTeaching(): Promise<OfflineStatus> {
    if (isTeachingCached()) return 'saved';
    try {
        const registration = await serviceWorkers()?.register(TEACHING_WORKER);
        if (!registration) return 'unavailable';
        const { active, waiting, installing } = registration;
        const worker = [active, waiting, installing].find(cachesTeaching);
        while (worker && worker.state !== 'activated' && worker.state !== 'redundant') {
            await new Promise((resolve) => {
                worker.addEventListener('statechange', resolve, { once: true });
            });
        }
        return cachesTeaching(registration.active) ? 'saved' : 'failed';
    } catch (error) {
        return error instanceof DOMException ? 'unavailable' : 'failed';
    }
}

/** Leaves an existing worker in place, because it may be a teacher's. */
export async function cacheForStudent(): Promise<void> {
    try {
        const existing = await serviceWorkers()?.getRegistration();
        if (existing?.scope !== new URL('.', location.href).href)
            await serviceWorkers()?.register('sw.js');
    } catch {
        // Without a service worker, the site still works online.
    }
}

addEventListener('beforeinstallprompt', (event) => {
    // Otherwise a phone would cover the lesson with its own banner.
    event.preventDefault();
    installation.offer = event;
});
addEventListener('appinstalled', () => {
    installation.isInstalled = true;
    void cacheTeaching();
});
