// SPDX-License-Identifier: GPL-3.0-or-later
// Runs one search without blocking the page, which cancels it by terminating the worker.
import { Engine } from './engine';

export interface WorkerRequest {
    code: WebAssembly.Module;
    request: object;
}
export type WorkerReply = { progress: string } | { result: unknown } | { error: string };

function reply(message: WorkerReply) {
    postMessage(message);
}

async function run({ code, request }: WorkerRequest) {
    const engine = await Engine.start(code);
    const { result } = engine.call(request, (progress) => {
        reply({ progress });
    });
    reply({ result });
}

addEventListener('message', (event: MessageEvent<WorkerRequest>) => {
    run(event.data).catch(() => {
        reply({ error: 'The search ran out of memory. Try a smaller search.' });
    });
});
