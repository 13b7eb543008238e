// SPDX-License-Identifier: GPL-3.0-or-later
// The comparison on screen: its latest view and pictures, its animation, and its link.
import type { MarkSource } from '../../../../../resources/web/figure_player.js';
import { updateMarks } from '../../components/diagram';
import { entryLink, entryState, replaceEntry } from '../../history';
import type { Command, CompareUpdate, Figure } from '../../protocol';
import { links, packScript } from '../../routes';
import { LONGEST_FRAME_SECONDS, type Store } from '../../store';
import { chooseLaneFile } from './files';
import { SweepWorkers } from './workers';

// Browsers limit how often a page may change its history.
const LINK_INTERVAL_MS = 400;

export interface SessionProps {
    session: CompareSession;
}

export class CompareSession {
    view: Required<CompareUpdate>;
    /** By slot. */
    readonly pictures = new Map<number, { figure: Figure; marks: MarkSource[]; time: number }>();
    onChange: () => void = () => undefined;
    onExit: () => void = () => undefined;
    private readonly workers: SweepWorkers;
    private address = entryLink();
    private linkedText: string;
    private linkTimer: ReturnType<typeof setTimeout> | undefined;
    private frame = 0;
    private isClosed = false;

    constructor(readonly store: Store) {
        // The first update is complete, apart from what depends on the page's size.
        this.view = store.query('compare', { action: 'showCompare' }) as Required<CompareUpdate>;
        this.linkedText = this.text;
        this.workers = new SweepWorkers(store, (message) => {
            this.send({ call: 'stopSweep' });
            store.complain(message);
        });
    }

    get text(): string {
        return this.store.query('compareFile', {}).text;
    }

    readonly send = ({ call, ...fields }: Command): void => {
        if (this.isClosed) return;
        const start = performance.now();
        const update = this.store.query('compare', { ...fields, action: call });
        this.view = { ...this.view, ...update };
        for (const { slot, figure, time } of update.pictures) {
            if (!figure) continue;
            const marks = updateMarks(this.pictures.get(slot)?.marks ?? [], figure.marks);
            this.pictures.set(slot, { figure, marks, time });
        }
        this.workers.workOn(update.sweep);
        if (update.isAnimating) this.requestTick(start);
        if (update.status)
            this.linkTimer ??= setTimeout(() => void this.updateLink(), LINK_INTERVAL_MS);
        if (update.laneForFile !== null) chooseLaneFile(this.store, update.laneForFile, this.send);
        if (update.hasExited) this.onExit();
        if (update.status ?? call !== 'tick') this.onChange();
    };

    /** Returns an event handler that sends the command. */
    readonly sends = (command: Command) => (): void => {
        this.send(command);
    };

    /** The CSS variables for the color of a lane or series. */
    colorsOf(style: number): Record<string, string> {
        const { inks } = this.view;
        const ink = inks[style % inks.length] ?? 'text';
        return { '--ink': `var(--${ink})`, '--on-ink': `var(--on-${ink})` };
    }

    close(): void {
        this.isClosed = true;
        clearTimeout(this.linkTimer);
        this.workers.close();
    }

    private requestTick(since: number) {
        this.frame ||= requestAnimationFrame(() => {
            this.frame = 0;
            const seconds = Math.min((performance.now() - since) / 1000, LONGEST_FRAME_SECONDS);
            this.send({ call: 'tick', seconds });
        });
    }

    /** A ready-made comparison keeps its short link until it changes. */
    private async updateLink() {
        this.linkTimer = undefined;
        const { text } = this;
        if (text === this.linkedText) return;
        const link = links.compare(await packScript(text));
        // The user may have followed another link that has not opened yet.
        if (this.isClosed || this.store.isOpeningLink || entryLink() !== this.address) return;
        replaceEntry(entryState(), link);
        this.address = link;
        this.linkedText = text;
    }
}
