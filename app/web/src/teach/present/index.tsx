// SPDX-License-Identifier: GPL-3.0-or-later
import type { VNode } from 'preact';
import { useLayoutEffect, useMemo } from 'preact/hooks';
import { Problem } from '../../components/shell';
import { checkedName, navigate, unpackScript } from '../../routes';
import { useStore } from '../../store';
import { Audience } from './audience';
import { entryBookmark, savedBookmark } from './bookmark';
import { ForfeitGate } from './forfeit';
import { PresenterPage } from './presenter';
import type { Source } from './protocol';
import { PRESENTER_VIEW } from './windows';
import './present.css';

interface PresentProps {
    source: Source;
    slide: string;
}

function Presentation({ source, slide, onExit }: PresentProps & { onExit: () => void }) {
    const { view, send } = useStore();
    useLayoutEffect(() => {
        const seed = Math.floor(Math.random() * 2 ** 32);
        send({ call: 'openPresentation', source, slide, seed, bookmark: savedBookmark() });
    }, [send, source, slide]);
    if (view.kind === 'present') return <Audience view={view} source={source} onExit={onExit} />;
    return view.kind === 'none' && view.error ? <Problem message={view.error} /> : null;
}

function PresentPage({ source, slide }: PresentProps) {
    const store = useStore();
    // The presenter has already accepted the warning if this is a reload.
    const isReload = useMemo(() => entryBookmark() !== null, []);
    const exit = () => {
        navigate(store.previousLink);
    };
    const presentation = <Presentation source={source} slide={slide} onExit={exit} />;
    if (!('lesson' in source) || isReload) return presentation;
    return (
        <ForfeitGate lesson={source.lesson} action="present" onCancel={exit}>
            {presentation}
        </ForfeitGate>
    );
}

async function sourceOf(parts: string[], query: URLSearchParams): Promise<Source> {
    const name = parts.slice(1).join('/');
    if (!parts[0]) throw new SyntaxError('The link names nothing to present.');
    if (parts[0] === 'run' && name) {
        const run = { script: await unpackScript(name), scenario: query.get('scenario') ?? '' };
        const note = /^\d{1,6}$/.exec(query.get('note') ?? '');
        return note ? { ...run, note: Number(note[0]) } : run;
    }
    if (parts[0] === 'node' && name) return { role: name };
    if (parts[0] === 'topic' && name) return { topic: name };
    return { lesson: parts.join('/') };
}

/** The page for the parts of a link after `#/present/`. Throws if the link is damaged. */
export async function presentPage(parts: string[], query: URLSearchParams): Promise<VNode> {
    if (parts.join('/') === PRESENTER_VIEW) return <PresenterPage />;
    const slide = checkedName(query.get('slide') ?? '0');
    return <PresentPage source={await sourceOf(parts, query)} slide={slide} />;
}
