// SPDX-License-Identifier: GPL-3.0-or-later
import createModule from 'lockstep-engine';
import { render } from 'preact';
import { App } from './app';
import { isSingleFile, loadEngineCode, loadPublished } from './assets';
import { allCourses, coursesForFirstVisit, downloadCourse, installCourses } from './courses';
import { Engine } from './engine';
import { installInputRules } from './input_rules';
import {
    cacheForStudent,
    cacheTeaching,
    installation,
    isTeachingCached,
    lessonsUpdated,
} from './offline';
import { isKnownOnDemand } from './on_demand';
import { fitToPlatformFrame } from './platform_frame';
import { isTeachingLink, links, routeOf, showInAddressBar } from './routes';
import { runBeforeReload, setOpenRun } from './saved_runs';
import { ScormStorage } from './scorm';
import { hasSavedProgress, readPreference } from './storage';
import { Store } from './store';
import { startTeaching } from './teaching_loader';
import './styles/base.css';
import './styles/library.css';
import './styles/player.css';
import './styles/task_fit.css';
import './styles/study.css';
import './styles/side_panel.css';
import './styles/editing.css';
import './styles/menus.css';
import './styles/timeline.css';
import './styles/sandbox.css';

// The first screen and its fonts come before the other courses.
const PREFETCH_DELAY_MS = 1500;
const PREFETCH_GAP_MS = 50;

function resumeFromPlatform(store: Store) {
    const start = store.platform?.resume(
        (saved) => store.query('scormResume', saved),
        () => store.query('scormReport', {}),
    );
    if (start?.lesson) showInAddressBar(links.lesson(start.lesson));
    else if (start?.course) showInAddressBar(links.course(start.course));
}

async function startStudentEngine() {
    const courses = hasSavedProgress() ? allCourses : coursesForFirstVisit(location.hash);
    const [code] = await Promise.all([
        loadEngineCode(ASSETS.student),
        ...courses.map(downloadCourse),
    ]);
    const engine = await Engine.start(code, createModule);
    await installCourses(engine.files, courses);
    return { engine, teaching: null };
}

async function startEngine() {
    if (isSingleFile) return startTeaching();
    const isTeacher =
        isTeachingLink(location.hash) || isTeachingCached() || readPreference('own-files') !== '';
    if (!isTeacher && !isKnownOnDemand(await routeOf(location.hash))) return startStudentEngine();
    // Offline, the cache may hold only the student's engine.
    return startTeaching().catch(startStudentEngine);
}

async function prefetchCourses(store: Store) {
    // Unpacking a course costs a frame, so this spaces them out, and waits for a moving sandbox.
    for (const course of allCourses) {
        do await new Promise((resolve) => setTimeout(resolve, PREFETCH_GAP_MS));
        while (store.isSandboxMoving);
        await store.loadCourses([course]);
    }
    // A pack's page may now have built-in practice questions to offer.
    if (location.hash.startsWith('#/course/')) store.refresh();
}

async function start() {
    const run = runBeforeReload();
    if (run) showInAddressBar(location.hash, run);
    setOpenRun(null);
    const [{ engine, teaching }, published] = await Promise.all([startEngine(), loadPublished()]);
    const platform = published.isScorm ? ScormStorage.connect() : null;
    const store = new Store(engine, published, platform, startTeaching);
    if (teaching && store.canTeach) await store.loadTeaching();
    resumeFromPlatform(store);
    if (store.platform) fitToPlatformFrame();
    installInputRules();
    document.getElementById('loading')?.remove();
    const root = Object.assign(document.createElement('div'), { className: 'app' });
    render(<App store={store} />, document.body.appendChild(root));
    setTimeout(() => void prefetchCourses(store), PREFETCH_DELAY_MS);
    if (!teaching) void (installation.isInstalled ? cacheTeaching() : cacheForStudent());
    void lessonsUpdated.then(() => {
        store.tell('The lessons have been updated. Reload the page to get them.');
    });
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
