// SPDX-License-Identifier: GPL-3.0-or-later
// The list of lessons and course packs that the user has opened.
import { useId, useMemo, useRef, useState } from 'preact/hooks';
import { Dialog } from '../../components/dialog';
import { links } from '../../routes';
import { chooseFolder, chooseRunFile } from '../../sandbox/run_file';
import { useStore } from '../../store';
import { savedFigures } from '../figures/saved';
import { MaterialActions } from '../material_actions';
import { NewLectureDialog } from './new_lecture';
import {
    lackingNotes,
    NOT_SAVED,
    problemsOf,
    reconvertDeck,
    removeFiles,
    unsaved,
    warningOf,
} from './open';
import type { OwnFile } from './protocol';
import './files.css';

export { openFiles, restoreOwnFiles } from './open';

const MAX_EXPANDED_PROBLEMS = 8;

function Problems({ lines }: { lines: string[] }) {
    if (lines.length === 0) return null;
    return (
        <details class="file-problems small" open={lines.length <= MAX_EXPANDED_PROBLEMS}>
            <summary>Problems found ({lines.length})</summary>
            {lines.map((line) => (
                <p key={line}>{line}</p>
            ))}
        </details>
    );
}

function DeckChoices({ file }: { file: OwnFile }) {
    const store = useStore();
    const choices = useMemo(
        () => [
            { name: 'Written for', field: 'tool' as const, items: store.query('deckTools', {}) },
            { name: 'Topic', field: 'topic' as const, items: store.query('deckTopics', {}) },
        ],
        [store],
    );
    // `file` lags behind while a conversion runs, and must not undo an earlier choice.
    const [pending, setPending] = useState<OwnFile | null>(null);
    const chosen = pending ?? file;
    const convert = async (wanted: OwnFile) => {
        setPending(wanted);
        await reconvertDeck(store, wanted);
        setPending((latest) => (latest === wanted ? null : latest));
    };
    return (
        <div class="row">
            {choices.map(({ name, field, items }) => (
                <label class="field" key={field}>
                    {name}
                    <select
                        value={chosen[field]}
                        onChange={({ currentTarget: { value } }) => {
                            void convert({ ...chosen, [field]: value });
                        }}
                    >
                        {items.map(({ id, label }) => (
                            <option key={id} value={id}>
                                {label}
                            </option>
                        ))}
                    </select>
                </label>
            ))}
        </div>
    );
}

function FileRow({ file, onRemove }: { file: OwnFile; onRemove: () => void }) {
    const { id, title } = file;
    const isCourse = file.kind === 'course';
    return (
        <li>
            <div>
                <h3>
                    <a href={isCourse ? links.course(id) : links.lesson(id)}>{title}</a>
                </h3>
                <p class="muted small">{file.line}</p>
                {file.deck && <DeckChoices file={file} />}
                {warningOf(file) && <p class="small lines">{warningOf(file)}</p>}
                {unsaved.has(file.key) && <p class="small">{NOT_SAVED}</p>}
                {lackingNotes.has(file.key) && (
                    <p class="small">Open the original file again to get its speaker notes.</p>
                )}
            </div>
            <div class="row">
                <button
                    type="button"
                    class="quiet"
                    aria-label={`Remove ${title}`}
                    onClick={onRemove}
                >
                    Remove…
                </button>
                {isCourse ? (
                    <a
                        class="button"
                        href={links.teachCourse(id)}
                        aria-label={`Slides of ${title}`}
                    >
                        Slides
                    </a>
                ) : (
                    <MaterialActions id={id} title={title} />
                )}
            </div>
            <Problems lines={problemsOf(file.key)} />
        </li>
    );
}

interface RemovalProps {
    files: OwnFile[];
    onConfirm: () => void;
    onCancel: () => void;
}

function RemovalDialog({ files: [first, second], onConfirm, onCancel }: RemovalProps) {
    if (!first) return null;
    return (
        <Dialog
            title={second ? 'Remove all your files from Lockstep?' : first.removalQuestion}
            isNarrow
            onClose={onCancel}
        >
            <div class="stack">
                <p>
                    This deletes what the browser has stored, including the speaker notes. Your
                    original files and your progress are kept.
                </p>
                <div class="row">
                    <button type="button" onClick={onCancel}>
                        Cancel
                    </button>
                    <button type="button" class="primary" onClick={onConfirm}>
                        Remove
                    </button>
                </div>
            </div>
        </Dialog>
    );
}

export function OwnFiles({ hidesIfEmpty = false }: { hidesIfEmpty?: boolean }) {
    const store = useStore();
    const files = useMemo(() => store.query('ownFiles', {}), [store, store.revision]);
    const [toRemove, setToRemove] = useState<OwnFile[]>([]);
    const [isWriting, setWriting] = useState(false);
    const figures = useMemo(() => savedFigures(store), [store.revision]);
    const headingId = useId();
    const openButton = useRef<HTMLButtonElement>(null);
    if (hidesIfEmpty && files.length === 0) return null;
    return (
        <section aria-labelledby={headingId}>
            <h2 class="caps" id={headingId}>
                Your files
            </h2>
            <div class="stack">
                {files.length + figures.length > 0 && (
                    <ul class="own-files">
                        {files.map((file) => (
                            <FileRow
                                key={file.key}
                                file={file}
                                onRemove={() => {
                                    setToRemove([file]);
                                }}
                            />
                        ))}
                        {figures.length > 0 && (
                            <li>
                                <div>
                                    <h3>
                                        <a href={links.gallery}>Your figures ({figures.length})</a>
                                    </h3>
                                    <p class="muted small">
                                        {figures
                                            .slice(0, 3)
                                            .map(({ name }) => name)
                                            .join(' · ')}
                                    </p>
                                </div>
                            </li>
                        )}
                    </ul>
                )}
                <div class="row">
                    <button type="button" ref={openButton} onClick={chooseRunFile}>
                        Open a file…
                    </button>
                    <button type="button" onClick={chooseFolder}>
                        Open a folder…
                    </button>
                    <button
                        type="button"
                        onClick={() => {
                            setWriting(true);
                        }}
                    >
                        Write a lecture…
                    </button>
                    {files.length > 1 && (
                        <button
                            type="button"
                            onClick={() => {
                                setToRemove(files);
                            }}
                        >
                            Remove all…
                        </button>
                    )}
                    <span class="muted small">
                        {files.length > 0
                            ? 'Nothing is uploaded, but this browser keeps a copy. Speaker notes stay only until you close this tab.'
                            : 'Or drop a lesson, course pack, run or figure on any page. Nothing is uploaded.'}
                    </span>
                </div>
            </div>
            {isWriting && (
                <NewLectureDialog
                    onClose={() => {
                        setWriting(false);
                    }}
                />
            )}
            <RemovalDialog
                files={toRemove}
                onCancel={() => {
                    setToRemove([]);
                }}
                onConfirm={() => {
                    setToRemove([]);
                    void removeFiles(store, toRemove).then(() => openButton.current?.focus());
                }}
            />
        </section>
    );
}
