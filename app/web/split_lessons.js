// SPDX-License-Identifier: GPL-3.0-or-later
// Copies the lessons folder for embedding: node split_lessons.js FROM TO PATH...
// A lesson keeps only its front matter, which is enough to list it. The whole lessons go into
// TO/courses.json, from which build.js makes one download per course.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

const LESSON = /^lessons\/\w+\/(?!(course|glossary|practice)\.md)[\w-]+\.md$/;

/** @type {Record<string, Record<string, string>>} */
const courses = {};
const [from = '', to = '', ...paths] = process.argv.slice(2);
for (const path of paths) {
    let bytes = readFileSync(join(from, path));
    if (LESSON.test(path)) {
        (courses[basename(dirname(path))] ??= {})[path] = bytes.toString();
        bytes = bytes.subarray(0, bytes.indexOf('\n## '));
    }
    const target = join(to, path);
    mkdirSync(dirname(target), { recursive: true });
    // Editing a lesson's pages should not relink the module.
    if (!existsSync(target) || !bytes.equals(readFileSync(target))) writeFileSync(target, bytes);
}
writeFileSync(join(to, 'courses.json'), JSON.stringify(courses));
