// SPDX-License-Identifier: GPL-3.0-or-later
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { RichText } from '../components/rich_text';
import { Header } from '../components/shell';
import type { SearchResults } from '../protocol';
import { links, showInAddressBar } from '../routes';
import { useStore } from '../store';

const TYPING_PAUSE_MS = 200;
const MAX_QUERY_LENGTH = 200;

function summaryOf({ hits, total, term }: SearchResults, text: string): string {
    if (total > hits.length) return `Showing the best ${hits.length} of ${total} results.`;
    if (total === 0) return term ? '' : `No results for “${text}”.`;
    return total === 1 ? '1 result' : `${total} results`;
}

export function SearchPage({ initialText }: { initialText: string }) {
    const store = useStore();
    const field = useRef<HTMLInputElement>(null);
    const [text, setText] = useState(initialText.slice(0, MAX_QUERY_LENGTH));
    const [isIndexed, setIsIndexed] = useState(false);
    const { canTeach } = store;
    useEffect(() => {
        field.current?.focus();
        // The first query builds the index, so it runs once the page is visible.
        store.query('search', { text: '', canTeach });
        setIsIndexed(true);
    }, [store, canTeach]);
    useLayoutEffect(() => {
        const { hash } = location;
        const timer = setTimeout(() => {
            // A link changes the address a moment before the app hears of it.
            if (location.hash === hash && !store.isOpeningLink)
                showInAddressBar(links.search(text));
        }, TYPING_PAUSE_MS);
        return () => {
            clearTimeout(timer);
        };
    }, [store, text]);
    const results = useMemo(
        () => (isIndexed && text.trim() ? store.query('search', { text, canTeach }) : null),
        [store, text, canTeach, isIndexed],
    );
    return (
        <>
            <Header title="Search" />
            <main class="page narrow">
                <div class="stack" role="search">
                    <h1>
                        <label for="query">Search</label>
                    </h1>
                    <input
                        id="query"
                        ref={field}
                        type="search"
                        class="large"
                        placeholder="A question or a term"
                        maxLength={MAX_QUERY_LENGTH}
                        value={text}
                        onInput={(event) => {
                            setText(event.currentTarget.value);
                        }}
                    />
                    <p class="muted" role="status">
                        {results ? summaryOf(results, text) : text.trim() && 'Searching…'}
                    </p>
                </div>
                {results?.suggestion && (
                    <p>
                        <a href={links.search(results.suggestion)}>
                            Did you mean “{results.suggestion}”?
                        </a>
                    </p>
                )}
                {results?.term && (
                    <section class="outcomes">
                        <p class="caps">Definition</p>
                        <h2>{results.term.word}</h2>
                        <RichText nodes={results.term.meaning} />
                    </section>
                )}
                <ul class="stack plain">
                    {results?.hits.map((hit) => (
                        <li key={links.searchHit(hit)}>
                            <a
                                class="card"
                                href={links.searchHit(hit)}
                                onClick={() => {
                                    showInAddressBar(links.search(text));
                                }}
                            >
                                <div>
                                    <h2>{hit.title}</h2>
                                    <p class="muted small">{hit.line}</p>
                                    <p>
                                        {hit.excerpt.map((piece, index) =>
                                            index % 2 ? <mark key={index}>{piece}</mark> : piece,
                                        )}
                                    </p>
                                </div>
                            </a>
                        </li>
                    ))}
                </ul>
            </main>
        </>
    );
}
