// SPDX-License-Identifier: GPL-3.0-or-later
// The glossary and the common misconceptions.
import { useMemo, useState } from 'preact/hooks';
import { RichText } from '../components/rich_text';
import { Header, Title } from '../components/shell';
import type { Misconception } from '../protocol';
import { links, navigate, runLink } from '../routes';
import { useStore } from '../store';

export function GlossaryPage() {
    const store = useStore();
    const terms = useMemo(() => store.query('glossary', {}), [store]);
    const [filter, setFilter] = useState('');
    const wanted = filter.trim().toLowerCase();
    const shown = terms.filter(({ word, aliases }) =>
        [word, ...aliases].some((name) => name.toLowerCase().includes(wanted)),
    );
    return (
        <>
            <Header title="Glossary" />
            <main class="page narrow">
                <div class="stack">
                    <Title>Glossary</Title>
                    <input
                        type="search"
                        class="large"
                        aria-label="Filter terms"
                        placeholder="Filter terms"
                        onInput={(event) => {
                            setFilter(event.currentTarget.value);
                        }}
                    />
                    <p class="muted" role="status">
                        {shown.length} of {terms.length} terms
                    </p>
                </div>
                <dl class="glossary">
                    {shown.map(({ word, meaning }) => (
                        <div key={word}>
                            <dt>{word}</dt>
                            <dd>
                                <RichText nodes={meaning} />
                            </dd>
                        </div>
                    ))}
                </dl>
            </main>
        </>
    );
}

export function MisconceptionText({ misconception }: { misconception: Misconception }) {
    const run = async () => {
        navigate((await runLink(misconception.script)) ?? links.topics);
    };
    return (
        <div class="stack">
            <RichText nodes={misconception.text} />
            <p>
                <button
                    type="button"
                    aria-label={`Run simulation: ${misconception.belief}`}
                    onClick={() => void run()}
                >
                    Run simulation
                </button>
            </p>
        </div>
    );
}

/** Shows only the misconception with this id, if there is one. */
export function MisconceptionsPage({ id }: { id: string }) {
    const store = useStore();
    const misconceptions = useMemo(() => store.query('misconceptions', {}), [store]);
    const chosen = misconceptions.find((one) => one.id === id);
    return (
        <>
            <Header parent={{ link: links.learn, label: 'Learn' }} title="Common misconceptions" />
            <main class="page narrow">
                <Title>Common misconceptions</Title>
                {(chosen ? [chosen] : misconceptions).map((one) => (
                    <section key={one.id} class="stack">
                        <h2>“{one.belief}”</h2>
                        <MisconceptionText misconception={one} />
                    </section>
                ))}
                {chosen && (
                    <p>
                        <a href={links.misconceptions}>Show all misconceptions</a>
                    </p>
                )}
            </main>
        </>
    );
}
