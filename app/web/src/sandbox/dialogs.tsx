// SPDX-License-Identifier: GPL-3.0-or-later
// The menus and dialogs that the sandbox's header and commands open.
import { CommandSearch, ShortcutHelp } from '../components/command_search';
import { Dialog } from '../components/dialog';
import { Menu, type MenuProps } from '../components/menu';
import { Licenses, ProgressEntries } from '../components/shell';
import { Chooser, useTopicEntries } from './chooser';
import { bindCommands, type CommandHost, exportEntries, menuEntries } from './commands';
import { FlawsDialog } from './flaws';
import { ShareDialog } from './share';

function SearchWithTopics({ host, entries, ...props }: MenuProps & { host: CommandHost }) {
    const children = useTopicEntries(host.store, host.view.topic, host.isEmbedded);
    return <CommandSearch {...props} entries={[...entries, { label: 'Topics', children }]} />;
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
