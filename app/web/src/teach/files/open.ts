// SPDX-License-Identifier: GPL-3.0-or-later
// Opens, restores and removes the user's lessons and course packs.
import { links, navigate } from '../../routes';
import type { Chosen } from '../../teaching_tools';
import type { Store } from '../../store';
import { openCompareFile } from '../compare/files';
import { openFigureFile } from '../figures/open';
import { contentsWithNotes, deleteSaved, loadSaved, save } from './database';
import type { OpenResult, OwnFile } from './protocol';
import { listFiles, openInEngine, SelectionError } from './selection';

export const NOT_SAVED =
    'This browser could not keep a copy, so you will need to open it again after a reload.';
const NO_LESSONS =
    'No lesson was found. Select a lesson (.md) together with its images, or choose its folder.';
const UNREADABLE =
    'This browser could not read the folder. Select it with Choose a folder, or zip it.';

/** The keys of the files that last only until the next reload. */
export const unsaved = new Set<string>();

/** The keys of the files that were restored without their speaker notes. */
export const lackingNotes = new Set<string>();

const problemsByKey = new Map<string, string[]>();
/** The errors and warnings that were found when the file was opened. */
export const problemsOf = (key: string) => problemsByKey.get(key) ?? [];

const reportsByKey = new Map<string, string>();
/** What an import changed. The converted file does not say so itself after a reload. */
export const warningOf = ({ key, warning }: OwnFile) => warning || (reportsByKey.get(key) ?? '');

/** What was selected with each deck, so that it can be converted again until the next reload. */
const deckSelections = new Map<string, Map<string, Blob>>();

const linkTo = ({ kind, id }: OwnFile) =>
    kind === 'course'
        ? links.course(id)
        : kind === 'lecture'
          ? links.present(id)
          : links.lesson(id);

async function keepCopies(store: Store, { opened }: OpenResult) {
    for (const file of opened) {
        const { key, folder, paths } = file;
        const contents = new Map(
            paths.map((path) => [path, store.files.readFile(`${folder}/${path}`)]),
        );
        const withoutNotes = store.query('textsWithoutNotes', { key });
        lackingNotes.delete(key);
        if (
            await save(
                { key, contents, problems: problemsOf(key), report: warningOf(file) },
                withoutNotes,
            )
        )
            unsaved.delete(key);
        else unsaved.add(key);
    }
}

/** Returns the lines of an error message, or none on success. */
export async function openFiles(store: Store, chosen: Chosen[]): Promise<string[]> {
    const file = chosen.find(({ name }) => /\.lockstep-(figure|compare)$/i.test(name));
    if (
        file instanceof File &&
        !file.webkitRelativePath &&
        !chosen.some(({ name }) => /\.(md|zip)$/i.test(name))
    ) {
        const open = /figure$/i.test(file.name) ? openFigureFile : openCompareFile;
        return [await open(store, file)].filter(Boolean);
    }

    let result: OpenResult;
    try {
        const selection = await listFiles(chosen);
        // What another tab has opened since may have the same id.
        await restoreOwnFiles(store);
        result = await openInEngine(store, selection);
        for (const { key, deck } of result.opened) if (deck) deckSelections.set(key, selection);
    } catch (error) {
        if (error instanceof SelectionError) return [error.message];
        if (error instanceof DOMException) return [UNREADABLE];
        throw error;
    }
    for (const { key } of result.opened) {
        problemsByKey.set(key, store.query('checkOwnFile', { key }));
        reportsByKey.delete(key);
    }
    await keepCopies(store, result);
    const { opened, errors, advice } = result;
    const [first] = opened;
    const notice = opened.some(({ key }) => unsaved.has(key))
        ? `${result.notice} ${NOT_SAVED}`
        : result.notice;
    if (first) store.refresh();
    if (errors.length > 0) return [...errors, advice, notice].filter(Boolean);
    if (!first) return [NO_LESSONS];
    // A lecturer should see a warning before the slides start.
    const showsList =
        opened.length > 1 ||
        location.hash.startsWith(links.teach) ||
        (first.kind === 'lecture' &&
            (first.warning !== '' || problemsOf(first.key).length > 0 || unsaved.has(first.key)));
    if (showsList) navigate(links.teach, notice);
    else navigate(linkTo(first), [notice, ...problemsOf(first.key).slice(0, 1)].join(' '));
    return [];
}

/** Converts a deck again, with this tool and topic. */
export async function reconvertDeck(store: Store, { key, id, deck, tool, topic }: OwnFile) {
    const selection = deckSelections.get(key);
    if (!selection) return;
    try {
        const result = await openInEngine(store, selection, id, { deck, tool, topic });
        problemsByKey.set(key, store.query('checkOwnFile', { key }));
        reportsByKey.delete(key);
        await keepCopies(store, result);
        if (result.errors[0]) store.complain(result.errors[0]);
        else store.tell(result.notice);
    } catch (error) {
        if (!(error instanceof SelectionError)) throw error;
        store.complain(error.message);
    }
    store.refresh();
}

/** Adds or updates a lecture without leaving the page. It keeps the images that it already has. */
export async function keepLecture(store: Store, files: File[], id = ''): Promise<OwnFile> {
    await restoreOwnFiles(store);
    const result = await openInEngine(store, await listFiles(files), id);
    const [lecture] = result.opened;
    if (!lecture) throw new Error(result.errors[0] ?? NO_LESSONS);
    problemsByKey.set(lecture.key, store.query('checkOwnFile', { key: lecture.key }));
    await keepCopies(store, result);
    return lecture;
}

/** Opens the saved files that this tab does not have yet. */
export async function restoreOwnFiles(store: Store): Promise<void> {
    for (const saved of await loadSaved()) {
        const { key, problems = [], report = '' } = saved;
        if (store.query('ownFiles', {}).some((file) => file.key === key)) continue;
        problemsByKey.set(key, problems);
        reportsByKey.set(key, report);
        const complete = contentsWithNotes(saved);
        if (!complete) lackingNotes.add(key);
        const contents = complete ?? saved.contents;
        const files = new Map([...contents].map(([path, bytes]) => [path, new Blob([bytes])]));
        const id = key.slice(key.indexOf('/') + 1);
        // Reading can be cut short by a reload, which is no reason to delete the copy.
        const result = await openInEngine(store, files, id).catch(() => null);
        if (result && saved.originalsId === undefined) await keepCopies(store, result);
        const error = result?.errors[0];
        if (!error) continue;
        // A copy that is not listed could never be removed.
        await deleteSaved(key);
        store.complain(`One of your files could not be restored. Open it again. (${error})`);
    }
}

export async function removeFiles(store: Store, files: OwnFile[]): Promise<void> {
    let notice = '';
    for (const { key, title } of files) {
        if (!(await deleteSaved(key)) && !unsaved.has(key)) {
            notice = `“${title}” could not be removed. Clear this site’s data in your browser’s settings.`;
            break;
        }
        notice = store.query('removeOwnFile', { key });
        deckSelections.delete(key);
        if (files.length > 1) notice = 'Removed all your files. Your progress was kept.';
    }
    store.tell(notice);
    store.refresh();
}
