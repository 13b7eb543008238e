// SPDX-License-Identifier: GPL-3.0-or-later
// Turns the sandbox's run into a link, and autosaves it in storage and in the address bar.
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { entryLink, isPageChanging } from '../history';
import type { SandboxView } from '../protocol';
import { links, packScript, runLink, SET_UP, showInAddressBar } from '../routes';
import { saveRun, setOpenRun, writeLatestRun } from '../saved_runs';
import { type Store, useStore } from '../store';

// Browsers limit how often a page may change its address.
const SAVE_INTERVAL_MS = 500;
// Only a run that records a program's output gets this long. Writing it can take a whole frame.
const MAX_QUICK_SCRIPT_LENGTH = 100_000;

const linkToScenario = ({ topic, scenarios, scenario = 0 }: SandboxView) =>
    links.sandbox(topic, scenarios[scenario]?.id);

const scriptOfRun = (store: Store) => store.query('script', { ignoresDraft: true });

export const isChanged = (view: SandboxView) => !view.isUnchanged && !view.isAsOpened;

/** A script has neither the sentences nor the panels of its scenario, so a link names it. */
function scenarioQuery({ scenarios, scenario = -1 }: SandboxView): string {
    const id = scenarios[scenario]?.id;
    return id ? `?scenario=${encodeURIComponent(id)}` : '';
}

const linkToRun = async (view: SandboxView, script: string) =>
    view.isUnchanged && !view.cues.bar.canGoBack
        ? linkToScenario(view)
        : runLink(script, scenarioQuery(view));

export const linkTo = (view: SandboxView, store: Store) =>
    view.setUp ? runLink(store.query('script', {}), SET_UP) : linkToRun(view, scriptOfRun(store));

/** Returns the link to the saved run, or null. A large file is not copied until it is changed. */
async function storeRun(view: SandboxView, script: string): Promise<string | null> {
    if (script.length > MAX_QUICK_SCRIPT_LENGTH && !isChanged(view)) return null;
    const { topic, runId: id, fileName, scenarios, scenario = -1 } = view;
    const run = {
        id,
        fileName,
        scenario: scenarios[scenario]?.id ?? '',
        isChanged: isChanged(view),
    };
    return saveRun(topic, run, script);
}

/**
 * The address bar gets a link that anyone can open. The history entry gets the link to the saved
 * run, which a reload prefers: it can be newer, and has the run's scenario and file name.
 */
class RunAutosave {
    private timer: ReturnType<typeof setTimeout> | undefined;
    private lastTime = -Infinity;
    private saves = 0;
    /** The state in which a slow run was last saved. */
    private slowRun: { edits: string; position: string } | null = null;
    private readonly listeners = new AbortController();

    constructor(
        private readonly store: Store,
        private readonly isEmbedded: boolean,
        private readonly onSaved: (isSaved: boolean) => void,
    ) {}

    get usesStorage(): boolean {
        return !this.isEmbedded && !this.store.platform;
    }

    start() {
        const options = { signal: this.listeners.signal, capture: true };
        for (const type of ['hashchange', 'pagehide', 'visibilitychange'])
            addEventListener(type, () => void this.save(true), options);
        addEventListener('hashchange', setOpenRun.bind(null, null), options);
    }

    stop() {
        clearTimeout(this.timer);
        this.listeners.abort();
        setOpenRun(null);
    }

    /** After a quiet moment, an edit is saved at once. */
    schedule() {
        this.timer ??= setTimeout(
            () => {
                this.timer = undefined;
                void this.save(false);
            },
            this.lastTime + SAVE_INTERVAL_MS - performance.now(),
        );
    }

    /** False after a later save, or once the user has followed a link that may not have opened yet. */
    private ownsEntry(turn: number) {
        return turn === this.saves && !this.listeners.signal.aborted && !isPageChanging();
    }

    private async save(isLeaving: boolean) {
        const { store } = this;
        const { view } = store;
        if (view.kind !== 'sandbox' || store.hasCrashed) return;
        // After Cancel or Undo, the address bar may still hold what was discarded.
        if (view.isUnchanged && !view.setUp && !/\/(run|saved)\//.test(entryLink())) return;
        const edits = `${view.runId} ${view.edits} ${!view.setUp}`;
        const position = `${view.branch} ${view.stage.step}`;
        const isMoving = view.stage.isMoving && !isLeaving;
        if (this.slowRun?.edits === edits && (isMoving || this.slowRun.position === position))
            return;

        this.lastTime = performance.now();
        const turn = ++this.saves;
        const script = scriptOfRun(store);
        const draft = view.setUp && store.query('script', {});
        const isSlow = script.length > MAX_QUICK_SCRIPT_LENGTH && !draft;
        this.slowRun = isSlow ? { edits, position } : null;
        const saved = this.usesStorage && !view.isUnchanged ? await storeRun(view, script) : null;
        if (this.ownsEntry(turn)) setOpenRun(saved);
        const keepsAddress = isSlow && !isChanged(view);
        const run =
            isSlow && (saved || keepsAddress) ? saved : ((await linkToRun(view, script)) ?? saved);
        const link = draft ? await runLink(draft, SET_UP) : run;
        if (!this.ownsEntry(turn)) return;
        this.onSaved((this.usesStorage ? saved : link) !== null);
        if (!link) return;
        showInAddressBar(
            this.isEmbedded ? links.embedded(link) : link,
            saved ?? (draft ? run : null),
        );
    }
}

/** Keeps the user's run for a reload and for later visits. Returns false if that has failed. */
export function useRunAutosave(view: SandboxView, isEmbedded: boolean): boolean {
    const store = useStore();
    const [isSaved, setSaved] = useState(true);
    const autosave = useMemo(
        () => new RunAutosave(store, isEmbedded, setSaved),
        [store, isEmbedded],
    );
    const scenarioLink = view.isUnchanged && linkToScenario(view);
    useLayoutEffect(() => {
        if (autosave.usesStorage && scenarioLink) writeLatestRun(view.topic, scenarioLink);
        // An older link's number or alias gives way to the id.
        if (scenarioLink && !store.isOpeningLink && /\/sandbox\/[^/?]+\/./.test(entryLink()))
            showInAddressBar(isEmbedded ? links.embedded(scenarioLink) : scenarioLink);
    }, [scenarioLink]);
    useLayoutEffect(() => {
        autosave.start();
        return () => {
            autosave.stop();
        };
    }, [autosave]);
    useLayoutEffect(() => {
        autosave.schedule();
    }, [autosave, view, store.revision]);
    return isSaved;
}

/** Packs the run for another screen. The way back then leads to this step, even in a scenario. */
export async function packRun(store: Store): Promise<string> {
    const { view } = store;
    const script = store.query('script', {});
    if (view.kind !== 'sandbox') return packScript(script);
    const run = view.setUp ? scriptOfRun(store) : script;
    const saved = await storeRun(view, run);
    const packed = await packScript(script);
    if (view.setUp) showInAddressBar(links.run(packed) + SET_UP, saved ?? (await runLink(run)));
    else if (saved || location.hash !== links.runFile) showInAddressBar(links.run(packed), saved);
    return packed;
}

/** The link that presents the run from the sentence on screen. */
export async function linkToPresentation(store: Store): Promise<string> {
    const { view } = store;
    const link = links.presentRun(await packRun(store));
    if (view.kind !== 'sandbox' || !scenarioQuery(view)) return link;
    return link + scenarioQuery(view) + (view.note === undefined ? '' : `&note=${view.note}`);
}
