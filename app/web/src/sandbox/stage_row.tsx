// SPDX-License-Identifier: GPL-3.0-or-later
// The one row of controls below the sandbox's diagram.
import { Cached } from '../components/cached';
import type { RunCommand } from '../components/commands';
import { CueButtons } from '../components/transport';
import { MainActions, MenuButton } from './actions';
import type { CommandHost } from './commands';

export function StageRow({ host: { view, open }, run }: { host: CommandHost; run: RunCommand }) {
    return (
        <div class="stage-row" role="group" aria-label="Playback">
            <Cached by={[view.actions, view.flaws]}>
                <div class="actions" role="group" aria-label="Actions">
                    <MainActions view={view} />
                    <MenuButton label="Settings" onClick={open.bind(null, 'settings')} />
                </div>
            </Cached>
            <CueButtons cues={view.cues} run={run} />
            <MenuButton kind="try" label="Try" onClick={open.bind(null, 'try')} />
        </div>
    );
}
