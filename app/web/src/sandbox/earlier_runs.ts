// SPDX-License-Identifier: GPL-3.0-or-later
// The ways back to a run that the user has left in this topic.
import type { Entry } from '../components/menu';
import type { SandboxView } from '../protocol';
import { navigate } from '../routes';
import { recentRuns } from '../saved_runs';
import type { Store } from '../store';

interface EarlierRuns {
    recent: Entry[];
    restorePrevious: (() => void) | undefined;
}

const timeFormat = new Intl.DateTimeFormat('en-US', { dateStyle: 'medium', timeStyle: 'medium' });

export function earlierRuns(store: Store, view: SandboxView, offersSaved: boolean): EarlierRuns {
    const saved = offersSaved && !store.platform ? recentRuns(view.topic, view.runId) : [];
    const recent = saved.map(({ link, time }) => ({
        label: `Run left on ${timeFormat.format(time)}`,
        run: () => {
            navigate(link);
        },
    }));
    // The engine's copy needs no replay.
    const restoreFromMemory = () => {
        store.send({ call: 'previousRun' });
    };
    return { recent, restorePrevious: view.hasPreviousRun ? restoreFromMemory : recent[0]?.run };
}
