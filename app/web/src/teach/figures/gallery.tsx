// SPDX-License-Identifier: GPL-3.0-or-later
// The searchable gallery of standard figures, and the user's autosaved ones.
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { Dialog } from '../../components/dialog';
import { Header, Title } from '../../components/shell';
import { links } from '../../routes';
import { chooseRunFile } from '../../sandbox/run_file';
import { useStore } from '../../store';
import { openPictureExport } from '../export';
import { copyPicture, drawWith, type Exporter } from '../export/files';
import { Marks } from './picture';
import type { Source, Titled } from './protocol';
import { startNewRun } from './sandbox_link';
import { removeSaved, type SavedFigure, savedFigures } from './saved';
import { ownLink, standardLink } from './session';
import { cachedThumbnail, Thumbnails } from './thumbnails';

// Closing a figure returns to the same results.
const lastVisit = { text: '', topic: '', scroll: 0 };

function DeleteDialog({ figure, onClose }: { figure: SavedFigure; onClose: () => void }) {
    const store = useStore();
    const remove = () => {
        removeSaved(store, figure.id);
        store.refresh();
        setTimeout(() => document.querySelector('h1')?.focus());
    };
    return (
        <Dialog title="Delete figure" isNarrow onClose={onClose}>
            <div class="stack">
                <p>Delete “{figure.name}”? This cannot be undone.</p>
                <div class="figure-buttons">
                    <button type="button" onClick={onClose}>
                        Cancel
                    </button>
                    <button type="button" class="wrong" onClick={remove}>
                        Delete
                    </button>
                </div>
            </div>
        </Dialog>
    );
}

/** Asks for the thumbnail only while the card is in or near the window. */
function useThumbnail(thumbnails: Thumbnails, key: string, source: Source) {
    const ref = useRef<HTMLLIElement>(null);
    const [thumbnail, setThumbnail] = useState<ReturnType<typeof cachedThumbnail>>();
    useEffect(() => {
        const observer = new IntersectionObserver(
            (entries) => {
                if (entries.at(-1)?.isIntersecting)
                    thumbnails.request(key, source, () => {
                        setThumbnail(cachedThumbnail(key));
                    });
                else thumbnails.cancel(key);
            },
            { rootMargin: '0px 0px 400px' },
        );
        if (ref.current) observer.observe(ref.current);
        return () => {
            observer.disconnect();
            thumbnails.cancel(key);
        };
    }, [thumbnails, key]);
    return { ref, thumbnail };
}

function Card({
    id,
    title,
    saved,
    thumbnails,
}: Titled & { saved?: SavedFigure; thumbnails: Thumbnails }) {
    const store = useStore();
    const source = saved ? { name: saved.name, text: saved.text } : { id };
    const { ref, thumbnail } = useThumbnail(thumbnails, `${id} ${saved?.time ?? ''}`, source);
    const [isDeleting, setDeleting] = useState(false);
    const close = () => {
        setDeleting(false);
    };
    const exporter: Exporter = (format) => store.query('exportFromGallery', { source, format });
    const picture = thumbnail && 'markup' in thumbnail ? thumbnail : null;
    const error = thumbnail && 'error' in thumbnail ? thumbnail.error : '';
    return (
        <li ref={ref} class="figure-card">
            <div class="figure-thumbnail" style={{ background: picture?.background }}>
                {picture && (
                    <svg
                        viewBox={`0 0 ${picture.width} ${picture.height}`}
                        role="img"
                        aria-label={picture.description}
                    >
                        <Marks picture={picture} />
                    </svg>
                )}
                {error && <p class="small muted">{error}</p>}
            </div>
            <a
                href={saved ? ownLink(id) : standardLink(id)}
                onClick={() => (lastVisit.scroll = scrollY)}
            >
                {title}
            </a>
            {saved && (
                <p class="small muted">
                    Autosaved{' '}
                    {new Date(saved.time).toLocaleString([], {
                        dateStyle: 'medium',
                        timeStyle: 'short',
                    })}
                </p>
            )}
            <div class="row">
                <button
                    type="button"
                    class="accent"
                    aria-label={`Copy: ${title}`}
                    disabled={error !== ''}
                    onClick={() => void copyPicture(store, exporter)}
                >
                    Copy
                </button>
                <button
                    type="button"
                    class="quiet"
                    aria-label={`Export: ${title}`}
                    disabled={error !== ''}
                    onClick={() => {
                        openPictureExport(store, { title, draw: drawWith(store, exporter) });
                    }}
                >
                    Export…
                </button>
                {saved && (
                    <button
                        type="button"
                        class="quiet"
                        aria-label={`Delete: ${title}`}
                        onClick={() => {
                            setDeleting(true);
                        }}
                    >
                        Delete
                    </button>
                )}
            </div>
            {isDeleting && saved && <DeleteDialog figure={saved} onClose={close} />}
        </li>
    );
}

function NewFigureButton({ topics, hint }: { topics: Titled[]; hint: string }) {
    const store = useStore();
    const [isOpen, setOpen] = useState(false);
    return (
        <>
            <button
                type="button"
                class="primary"
                onClick={() => {
                    setOpen(true);
                }}
            >
                New figure…
            </button>
            {isOpen && (
                <Dialog
                    title="Choose a topic for your figure"
                    onClose={() => {
                        setOpen(false);
                    }}
                >
                    <p class="muted">{hint}</p>
                    <div class="figure-topics">
                        {topics.map(({ id, title }) => (
                            <button
                                type="button"
                                key={id}
                                onClick={() => void startNewRun(store, id)}
                            >
                                {title}
                            </button>
                        ))}
                    </div>
                </Dialog>
            )}
        </>
    );
}

export function GalleryPage() {
    const store = useStore();
    const [text, setText] = useState(lastVisit.text);
    const [topic, setTopic] = useState(lastVisit.topic);
    Object.assign(lastVisit, { text, topic });
    const thumbnails = useMemo(() => new Thumbnails(store), [store]);
    const saved = useMemo(() => savedFigures(store), [store.revision]);
    const gallery = useMemo(
        () => store.query('gallery', { text: text.trim(), topic, saved }),
        [store, text, topic, saved],
    );
    useLayoutEffect(() => {
        scrollTo(0, lastVisit.scroll);
        lastVisit.scroll = 0;
        return () => {
            thumbnails.stop();
        };
    }, [thumbnails]);
    const own = gallery.saved.flatMap((index) => saved[index] ?? []);
    return (
        <>
            <Header parent={{ link: links.teach, label: 'Teach' }} title="Figures" />
            <main class="page figure-gallery">
                <div class="stack">
                    <Title>Figures</Title>
                    <div class="row">
                        <input
                            type="search"
                            class="grow"
                            aria-label="Search figures"
                            placeholder="Search figures"
                            maxLength={200}
                            value={text}
                            onInput={(event) => {
                                setText(event.currentTarget.value);
                            }}
                        />
                        <select
                            aria-label="Topic"
                            value={topic}
                            onChange={(event) => {
                                setTopic(event.currentTarget.value);
                            }}
                        >
                            <option value="">All topics</option>
                            {gallery.topics.map(({ id, title }) => (
                                <option key={id} value={id}>
                                    {title}
                                </option>
                            ))}
                        </select>
                        <button
                            type="button"
                            title="Open a figure that you saved"
                            onClick={chooseRunFile}
                        >
                            Open…
                        </button>
                        <NewFigureButton topics={gallery.topics} hint={gallery.newFigureHint} />
                    </div>
                    <p class={gallery.hasExactResults ? 'muted' : ''} role="status">
                        {gallery.note}
                    </p>
                </div>
                {own.length > 0 && (
                    <section aria-label="Your figures">
                        <h2 class="caps">Your figures</h2>
                        <ul class="cards">
                            {own.map((figure) => (
                                <Card
                                    key={figure.id}
                                    id={figure.id}
                                    title={figure.name}
                                    saved={figure}
                                    thumbnails={thumbnails}
                                />
                            ))}
                        </ul>
                    </section>
                )}
                {gallery.groups.map(({ heading, entries }) => (
                    <section key={heading}>
                        <h2 class="caps">{heading}</h2>
                        <ul class="cards">
                            {entries.map((entry) => (
                                <Card key={entry.id} {...entry} thumbnails={thumbnails} />
                            ))}
                        </ul>
                    </section>
                ))}
            </main>
        </>
    );
}
