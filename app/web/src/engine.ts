// SPDX-License-Identifier: GPL-3.0-or-later
// Calls the WebAssembly module, on the page or in a worker.
import createModule, { type EmscriptenModule, type FileSystem } from 'lockstep-engine';
import type { Reply } from './protocol';

export class Engine {
    private constructor(private readonly module: EmscriptenModule) {}

    static start(code: WebAssembly.Module): Promise<Engine> {
        return new Promise((resolve, reject) => {
            createModule({
                instantiateWasm(imports, done) {
                    WebAssembly.instantiate(code, imports).then(done, reject);
                },
            }).then((module) => {
                resolve(new Engine(module));
            }, reject);
        });
    }

    get files(): FileSystem {
        return this.module.FS;
    }

    call(request: object, onProgress?: (line: string) => void): Reply {
        const { module } = this;
        const report = onProgress
            ? module.addFunction((line) => {
                  onProgress(module.UTF8ToString(line));
              }, 'vp')
            : 0;
        // The engine's JSON reader refuses the escapes of unpaired surrogates.
        const json = JSON.stringify(request, (_, value: unknown) =>
            typeof value === 'string' ? value.replace(/\p{Surrogate}/gu, '\ufffd') : value,
        );
        const text = module.stringToNewUTF8(json);
        const reply = JSON.parse(module.UTF8ToString(module._call(text, report))) as Reply;
        module._free(text);
        if (reply.failure !== undefined) throw new Error(reply.failure);
        return reply;
    }
}
