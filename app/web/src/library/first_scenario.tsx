// SPDX-License-Identifier: GPL-3.0-or-later
// What a first visit starts with: a scenario on the same stage as in the sandbox.
import { useLayoutEffect, useRef } from 'preact/hooks';
import { Diagram } from '../components/diagram';
import { CueButtons, Narration, usePlaybackShortcuts } from '../components/transport';
import { links } from '../routes';
import { useStore } from '../store';

export function FirstScenario() {
    const store = useStore();
    const section = useRef<HTMLElement>(null);
    useLayoutEffect(() => {
        // Another link may have opened its screen before this page was drawn.
        if (store.view.kind === 'none') store.open({ call: 'openStart' });
        return () => {
            if (store.view.kind === 'start') store.open({ call: 'close' });
        };
    }, [store]);
    // Elsewhere on the page, the same keys scroll.
    usePlaybackShortcuts(() => section.current?.contains(document.activeElement) ?? false);
    if (store.view.kind !== 'start') return null;
    const { stage, cues, lesson, topic } = store.view;
    return (
        <section ref={section} class="first-scenario" aria-label="Try it">
            <div class="row links">
                <h2 class="grow">
                    {cues.bar.topic} › {cues.bar.run}
                </h2>
                <a href={links.resume(topic)}>Open the sandbox</a>
                <a href={links.lesson(lesson)}>Take the lesson</a>
            </div>
            <Diagram hasActions hasCaption={false} />
            <Narration stage={stage} />
            <div class="stage-row" role="group" aria-label="Playback">
                <CueButtons cues={cues} run={store.perform} />
            </div>
        </section>
    );
}
