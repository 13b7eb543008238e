// SPDX-License-Identifier: GPL-3.0-or-later
// Stores the sandbox's runs as scripts. A run that the user has changed is never deleted.
import { transact } from './database';
import type { SavedRun } from './protocol';
import { isUnsaved, itemNames, readItem, removeItem, saveItem } from './saved_items';
import { readPreference, writePreference } from './storage';

const PREFIX = 'lockstep/runs/';
const LINK_PREFIX = '#/saved/';
const OPEN_RUN = 'lockstep/open-run';
const LONG_SCRIPTS = 'scripts';
// Local storage is written at once, even while the page closes. But it is small, and the user's
// progress needs it too, so longer scripts go to IndexedDB.
const MAX_ITEM_SCRIPT_LENGTH = 8000;
// These come from a link, a file or a scenario, which can be opened again.
const MAX_UNCHANGED_RUNS = 20;
/** Version 0.7.0 saved runs as links, each on a line after its topic and time. */
const LINKED_RUNS = 'recent-runs';

interface RunItem extends Omit<SavedRun, 'id'> {
    time: number;
    /** Absent if it is in IndexedDB. */
    script?: string | undefined;
}

/** Where this tab saves a run, and what it last read or wrote there. */
interface Slot {
    /** TOPIC/ID */
    name: string;
    item: string | null;
    script: string;
}

export interface RecentRun {
    link: string;
    time: number;
}

/** By the engine's id of the run. */
const slots = new Map<string, Slot>();

/** The link that this tab made a topic's latest run most recently. */
let ownLatestRun = '';

const newId = () => crypto.getRandomValues(new Uint32Array(2)).join('-');

function parseItem(item: string | null): RunItem | null {
    try {
        const run = JSON.parse(item ?? '') as RunItem;
        return isNaN(new Date(run.time).getTime()) ? null : run;
    } catch {
        return null;
    }
}

function listRuns(prefix: string): (RunItem & { name: string })[] {
    return itemNames(PREFIX + prefix).flatMap((rest) => {
        const run = parseItem(readItem(PREFIX + prefix + rest));
        return run ? { ...run, name: prefix + rest } : [];
    });
}

const newestFirst = (a: { time: number }, b: { time: number }) => b.time - a.time;

export const isSavedRunLink = (link: unknown): link is string =>
    typeof link === 'string' && link.startsWith(LINK_PREFIX);

/** A history entry forgets its run if the address changes during a reload, so the tab keeps it too. */
export function setOpenRun(link: string | null): void {
    try {
        sessionStorage.setItem(OPEN_RUN, link ?? '');
    } catch {
        // The history entry is then all there is.
    }
}

/** The link to the saved run that was on screen, if this page is a reload. */
export function runBeforeReload(): string {
    const [visit] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
    try {
        return visit?.type === 'reload' ? (sessionStorage.getItem(OPEN_RUN) ?? '') : '';
    } catch {
        return '';
    }
}

/** A link to a saved run or to a scenario. */
export function readLatestRun(topic: string): string {
    return readPreference(`latest-run/${topic}`).replace(
        /^(#\/sandbox\/\w+\/)(\d+)$/,
        (_, path: string, number: string) =>
            path + (NUMBERED_SCENARIOS[topic]?.[Number(number) - 1] ?? number),
    );
}

export function writeLatestRun(topic: string, link: string): void {
    ownLatestRun = link;
    const latest = readLatestRun(topic);
    if (latest === link) return;
    if (latest.startsWith('#/run/')) {
        const runs = `${topic} ${Date.now()} ${latest}\n${readPreference(LINKED_RUNS)}`;
        saveItem(`lockstep/${LINKED_RUNS}`, runs);
    }
    writePreference(`latest-run/${topic}`, link);
}

/** All but the run with this id, the newest first. */
export function recentRuns(topic: string, runId: string): RecentRun[] {
    const saved = listRuns(`${topic}/`)
        .filter(({ name }) => name !== slots.get(runId)?.name)
        .map(({ name, time }) => ({ link: LINK_PREFIX + name, time }));
    const linked = readPreference(LINKED_RUNS)
        .split('\n')
        .filter((line) => line.startsWith(`${topic} `))
        .map((line) => line.split(' '))
        .map(([, time, link = '']) => ({ link, time: Number(time) }))
        .filter(({ link, time }) => link.startsWith('#/run/') && !isNaN(new Date(time).getTime()));
    return [...saved, ...linked].sort(newestFirst);
}

/** Returns null if this browser does not have the run. */
export async function loadRun(link: string): Promise<{ script: string; saved: SavedRun } | null> {
    const name = link.slice(LINK_PREFIX.length);
    const item = readItem(PREFIX + name);
    const run = parseItem(item);
    if (!run) return null;
    const readLongScript = async () => {
        const request = await transact(LONG_SCRIPTS, (table) => table.get(name));
        return (request?.result as { script: string } | undefined)?.script;
    };
    const script = run.script ?? (await readLongScript());
    if (script === undefined) return null;
    // The engine may still hold an older state of this run, which must not share its slot.
    const id = newId();
    slots.set(id, { name, item, script });
    const { scenario, fileName, isChanged } = run;
    return { script, saved: { id, scenario, fileName, isChanged } };
}

const deleteLongScript = (name: string) => transact(LONG_SCRIPTS, (table) => table.delete(name));

/** Makes room for a run with this script. */
function pruneUnchangedRuns(script: string) {
    const unchanged = listRuns('').filter(({ isChanged }) => !isChanged);
    for (const [index, run] of unchanged.sort(newestFirst).entries()) {
        if (index + 1 < MAX_UNCHANGED_RUNS && run.script !== script) continue;
        removeItem(PREFIX + run.name);
        if (run.script === undefined) void deleteLongScript(run.name);
    }
}

function slotFor(topic: string, { id, isChanged }: SavedRun, script: string): Slot {
    const own = slots.get(id);
    // If another tab has continued the run, each keeps its own version.
    if (own && readItem(PREFIX + own.name) === own.item) return own;
    if (own?.script === script && !isChanged) return own;
    if (!isChanged) pruneUnchangedRuns(script);
    const slot = { name: `${topic}/${newId()}`, item: null, script: '' };
    slots.set(id, slot);
    return slot;
}

/**
 * Saves the run as its topic's latest. Returns its link, or null if storage is blocked or full.
 * A short script has been written by the time this returns its promise.
 */
export async function saveRun(
    topic: string,
    run: SavedRun,
    script: string,
): Promise<string | null> {
    const slot = slotFor(topic, run, script);
    const { name } = slot;
    const before = parseItem(slot.item);
    const isNew = slot.script !== script || !before;
    if (isNew) {
        slot.script = script;
        const isLong = script.length > MAX_ITEM_SCRIPT_LENGTH;
        if (
            isLong &&
            !(await transact(LONG_SCRIPTS, (table) => table.put({ key: name, script })))
        ) {
            slot.script = '';
            return null;
        }
        // A later save has overtaken this one.
        if (slot.script !== script) return LINK_PREFIX + name;
        const { scenario, fileName, isChanged } = run;
        slot.item = JSON.stringify({
            scenario,
            fileName,
            isChanged,
            time: Date.now(),
            script: isLong ? undefined : script,
        } satisfies RunItem);
        // The sandbox has its own warning.
        saveItem(PREFIX + name, slot.item, true);
        if (!isLong && before && before.script === undefined) void deleteLongScript(name);
    }
    if (isUnsaved(PREFIX + name)) return null;
    // Two idle tabs would otherwise take turns.
    if (isNew || ownLatestRun !== LINK_PREFIX + name) writeLatestRun(topic, LINK_PREFIX + name);
    return LINK_PREFIX + name;
}
