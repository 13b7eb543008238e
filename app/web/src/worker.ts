// SPDX-License-Identifier: GPL-3.0-or-later
// Searches for an invariant violation without blocking the page, which cancels it by terminating it.
import { Engine } from './engine';
import type { ViolationResult, ViolationSearch } from './protocol';

export interface WorkerRequest {
    code: WebAssembly.Module;
    search: ViolationSearch;
}
export type WorkerReply = { progress: string } | { result: ViolationResult };

function reply(message: WorkerReply) {
    postMessage(message);
}

async function run({ code, search }: WorkerRequest) {
    const engine = await Engine.start(code);
    const { result } = engine.call({ call: 'findViolation', ...search }, (progress) => {
        reply({ progress });
    });
    reply({ result: result as ViolationResult });
}

addEventListener('message', (event: MessageEvent<WorkerRequest>) => {
    run(event.data).catch(() => {
        reply({
            result: { message: 'The search ran out of memory. Lower the limits and try again.' },
        });
    });
});
