// SPDX-License-Identifier: GPL-3.0-or-later
// Downloads the built-in lessons and the rules' code, which the module can only list.
import type { FileSystem } from 'lockstep-engine';
import { loadCompressed, loadPublished, once } from './assets';
import { createFile } from './engine';

const FOLDER = '/built-in';
/** The glossaries, the misconceptions and the list of figures. */
export const REFERENCE = 'reference';
/**
 * Every download, in the order of prefetching. A course has "NAME" and "practice-NAME". A long one
 * has its lessons in parts, from "NAME-1" on.
 */
export const allCourses = [...new Set([REFERENCE, ...Object.keys(ASSETS.courses)])];

type Texts = Record<string, string>;
/** The downloads that each engine has. */
const installed = new WeakMap<FileSystem, Set<Texts>>();

/** A course with the part that has this lesson, or else with all of its parts. */
function downloadsOf(course: string, lesson = ''): string[] {
    const parts = Object.keys(ASSETS.parts).filter((name) => name.startsWith(`${course}-`));
    const own = parts.filter((name) => ASSETS.parts[name]?.includes(lesson));
    return allCourses.includes(course) ? [course, ...(own.length > 0 ? own : parts)] : [];
}

/** What this link needs before it can open. A teacher's own lesson needs no built-in course. */
export function coursesFor(link: string): string[] {
    const [, course, lesson] = /^#\/lesson\/(\w+)\/?([\w-]*)/.exec(link) ?? [];
    return course ? downloadsOf(course, lesson) : allCourses;
}

/** The same for a student without saved work. */
export function coursesForFirstVisit(link: string): string[] {
    if (/^#?\/?$|^#\/(embed\/)?(sandbox|run)\b/.test(link)) return [];
    const course = /^#\/course\/(\w+)/.exec(link)?.[1];
    if (!course) return coursesFor(link);
    return allCourses.includes(course) ? [...downloadsOf(course), `practice-${course}`] : [];
}

async function loadByPath<Value>(asset: string): Promise<Record<string, Value>> {
    const response = await loadCompressed(asset);
    return (await response.json()) as Record<string, Value>;
}

/** Puts the speaker notes back into their blocks, unless the site was published without them. */
async function loadCourse(assets: { lessons: string; notes: string }): Promise<Texts> {
    const { hasNotes = true } = await loadPublished();
    const [texts, notes] = await Promise.all([
        loadByPath<string>(assets.lessons),
        hasNotes && assets.notes ? loadByPath<string[]>(assets.notes) : null,
    ]);
    for (const [path, text] of Object.entries(texts))
        texts[path] = text.replace(
            /^```notes\n/gm,
            (fence) => fence + (notes?.[path]?.shift() ?? ''),
        );
    return texts;
}

const downloads = new Map(
    Object.entries(ASSETS.courses).map(([name, assets]) => [name, once(() => loadCourse(assets))]),
);
const downloadRules = once(() => loadByPath<string>(ASSETS.rules));

export const downloadCourse = (course: string) => downloads.get(course)?.() ?? Promise.resolve({});

async function install(files: FileSystem, download: Promise<Texts>) {
    const texts = await download;
    const present = installed.get(files) ?? new Set();
    if (present.has(texts)) return;
    for (const [path, text] of Object.entries(texts)) createFile(files, `${FOLDER}/${path}`, text);
    installed.set(files, present.add(texts));
}

/** Makes these courses' lessons available to the engine. */
export async function installCourses(files: FileSystem, courses: string[]): Promise<void> {
    await Promise.all(courses.map((course) => install(files, downloadCourse(course))));
}

export const installRules = (files: FileSystem) => install(files, downloadRules());
