// SPDX-License-Identifier: GPL-3.0-or-later
// The address bar holds the slide, and its history entry holds the votes. Neither needs storage.
import { useLayoutEffect, useMemo } from 'preact/hooks';
import { entryLink, entryState, replaceEntry } from '../../history';
import type { PresentationBookmark } from '../../protocol';
import { useStore } from '../../store';
import type { PresentView } from './protocol';

const TIMER_SAVE_MS = 5000;

// A presenter who leaves and comes back by a link gets a new history entry.
const bookmarks = new Map<string, PresentationBookmark>();

const currentLink = () => entryLink().replace(/\?.*/, '');

/** Null unless this history entry has been presented before, as after a reload. */
export const entryBookmark = () =>
    (entryState() as { presentation?: PresentationBookmark } | null)?.presentation ?? null;

export const savedBookmark = () => bookmarks.get(currentLink()) ?? entryBookmark() ?? undefined;

export function useBookmark(view: PresentView): void {
    const store = useStore();
    const link = useMemo(currentLink, []);
    const pausedRun = view.count === 0 && !view.isPlaying && view.position + view.text;
    useLayoutEffect(() => {
        const save = () => {
            if (store.view.kind !== 'present' || currentLink() !== link) return;
            const presentation = store.query('presentationBookmark', {});
            bookmarks.set(link, { ...presentation, isBlack: false });
            replaceEntry(
                { presentation },
                view.slideName ? `${link}?slide=${view.slideName}` : link,
            );
        };
        save();
        const timer = setInterval(save, TIMER_SAVE_MS);
        return () => {
            clearInterval(timer);
        };
    }, [
        store,
        link,
        view.slideName,
        view.slideVersion,
        view.isBlack,
        JSON.stringify(view.votes),
        pausedRun,
    ]);
}
