// SPDX-License-Identifier: GPL-3.0-or-later
// The ways from the student's pages into the teaching tools.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { links, navigate, packScript, SET_UP, showInAddressBar } from '../routes';
import { type Teaching, useStore } from '../store';
import { LOADING_TEACHING, messageOf } from '../teaching_loader';
import { Dialog, MenuEntry } from './dialog';
import { Icon } from './icon';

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
                    label="Make a figure"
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

function RunMenu({ onClose }: { onClose: () => void }) {
    const store = useStore();
    const { choose, status } = useTeaching(onClose);
    const openIn = (open: (packed: string, teaching: Teaching) => unknown) =>
        choose(async (teaching) => {
            const { view } = store;
            if (view.kind !== 'sandbox') return;
            const packed = await packScript(store.query('script', {}));
            // The way back leads to this step, even if the run has not been autosaved.
            if (view.setUp)
                showInAddressBar(links.run(packed) + SET_UP, history.state as string | null);
            else if (!view.fileName || location.hash !== links.runFile)
                showInAddressBar(links.run(packed));
            open(packed, teaching);
        });
    return (
        <Dialog title="Teach with this run" isPopup onClose={onClose}>
            <MenuEntry
                label="Present"
                detail="Step through the run on a projector."
                onClick={openIn((packed) => {
                    navigate(links.presentRun(packed));
                })}
            />
            <MenuEntry
                label="Export…"
                detail="Save the diagram as an image, or the run as slides."
                onClick={choose((teaching) => {
                    teaching.openExport(store, { screen: true });
                })}
            />
            <MenuEntry
                label="Make a figure"
                detail="Combine several steps, with captions and callouts."
                onClick={openIn((_, teaching) => {
                    void teaching.makeFigure(store);
                })}
            />
            <MenuEntry
                label="Download as a lecture"
                detail="Add your own text and polls in any text editor."
                onClick={choose((teaching) => {
                    store.tell(teaching.downloadLecture(store));
                })}
            />
            {status}
        </Dialog>
    );
}

export function TeachRunButton() {
    const store = useStore();
    const [isOpen, setOpen] = useState(false);
    if (!store.canTeach) return null;
    if (store.isEditingFigure)
        return (
            <button
                type="button"
                class="primary"
                onClick={() => {
                    void store.teaching?.makeFigure(store);
                }}
            >
                Back to figure
            </button>
        );
    const open = () => {
        if (store.view.kind === 'sandbox' && store.view.stage.isPlaying)
            store.send({ call: 'play' });
        setOpen(true);
    };
    return (
        <>
            <button type="button" class="quiet wide-only" aria-haspopup="dialog" onClick={open}>
                Teach
                <Icon name="down" />
            </button>
            {isOpen && (
                <RunMenu
                    onClose={() => {
                        setOpen(false);
                    }}
                />
            )}
        </>
    );
}
