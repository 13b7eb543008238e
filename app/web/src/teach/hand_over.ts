// SPDX-License-Identifier: GPL-3.0-or-later
// Moves the user's work from the student's engine to the teaching engine.
import type { Engine } from '../engine';
import type { Command, QueryRequest, Reply, RunFile as Run, SandboxView } from '../protocol';
import { PROGRESS_FOLDER } from '../storage';
import type { Store } from '../store';

/** If the browser's storage is blocked or full, this is the only copy. */
function copyProgress({ files: from }: Engine, { files: to }: Engine) {
    to.mkdirTree(PROGRESS_FOLDER);
    const names = from.readdir(PROGRESS_FOLDER);
    for (const name of to.readdir(PROGRESS_FOLDER))
        if (!names.includes(name)) to.unlink(`${PROGRESS_FOLDER}/${name}`);
    for (const name of names) {
        if (name.startsWith('.')) continue;
        const path = `${PROGRESS_FOLDER}/${name}`;
        const time = from.stat(path).mtime.getTime();
        to.writeFile(path, from.readFile(path));
        to.utime(path, time, time);
    }
}

/** Returns an error message, which is empty on success. */
function loadRun(engine: Engine, { name, script, isChanged }: Run): string {
    const path = '/handed-over';
    engine.files.writeFile(path, script);
    const { result } = engine.call({
        call: 'loadRunFile',
        path,
        name,
        isChanged,
    } satisfies QueryRequest);
    engine.files.unlink(path);
    return result as string;
}

function copySandbox(store: Store, view: SandboxView, engine: Engine): Command[] {
    const script = store.query('script', { ignoresDraft: true });
    const isChanged = !view.isAsOpened && !view.isUnchanged;
    const error = loadRun(engine, { name: view.fileName, script, isChanged });
    if (error) throw new Error(error);
    return [
        {
            call: 'openRunFile',
            draft: view.setUp ? store.query('script', {}) : '',
            scenario: view.scenarios[view.scenario ?? -1]?.id ?? '',
            ...(view.note !== undefined && { note: view.note }),
        },
        { call: 'tab', name: view.tab },
    ];
}

function copyScreen(store: Store, engine: Engine): Command[] {
    const { view } = store;
    if (view.kind === 'sandbox') return copySandbox(store, view, engine);
    if (view.kind !== 'lesson') return [];
    const place = view.page && { bookmark: store.query('bookmark', {}) };
    return [{ call: 'openLesson', id: view.id, page: view.pageId, ...place }];
}

/**
 * The open screen keeps running in the student's engine, so that its undo history and unfinished
 * answers survive. Every other request goes to the teaching engine, which opens the next screen.
 */
export class KeptScreen {
    private hasMovedRunFile = false;

    constructor(
        private readonly student: Engine,
        private readonly teaching: Engine,
        private readonly onClose: () => void,
    ) {
        copyProgress(student, teaching);
    }

    call(request: { call: string; today: number }): Reply {
        const name = request.call;
        const { result, isAnimating } = this.student.call({
            call: 'isScreenRequest',
            name,
        } satisfies QueryRequest);
        if (result) return this.callScreen(request);
        if (name === 'openRunFile') this.moveRunFile();
        const reply = this.teaching.call(request);
        if (name === 'look') return this.callScreen(request);
        if (name === 'loadRunFile' && !reply.result) this.hasMovedRunFile = true;
        if (!reply.view) return { ...reply, diagrams: [], isAnimating };
        const { hasSaved } = this.callScreen({ call: 'close' });
        this.moveRunFile();
        this.onClose();
        return { ...reply, hasSaved: hasSaved || reply.hasSaved };
    }

    /** Gives the teaching engine a hidden copy to export. An error's message is for the user. */
    copy(store: Store, layout: object[]): void {
        for (const request of [...copyScreen(store, this.teaching), ...layout])
            this.teaching.call(request);
    }

    private callScreen(request: object): Reply {
        copyProgress(this.teaching, this.student);
        const reply = this.student.call(request);
        if (reply.hasSaved) copyProgress(this.student, this.teaching);
        return reply;
    }

    /** The browser's Back button can still return to this run. */
    private moveRunFile() {
        if (this.hasMovedRunFile) return;
        this.hasMovedRunFile = true;
        const run = this.student.call({ call: 'runFile' } satisfies QueryRequest)
            .result as Run | null;
        if (run) loadRun(this.teaching, run);
    }
}
