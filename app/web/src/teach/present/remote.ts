// SPDX-License-Identifier: GPL-3.0-or-later
// The presenter view's connection. It greets its opener every second, so either window can reload.
import type { Command, Queries } from '../../protocol';
import { LONGEST_FRAME_SECONDS, type Store } from '../../store';
import { takeFiles } from '../export/files';
import type { ExportFormat } from '../export/protocol';
import type { PresenterState, SentFile, ToAudience, ToPresenter } from './protocol';
import { messageOf, post } from './windows';

const HELLO_MS = 1000;
const MAX_UNANSWERED = 8;

// These queries go to the audience's engine, whose reply would come too late to be used.
const assumedResults: { [Name in keyof Queries]?: Queries[Name][1] } = {
    press: { canDrag: true, item: '' },
    move: false,
    hover: null,
    resize: null,
    searchOptions: null,
    settingError: '',
    checkInvariant: '',
};

export class Remote {
    state: PresenterState | null = null;
    /** With this store, the diagram, forms and panels act on the audience's engine. */
    readonly store: Store;
    private unanswered = 0;
    private frame = 0;
    private pictureCount = 0;
    private readonly pictures = new Map<number, (files: SentFile[]) => void>();

    constructor(private readonly local: Store) {
        const send = (command: Command) => {
            this.act({ kind: 'engine', command });
        };
        const query = <Name extends keyof Queries>(name: Name, request: Queries[Name][0]) => {
            if (!(name in assumedResults)) return local.query(name, request);
            send({ call: name, ...request } as unknown as Command);
            return assumedResults[name];
        };
        this.store = Object.assign(Object.create(local) as Store, {
            send,
            query,
            tell: local.tell.bind(local),
            diagrams: new Map(),
        });
    }

    readonly act = (message: ToAudience): void => {
        post(opener as Window | null, message);
    };

    readonly takePicture = async (format: ExportFormat): Promise<File[]> => {
        const id = ++this.pictureCount;
        this.act({ kind: 'picture', id, format });
        const files = await new Promise<SentFile[]>((resolve) => this.pictures.set(id, resolve));
        this.pictures.delete(id);
        for (const { path, bytes } of files) this.local.files.writeFile(path, bytes);
        return takeFiles(this.local, { files });
    };

    /** Returns a function that disconnects. */
    connect(): () => void {
        const greet = () => {
            if (++this.unanswered > MAX_UNANSWERED) this.setState(null);
            this.act({ kind: 'hello', isConnected: this.state !== null });
        };
        const timer = setInterval(greet, HELLO_MS);
        addEventListener('message', this.onMessage);
        greet();
        return () => {
            clearInterval(timer);
            cancelAnimationFrame(this.frame);
            removeEventListener('message', this.onMessage);
        };
    }

    private setState(state: PresenterState | null) {
        this.state = state;
        this.store.form = state?.form ?? null;
        this.local.onChange();
    }

    private readonly onMessage = (event: MessageEvent) => {
        const message = messageOf(event) as ToPresenter | undefined;
        // A window that is closing or reloading may no longer be the source of its last message.
        if (message?.kind === 'ended') this.setState(null);
        if (!message || !opener || event.source !== opener) return;
        this.unanswered = 0;
        if (message.kind === 'picture') this.pictures.get(message.id)?.(message.files);
        if (message.kind === 'diagram') this.store.diagrams.get(0)?.update(message.update);
        if (message.kind === 'state' && (this.state || message.isComplete)) {
            const { changes } = message;
            if (changes.notice && this.state)
                this.local.notices.add(changes.notice.text, changes.notice.kind);
            else if (changes.notice === null) this.local.tell('');
            this.setState({ ...this.state, ...changes } as PresenterState);
        }
        this.animate();
    };

    private animate() {
        const requestedAt = performance.now();
        this.frame ||= requestAnimationFrame(() => {
            this.frame = 0;
            const now = performance.now();
            const seconds = Math.min((now - requestedAt) / 1000, LONGEST_FRAME_SECONDS);
            const isAnimating = this.state?.view.isAnimating ?? false;
            if (isAnimating) this.act({ kind: 'frame', seconds });
            if (this.store.diagrams.get(0)?.paint(now) || isAnimating) this.animate();
        });
    }
}
