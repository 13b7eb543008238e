// SPDX-License-Identifier: GPL-3.0-or-later
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Cached } from '../components/cached';
import { Diagram } from '../components/diagram';
import { Dialog, MenuEntry } from '../components/dialog';
import { Icon, IconButton } from '../components/icon';
import { CopyField, LocalLinkWarning } from '../components/share';
import { Header } from '../components/shell';
import { TeachRunButton } from '../components/teaching_entries';
import { Narration, Transport, WhyButton } from '../components/transport';
import type { SandboxView } from '../protocol';
import { absolute, links, navigate, runLink, SET_UP, showInAddressBar } from '../routes';
import { type Store, useStore } from '../store';
import { FlawsDialog } from './flaws';
import { SidePanel } from './panels';
import { downloadRun } from './run_file';
import { ModeSwitch, SetUpFooter, SetUpTools } from './set_up';

// Writing a link replays the whole run, so longer runs wait for a pause, or for Share.
const MAX_STEPS_WHILE_PLAYING = 2000;
const MAX_STEPS_IN_ADDRESS_BAR = 20_000;
const LINK_DELAY_MS = 700;

async function linkToRun(view: SandboxView, store: Store): Promise<string | null> {
    const isAtStart = view.isUnchanged && view.stage.step === 0;
    return isAtStart
        ? links.sandbox(view.topic, view.scenario)
        : runLink(store.query('script', { ignoresDraft: true }));
}

const linkTo = (view: SandboxView, store: Store) =>
    view.setUp ? runLink(store.query('script', {}), SET_UP) : linkToRun(view, store);

/**
 * Keeps the user's own run in the address bar, so that it survives a reload. Returns false if the
 * run is too large for that.
 */
function useRunInAddressBar(view: SandboxView, isEmbedded: boolean): boolean {
    const store = useStore();
    // Once a run has been too large for a link, it is not written again until it is shorter.
    const [maxSteps, setMaxSteps] = useState(MAX_STEPS_IN_ADDRESS_BAR);
    const { isPlaying, steps } = view.setUp ? { isPlaying: false, steps: 0 } : view.stage;
    // After Cancel or Undo, the address bar may still hold what was discarded.
    const isDue =
        (view.setUp !== undefined || !view.isUnchanged || location.hash.includes('/run/')) &&
        steps <= Math.min(maxSteps, isPlaying ? MAX_STEPS_WHILE_PLAYING : Infinity);
    // The run cannot change while Set up is open, so its link is written only once.
    const earlierRun = useRef<Promise<string | null> | null>(null);
    if (!view.setUp) earlierRun.current = null;
    const pausedView = isPlaying ? null : view;
    useLayoutEffect(() => {
        if (!isDue) return;
        let isCurrent = true;
        const update = async () => {
            const latest = store.view;
            if (latest.kind !== 'sandbox' || (pausedView && pausedView !== latest)) return;
            if (latest.setUp && latest.stage.steps <= MAX_STEPS_IN_ADDRESS_BAR)
                earlierRun.current ??= linkToRun(latest, store);
            const [link, earlier] = await Promise.all([linkTo(latest, store), earlierRun.current]);
            if (!link) setMaxSteps(latest.stage.steps - 1);
            else if (isCurrent) showInAddressBar(isEmbedded ? links.embedded(link) : link, earlier);
        };
        const timer = (pausedView ? setTimeout : setInterval)(() => void update(), LINK_DELAY_MS);
        return () => {
            isCurrent = false;
            clearTimeout(timer);
        };
    }, [store, pausedView, isEmbedded, isDue]);
    return steps <= maxSteps;
}

function DownloadButton({ view, kind = '' }: { view: SandboxView; kind?: string }) {
    const store = useStore();
    return (
        <button
            type="button"
            class={kind}
            onClick={() => {
                downloadRun(view, store);
            }}
        >
            {view.setUp ? 'Download the starting state' : 'Download the run'}
        </button>
    );
}

interface ShareDialogProps {
    view: SandboxView;
    link: string | null;
    onClose: () => void;
}

function ShareDialog({ view, link, onClose }: ShareDialogProps) {
    const frame =
        link &&
        `<iframe src="${absolute(links.embedded(link))}" title="Lockstep simulation" width="100%" height="640"></iframe>`;
    return (
        <Dialog
            title={view.setUp ? 'Share this starting state' : 'Share this run'}
            onClose={onClose}
        >
            <div class="stack">
                {link && frame ? (
                    <>
                        <p>
                            {view.setUp
                                ? 'The link contains this starting state, and opens in Set up.'
                                : 'The link contains the whole run, and opens at the current step.'}{' '}
                            Nothing is uploaded.
                        </p>
                        <LocalLinkWarning advice="To share the run with others, download it and send them the file." />
                        <CopyField label="Link" text={absolute(link)} />
                        <CopyField label="HTML to embed it in a page" text={frame} />
                    </>
                ) : (
                    <p>
                        This run is too large for a link. Download it and share the file, which
                        opens in the browser or in the desktop app.
                    </p>
                )}
                <div class="row">
                    <DownloadButton view={view} kind={link ? '' : 'primary'} />
                </div>
            </div>
        </Dialog>
    );
}

export function Actions({ view, isEmbedded }: { view: SandboxView; isEmbedded: boolean }) {
    const { send } = useStore();
    const [opened, setOpened] = useState<'scenarios' | 'more' | 'flaws' | null>(null);

    const open = (dialog: typeof opened) => () => {
        setOpened(dialog);
    };
    const close = open(null);
    const { flaws } = view;
    const openScenario = (index: number) => {
        const link = links.sandbox(view.topic, index);
        navigate(isEmbedded ? links.embedded(link) : link);
    };
    return (
        <>
            {view.scenarios.length > 0 && (
                <button
                    type="button"
                    class="scenario accent"
                    title="Choose a scenario"
                    aria-haspopup="dialog"
                    onClick={open('scenarios')}
                >
                    {view.scenarios[view.scenario ?? -1]?.name ?? 'Scenarios'}
                    <Icon name="down" />
                </button>
            )}
            {view.actions
                .filter((action) => action.isMain)
                .map(({ index, label, help }) => (
                    <button
                        type="button"
                        key={index}
                        class="main-action"
                        title={help}
                        onClick={() => {
                            send({ call: 'action', index });
                        }}
                    >
                        {label}
                    </button>
                ))}
            <button type="button" aria-haspopup="dialog" onClick={open('more')}>
                <span class="wide-only">More</span>
                <span class="narrow-only">Actions</span>
            </button>
            {(flaws.list.length > 0 || flaws.canSearch) && (
                <button
                    type="button"
                    class={flaws.list.some((flaw) => flaw.isOn) ? 'wrong' : ''}
                    aria-haspopup="dialog"
                    onClick={open('flaws')}
                >
                    {flaws.label}
                </button>
            )}
            {view.hasPreviousRun && (
                <button
                    type="button"
                    title="Restore the run that you started over from"
                    onClick={() => {
                        send({ call: 'previousRun' });
                    }}
                >
                    Previous run
                </button>
            )}
            {view.branches.length > 1 && (
                <select
                    aria-label="Branch"
                    value={view.branch}
                    onChange={(event) => {
                        send({ call: 'branch', index: Number(event.currentTarget.value) });
                    }}
                >
                    {view.branches.map((name, index) => (
                        <option key={index} value={index}>
                            {name}
                        </option>
                    ))}
                </select>
            )}
            {opened === 'scenarios' && (
                <Dialog title="Scenarios" isPopup onClose={close}>
                    {view.scenarios.map(({ name, description }, index) => (
                        <MenuEntry
                            key={name}
                            label={name}
                            detail={description}
                            onClick={() => {
                                openScenario(index);
                            }}
                        />
                    ))}
                </Dialog>
            )}
            {opened === 'more' && (
                <Dialog title="Actions" isPopup onClose={close}>
                    {view.actions.map(({ index, label, help, refusal }) => (
                        <MenuEntry
                            key={index}
                            label={label}
                            detail={refusal || help}
                            isDisabled={refusal !== ''}
                            onClick={() => {
                                close();
                                send({ call: 'action', index });
                            }}
                        />
                    ))}
                </Dialog>
            )}
            {opened === 'flaws' && <FlawsDialog flaws={flaws} onClose={close} />}
        </>
    );
}

export function SandboxScreen({ view, isEmbedded }: { view: SandboxView; isEmbedded: boolean }) {
    const store = useStore();
    const [shared, setShared] = useState<{ link: string | null } | null>(null);
    const [isPanelOpen, setPanelOpen] = useState(false);
    const fitsInAddressBar = useRunInAddressBar(view, isEmbedded);
    const isUnsaved = !fitsInAddressBar && !view.isUnchanged && !view.isAsOpened;
    useLayoutEffect(() => {
        if (isEmbedded) document.title = `${view.title} · Lockstep`;
    }, [isEmbedded, view.title]);
    const share = async () => {
        // The header is cached, so `view` may be that of an earlier step.
        if (store.view.kind === 'sandbox') setShared({ link: await linkTo(store.view, store) });
    };
    const showInvariants = () => {
        setPanelOpen(true);
        store.send({ call: 'tab', name: 'invariants' });
        document.getElementById('tab-invariants')?.focus();
    };
    const status = view.status.text && (
        <button
            type="button"
            class={`status quiet ${view.status.isViolated ? 'wrong' : 'right'}`}
            aria-label={view.status.text}
            disabled={view.setUp !== undefined}
            onClick={showInvariants}
        >
            <span class="badge">
                <Icon name={view.status.isViolated ? 'cross' : 'check'} />
            </span>
            <span class="wide-only">{view.status.text}</span>
        </button>
    );
    return (
        <div class={`screen sandbox-screen ${isEmbedded ? 'embedded' : ''}`}>
            {isEmbedded ? (
                <header class="bar">
                    <strong class="grow">{view.title}</strong>
                    {status}
                    <a
                        href={absolute(location.hash.replace('embed/', ''))}
                        target="_blank"
                        rel="noopener"
                    >
                        Open in Lockstep
                    </a>
                </header>
            ) : (
                <Cached
                    by={[
                        view.fileName,
                        view.title,
                        view.status,
                        !view.setUp,
                        store.revision,
                        store.storage.problem,
                        store.platform?.summary,
                    ]}
                >
                    <Header
                        parent={{ link: links.topics, label: 'Sandbox' }}
                        title={view.fileName || view.title}
                    >
                        {status}
                        <TeachRunButton />
                        <IconButton icon="share" label="Share" onClick={() => void share()} />
                    </Header>
                </Cached>
            )}
            {isUnsaved && (
                <p class="banner" role="alert">
                    This run is too large to autosave, so reloading the page loses your changes.{' '}
                    <DownloadButton view={view} kind="link" />
                </p>
            )}
            <main class={view.setUp ? 'sandbox set-up' : 'sandbox'}>
                <h1 class="unseen">{view.title} sandbox</h1>
                <Cached
                    by={[
                        view.actions,
                        view.flaws,
                        view.scenario,
                        view.branches,
                        view.branch,
                        view.hasPreviousRun,
                        view.canSetUp,
                        view.setUp,
                    ]}
                >
                    <div class="actions" role="group" aria-label="Actions">
                        {view.canSetUp && <ModeSwitch isSetUp={view.setUp !== undefined} />}
                        {view.setUp ? (
                            <SetUpTools setUp={view.setUp} />
                        ) : (
                            <Actions view={view} isEmbedded={isEmbedded} />
                        )}
                    </div>
                </Cached>
                <section class="stage" aria-label="Simulation">
                    <Diagram hasActions>
                        {view.setUp ? (
                            <p class="muted small grow">{view.setUp.hint}</p>
                        ) : (
                            <>
                                <Narration stage={view.stage} />
                                <WhyButton stage={view.stage} />
                            </>
                        )}
                    </Diagram>
                    {view.setUp ? (
                        <SetUpFooter setUp={view.setUp} />
                    ) : (
                        <Transport stage={view.stage} />
                    )}
                </section>
                {!view.setUp && (
                    <SidePanel view={view} isOpen={isPanelOpen} onOpenChange={setPanelOpen} />
                )}
            </main>
            {shared && (
                <ShareDialog
                    view={view}
                    link={shared.link}
                    onClose={() => {
                        setShared(null);
                    }}
                />
            )}
        </div>
    );
}
