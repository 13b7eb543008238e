// SPDX-License-Identifier: GPL-3.0-or-later
// The menus and dialogs that the Compare mode's header and commands open.
import { useLayoutEffect, useState } from 'preact/hooks';
import { CommandSearch, ShortcutHelp } from '../../components/command_search';
import { Dialog } from '../../components/dialog';
import { Menu } from '../../components/menu';
import { CopyField, LocalLinkWarning } from '../../components/share';
import { absolute, isHeldRun, links, packScript } from '../../routes';
import { exportEntries, menuEntries } from '../../sandbox/commands';
import { bindCompareCommands, type CompareHost, downloadComparison } from './commands';
import type { SessionProps } from './session';

function ShareDialog({ session, onClose }: SessionProps & { onClose: () => void }) {
    const [packed, setPacked] = useState('');
    useLayoutEffect(() => {
        void packScript(session.store.query('compareSharedText', {})).then(setPacked);
    }, [session]);
    if (!packed) return null;
    return (
        <Dialog title="Share this comparison" onClose={onClose}>
            <div class="stack">
                {isHeldRun(packed) ? (
                    <p>This comparison is too large for a link. Download it and share the file.</p>
                ) : (
                    <>
                        <p>The link contains the whole comparison. Nothing is uploaded.</p>
                        <LocalLinkWarning advice="To share the comparison with others, download it and send them the file." />
                        <CopyField label="Link" text={absolute(links.compare(packed))} />
                    </>
                )}
                <div class="row">
                    <button type="button" onClick={downloadComparison.bind(null, session.store)}>
                        Download the comparison
                    </button>
                </div>
            </div>
        </Dialog>
    );
}

export function CompareDialog({ id, host }: { id: string; host: CompareHost }) {
    const { store } = host.session;
    const commands = bindCompareCommands(host);
    const menus = menuEntries(store, commands);
    const props = {
        title: commands.get(id)?.label.replace('…', '') ?? 'Menu',
        onClose: host.open.bind(null, ''),
    };
    switch (id) {
        case 'export':
            return (
                <Menu
                    {...props}
                    entries={exportEntries(store, commands).flatMap(
                        (entry) => entry.children ?? entry,
                    )}
                />
            );
        case 'commands':
            return <CommandSearch {...props} entries={menus} />;
        case 'keys':
            return <ShortcutHelp {...props} entries={menus} />;
        case 'share':
            return <ShareDialog session={host.session} onClose={props.onClose} />;
        default:
            return <Menu {...props} entries={commands.get(id)?.children ?? menus} />;
    }
}
