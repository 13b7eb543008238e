// SPDX-License-Identifier: GPL-3.0-or-later
import { render } from 'preact';
import { type Store, StoreContext } from '../../store';
import { ForfeitGate } from '../present/forfeit';
import { ExportDialog } from './dialog';
import './export.css';
import type { Source } from './protocol';

let closeOpenDialog: (() => void) | undefined;

/** Opens the export dialog on top of the current screen. */
export function openExport(store: Store, source: Source, format?: 'pptx' | 'pdf'): void {
    closeOpenDialog?.();
    if (store.view.kind === 'sandbox') store.send({ call: 'pause' });
    const names = store.query('beginExport', { source, ...(format && { format }) });
    if ('error' in names) {
        store.complain(names.error);
        return;
    }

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
    const onExported = () => {
        if ('lesson' in source) store.query('recordRevealed', source);
    };
    const dialog = <ExportDialog {...names} onExported={onExported} onClose={close} />;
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
