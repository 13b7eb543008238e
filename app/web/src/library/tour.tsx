// SPDX-License-Identifier: GPL-3.0-or-later
// What a first visit starts with: a running cluster, and an invitation to crash its leader.
import { useLayoutEffect } from 'preact/hooks';
import { DiagramCanvas } from '../components/diagram';
import { IconButton } from '../components/icon';
import { links } from '../routes';
import { useStore } from '../store';

export function Tour() {
    const store = useStore();
    useLayoutEffect(() => {
        // Another link may have opened its screen before this page was drawn.
        if (store.view.kind === 'none') store.open({ call: 'openTour' });
        return () => {
            if (store.view.kind === 'tour') store.open({ call: 'close' });
        };
    }, [store]);
    if (store.view.kind !== 'tour') return null;
    const { caption, isPlaying, lesson, topic } = store.view;
    return (
        <section class="tour" aria-label="Try it">
            <div class="tour-caption" aria-live="polite" aria-atomic="true">
                <h2>{caption.headline}</h2>
                <p>{caption.detail}</p>
            </div>
            <DiagramCanvas hasActions />
            <div class="row">
                <button
                    type="button"
                    onClick={() => {
                        store.send({ call: 'continueTour' });
                    }}
                >
                    {caption.button}
                </button>
                {caption.isDone && (
                    <>
                        <a class="button primary" href={links.lesson(lesson)}>
                            Take the lesson
                        </a>
                        <a class="button" href={links.resume(topic)}>
                            Open the sandbox
                        </a>
                    </>
                )}
                <IconButton
                    icon={isPlaying ? 'pause' : 'play'}
                    label={isPlaying ? 'Pause animation' : 'Play animation'}
                    onClick={() => {
                        store.send({ call: 'play' });
                    }}
                />
            </div>
        </section>
    );
}
