// SPDX-License-Identifier: GPL-3.0-or-later
// Copies the lessons folder for embedding: node split_lessons.js FROM TO PATH...
// A lesson keeps only its front matter, which is enough to list it. The whole lessons, their old
// links and the practice questions go into TO/courses.json, from which build.js makes one download
// per course.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

const LESSON = /^lessons\/\w+\/(?!(course|glossary|practice)\.md)[\w-]+\.md$/;

/**
 * Keeps the outlines of a released.txt (core/lesson/history.h), and the text of its retired tasks.
 * @param {string} archive
 */
function trimArchive(archive) {
    let lesson = '';
    let isRetired = false;
    const lines = archive.split('\n').filter((line) => {
        if (line.startsWith('lesson '))
            lesson = readFileSync(join(from, 'lessons', `${line.slice(7)}.md`), 'utf8');
        const id = /^(?:ask|goal) .*#(.*)/.exec(line)?.[1];
        if (id) isRetired = !lesson.includes(`\nid: ${id}\n`);
        if (/^(key|text|choice|item) /.test(line)) return isRetired;
        return /^(#|lesson|release|heading|ask|goal) /.test(line);
    });
    return lines.join('\n');
}

/** @type {Record<string, Record<string, string>>} */
const courses = {};
const [from = '', to = '', ...paths] = process.argv.slice(2);
for (const path of paths) {
    let bytes = readFileSync(join(from, path));
    if (LESSON.test(path)) {
        (courses[basename(dirname(path))] ??= {})[path] = bytes.toString();
        bytes = bytes.subarray(0, bytes.indexOf('\n## '));
    } else if (/^lessons\/\w+\/(practice\.md|links\.txt)$/.test(path)) {
        (courses[basename(dirname(path))] ??= {})[path] = bytes.toString();
        bytes = bytes.subarray(0, 1);
    } else if (basename(path) === 'released.txt') {
        (courses[basename(dirname(path))] ??= {})[path] = trimArchive(bytes.toString());
        bytes = bytes.subarray(0, 1);
    }
    const target = join(to, path);
    mkdirSync(dirname(target), { recursive: true });
    // Editing a lesson's pages should not relink the module.
    if (!existsSync(target) || !bytes.equals(readFileSync(target))) writeFileSync(target, bytes);
}
writeFileSync(join(to, 'courses.json'), JSON.stringify(courses));
