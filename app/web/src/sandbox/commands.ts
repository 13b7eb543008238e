// SPDX-License-Identifier: GPL-3.0-or-later
// Binds the ids of the command table to the sandbox's work, and arranges them in menus.
import type { RefObject } from 'preact';
import { keyLabels } from '../components/commands';
import type { DiagramTools } from '../components/diagram';
import type { Entry } from '../components/menu';
import { themes } from '../components/shell';
import type { Command, SandboxView, Tab } from '../protocol';
import { links, navigate } from '../routes';
import type { Store, Teaching } from '../store';
import { actionEntries } from './actions';
import { scenarioEntries } from './chooser';
import { earlierRuns } from './earlier_runs';
import { chooseRunFile, downloadRun } from './run_file';
import { linkToPresentation, packRun } from './run_link';

export interface CommandHost {
    store: Store;
    view: SandboxView;
    isEmbedded: boolean;
    diagram: RefObject<DiagramTools | null>;
    open: (dialog: string) => void;
    showTab: (tab: Tab) => void;
    toggleInspect: () => void;
    compare: () => void;
    withTeaching: (work: (teaching: Teaching) => unknown) => void;
}

/** A command that is missing or false is left out. One without `run` opens a dialog of its id. */
type Bindings = Partial<Record<string, Partial<Entry> | false>>;

function simulationBindings({ store, view, isEmbedded, diagram }: CommandHost): Bindings {
    const { stage, setUp } = view;
    const sends = (command: Command, isEnabled = true) => ({
        run: () => {
            store.send(command);
        },
        isDisabled: !isEnabled,
    });
    const playback = store.commandTable.commands
        .filter(({ hasAction }) => hasAction)
        .map(
            ({ id }) => [id, sends({ call: 'perform', id }, !stage.refused.includes(id))] as const,
        );
    const { recent, restorePrevious } = earlierRuns(store, view, !isEmbedded);
    return {
        ...Object.fromEntries(playback),
        undo: sends({ call: 'undo' }, stage.canUndo),
        redo: sends({ call: 'redo' }, setUp?.canRedo ?? false),
        setUp: view.canSetUp && sends({ call: setUp ? 'switchToRun' : 'openSetUp' }),
        restart: sends({ call: 'restartScenario' }),
        bringBack: { run: restorePrevious, isDisabled: !restorePrevious || !!setUp },
        recentRuns: recent.length > 0 && { children: recent },
        world: sends({ call: 'itemMenu', id: '' }),
        partition: view.hasNetwork && sends({ call: 'partitionNetwork' }),
        heal: view.hasNetwork && sends({ call: 'healNetwork' }),
        items: { run: diagram.current?.listItems },
        search: view.flaws.canSearch && {},
        scenarios: view.scenarios.length > 0 && { children: scenarioEntries(view, isEmbedded) },
        actions: { children: actionEntries(store, view.actions) },
        flaws: view.flaws.list.length > 0 && {
            children: view.flaws.list.map(({ index, title, isOn }) => ({
                label: title,
                isCurrent: isOn,
                ...sends({ call: 'flaw', index }),
            })),
        },
        branches: {
            isDisabled: view.branches.length < 2,
            children: view.branches.map((label, index) => ({
                label,
                isCurrent: index === view.branch,
                ...sends({ call: 'branch', index }),
            })),
        },
    };
}

/** The Compare mode also has these. */
export function generalBindings(store: Store): Bindings {
    return {
        themes: {
            children: Object.entries(themes).map(([theme, label]) => ({
                label,
                isCurrent: theme === store.theme,
                run: () => {
                    store.setTheme(theme);
                },
            })),
        },
        commands: {},
        keys: {},
    };
}

function viewBindings({ store, view, diagram, showTab, toggleInspect }: CommandHost): Bindings {
    const shows = (tab: Tab) => ({
        run: () => {
            showTab(tab);
        },
    });
    return {
        right: { run: toggleInspect },
        rules: view.hasRules && shows('rules'),
        protocol: view.hasRules && shows('allRules'),
        charts: view.hasCharts && shows('charts'),
        dials: shows('settings'),
        invariants: { ...shows('invariants'), detail: view.status.text, isDisabled: !!view.setUp },
        enlarge: { run: diagram.current?.enlarge },
        ...generalBindings(store),
        about: {},
    };
}

export const leadsTo = (link: string) => ({
    run: () => {
        navigate(link);
    },
});

async function copyScript(store: Store) {
    try {
        await navigator.clipboard.writeText(store.query('script', {}));
        store.tell('Script copied to the clipboard.');
    } catch {
        store.complain('The browser did not allow copying. Download the run instead.');
    }
}

function siteBindings({ store, view }: CommandHost): Bindings {
    return {
        open: { run: chooseRunFile },
        saveAs: {
            run: () => {
                downloadRun(view, store);
            },
        },
        copyText: { run: () => void copyScript(store) },
        share: {},
        home: leadsTo(links.learn),
        lessons: leadsTo(links.learn),
        review: leadsTo(links.review),
        exam: leadsTo(links.newExam('')),
        roles: leadsTo(links.roles),
        beliefs: leadsTo(links.misconceptions),
        glossary: leadsTo(links.glossary),
        // Imported answers would change the score that a platform has recorded.
        progress: !store.platform && {},
        exitPlatform: !!store.platform && { run: store.exitPlatform },
    };
}

function teachingBindings({ store, withTeaching, compare, open }: CommandHost): Bindings {
    const uses = (work: (teaching: Teaching) => unknown) => ({
        run: () => {
            withTeaching(work);
        },
    });
    return {
        compare: { run: compare },
        teach: leadsTo(links.teach),
        gallery: leadsTo(links.gallery),
        present: uses(async () => {
            navigate(await linkToPresentation(store));
        }),
        copyImage: uses((teaching) => teaching.copyScreen(store)),
        export: uses((teaching) => {
            const link = { label: store.command('share').label, run: open.bind(null, 'share') };
            teaching.openExport(store, { screen: true }, { link });
        }),
        makeFigure: uses((teaching) => packRun(store).then(() => teaching.makeFigure(store))),
        downloadLecture: uses((teaching) => {
            store.tell(teaching.downloadLecture(store));
        }),
    };
}

/** The commands that this sandbox has, by id and in the table's order. */
export function bindCommands(host: CommandHost): Map<string, Entry> {
    const { store, view, isEmbedded } = host;
    const entries = commandEntries(store, host.open, {
        ...simulationBindings(host),
        ...viewBindings(host),
        ...(!isEmbedded && siteBindings(host)),
        ...(!isEmbedded && store.canTeach && teachingBindings(host)),
    });
    for (const [id, entry] of entries)
        if (view.setUp && !store.command(id).worksInSetUp && id !== 'compare')
            entry.isDisabled = true;
    return entries;
}

export function commandEntries(
    store: Store,
    open: (dialog: string) => void,
    bindings: Bindings,
): Map<string, Entry> {
    const entries = new Map<string, Entry>();
    for (const command of store.commandTable.commands) {
        const binding = bindings[command.id];
        if (!binding) continue;
        entries.set(command.id, {
            ...command,
            keys: keyLabels(command),
            run: () => {
                open(command.id);
            },
            ...binding,
        });
    }
    return entries;
}

export function menuEntries(store: Store, commands: Map<string, Entry>): Entry[] {
    const menus: Entry[] = [];
    const childrenOf = (siblings: Entry[], label: string) => {
        if (siblings.at(-1)?.label !== label) siblings.push({ label, children: [] });
        return siblings.at(-1)?.children ?? [];
    };
    for (const [id, entry] of commands) {
        const { menu, submenu } = store.command(id);
        const entries = childrenOf(menus, menu);
        (submenu ? childrenOf(entries, submenu) : entries).push(entry);
    }
    return menus;
}

export const exportEntries = (store: Store, commands: Map<string, Entry>): Entry[] =>
    store.commandTable.exportIds.flatMap((id, index, ids) => {
        const entry = commands.get(id);
        return entry ? { ...entry, startsGroup: ids[index - 1] === '' } : [];
    });
