// SPDX-License-Identifier: GPL-3.0-or-later
// Binds the ids of the command table to the Compare mode's work.
import { saveFile } from '../../assets';
import type { Entry } from '../../components/menu';
import type { Command, TextFile } from '../../protocol';
import { links } from '../../routes';
import { commandEntries, generalBindings, leadsTo } from '../../sandbox/commands';
import { chooseRunFile } from '../../sandbox/run_file';
import type { Store } from '../../store';
import { openPictureExport } from '../export';
import { copyPicture, drawWith, type Exporter } from '../export/files';
import type { CompareSession } from './session';

const ZOOM_STEP = 1.5;

export interface CompareHost {
    session: CompareSession;
    open: (dialog: string) => void;
    leave: (isSetUp: boolean) => void;
    togglePresenting: () => void;
}

function download(store: Store, { name, text }: TextFile) {
    // Some browsers add .txt to the name of a text/plain file.
    saveFile(name, text, 'application/octet-stream');
    store.tell(`Downloaded ${name}.`);
}

export function downloadComparison(store: Store): void {
    download(store, store.query('compareFile', {}));
}

async function copyForLesson(store: Store) {
    const block = store.query('compareForLesson', {});
    try {
        await navigator.clipboard.writeText(block);
        store.tell('Copied. Paste it into a page of your lesson.');
    } catch {
        download(store, { name: 'comparison.md', text: block });
    }
}

export function bindCompareCommands(host: CompareHost): Map<string, Entry> {
    const { store, view } = host.session;
    const sends = (command: Command) => ({ run: host.session.sends(command) });
    const exporter: Exporter = (format) => store.query('exportChart', { format });
    const link = { label: store.command('share').label, run: host.open.bind(null, 'share') };
    const picture = (title: string, source: Exporter) => ({
        label: `Export the ${title.toLowerCase()}…`,
        run: () => {
            openPictureExport(store, { title, draw: drawWith(store, source), link });
        },
    });
    const downloads: Entry[] = [
        picture('Chart', exporter),
        picture('Diagrams', (format) => store.query('exportLanes', { format })),
        {
            label: 'Download the data as CSV',
            run: () => {
                download(store, store.query('compareCsv', {}));
            },
        },
    ];
    return commandEntries(store, host.open, {
        ...generalBindings(store),
        open: { run: chooseRunFile },
        saveAs: { label: 'Download the comparison', run: downloadComparison.bind(null, store) },
        export: { label: 'Export', children: downloads },
        copyImage: { run: () => void copyPicture(store, exporter) },
        copyText: { label: 'Copy for a lesson', run: () => void copyForLesson(store) },
        share: {},
        undo: sends({ call: 'undo' }),
        redo: sends({ call: 'redo' }),
        setUp: { label: 'Switch to Set up', run: host.leave.bind(null, true) },
        compare: { label: 'Switch to Run', run: host.leave.bind(null, false) },
        fit: sends({ call: 'resetZoom' }),
        zoomIn: sends({ call: 'zoomChart', factor: ZOOM_STEP }),
        zoomOut: sends({ call: 'zoomChart', factor: 1 / ZOOM_STEP }),
        play: sends({ call: 'perform', id: 'play' }),
        step: sends({ call: 'perform', id: 'step' }),
        back: sends({ call: 'perform', id: 'back' }),
        // As on the desktop, it takes over this command's key.
        dials: { label: 'First difference', synonyms: '', ...sends({ call: 'firstDifference' }) },
        start: sends({ call: 'seekLanes', position: 0 }),
        end: sends({ call: 'seekLanes', position: view.status.length }),
        faster: sends({ call: 'perform', id: 'faster' }),
        slower: sends({ call: 'perform', id: 'slower' }),
        present: { run: host.togglePresenting },
        home: leadsTo(links.learn),
        lessons: leadsTo(links.learn),
        glossary: leadsTo(links.glossary),
        teach: leadsTo(links.teach),
        gallery: leadsTo(links.gallery),
    });
}
