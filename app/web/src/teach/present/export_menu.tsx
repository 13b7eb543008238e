// SPDX-License-Identifier: GPL-3.0-or-later
// Copies or downloads the current slide, and leads to the export dialog for anything more.
import { Dialog, MenuEntry } from '../../components/dialog';
import { type Store, useStore } from '../../store';
import { openExport } from '../export';
import { copyFile, failureOf, saveFiles } from '../export/files';
import type { PictureFormat, Show } from './protocol';

const pictureEntries = [
    ['clipboard', 'Copy this slide'],
    ['png', 'Download this slide as PNG'],
    ['svg', 'Download this slide as SVG for the web'],
    ['svgOffice', 'Download this slide as SVG for office apps'],
] as const;

/** Call this directly from a click or a key press. */
export function exportSlide(store: Store, show: Show, format: PictureFormat): void {
    const picture = show.takePicture(format);
    const work =
        format === 'clipboard'
            ? copyFile(store, picture)
            : picture.then((files) => saveFiles(store, files));
    work.catch((error: unknown) => {
        store.complain(failureOf(error));
    });
}

export function ExportMenu({ show, onClose }: { show: Show; onClose: () => void }) {
    const store = useStore();
    const { source } = show;
    return (
        <Dialog title="Export slides" isNarrow onClose={onClose}>
            {pictureEntries.map(([format, label]) => (
                <MenuEntry
                    key={format}
                    label={label}
                    onClick={() => {
                        onClose();
                        exportSlide(store, show, format);
                    }}
                />
            ))}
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
