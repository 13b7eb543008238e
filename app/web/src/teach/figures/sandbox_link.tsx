// SPDX-License-Identifier: GPL-3.0-or-later
// The way from a figure to the sandbox and back.
import { render } from 'preact';
import { Dialog, MenuEntry } from '../../components/dialog';
import { links, navigate, packScript, SET_UP } from '../../routes';
import type { Store } from '../../store';
import { openPath, openSource } from './open';
import type { SandboxRun } from './protocol';
import { type FigureSession, standardLink } from './session';

const LAST_FIGURE = 'lockstep/last-figure';

/** The figure that the sandbox's run belongs to. Session storage keeps it through a reload. */
let linked = '';
try {
    linked = sessionStorage.getItem(LAST_FIGURE) ?? '';
} catch {
    // It then lasts until the next reload.
}

function setLinked(value: string) {
    linked = value;
    try {
        sessionStorage.setItem(LAST_FIGURE, value);
    } catch {
        // It then lasts until the next reload.
    }
}

/** Links the figure to the page at `link`, until the user goes anywhere else. */
function linkToPage(session: FigureSession, link: string, isEditing: boolean) {
    setLinked(`${session.view.content.topic} ${session.link}`);
    session.store.isEditingFigure = isEditing;
    const unlink = () => {
        if (location.hash === link) return;
        removeEventListener('hashchange', unlink);
        setLinked('');
        session.store.isEditingFigure = false;
    };
    addEventListener('hashchange', unlink);
}

/** Lets Make a figure continue this one, if the user has returned to the run that it came from. */
export function leaveFigure(session: FigureSession): void {
    session.flush();
    if (session.isSaved && !linked && location.hash === session.origin.parent?.link)
        linkToPage(session, location.hash, false);
}

const sandboxLink = async ({ script, isSetUp }: SandboxRun) =>
    links.run(await packScript(script)) + (isSetUp ? SET_UP : '');

export async function editRun(session: FigureSession): Promise<void> {
    const run = session.store.query('figureRun', {});
    if (!run) return;
    const link = await sandboxLink(run);
    session.keep();
    session.flush();
    linkToPage(session, link, true);
    navigate(link);
}

export async function startNewRun(store: Store, topic: string): Promise<void> {
    const run = store.query('newFigureRun', { topic });
    if (run)
        navigate(
            await sandboxLink(run),
            'When you are ready, choose Export and then Make a figure.',
        );
}

async function resumeFigure(store: Store, link: string) {
    const session = await openPath(store, link.slice(standardLink('').length));
    if (typeof session !== 'string' && session.origin.parent) {
        // Close must return to the edited run, and not to the one that the figure started from.
        const isSetUp = store.view.kind === 'sandbox' && store.view.setUp !== undefined;
        session.origin.parent = {
            link: await sandboxLink({ script: store.query('script', {}), isSetUp }),
            label: 'Sandbox',
        };
    }
    const error =
        typeof session === 'string'
            ? session
            : store.query('replaceFigureRun', { source: { screen: true } });
    setLinked('');
    store.isEditingFigure = false;
    store.refresh();
    if (error) store.complain(error);
    else navigate(link);
}

function startFigure(store: Store) {
    const parent = {
        link: location.hash,
        label: store.view.kind === 'sandbox' ? 'Sandbox' : 'Lesson',
    };
    const session = openSource(store, { screen: true }, { parent });
    setLinked('');
    if (typeof session === 'string') store.complain(session);
    else navigate(session.link);
}

function askWhichFigure(store: Store, link: string) {
    const host = document.body.appendChild(document.createElement('div'));
    const close = () => {
        render(null, host);
        host.remove();
    };
    render(
        <Dialog title="Make a figure" isPopup onClose={close}>
            <MenuEntry
                label="Continue the last figure"
                onClick={() => {
                    close();
                    void resumeFigure(store, link);
                }}
            />
            <MenuEntry
                label="Start a new figure"
                onClick={() => {
                    close();
                    startFigure(store);
                }}
            />
        </Dialog>,
        host,
    );
}

/** Starts a figure from the diagram on screen, or returns to the one whose run is being edited. */
export async function makeFigure(store: Store): Promise<void> {
    const { view } = store;
    const [topic, link] = linked.split(' ');
    if (!link || view.kind !== 'sandbox' || view.topic !== topic) startFigure(store);
    else if (store.isEditingFigure) await resumeFigure(store, link);
    else askWhichFigure(store, link);
}
