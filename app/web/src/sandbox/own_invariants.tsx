// SPDX-License-Identifier: GPL-3.0-or-later
// Adds and removes the user's invariants, and searches for their counterexamples.
import { useState } from 'preact/hooks';
import { Dialog } from '../components/dialog';
import type { SearchOptions } from '../protocol';
import { useStore } from '../store';
import { FailureSearch } from './flaws';

export function InvariantActions({ index, title }: { index: number; title: string }) {
    const store = useStore();
    const [search, setSearch] = useState<SearchOptions | null>(null);
    const find = () => {
        const options = store.query('searchOptions', {});
        if (options) setSearch(options);
        else store.tell('Violation search is not available for this topic.');
    };
    const close = () => {
        setSearch(null);
    };
    return (
        <div class="setting-head">
            <button type="button" class="link" onClick={find}>
                Find a counterexample
            </button>
            <button
                type="button"
                class="link"
                aria-label={`Remove ${title}`}
                onClick={() => {
                    store.send({ call: 'removeInvariant', index });
                }}
            >
                Remove
            </button>
            {search && (
                <Dialog title={`Find a counterexample to “${title}”`} onClose={close}>
                    <FailureSearch defaults={search} invariant={index} />
                </Dialog>
            )}
        </div>
    );
}

export function InvariantForm({ example }: { example: string }) {
    const store = useStore();
    const blank = { name: '', condition: '' };
    const [fields, setFields] = useState(blank);
    const [error, setError] = useState('');
    const submit = (event: Event) => {
        event.preventDefault();
        const problem = store.query('checkInvariant', fields);
        setError(problem);
        if (problem) return;
        store.send({ call: 'addInvariant', ...fields });
        setFields(blank);
    };
    const input = (field: keyof typeof blank, placeholder = '') => (
        <input
            type="text"
            autocapitalize="off"
            autocomplete="off"
            spellcheck={false}
            placeholder={placeholder}
            value={fields[field]}
            onInput={(event) => {
                setFields({ ...fields, [field]: event.currentTarget.value });
            }}
        />
    );
    return (
        <details>
            <summary>Add an invariant</summary>
            <form class="stack invariant-form" onSubmit={submit}>
                <label>
                    Condition that must always hold {input('condition', `Example: ${example}`)}
                </label>
                <label>Name (optional) {input('name')}</label>
                {error && (
                    <p class="bad" role="alert">
                        {error}
                    </p>
                )}
                <button type="submit" class="primary">
                    Add
                </button>
            </form>
        </details>
    );
}
