// SPDX-License-Identifier: GPL-3.0-or-later
// The menus and dialogs that the sandbox's header and commands open.
import { CommandSearch, ShortcutHelp } from '../components/command_search';
import { Dialog } from '../components/dialog';
import { closeAndRun, Entries, type Entry, Menu, type MenuProps } from '../components/menu';
import { Licenses, ProgressEntries } from '../components/shell';
import { actionEntries, hasFlaws, mainActions, moreEntries } from './actions';
import { Chooser, useTopicEntries } from './chooser';
import { bindCommands, type CommandHost, exportEntries, menuEntries } from './commands';
import { FlawsDialog } from './flaws';
import { QuickSettings } from './settings';
import { ShareDialog } from './share';

function SearchWithTopics({ host, entries, ...props }: MenuProps & { host: CommandHost }) {
    const children = useTopicEntries(host.store, host.view.topic, host.isEmbedded);
    return <CommandSearch {...props} entries={[...entries, { label: 'Topics', children }]} />;
}

/** The commands with these ids, under their buttons' labels. */
const shortEntries = ({ store }: CommandHost, commands: Map<string, Entry>, ids: string[]) =>
    ids.flatMap((id): Entry[] => {
        const entry = commands.get(id);
        return entry ? [{ ...entry, label: store.command(id).button, startsGroup: false }] : [];
    });

/** Whatever a phone's row has no room for. */
function tryEntries(host: CommandHost, commands: Map<string, Entry>): Entry[] {
    const { store, view, open } = host;
    return [
        ...actionEntries(store, mainActions(view)).map((entry) =>
            entry.isDisabled ? entry : { ...entry, detail: '' },
        ),
        { label: 'More', children: moreEntries(store, view, !host.isEmbedded) },
        ...(hasFlaws(view) ? [{ label: view.flaws.label, run: open.bind(null, 'flaws') }] : []),
        { label: 'Settings', run: open.bind(null, 'settings') },
        {
            label: view.cues.bar.isPlaying ? 'Pause' : 'Play',
            startsGroup: true,
            run: store.perform.bind(null, 'play'),
        },
        ...shortEntries(host, commands, ['undo', 'setUp', 'compare']),
    ];
}

export function SandboxDialog({ id, host }: { id: string; host: CommandHost }) {
    const { store, view } = host;
    const onClose = () => {
        host.open('');
    };
    const commands = bindCommands(host);
    const menus = menuEntries(store, commands);
    const props = { title: commands.get(id)?.label.replace('…', '') ?? '', onClose };
    switch (id) {
        case 'chooser':
            return <Chooser view={view} isEmbedded={host.isEmbedded} onClose={onClose} />;
        case 'mainMenu': {
            const first = ['commands', 'exitPlatform'].flatMap((name) => commands.get(name) ?? []);
            const rest = menus.map((menu, index) => ({ ...menu, startsGroup: index === 0 }));
            return <Menu title="Menu" entries={[...first, ...rest]} onClose={onClose} />;
        }
        case 'try':
            return <Menu title="Try" entries={tryEntries(host, commands)} onClose={onClose} />;
        case 'settings':
            return (
                <Dialog title="Settings" isPopup kind="command-menu" onClose={onClose}>
                    <QuickSettings settings={view.quickSettings} />
                    <Entries
                        entries={shortEntries(host, commands, ['dials', 'setUp', 'compare'])}
                        onChoose={(entry) => {
                            closeAndRun(entry, onClose);
                        }}
                    />
                </Dialog>
            );
        case 'exportMenu':
            return (
                <Menu
                    title={store.command('export').button}
                    entries={exportEntries(store, commands)}
                    onClose={onClose}
                />
            );
        case 'commands':
            return <SearchWithTopics {...props} host={host} entries={menus} />;
        case 'keys':
            return <ShortcutHelp {...props} entries={menus} />;
        case 'share':
            return <ShareDialog view={view} onClose={onClose} />;
        case 'flaws':
        case 'search':
            return <FlawsDialog flaws={view.flaws} onClose={onClose} />;
        case 'progress':
            return (
                <Dialog {...props} isNarrow>
                    <ProgressEntries />
                </Dialog>
            );
        case 'about':
            return (
                <Dialog {...props}>
                    <p>Lockstep is free software for learning and teaching distributed systems.</p>
                    <Licenses />
                </Dialog>
            );
        default:
            return <Menu {...props} entries={commands.get(id)?.children ?? []} />;
    }
}
