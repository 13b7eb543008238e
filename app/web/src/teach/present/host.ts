// SPDX-License-Identifier: GPL-3.0-or-later
// The audience's window runs the presentation, and keeps the presenter view up to date.
import type { DiagramUpdate } from '../../protocol';
import type { Store } from '../../store';
import { openExport } from '../export';
import { takeBytes, takeFiles } from '../export/files';
import type { ExportFormat } from '../export/protocol';
import type {
    Action,
    Point,
    PresenterState,
    PresentView,
    ShowState,
    Source,
    ToAudience,
    Tools,
} from './protocol';
import { messageOf, openPresenterWindow, post, setFullScreen } from './windows';

const STALLED_MS = 150;
const ZOOM_STEP = 0.25;
const MAX_ZOOM = 4;

/** Calculates again only when the key has changed. */
function cachedBy<T>(calculate: () => T): (key: unknown) => T {
    let last: { key: unknown; value: T } | undefined;
    return (key) => {
        if (!last || last.key !== key) last = { key, value: calculate() };
        return last.value;
    };
}

export class Host {
    presenter: Window | null = null;
    private tools: Tools = {
        hasPen: false,
        strokes: [],
        spotlight: null,
        zoom: null,
        isFrozen: false,
        isPrivate: false,
        isPanelPrivate: false,
    };
    private pointer: Point | null = null;
    private sent: Partial<PresenterState> = {};
    private shownTime = NaN;
    private frameRequestedAt: number | null = null;
    private readonly page = cachedBy(() => this.store.query('slidePage', {}));
    private readonly slides = cachedBy(() => this.store.query('slideList', {}));
    private readonly details = cachedBy(() => this.store.query('presenterDetails', {}));

    constructor(
        private readonly store: Store,
        private readonly source: Source,
    ) {}

    stateOf(view: PresentView): ShowState {
        return {
            view,
            source: this.source,
            page: this.page(view.pageVersion),
            slides: this.slides([view.count, view.position, view.pageVersion].join()),
            form: this.store.form,
            tools: this.tools,
        };
    }

    /** Returns false if the browser has blocked the window. */
    showPresenter(): boolean {
        if (!this.presenter || this.presenter.closed) return openPresenterWindow() !== null;
        this.presenter.focus();
        return true;
    }

    /** Sends the presenter view whatever has changed. */
    publish(): void {
        const { view, notices } = this.store;
        if (!this.presenter || view.kind !== 'present') return;
        const state: PresenterState = {
            ...this.stateOf(view),
            notice: notices.latest,
            details: this.details(
                [view.slideVersion, view.position, view.size, view.isLive && view.text].join(),
            ),
            timer: this.store.query('presentationTimer', {}),
        };
        const changed = Object.entries(state).filter(
            ([name, value]) => this.sent[name as keyof PresenterState] !== value,
        );
        post(this.presenter, {
            kind: 'state',
            changes: Object.fromEntries(changed),
            isComplete: !this.sent.view,
        });
        this.sent = state;
    }

    readonly forwardDiagram = (update: DiagramUpdate): void => {
        if (update.figure || update.rings || update.time !== this.shownTime)
            post(this.presenter, { kind: 'diagram', update });
        this.shownTime = update.time;
    };

    readonly takePicture = (format: ExportFormat): Promise<File[]> =>
        takeFiles(this.store, this.store.query('exportSlide', { format }));

    checkPresenter(): void {
        if (!this.presenter?.closed) return;
        this.presenter = null;
        this.setTools({ isPrivate: false, isPanelPrivate: false });
        this.store.send({ call: 'presenterView', isOpen: false });
    }

    readonly onMessage = (event: MessageEvent): void => {
        const source = event.source as Window | null;
        const message = messageOf(event) as ToAudience | undefined;
        if (!message || source?.opener !== window || this.store.view.kind !== 'present') return;
        if (message.kind === 'hello') {
            const isNew = source !== this.presenter || !message.isConnected;
            this.presenter = source;
            if (isNew) this.sent = {};
            if (isNew) this.store.send({ call: 'presenterView', isOpen: true });
            this.publish();
        } else if (message.kind === 'frame') {
            this.tickIfStalled(message.seconds);
        } else if (message.kind === 'picture') {
            const files = this.store
                .query('exportSlide', { format: message.format })
                .files.map((file) => ({ ...file, bytes: takeBytes(this.store, file.path) }));
            post(source, { kind: 'picture', id: message.id, files });
        } else {
            this.act(message, true);
        }
    };

    readonly act = (action: Action, isPrivate = false): void => {
        const { strokes, spotlight } = this.tools;
        switch (action.kind) {
            case 'command':
                this.run(action.id, action.digit ?? -1);
                break;
            case 'engine':
                this.store.send(action.command);
                break;
            case 'takeInput':
                this.checkPresenter();
                if (isPrivate !== this.tools.isPrivate) this.setTools({ isPrivate });
                break;
            case 'leave':
                this.pointer = null;
                break;
            case 'point':
                this.pointer = action.at;
                if (spotlight) this.setTools({ spotlight: action.at });
                break;
            case 'pan':
                this.pan(action.by);
                break;
            case 'endSpotlight':
                if (spotlight) this.setTools({ spotlight: null });
                break;
            case 'startStroke':
                this.setTools({ strokes: [...strokes, [action.at, action.at]] });
                break;
            case 'draw':
                this.setTools({
                    strokes: [...strokes.slice(0, -1), [...(strokes.at(-1) ?? []), action.at]],
                });
        }
    };

    private setTools(changes: Partial<Tools>) {
        this.tools = { ...this.tools, ...changes };
        this.store.onChange();
    }

    private zoomBy(change: number, view: PresentView) {
        const { zoom } = this.tools;
        const scale = Math.min((zoom?.scale ?? 1) + change, MAX_ZOOM);
        const [x, y, width, height] = view.diagram ?? [0, 0, ...view.size];
        // This origin keeps all of the diagram in view for as long as it fits.
        const anchor = (start: number, length: number, whole: number) =>
            length < whole ? (start * whole) / (whole - length) : whole / 2;
        const origin = zoom?.origin ??
            this.pointer ?? [anchor(x, width, view.size[0]), anchor(y, height, view.size[1])];
        this.setTools({ zoom: scale > 1 ? { scale, origin } : null });
    }

    private pan(by: Point) {
        const { zoom } = this.tools;
        const { view } = this.store;
        if (!zoom || view.kind !== 'present') return;
        const { scale, origin } = zoom;
        const moved = (axis: 0 | 1) =>
            Math.max(0, Math.min(origin[axis] + by[axis] / (scale - 1), view.size[axis]));
        this.setTools({ zoom: { scale, origin: [moved(0), moved(1)] } });
    }

    private run(id: string, digit: number) {
        const { store, tools } = this;
        const { view } = store;
        if (view.kind !== 'present') return;
        if (id === 'pen' || (id === 'escape' && tools.hasPen)) {
            this.setTools({ hasPen: !tools.hasPen });
        } else if (id === 'freeze' || (id === 'escape' && tools.isFrozen)) {
            this.setTools({ isFrozen: !tools.isFrozen });
        } else if (id === 'fit' || (id === 'escape' && tools.zoom)) {
            if (tools.zoom) this.setTools({ zoom: null });
        } else if (id === 'zoomIn' || id === 'zoomOut') {
            this.zoomBy(id === 'zoomIn' ? ZOOM_STEP : -ZOOM_STEP, view);
        } else if (id === 'exportRun') {
            if (view.isPlaying) this.run('play', -1);
            openExport(store, { screen: true });
        } else if (id === 'clearPen') {
            if (tools.strokes.length > 0) this.setTools({ strokes: [] });
        } else if (id === 'spotlight') {
            this.setTools({ spotlight: this.pointer ?? [view.size[0] / 2, view.size[1] / 2] });
        } else if (id === 'fullScreen' || id === 'enterFullScreen') {
            setFullScreen(id === 'enterFullScreen' || !document.fullscreenElement).catch(() => {
                store.tell(
                    tools.isPrivate
                        ? 'For full screen, click the window with the slides and press F.'
                        : 'This browser does not allow full screen here. Try its View menu, or F11.',
                );
            });
        } else {
            if (!view.sandbox) this.setTools({ isPanelPrivate: tools.isPrivate });
            store.tell('');
            store.send({ call: 'present', id, digit });
        }
    }

    /** A hidden window gets no animation frames, so it uses those of the presenter view. */
    private tickIfStalled(seconds: number) {
        if (this.frameRequestedAt === null) {
            this.frameRequestedAt = performance.now();
            requestAnimationFrame(() => (this.frameRequestedAt = null));
        } else if (performance.now() - this.frameRequestedAt > STALLED_MS) {
            this.store.send({ call: 'tick', seconds });
        }
    }
}
