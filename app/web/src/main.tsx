// SPDX-License-Identifier: GPL-3.0-or-later
import { render } from 'preact';
import { App } from './app';
import { isSingleFile, loadEngineCode, loadPublished, type Published } from './assets';
import { fromBase64 } from './bytes';
import { allCourses, coursesForFirstVisit, downloadCourse, installCourses } from './courses';
import { Engine } from './engine';
import { fitToPlatformFrame } from './platform_frame';
import { links, showInAddressBar } from './routes';
import { ScormStorage } from './scorm';
import { hasSavedProgress } from './storage';
import { Store } from './store';
import './styles/base.css';
import './styles/library.css';
import './styles/player.css';
import './styles/sandbox.css';
import './styles/editing.css';

// The first screen and its fonts come before the other courses.
const PREFETCH_DELAY_MS = 1500;

function addPublished(store: Store, engine: Engine, { files, courses = [] }: Published) {
    const folder = '/lessons';
    for (const { path, data } of files) {
        const target = `${folder}/${path}`;
        engine.files.mkdirTree(target.slice(0, target.lastIndexOf('/')));
        engine.files.writeFile(target, fromBase64(data));
    }
    const paths = files.map(({ path }) => path);
    store.tell(store.query('addPublished', { folder, files: paths, courses }).join('\n'));
}

function resumeFromPlatform(store: Store) {
    const start = store.platform?.resume(
        (saved) => store.query('scormResume', saved),
        () => store.query('scormReport', {}),
    );
    if (start?.lesson) showInAddressBar(links.lesson(start.lesson));
    else if (start?.course) showInAddressBar(links.course(start.course));
}

async function start() {
    const courses = hasSavedProgress() ? allCourses : coursesForFirstVisit(location.hash);
    const [code, published] = await Promise.all([
        loadEngineCode(),
        loadPublished(),
        ...courses.map(downloadCourse),
    ]);
    const engine = await Engine.start(code);
    // A teacher's course can refer to any built-in lesson.
    const needsAll = published.files.length > 0 || !!published.courses?.length || published.isScorm;
    await installCourses(engine.files, needsAll ? allCourses : courses);
    const store = new Store(engine, code, published.isScorm ? ScormStorage.connect() : null);
    store.query('setLearner', { token: store.storage.learner });
    addPublished(store, engine, published);
    resumeFromPlatform(store);
    if (store.platform) fitToPlatformFrame();
    document.getElementById('loading')?.remove();
    render(<App store={store} />, document.body.appendChild(document.createElement('div')));
    setTimeout(() => void store.loadCourses(), PREFETCH_DELAY_MS);
    if (isSingleFile || !('serviceWorker' in navigator)) return;
    // Without a service worker, the site still works online.
    navigator.serviceWorker.register('sw.js').catch(() => undefined);
}

function explain(error: unknown): string {
    if (location.protocol === 'file:' && !isSingleFile) {
        return 'This copy of Lockstep needs a web server. For a file that opens by itself, run “lockstep publish -o lockstep.html”.';
    }
    if (
        !('WebAssembly' in window) ||
        !('DecompressionStream' in window) ||
        error instanceof WebAssembly.CompileError
    ) {
        return 'This browser is too old to run Lockstep. Update it, or try another one.';
    }
    return `Lockstep could not start. Check your connection and reload the page. (${error instanceof Error ? error.message : 'unknown error'})`;
}

start().catch((error: unknown) => {
    const status = document.getElementById('status');
    if (status) status.textContent = explain(error);
});
