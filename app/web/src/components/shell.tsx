// SPDX-License-Identifier: GPL-3.0-or-later
// The header, the main menu, and the frame around a page.
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { loadLicenses, saveFile } from '../assets';
import { HandInButton } from '../lesson/hand_in';
import type { HandInTarget } from '../protocol';
import { links } from '../routes';
import { chooseRunFile } from '../sandbox/run_file';
import { useStore } from '../store';
import { Dialog, MenuEntry } from './dialog';
import { Icon, IconButton } from './icon';
import { CopyField, LocalLinkWarning } from './share';
import { LessonEntries } from './teaching_entries';

// Enough for the engine to see that a file is over its limit, without reading all of a huge one.
const MAX_IMPORT_BYTES = 9 << 20;

export const themes = { auto: 'Automatic', light: 'Light', dark: 'Dark', projector: 'Projector' };

export function ProgressEntries() {
    const store = useStore();
    const fileInput = useRef<HTMLInputElement>(null);
    const [result, setResult] = useState({ succeeded: true, message: '' });
    const exportProgress = () => {
        const { name, text } = store.query('exportProgress', store.storage.student);
        saveFile(name, text);
        setResult({
            succeeded: true,
            message: `Saved as ${name}. You can import it on another device or in the desktop app.`,
        });
    };
    const importProgress = async (input: HTMLInputElement) => {
        const text = await input.files?.[0]?.slice(0, MAX_IMPORT_BYTES).text();
        if (text === undefined) return;
        input.value = '';
        const message = await store.loadCourses();
        const imported = message ? null : store.query('importProgress', { text });
        if (imported?.studentName && !store.storage.student.name)
            store.storage.saveStudent({ name: imported.studentName, id: imported.studentId });
        setResult(imported ?? { succeeded: false, message });
        store.refresh();
    };
    return (
        <>
            <MenuEntry label={store.command('exportProgress').label} onClick={exportProgress} />
            <MenuEntry
                label={store.command('importProgress').label}
                onClick={() => fileInput.current?.click()}
            />
            <input
                ref={fileInput}
                type="file"
                accept=".txt,text/plain"
                hidden
                onChange={(event) => void importProgress(event.currentTarget)}
            />
            <p class={`small ${result.succeeded ? 'good' : 'bad'}`} role="status">
                {result.message}
            </p>
        </>
    );
}

export function Licenses() {
    const [text, setText] = useState('Loading…');
    const load = () => {
        loadLicenses().then(setText, () => {
            setText('The licenses could not be loaded. Check your connection.');
        });
    };
    return (
        <details class="small muted" onToggle={load}>
            <summary>Licenses</summary>
            <pre tabIndex={0}>{text}</pre>
        </details>
    );
}

function MainMenu({ handIn, onClose }: { handIn: HandInTarget | undefined; onClose: () => void }) {
    const store = useStore();
    return (
        <Dialog title="Menu" isPopup onClose={onClose}>
            <nav aria-label="Menu" onClick={onClose}>
                <a class="entry" href={links.learn}>
                    Learn
                </a>
                <a class="entry" href={links.topics}>
                    Sandbox
                </a>
                {store.canTeach && (
                    <a class="entry" href={links.teach}>
                        Teach
                    </a>
                )}
                <a class="entry" href={links.review}>
                    {store.command('review').label}{' '}
                </a>
                <a class="entry" href={links.newExam('')}>
                    {store.command('exam').label}
                </a>
                <a class="entry" href={links.glossary}>
                    {store.command('glossary').label}{' '}
                </a>
            </nav>
            <hr />
            {store.canTeach && store.view.kind === 'lesson' && (
                <LessonEntries id={store.view.id} onClose={onClose} />
            )}
            <MenuEntry
                label={store.command('open').label}
                onClick={() => {
                    onClose();
                    chooseRunFile();
                }}
            />
            {handIn && <HandInButton target={handIn} kind="entry" />}
            {/* Imported answers would change the score that a platform has recorded. */}
            {store.platform ? (
                <MenuEntry
                    label={store.command('exitPlatform').label}
                    onClick={() => {
                        onClose();
                        store.exitPlatform();
                    }}
                />
            ) : (
                <ProgressEntries />
            )}
            <hr />
            <div class="stack">
                <label class="setting-head">
                    {store.command('themes').label}
                    <select
                        value={store.theme}
                        onChange={(event) => {
                            store.setTheme(event.currentTarget.value);
                        }}
                    >
                        {Object.entries(themes).map(([value, label]) => (
                            <option key={value} value={value}>
                                {label}
                            </option>
                        ))}
                    </select>
                </label>
                {store.view.kind === 'lesson' && !store.platform && (
                    <div>
                        <CopyField label="Link to this page" text={location.href} />
                        <LocalLinkWarning />
                    </div>
                )}
                <Licenses />
            </div>
        </Dialog>
    );
}

interface HeaderProps {
    /** Pages without a parent show the site's navigation instead. */
    parent?: { link: string; label: string };
    title: string;
    /** The menu offers to hand this in, even if it is not assigned. */
    handIn?: HandInTarget | undefined;
    children?: ComponentChildren;
}

export function Header({ parent, title, handIn, children }: HeaderProps) {
    const store = useStore();
    const [isMenuOpen, setMenuOpen] = useState(false);
    useLayoutEffect(() => {
        document.title = `${title} · Lockstep`;
    }, [title]);
    const sectionLink = (link: string, label: string) => (
        <a href={link} aria-current={title === label ? 'page' : undefined}>
            {label}
        </a>
    );
    return (
        <header>
            <div class={`bar ${parent ? 'has-parent' : ''}`}>
                <a class="brand" href={links.learn}>
                    Lockstep
                </a>
                {parent ? (
                    <nav class="crumbs" aria-label="Breadcrumb">
                        <a href={parent.link} aria-label={`Back to ${parent.label}`}>
                            <Icon name="back" />
                            <span>{parent.label}</span>
                        </a>
                        <strong>{title}</strong>
                    </nav>
                ) : (
                    <nav class="sections" aria-label="Sections">
                        {sectionLink(links.learn, 'Learn')}
                        {sectionLink(links.topics, 'Sandbox')}
                        {store.canTeach && (
                            <span class="wide-only">{sectionLink(links.teach, 'Teach')}</span>
                        )}
                        <span class="wide-only">{sectionLink(links.glossary, 'Glossary')}</span>
                        <a class="search-link" href={links.search('')} aria-label="Search">
                            <Icon name="search" />
                            <span class="wide-only">Search</span>
                        </a>
                    </nav>
                )}
                {children}
                <IconButton
                    icon="menu"
                    label="Menu"
                    onClick={() => {
                        setMenuOpen(true);
                    }}
                />
            </div>
            {isMenuOpen && (
                <MainMenu
                    handIn={handIn}
                    onClose={() => {
                        setMenuOpen(false);
                    }}
                />
            )}
        </header>
    );
}

/** Takes the focus when it appears, so that a screen reader announces the new page. */
export function Title({ children }: { children: ComponentChildren }) {
    const ref = useRef<HTMLHeadingElement>(null);
    useLayoutEffect(() => {
        scrollTo(0, 0);
        ref.current?.focus({ preventScroll: true });
    }, []);
    return (
        <h1 ref={ref} tabIndex={-1} dir="auto">
            {children}
        </h1>
    );
}

export function Problem({
    title = 'This link cannot be opened',
    message,
}: {
    title?: string;
    message: string;
}) {
    return (
        <>
            <Header title={title} />
            <main class="page narrow stack">
                <Title>{title}</Title>
                <p role="alert">{message}</p>
                <p>
                    <a href={links.learn}>Go to all courses</a>
                </p>
            </main>
        </>
    );
}
