// SPDX-License-Identifier: GPL-3.0-or-later
import { render } from 'preact';
import { readPreference, writePreference } from '../../storage';
import { type Store, StoreContext } from '../../store';
import { ForfeitGate } from '../present/forfeit';
import { ExportDialog } from './dialog';
import './export.css';
import type { DrawPicture, ExportFormat, ExportLink, Preview, Source } from './protocol';

interface Options {
    format?: ExportFormat | undefined;
    isBuild?: boolean;
    draw?: DrawPicture;
    link?: ExportLink | undefined;
    onExported?: (choices: Pick<Preview, 'format' | 'isBuild'>) => void;
}

let closeOpenDialog: (() => void) | undefined;

/** Opens the export dialog on top of the current screen. */
export function openExport(store: Store, source: Source, options: Options = {}): void {
    const { format, isBuild = false, draw, link } = options;
    closeOpenDialog?.();
    if (store.view.kind === 'sandbox') store.send({ call: 'pause' });
    const names = store.query('beginExport', { source, isBuild, ...(format && { format }) });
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
    const onExported: Options['onExported'] = (choices) => {
        if ('lesson' in source) store.query('recordRevealed', source);
        options.onExported?.(choices);
    };
    const dialog = (
        <ExportDialog {...names} draw={draw} link={link} onExported={onExported} onClose={close} />
    );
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

const FORMAT_PREFERENCE = 'figure-format';
const BUILD_PREFIX = 'build.';
const FILE_FORMATS: ExportFormat[] = ['svg', 'svgOffice', 'png', 'pptx', 'pdf'];

interface PictureExport {
    title: string;
    draw: DrawPicture;
    hasBuild?: boolean;
    link?: ExportLink;
    onExported?: () => void;
}

/** The same for one finished picture. It starts with the format of the last one. */
export function openPictureExport(store: Store, picture: PictureExport): void {
    const { title, draw, hasBuild = false, link } = picture;
    const last = readPreference(FORMAT_PREFERENCE);
    openExport(
        store,
        { picture: title, hasBuild },
        {
            format: FILE_FORMATS.find((format) => format === last.replace(BUILD_PREFIX, '')),
            isBuild: last.startsWith(BUILD_PREFIX),
            draw,
            link,
            onExported: ({ format, isBuild }) => {
                writePreference(FORMAT_PREFERENCE, (isBuild ? BUILD_PREFIX : '') + format);
                picture.onExported?.();
            },
        },
    );
}
