// SPDX-License-Identifier: GPL-3.0-or-later
// The figure that the engine has open: its latest view, its link and its autosave.
import { saveFile } from '../../assets';
import { entryLink, replaceEntry } from '../../history';
import { links } from '../../routes';
import type { Store } from '../../store';
import type { Exporter } from '../export/files';
import type { Action, BuilderView } from './protocol';
import {
    isOnlyInMemory,
    markDownloaded,
    newFigureId,
    readSaved,
    removeSaved,
    type SavedFigure,
    writeSaved,
} from './saved';

const AUTOSAVE_MS = 500;

export const standardLink = (id: string) => `#/figure/${id}`;
export const ownLink = (id: string) => `#/figure/my/${id}`;

export interface Origin {
    /** A link that opens the unchanged figure on any computer. */
    link?: string;
    id?: string;
    fileName?: string;
    /** The sandbox or lesson that Close returns to. */
    parent?: { link: string; label: string };
}

export class FigureSession {
    view: BuilderView;
    id: string;
    onChange: () => void = () => undefined;
    /** What this tab last read from or wrote to "Your figures". */
    private savedText: string | undefined;
    /** Whether it belongs in "Your figures" even without changes. */
    private isKept: boolean;
    private timer: ReturnType<typeof setTimeout> | undefined;

    constructor(
        readonly store: Store,
        readonly origin: Origin,
    ) {
        // The first update is complete.
        this.view = store.query('builder', { action: 'show' }) as BuilderView;
        this.id = origin.id ?? newFigureId();
        this.savedText = readSaved(store, this.id)?.text;
        this.isKept = this.isSaved;
    }

    get isSaved(): boolean {
        return this.savedText !== undefined;
    }

    /** Whether another tab or the gallery has changed or deleted the autosave. */
    get isOutdated(): boolean {
        return readSaved(this.store, this.id)?.text !== this.savedText;
    }

    get link(): string {
        return (this.isSaved ? undefined : this.origin.link) ?? ownLink(this.id);
    }

    get parent() {
        return this.origin.parent ?? { link: links.gallery, label: 'Figures' };
    }

    get baseName(): string {
        return this.origin.fileName ?? this.view.content.baseName;
    }

    readonly act = (action: Action): void => {
        const previous = this.view.content;
        this.view = { ...this.view, ...this.store.query('builder', action) };
        if (this.view.content !== previous) {
            clearTimeout(this.timer);
            this.timer = setTimeout(this.flush, AUTOSAVE_MS);
            // The address cannot be changed after a reload starts.
            if (!this.isSaved || !this.view.content.isModified || this.isOutdated) this.flush();
        }
        if (this.view.message) this.store.tell(this.view.message);
        this.onChange();
    };

    readonly exporter: Exporter = (format, isBuild) =>
        isBuild
            ? this.store.query('exportBuild', { name: `${this.baseName}-build`, format })
            : this.store.query('exportFromBuilder', { name: this.baseName, format });

    readonly flush = (): void => {
        if (this.timer !== undefined) this.autosave();
    };

    /** Autosaves a figure of the user's own even if it has no changes. */
    keep(): void {
        if (this.origin.link && !this.origin.parent) return;
        this.isKept = true;
        this.autosave();
    }

    download(): void {
        const name = `${this.baseName}.lockstep-figure`;
        this.flush();
        saveFile(name, this.snapshot().text, 'application/octet-stream');
        markDownloaded(this.id);
        this.store.tell(`Downloaded ${name}.`);
    }

    /** The history entry holds a figure that is neither in storage nor in its link. */
    showInAddressBar(): void {
        const isElsewhere = this.isSaved
            ? !isOnlyInMemory(this.id)
            : this.origin.link !== undefined;
        replaceEntry(
            isElsewhere ? null : { ...this.snapshot(), isAutosave: this.isSaved },
            this.link,
        );
    }

    private snapshot(): SavedFigure {
        return {
            id: this.id,
            name: this.view.content.title,
            text: this.store.query('figureText', {}),
            time: Date.now(),
        };
    }

    private autosave() {
        clearTimeout(this.timer);
        this.timer = undefined;
        const isOnScreen = entryLink() === this.link;
        // Two tabs that edit one figure each keep their own version.
        if (this.isOutdated) this.id = newFigureId();
        const figure = this.isKept || this.view.content.isModified ? this.snapshot() : null;
        if (figure) writeSaved(this.store, figure);
        else removeSaved(this.store, this.id);
        this.savedText = figure?.text;
        if (isOnScreen) this.showInAddressBar();
        this.onChange();
    }
}
