// SPDX-License-Identifier: GPL-3.0-or-later
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';

export const root = resolve(import.meta.dirname, '../../..');
export const program = join(root, 'build/release/app/lockstep');
export const player = join(root, 'build/web/player');

export function findProgram(...names: string[]): string | undefined {
    const folders = (process.env.PATH ?? '').split(delimiter);
    return names.flatMap((name) => folders.map((folder) => join(folder, name))).find(existsSync);
}

/** Runs the native program and returns its output. */
export function lockstep(...args: string[]): string {
    return execFileSync(program, args, {
        encoding: 'utf8',
        maxBuffer: 1 << 28,
        env: { ...process.env, QT_QPA_PLATFORM: 'offscreen' },
    });
}
