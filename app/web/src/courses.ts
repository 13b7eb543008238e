// SPDX-License-Identifier: GPL-3.0-or-later
// Downloads the built-in lessons, of which the module embeds only the front matter.
import type { FileSystem } from 'lockstep-engine';
import { loadCompressed } from './assets';

const FOLDER = '/built-in';
export const allCourses = Object.keys(ASSETS.courses);

type Lessons = Record<string, string>;
const downloads = new Map<string, Promise<Lessons>>();
const installed = new Set<string>();

/** What a student without saved work needs before this link can open. */
export function coursesForFirstVisit(link: string): string[] {
    if (/^#?\/?$|^#\/(embed\/)?(sandbox|run)\b/.test(link)) return [];
    const course = /^#\/lesson\/(\w+)/.exec(link)?.[1] ?? '';
    return allCourses.includes(course) ? [course] : allCourses;
}

/** After a failure, the next call tries again. */
export function downloadCourse(course: string): Promise<Lessons> {
    let download = downloads.get(course);
    if (!download) {
        download = loadCompressed(ASSETS.courses[course] ?? '', 'application/json').then(
            (response) => response.json() as Promise<Lessons>,
        );
        download.catch(() => downloads.delete(course));
        downloads.set(course, download);
    }
    return download;
}

/** Makes these courses' lessons available to the engine. */
export async function installCourses(files: FileSystem, courses: string[]): Promise<void> {
    const install = async (course: string) => {
        const lessons = await downloadCourse(course);
        if (installed.has(course)) return;
        files.mkdirTree(`${FOLDER}/lessons/${course}`);
        for (const [path, text] of Object.entries(lessons))
            files.writeFile(`${FOLDER}/${path}`, text);
        installed.add(course);
    };
    await Promise.all(courses.map(install));
}
