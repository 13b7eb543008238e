// SPDX-License-Identifier: GPL-3.0-or-later
// The ways from the student's pages into the teaching tools.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { links, navigate } from '../routes';
import { type Teaching, useStore } from '../store';
import { LOADING_TEACHING, messageOf } from '../teaching_loader';
import { MenuEntry } from './dialog';

/** Loads the tools while the menu stays open, so that a failure leaves the screen as it is. */
function useTeaching(onClose: () => void) {
    const store = useStore();
    const [message, setMessage] = useState('');
    const chosen = useRef<unknown>(null);
    useLayoutEffect(
        () => () => {
            chosen.current = null;
        },
        [],
    );
    const choose = (action: (teaching: Teaching) => unknown) => () => {
        chosen.current = action;
        if (!store.teaching) setMessage(LOADING_TEACHING);
        store.loadTeachingForScreen().then(
            (teaching) => {
                if (chosen.current !== action) return;
                chosen.current = null;
                onClose();
                // The menu first returns the focus, which a new dialog then takes and later restores.
                setTimeout(() => action(teaching));
            },
            (error: unknown) => {
                setMessage(messageOf(error));
            },
        );
    };
    const status = (
        <p class={`small ${message === LOADING_TEACHING ? 'muted' : 'bad'}`} aria-live="polite">
            {message}
        </p>
    );
    return { choose, status };
}

export function LessonEntries({ id, onClose }: { id: string; onClose: () => void }) {
    const store = useStore();
    const { choose, status } = useTeaching(onClose);
    return (
        <>
            <MenuEntry
                label="Present this lesson"
                onClick={choose(() => {
                    navigate(links.present(id));
                })}
            />
            <MenuEntry
                label="Export slides…"
                onClick={choose((teaching) => {
                    teaching.openExport(store, { lesson: id });
                })}
            />
            {store.diagrams.has(0) && (
                <MenuEntry
                    label={store.command('makeFigure').label}
                    onClick={choose((teaching) => {
                        void teaching.makeFigure(store);
                    })}
                />
            )}
            {status}
            <hr />
        </>
    );
}
