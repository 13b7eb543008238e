// SPDX-License-Identifier: GPL-3.0-or-later
// Adds the figure to a lecture in Your files, and downloads the changed files.
import { useState } from 'preact/hooks';
import { Dialog, MenuEntry } from '../../components/dialog';
import type { Store } from '../../store';
import { failureOf, saveFiles, takeFiles } from '../export/files';
import { keepLecture, lackingNotes, NOT_SAVED, unsaved } from '../files/open';
import type { FigureSession } from './session';

async function addFigure(store: Store, lecture: { id?: string }): Promise<string> {
    const exported = store.query('addFigureToLecture', lecture);
    if ('error' in exported) return exported.error;
    const files = await takeFiles(store, exported);
    const { key, title } = await keepLecture(store, files, lecture.id);
    // Separate downloads would lose the images' folders.
    const zip = await takeFiles(store, store.query('zipOwnFile', { key }));
    await saveFiles(store, zip.length > 0 ? zip : files);
    const advice =
        zip.length > 0
            ? 'The downloaded zip file has the lecture and its images.'
            : 'Keep the downloaded files in the lecture’s folder.';
    const notice = `Added the figure to “${title}” on the Teach page. ${advice}`;
    return unsaved.has(key) ? `${notice} ${NOT_SAVED}` : notice;
}

export function AddToLecture({ session }: { session: FigureSession }) {
    const { store } = session;
    const [isOpen, setOpen] = useState(false);
    const close = () => {
        setOpen(false);
    };
    const addTo = (lecture: { id?: string }) => () => {
        close();
        session.keep();
        void addFigure(store, lecture)
            .catch(failureOf)
            .then((notice) => {
                store.tell(notice);
            });
    };
    return (
        <>
            <button
                type="button"
                onClick={() => {
                    setOpen(true);
                }}
            >
                Add to lecture…
            </button>
            {isOpen && (
                <Dialog title="Add to lecture" isNarrow onClose={close}>
                    {store
                        .query('ownFiles', {})
                        // A download without the notes could replace the original.
                        .filter(({ kind, key }) => kind !== 'course' && !lackingNotes.has(key))
                        .map(({ id, title, line }) => (
                            <MenuEntry
                                key={id}
                                label={title}
                                detail={line}
                                onClick={addTo({ id })}
                            />
                        ))}
                    <MenuEntry label="New lecture" onClick={addTo({})} />
                    <p class="muted small">
                        To use another lecture, or one that you have edited since you opened it,
                        open its file on the Teach page first.
                    </p>
                </Dialog>
            )}
        </>
    );
}
