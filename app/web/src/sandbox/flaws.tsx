// SPDX-License-Identifier: GPL-3.0-or-later
// "Break a rule" and "Search for a violation".
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { Dialog } from '../components/dialog';
import type { SandboxView, SearchOptions, ViolationResult } from '../protocol';
import { navigate, runLink } from '../routes';
import { useStore } from '../store';
import { searchInBackground } from './background_search';

interface FailureSearchProps {
    defaults: SearchOptions;
    /** Checks only the invariant with this index, and starts at once. */
    invariant?: number;
}

export function FailureSearch({ defaults, invariant }: FailureSearchProps) {
    const store = useStore();
    const [options, setOptions] = useState(defaults);
    const [progress, setProgress] = useState<string | null>(null);
    const [message, setMessage] = useState('');
    const cancel = useRef<(() => void) | null>(null);
    useLayoutEffect(() => () => cancel.current?.(), []);

    const finish = async ({ message, script }: ViolationResult) => {
        cancel.current?.();
        setProgress(null);
        setMessage(message);
        const link = script && (await runLink(script));
        if (link) navigate(link);
    };
    const start = () => {
        setMessage('');
        const request = invariant === undefined ? options : { ...options, invariant };
        cancel.current = searchInBackground(store.code, 'findViolation', request, {
            onProgress: setProgress,
            onResult: (result) => void finish(result),
            onError: (message) => void finish({ message }),
        });
    };
    useEffect(() => {
        if (invariant !== undefined && options.script) start();
    }, []);
    const setLimit = (kind: string, count: number) => {
        setOptions({
            ...options,
            limits: options.limits.map((limit) =>
                limit.kind === kind ? { ...limit, count } : limit,
            ),
        });
    };
    const isRunning = progress !== null;
    return (
        <section class="stack search">
            <p class="muted small">
                Lockstep can try every ordering of events in a small cluster, and show the shortest
                run that violates an invariant. {options.note}
            </p>
            <details>
                <summary>Search limits</summary>
                {options.limits.map(({ kind, label, count }) => (
                    <label key={kind} class="setting-head">
                        {label}
                        <select
                            value={count}
                            disabled={isRunning}
                            onChange={(event) => {
                                setLimit(kind, Number(event.currentTarget.value));
                            }}
                        >
                            {Array.from({ length: options.largestLimit + 1 }, (_, value) => (
                                <option key={value} value={value}>
                                    {value}
                                </option>
                            ))}
                        </select>
                    </label>
                ))}
            </details>
            {isRunning && (
                <p class="small">
                    <progress aria-label="Searching" /> {progress}
                </p>
            )}
            <p role="status">{message}</p>
            <button
                type="button"
                class="primary"
                disabled={!options.script}
                onClick={isRunning ? () => void finish({ message: 'Search canceled.' }) : start}
            >
                {isRunning ? 'Cancel' : 'Search for a violation'}
            </button>
        </section>
    );
}

export function FlawsDialog({
    flaws,
    onClose,
}: {
    flaws: SandboxView['flaws'];
    onClose: () => void;
}) {
    const store = useStore();
    // Each set of flaws has its own starting point and limits.
    const flawSet = flaws.list.map((flaw) => flaw.isOn).join();
    const search = useMemo(() => store.query('searchOptions', {}), [store, flawSet]);
    return (
        <Dialog title={store.command('flaws').label} isPopup kind="flaws-popup" onClose={onClose}>
            <fieldset class="choices">
                <legend class="muted">
                    Turn on a flaw to see why the protocol needs that rule.
                </legend>
                {flaws.list.map(({ index, title, summary, isOn }) => (
                    <label key={title} class="choice">
                        <input
                            type="checkbox"
                            checked={isOn}
                            onChange={() => {
                                // The diagram answers the change, so the dialog gets out of its way.
                                onClose();
                                store.send({ call: 'flaw', index });
                            }}
                        />
                        <span>
                            {title}
                            <small>{summary}</small>
                        </span>
                    </label>
                ))}
            </fieldset>
            {search && <FailureSearch key={flawSet} defaults={search} />}
        </Dialog>
    );
}
