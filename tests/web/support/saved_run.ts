// SPDX-License-Identifier: GPL-3.0-or-later
// Records runs of a small Maelstrom node with the native program.
import { spawnSync } from 'node:child_process';
import { expect, test } from './fixtures';
import { program } from './programs';

const nodeSource = (id: string) => `
    let count = 0;
    require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
        const { src, dest, body } = JSON.parse(line);
        const reply = { type: body.type + '_ok', in_reply_to: body.msg_id };
        if (body.type === 'generate') reply.id = ${id};
        console.error('<b>handled</b> ' + body.type);
        console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
    });`;

function record(name: string, id: string, exitCode: number, ...options: string[]): string {
    const file = test.info().outputPath(name);
    const { status, stderr } = spawnSync(
        program,
        ['nodes', '--workload', 'unique-ids', '--nodes', '2', ...options, '-o', file].concat(
            '--',
            process.execPath,
            '-e',
            nodeSource(id),
        ),
        { encoding: 'utf8' },
    );
    expect(status, stderr).toBe(exitCode);
    return file;
}

/** Each node counts from 1, so the run ends at a duplicate id. Returns the file's path. */
export const recordFailingRun = () => record('counter.lockstep', '++count', 3);

/** Long random ids make a run of about 2 MB in which all invariants hold. */
export const recordLargeRun = () =>
    record(
        'random.lockstep',
        "require('node:crypto').randomBytes(2000).toString('hex')",
        0,
        '--set',
        'rate=50',
    );
