// SPDX-License-Identifier: GPL-3.0-or-later
// Draws thumbnails one at a time in a worker, because some figures replay thousands of steps.
import { startWorker } from '../../assets';
import type { QueryRequest } from '../../protocol';
import type { Store } from '../../store';
import type { WorkerReply, WorkerRequest } from '../../worker';
import type { Source, Thumbnail } from './protocol';

const drawn = new Map<string, Thumbnail>();

export const cachedThumbnail = (key: string) => drawn.get(key);

export class Thumbnails {
    private readonly waiting = new Map<string, { source: Source; onDrawn: () => void }>();
    private worker: Worker | null = null;
    private isBusy = false;

    constructor(private readonly store: Store) {}

    request(key: string, source: Source, onDrawn: () => void): void {
        if (drawn.has(key)) {
            onDrawn();
            return;
        }
        this.waiting.set(key, { source, onDrawn });
        if (!this.isBusy) void this.drawAll();
    }

    cancel(key: string): void {
        this.waiting.delete(key);
    }

    stop(): void {
        this.worker?.terminate();
        this.worker = null;
    }

    private async drawAll() {
        this.isBusy = true;
        for (const [key, { source }] of this.waiting) {
            drawn.set(key, await this.draw(source));
            this.waiting.get(key)?.onDrawn();
            this.waiting.delete(key);
        }
        this.isBusy = false;
    }

    private async draw(source: Source): Promise<Thumbnail> {
        try {
            const reply = await new Promise<WorkerReply>((resolve, reject) => {
                const worker = (this.worker ??= startWorker(this.store.code.worker));
                worker.onmessage = ({ data }: MessageEvent<WorkerReply>) => {
                    resolve(data);
                };
                worker.onerror = reject;
                worker.postMessage({
                    code: this.store.code,
                    request: { call: 'thumbnail', source } satisfies QueryRequest,
                } satisfies WorkerRequest);
            });
            if ('result' in reply) return reply.result as Thumbnail;
        } catch {
            // Without a worker, the page draws the thumbnails and handles input between them.
        }
        this.stop();
        await new Promise((resolve) => setTimeout(resolve));
        return this.store.query('thumbnail', { source });
    }
}
