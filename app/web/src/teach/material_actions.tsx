// SPDX-License-Identifier: GPL-3.0-or-later
// The buttons beside a lecture or lesson.
import { Icon } from '../components/icon';
import { links } from '../routes';
import { useStore } from '../store';
import { openExport } from './export';

export function PresentLink({ link, title }: { link: string; title: string }) {
    return (
        <a class="button accent" href={link} aria-label={`Present ${title}`}>
            <Icon name="play" />
            Present
        </a>
    );
}

export function MaterialActions({ id, title }: { id: string; title: string }) {
    const store = useStore();
    return (
        <>
            <button
                type="button"
                class="quiet"
                aria-label={`Download ${title}`}
                onClick={() => {
                    openExport(store, { lesson: id }, { format: 'pptx' });
                }}
            >
                Download…
            </button>
            <button
                type="button"
                class="quiet"
                aria-label={`Print ${title}`}
                onClick={() => {
                    openExport(store, { lesson: id }, { format: 'pdf' });
                }}
            >
                Print…
            </button>
            <PresentLink link={links.present(id)} title={title} />
        </>
    );
}
