// SPDX-License-Identifier: GPL-3.0-or-later
// The "Make a figure" page.
import { useLayoutEffect, useReducer } from 'preact/hooks';
import { FormPanel } from '../../components/form_panel';
import { IconButton } from '../../components/icon';
import { useWarning } from '../../components/notice';
import { Header, Title } from '../../components/shell';
import { useStore } from '../../store';
import { openPictureExport } from '../export';
import { copyPicture, drawWith } from '../export/files';
import { AddToLecture } from './add_to_lecture';
import { Frames } from './frames';
import { keyOf } from './picture';
import { Preview } from './preview';
import { leaveFigure } from './sandbox_link';
import { isOnlyInMemory } from './saved';
import type { FigureSession } from './session';

function useSession(session: FigureSession) {
    const { revision } = useStore();
    const [, redraw] = useReducer((count: number) => count + 1, 0);
    useLayoutEffect(() => {
        session.onChange = () => {
            redraw(undefined);
        };
        session.showInAddressBar();
        const listeners = new AbortController();
        for (const type of ['hashchange', 'beforeunload', 'pagehide', 'visibilitychange'])
            addEventListener(type, session.flush, { signal: listeners.signal, capture: true });
        session.act({ action: 'closeForm' });
        return () => {
            listeners.abort();
            leaveFigure(session);
        };
    }, [session]);
    // The timeline has the colors of the page's theme.
    useLayoutEffect(() => {
        session.act({ action: 'cancel' });
    }, [session, revision]);
}

/** Each is a letter that is pressed with Ctrl, and a capital stands for Shift too. */
function useShortcuts(shortcuts: Record<string, () => void>) {
    useLayoutEffect(() => {
        const onKeyDown = (event: KeyboardEvent) => {
            const { key, hasShift, hasControl } = keyOf(event);
            const run = shortcuts[hasShift ? key.toUpperCase() : key];
            if (!run || !hasControl || document.querySelector('dialog[open]')) return;
            if (key === 'c' && getSelection()?.toString()) return;
            event.preventDefault();
            run();
        };
        addEventListener('keydown', onKeyDown);
        return () => {
            removeEventListener('keydown', onKeyDown);
        };
    });
}

function PreviewTools({ session }: { session: FigureSession }) {
    const { act } = session;
    const { content } = session.view;
    const undo = () => {
        act({ action: 'undo' });
    };
    const redo = () => {
        act({ action: 'redo' });
    };
    useShortcuts({ z: undo, Z: redo, y: redo });
    return (
        <div class="figure-tools">
            <h2 class="caps">Preview</h2>
            {content.isWorksheet && (
                <div class="segments">
                    {[false, true].map((isOn) => (
                        <button
                            type="button"
                            key={isOn}
                            aria-pressed={content.showsSolution === isOn}
                            onClick={() => {
                                act({ action: 'solution', isOn });
                            }}
                        >
                            {isOn ? 'Solution' : 'Worksheet'}
                        </button>
                    ))}
                </div>
            )}
            <p class="figure-hint">{content.hint}</p>
            <IconButton icon="undo" label="Undo" isDisabled={!content.canUndo} onClick={undo} />
            <IconButton icon="redo" label="Redo" isDisabled={!content.canRedo} onClick={redo} />
        </div>
    );
}

function Side({ session }: { session: FigureSession }) {
    const { store, exporter } = session;
    const copy = () => {
        void copyPicture(store, exporter).then((isCopied) => {
            if (isCopied) store.tell(session.view.content.copiedMessage);
        });
        session.keep();
    };
    const openExport = () => {
        openPictureExport(store, {
            title: session.view.content.title,
            draw: drawWith(store, exporter),
            hasBuild: true,
            onExported: () => {
                session.keep();
            },
        });
    };
    useShortcuts({ c: copy, e: openExport });
    return (
        <section class="figure-side" aria-label="Options">
            <div class="figure-options">
                <FormPanel
                    form={session.view.content.options}
                    onChange={(change) => {
                        session.act({ action: 'setOption', ...change });
                    }}
                    onPress={(index) => {
                        session.act({ action: 'pressOption', index });
                    }}
                />
            </div>
            <div class="figure-footer">
                <div class="figure-targets">
                    <AddToLecture session={session} />
                </div>
                <a class="button quiet" href={session.parent.link}>
                    Close
                </a>
                <button type="button" onClick={openExport}>
                    Export…
                </button>
                <button type="button" class="primary" onClick={copy}>
                    Copy
                </button>
            </div>
        </section>
    );
}

export function BuilderPage({ session }: { session: FigureSession }) {
    useSession(session);
    const { title, warning } = session.view.content;
    const save = () => {
        session.download();
    };
    useShortcuts({ s: save });
    const isUnstored = isOnlyInMemory(session.id);
    useWarning(
        isUnstored
            ? 'This figure was not autosaved, because the browser’s storage is blocked or full. To keep it, choose Save for editing before you close this tab.'
            : '',
    );
    return (
        <div class="screen figure-screen">
            <Header parent={session.parent} title={title}>
                {session.isSaved && !isUnstored && (
                    <span class="small muted wide-only">Autosaved in Your figures</span>
                )}
                <button
                    type="button"
                    class="figure-save"
                    title="Download a file that opens here and in the desktop app"
                    onClick={save}
                >
                    Save for editing
                </button>
            </Header>
            <main class="figure-builder">
                <div class="unseen">
                    <Title>Make a figure</Title>
                </div>
                <section class="figure-preview" aria-label="Figure">
                    <PreviewTools session={session} />
                    <Preview session={session} />
                    <div role="status">
                        {warning && <p class="figure-warning lines">{warning}</p>}
                    </div>
                </section>
                <Frames session={session} />
                <Side session={session} />
            </main>
        </div>
    );
}
