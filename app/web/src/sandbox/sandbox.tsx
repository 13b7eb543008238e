// SPDX-License-Identifier: GPL-3.0-or-later
import { cloneElement, type VNode } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Cached } from '../components/cached';
import { useShortcuts } from '../components/commands';
import { Diagram, type DiagramTools } from '../components/diagram';
import { NoticeRows, useWarning } from '../components/notice';
import { Narration } from '../components/transport';
import { useOverlay } from '../history';
import type { SandboxView } from '../protocol';
import { useStore } from '../store';
import { LOADING_TEACHING, messageOf } from '../teaching_loader';
import { Actions } from './actions';
import { bindCommands, type CommandHost } from './commands';
import { SandboxDialog } from './dialogs';
import { SandboxFooter } from './footer';
import { SandboxHeader } from './header';
import { SidePanel } from './panels';
import { isChanged, useRunAutosave } from './run_link';
import { SetUpFooter, SetUpTools } from './set_up';
import { QuickSettings } from './settings';
import { DownloadButton } from './share';

/** Loads the teaching tools. Only the latest request runs, and only if the sandbox is still open. */
function useTeaching(): CommandHost['withTeaching'] {
    const store = useStore();
    const wanted = useRef<unknown>(null);
    useLayoutEffect(() => () => (wanted.current = null), []);
    return (work) => {
        wanted.current = work;
        if (store.view.kind === 'sandbox' && store.view.stage.isPlaying)
            store.send({ call: 'play' });
        if (!store.teaching) store.tell(LOADING_TEACHING);
        store
            .loadTeachingForScreen()
            .finally(() => {
                store.notices.remove(({ text }) => text === LOADING_TEACHING);
            })
            .then((teaching) => {
                if (wanted.current !== work) return;
                return work(teaching);
            })
            .catch((error: unknown) => {
                store.complain(messageOf(error));
            });
    };
}

const NOT_SAVED = 'This run could not be saved in your browser. To keep your changes, download it.';

/** They take their space from the diagram, so no control moves. */
function Banners({ view, isEmbedded }: { view: SandboxView; isEmbedded: boolean }) {
    const isSaved = useRunAutosave(view, isEmbedded) || !isChanged(view);
    useWarning(isSaved ? '' : NOT_SAVED, {
        action: <DownloadButton view={view} kind="link" />,
        asksBeforeLeaving: true,
    });
    return <NoticeRows />;
}

/** The style sheet decides whether the screen is so small that the open side panel is a sheet. */
function useIsSheet(isOpen: boolean): boolean {
    const [isSheet, setSheet] = useState(false);
    useLayoutEffect(() => {
        if (!isOpen) return;
        const update = () => {
            const panel = document.querySelector('.side-panel');
            setSheet(!!panel && getComputedStyle(panel).getPropertyValue('--is-sheet') !== '');
        };
        update();
        addEventListener('resize', update);
        return () => {
            removeEventListener('resize', update);
        };
    }, [isOpen]);
    return isOpen && isSheet;
}

export function SandboxScreen({ view, isEmbedded }: { view: SandboxView; isEmbedded: boolean }) {
    const store = useStore();
    const [dialog, open] = useState('');
    // A small screen shows only the tabs until the panel is opened.
    const [panel, setPanel] = useState<'default' | 'open' | 'hidden'>('default');
    const diagram = useRef<DiagramTools>(null);
    // The Compare mode covers the sandbox, which stays exactly as it is.
    const [comparison, setComparison] = useState<VNode | null>(null);
    const title = view.fileName || view.title;
    useLayoutEffect(() => {
        if (!comparison) document.title = `${title} · Lockstep`;
    }, [title, comparison]);

    const host: CommandHost = {
        store,
        view,
        isEmbedded,
        diagram,
        open,
        withTeaching: useTeaching(),
        compare: () => {
            if (store.view.kind === 'sandbox' && store.view.setUp)
                store.send({ call: 'switchToRun' });
            host.withTeaching(async (teaching) => {
                setComparison(await teaching.compareRun(store, setComparison.bind(null, null)));
            });
        },
        showTab: (name) => {
            setPanel('open');
            store.send({ call: 'tab', name });
            setTimeout(() => document.getElementById('panel')?.focus());
        },
        toggleSidePanel: () => {
            setPanel((state) => (state === 'hidden' ? 'open' : 'hidden'));
        },
    };
    const workOf = (id: string) => {
        // Buttons are cached, so their `view` may be that of an earlier step.
        if (store.view.kind !== 'sandbox' || comparison) return;
        const entry = bindCommands({ ...host, view: store.view }).get(id);
        return entry?.isDisabled ? undefined : entry?.run;
    };
    const run = (id: string) => workOf(id)?.();
    useShortcuts(workOf);
    const isSheet = useIsSheet(panel === 'open' && !view.setUp && !comparison);
    useOverlay(setPanel.bind(null, 'default'), isSheet);

    // Preact would skip the same element.
    if (comparison) return cloneElement(comparison);
    const { setUp } = view;
    return (
        <div class="screen sandbox-screen">
            <SandboxHeader host={host} run={run} />
            <main class={setUp ? 'sandbox set-up' : `sandbox running panel-${panel}`}>
                <h1 class="unseen">{view.title} sandbox</h1>
                <Cached by={[view.actions, view.flaws, view.hasPreviousRun, setUp]}>
                    <div class="actions" role="group" aria-label="Actions">
                        {setUp ? (
                            <SetUpTools setUp={setUp} />
                        ) : (
                            <Actions view={view} offersSavedRuns={!isEmbedded} />
                        )}
                    </div>
                </Cached>
                <section class="stage" aria-label="Simulation">
                    <Banners view={view} isEmbedded={isEmbedded} />
                    <Diagram hasActions tools={diagram} hasCaption={!!setUp}>
                        {setUp ? (
                            <p class="muted small grow">{setUp.hint}</p>
                        ) : (
                            <Narration stage={view.stage} />
                        )}
                    </Diagram>
                    {setUp && <SetUpFooter setUp={setUp} />}
                </section>
                {!setUp && <SandboxFooter view={view} run={run} />}
                {!setUp && panel !== 'hidden' && (
                    <SidePanel
                        view={view}
                        isOpen={panel === 'open'}
                        onOpenChange={(isOpen) => {
                            setPanel(isOpen ? 'open' : 'default');
                        }}
                    >
                        {!view.settings && <QuickSettings settings={view.quickSettings} />}
                    </SidePanel>
                )}
            </main>
            {dialog && <SandboxDialog key={dialog} id={dialog} host={host} />}
        </div>
    );
}
