// SPDX-License-Identifier: GPL-3.0-or-later
// Copies the current slide, or opens the export dialog for it or for all slides.
import { Dialog, MenuEntry } from '../../components/dialog';
import { type Store, useStore } from '../../store';
import { openExport, openPictureExport } from '../export';
import { copyFile, failureOf } from '../export/files';
import type { Show } from './protocol';

/** Call this directly from a click or a key press. */
export function copySlide(store: Store, show: Show): void {
    copyFile(store, show.takePicture('clipboard')).catch((error: unknown) => {
        store.complain(failureOf(error));
    });
}

export function ExportMenu({ show, onClose }: { show: Show; onClose: () => void }) {
    const store = useStore();
    const { source } = show;
    return (
        <Dialog title="Export slides" isNarrow onClose={onClose}>
            <MenuEntry
                label="Copy this slide"
                onClick={() => {
                    onClose();
                    copySlide(store, show);
                }}
            />
            <MenuEntry
                label="Export this slide…"
                onClick={() => {
                    onClose();
                    openPictureExport(store, { title: 'This slide', draw: show.takePicture });
                }}
            />
            <MenuEntry
                label={'lesson' in source ? 'Export all slides…' : 'Export this run…'}
                detail={
                    'lesson' in source || !show.tools.isPrivate
                        ? 'PowerPoint, PDF, SVG or PNG'
                        : 'Opens in the window with the slides'
                }
                onClick={() => {
                    onClose();
                    if ('lesson' in source) openExport(store, source);
                    else show.act({ kind: 'command', id: 'exportRun' });
                }}
            />
        </Dialog>
    );
}
