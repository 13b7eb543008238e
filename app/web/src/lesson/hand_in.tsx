// SPDX-License-Identifier: GPL-3.0-or-later
// How a student's results reach the instructor: as a file, or through a learning platform.
import { useId, useMemo, useRef, useState } from 'preact/hooks';
import { saveFile } from '../assets';
import { Dialog } from '../components/dialog';
import type { HandInTarget } from '../protocol';
import { useStore } from '../store';

function HandInDialog({ target, onClose }: { target: HandInTarget; onClose: () => void }) {
    const store = useStore();
    const scopes = useMemo(() => store.query('handInScopes', { target }), [store, store.revision]);
    const [scope, setScope] = useState(0);
    const [student, setStudent] = useState(store.storage.student);
    const [result, setResult] = useState({ isError: false, message: '' });
    const nameField = useRef<HTMLInputElement>(null);
    const helpId = useId();
    const save = () => {
        const savedAt = Math.floor(Date.now() / 1000);
        const file = store.query('resultsFile', { target, ...student, scope, savedAt });
        if ('error' in file) {
            setResult({ isError: true, message: file.error });
            nameField.current?.focus();
            return;
        }
        store.storage.saveStudent(student);
        saveFile(file.name, file.text);
        setResult({
            isError: false,
            message: `Downloaded “${file.name}”. To finish, upload this file or send it to your instructor.`,
        });
    };
    return (
        <Dialog title="Hand in" isNarrow onClose={onClose}>
            <form
                class="stack"
                onSubmit={(event) => {
                    event.preventDefault();
                    save();
                }}
            >
                <p>
                    Download your answers as a file for your instructor. Nothing is sent from here.
                </p>
                <label class="field">
                    Full name
                    <input
                        ref={nameField}
                        value={student.name}
                        maxLength={100}
                        autoComplete="name"
                        aria-required
                        onInput={(event) => {
                            setStudent({ ...student, name: event.currentTarget.value });
                        }}
                    />
                </label>
                <label class="field">
                    Student ID or email address (optional)
                    <input
                        value={student.id}
                        maxLength={100}
                        autoCapitalize="none"
                        spellcheck={false}
                        onInput={(event) => {
                            setStudent({ ...student, id: event.currentTarget.value });
                        }}
                    />
                </label>
                {scopes.length > 1 && (
                    <label class="field">
                        What to hand in
                        <select
                            value={scope}
                            aria-describedby={helpId}
                            onChange={(event) => {
                                setScope(event.currentTarget.selectedIndex);
                            }}
                        >
                            {scopes.map(({ label }, index) => (
                                <option key={label} value={index}>
                                    {label}
                                </option>
                            ))}
                        </select>
                    </label>
                )}
                <p id={helpId} class="muted small lines">
                    {scopes[scope]?.summary}
                </p>
                <div class="stack tight">
                    <p>
                        <button type="submit" class="primary">
                            Download results
                        </button>
                    </p>
                    <p class={`small ${result.isError ? 'bad' : 'good'}`} role="status">
                        {result.message}
                    </p>
                </div>
            </form>
        </Dialog>
    );
}

/** In a learning platform, the score is reported automatically, and there is nothing to hand in. */
export function HandInButton({ target, kind }: { target: HandInTarget; kind?: string }) {
    const store = useStore();
    const [isOpen, setOpen] = useState(false);
    if (store.platform) return null;
    return (
        <>
            <button
                type="button"
                class={kind}
                onClick={() => {
                    // A pack's results cover built-in lessons that may still be downloading.
                    void store.loadCourses().then((error) => {
                        if (error) store.complain(error);
                        else setOpen(true);
                    });
                }}
            >
                Hand in…
            </button>
            {isOpen && (
                <HandInDialog
                    target={target}
                    onClose={() => {
                        setOpen(false);
                    }}
                />
            )}
        </>
    );
}

export function PlatformScore() {
    const store = useStore();
    if (!store.platform?.summary) return null;
    return (
        <section class="callout no-print">
            <div class="grow">
                <h2 class="caps">
                    {store.platform.problem
                        ? 'Not reported yet'
                        : 'Reported to your learning platform'}
                </h2>
                <p>{store.platform.summary}</p>
            </div>
            <button type="button" class="button" onClick={store.exitPlatform}>
                Save and exit
            </button>
        </section>
    );
}
