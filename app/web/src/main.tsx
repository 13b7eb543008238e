// SPDX-License-Identifier: GPL-3.0-or-later
import { render } from 'preact';
import { App } from './app';
import { isSingleFile, loadEngineCode, loadOwnLessons } from './assets';
import { fromBase64 } from './bytes';
import { Engine } from './engine';
import { Store } from './store';
import './styles/base.css';
import './styles/library.css';
import './styles/player.css';
import './styles/sandbox.css';

function addOwnLessons(store: Store, engine: Engine, files: { path: string; data: string }[]) {
    const paths = files.map(({ path, data }) => {
        const target = `/lessons/${path}`;
        engine.files.mkdirTree(target.slice(0, target.lastIndexOf('/')));
        engine.files.writeFile(target, fromBase64(data));
        return target;
    });
    const errors = store.query('addLessons', {
        paths: paths.filter((path) => /\.md$/i.test(path)),
    });
    store.tell(errors.join('\n'));
}

async function start() {
    const [code, files] = await Promise.all([loadEngineCode(), loadOwnLessons()]);
    const engine = await Engine.start(code);
    const store = new Store(engine, code);
    addOwnLessons(store, engine, files);
    document.getElementById('loading')?.remove();
    render(<App store={store} />, document.body.appendChild(document.createElement('div')));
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
