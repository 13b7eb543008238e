// SPDX-License-Identifier: GPL-3.0-or-later
// The sandbox's navigation row.
import { Cached } from '../components/cached';
import { type RunCommand, Tool } from '../components/commands';
import { Icon, IconButton } from '../components/icon';
import { absolute, links } from '../routes';
import type { CommandHost } from './commands';
import { ModeSwitch } from './set_up';

interface HeaderProps {
    host: CommandHost;
    run: RunCommand;
    isInspecting: boolean;
}

export function SandboxHeader({ host, run, isInspecting }: HeaderProps) {
    const { store, view, isEmbedded } = host;
    const { title, status, canSetUp } = view;
    const isSetUp = view.setUp !== undefined;
    const name = view.fileName || view.cues.bar.run;
    const showsAll = isInspecting || isSetUp;
    const fullLink = isEmbedded && absolute(location.hash.replace('embed/', ''));
    const opens = (dialog: string) => () => {
        host.open(dialog);
    };
    return (
        <Cached by={[title, name, status, canSetUp, isSetUp, showsAll, fullLink, store.revision]}>
            <header class="bar sandbox-bar stage-bar">
                {!isEmbedded && (
                    <a class="button square" href={links.learn} title={store.command('home').label}>
                        <Icon name="home" />
                    </a>
                )}
                <button
                    type="button"
                    class="chooser"
                    title="Choose a topic or scenario"
                    aria-haspopup="dialog"
                    onClick={opens('chooser')}
                >
                    <span>
                        <strong>{title}</strong> <span>{name}</span>
                    </span>
                    <Icon name="down" />
                </button>
                {showsAll && (
                    <ModeSwitch
                        current={isSetUp ? 'setUp' : 'run'}
                        canSetUp={canSetUp}
                        canCompare={store.canTeach && !isEmbedded}
                        onChoose={(mode) => {
                            run(mode === 'compare' ? mode : 'setUp');
                        }}
                    />
                )}
                <div class="bar-middle">
                    {showsAll && status.isViolated && (
                        <button
                            type="button"
                            class="status wrong"
                            title={status.text}
                            disabled={isSetUp}
                            onClick={() => {
                                run('invariants');
                            }}
                        >
                            <span class="badge">
                                <Icon name="cross" />
                            </span>
                            <span>{status.text}</span>
                        </button>
                    )}
                </div>
                {showsAll && <IconButton icon="menu" label="Menu" onClick={opens('mainMenu')} />}
                {fullLink ? (
                    <a href={fullLink} target="_blank" rel="noopener">
                        Open in Lockstep
                    </a>
                ) : (
                    <>
                        {store.isEditingFigure ? (
                            <button
                                type="button"
                                class="primary"
                                onClick={() => void store.teaching?.makeFigure(store)}
                            >
                                Back to figure
                            </button>
                        ) : (
                            store.canTeach && <Tool id="present" kind="bar-link" run={run} />
                        )}
                        <button
                            type="button"
                            class="export-button bar-link"
                            aria-haspopup="dialog"
                            onClick={opens('exportMenu')}
                        >
                            <Icon name="share" />
                            <span>{store.command('export').button}</span>
                        </button>
                    </>
                )}
                {!isSetUp && (
                    <button
                        type="button"
                        class="bar-link"
                        aria-pressed={isInspecting}
                        onClick={run.bind(null, 'right')}
                    >
                        {store.command('right').label}
                    </button>
                )}
            </header>
        </Cached>
    );
}
