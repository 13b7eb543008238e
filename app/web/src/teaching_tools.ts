// SPDX-License-Identifier: GPL-3.0-or-later
// What the teaching bundle offers to the student's pages. `teach/index.tsx` implements it.
import type createModule from 'lockstep-engine';
import type { FunctionComponent, VNode } from 'preact';
import type { Engine } from './engine';
import type { Reply } from './protocol';

/** A file or a dropped folder. */
export type Chosen = File | { name: string; contents: FileSystemEntry | Promise<FileSystemHandle> };

export interface KeptScreen<Store> {
    call: (request: { call: string; today: number }) => Reply;
    copy: (store: Store, layout: object[]) => void;
}

/** The store holds these tools, so its type is a parameter instead of an import. */
export interface TeachingTools<Store> {
    createModule: typeof createModule;
    KeptScreen: new (student: Engine, teaching: Engine, onClose: () => void) => KeptScreen<Store>;
    OwnFiles: FunctionComponent<{ hidesIfEmpty?: boolean }>;
    /** Throws if the link is damaged. */
    pageOf: (store: Store, parts: string[], query: URLSearchParams) => Promise<VNode>;
    openExport: (
        store: Store,
        source: { lesson: string } | { screen: true },
        options?: { link: { label: string; run: () => void } },
    ) => void;
    /** Tells the user the outcome. */
    copyScreen: (store: Store) => Promise<unknown>;
    makeFigure: (store: Store) => Promise<void>;
    /** Returns the Compare mode for the sandbox's run. An error's message is for the user. */
    compareRun: (store: Store, onClose: () => void) => Promise<VNode | null>;
    /** Returns the lines of an error message, or none on success. */
    openFiles: (store: Store, chosen: Chosen[]) => Promise<string[]>;
    restoreOwnFiles: (store: Store) => Promise<void>;
    /** Returns a message for the user. */
    downloadLecture: (store: Store) => string;
}
