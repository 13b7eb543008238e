// SPDX-License-Identifier: GPL-3.0-or-later
// "Your figures": one entry in local storage for each, or in memory if storage is blocked or full.
import {
    isUnsaved,
    itemNames,
    markItemDownloaded,
    readItem,
    removeItem,
    saveItem,
} from '../../saved_items';
import type { FigureText } from './protocol';

const PREFIX = 'lockstep/figures/';

export interface SavedFigure extends FigureText {
    id: string;
    time: number;
}

export const newFigureId = () => Math.random().toString(36).slice(2);
export const isOnlyInMemory = (id: string) => isUnsaved(PREFIX + id);

export function markDownloaded(id: string): void {
    markItemDownloaded(PREFIX + id);
}

export function isSavedFigure(value: unknown): value is SavedFigure {
    const { id, name, text, time } = Object(value) as Record<string, unknown>;
    return [id, name, text].every((field) => typeof field === 'string') && typeof time === 'number';
}

export function readSaved(id: string): SavedFigure | null {
    try {
        const value: unknown = JSON.parse(readItem(PREFIX + id) ?? '');
        return isSavedFigure(value) ? value : null;
    } catch {
        return null;
    }
}

/** Newest first. */
export function savedFigures(): SavedFigure[] {
    return itemNames(PREFIX)
        .flatMap((id) => readSaved(id) ?? [])
        .sort((a, b) => b.time - a.time);
}

export function writeSaved(figure: SavedFigure): void {
    saveItem(PREFIX + figure.id, JSON.stringify(figure));
}

export function removeSaved(id: string): void {
    removeItem(PREFIX + id);
}
