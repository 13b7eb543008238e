// SPDX-License-Identifier: GPL-3.0-or-later
import type { VNode } from 'preact';
import { Problem } from '../../components/shell';
import { entryLink, entryState, pushEntry } from '../../history';
import { unpackScript } from '../../routes';
import { packRun } from '../../sandbox/run_link';
import type { Store } from '../../store';
import { linkToComparison } from './files';
import { ComparePage } from './page';
import './compare.css';

/** `parts` follow `#/compare/` in the link. */
export async function comparePage(store: Store, parts: string[]): Promise<VNode> {
    const source =
        parts.length > 1
            ? { id: parts.join('/') }
            : { name: 'The comparison in this link', text: await unpackScript(parts[0] ?? '') };
    const error = store.query('loadCompare', { source });
    return error ? <Problem message={error} /> : <ComparePage />;
}

export async function compareRun(store: Store, onClose: () => void): Promise<VNode | null> {
    const { view } = store;
    if (view.kind !== 'sandbox') return null;
    const error = store.query('loadCompare', { source: { screen: true } });
    if (error) throw new Error(error);
    const [, link] = await Promise.all([packRun(store), linkToComparison(store)]);
    const runAddress = entryLink();
    const runState = entryState();
    // Unlike navigating, this leaves the sandbox open.
    await pushEntry(null, link);
    return (
        <ComparePage
            onReturn={() => {
                void pushEntry(runState, runAddress).then(onClose);
            }}
        />
    );
}
