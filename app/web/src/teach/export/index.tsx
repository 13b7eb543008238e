// SPDX-License-Identifier: GPL-3.0-or-later
import { render } from 'preact';
import { type Store, StoreContext } from '../../store';
import { ForfeitGate } from '../present/forfeit';
import { ExportDialog } from './dialog';
import './export.css';
import type { Choices, Format, Source } from './protocol';

let closeOpenDialog: (() => void) | undefined;
// A teacher usually exports several diagrams in the same way.
let lastScreenChoices: Choices | undefined;

/** Opens the export dialog on top of the current screen. */
export function openExport(store: Store, source: Source, format?: Format): void {
    closeOpenDialog?.();
    if (store.view.kind === 'sandbox' && store.view.stage.isPlaying) store.send({ call: 'play' });
    const form = store.query('beginExport', { source });
    if ('error' in form) {
        store.tell(form.error);
        return;
    }
    const { from, to } = form.choices;
    if ('screen' in source && lastScreenChoices) form.choices = { ...lastScreenChoices, from, to };
    if (format) form.choices.format = format;

    const host = document.body.appendChild(document.createElement('div'));
    const close = () => {
        if (closeOpenDialog !== close) return;
        closeOpenDialog = undefined;
        removeEventListener('hashchange', close);
        render(null, host);
        host.remove();
        store.query('endExport', {});
    };
    closeOpenDialog = close;
    addEventListener('hashchange', close);
    const onExported = (choices: Choices) => {
        if ('screen' in source) lastScreenChoices = choices;
        if ('lesson' in source) store.query('recordRevealed', source);
    };
    const dialog = <ExportDialog form={form} onExported={onExported} onClose={close} />;
    render(
        <StoreContext.Provider value={store}>
            {'lesson' in source ? (
                <ForfeitGate lesson={source.lesson} action="exportSlides" onCancel={close}>
                    {dialog}
                </ForfeitGate>
            ) : (
                dialog
            )}
        </StoreContext.Provider>,
        host,
    );
}
