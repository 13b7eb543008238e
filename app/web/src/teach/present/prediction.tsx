// SPDX-License-Identifier: GPL-3.0-or-later
// The question "What happens next?", which takes the place of the slide's text.
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Prediction, Show } from './protocol';

const TEXT_SIZES = ['100%', '90%', '80%', '70%', '60%'];
const resultLabels = { right: 'Correct answer', wrong: 'Your answer' };

export function PredictionCard({ prediction, act }: { prediction: Prediction; act: Show['act'] }) {
    const { heading, score, choices, hint, verdict, explanation, button } = prediction;
    const ref = useRef<HTMLElement>(null);
    // The audience cannot scroll, so a long text shrinks.
    useLayoutEffect(() => {
        const card = ref.current;
        if (!card) return;
        for (const size of TEXT_SIZES) {
            card.style.fontSize = size;
            if (card.scrollHeight <= card.clientHeight) break;
        }
    }, [JSON.stringify(prediction)]);
    return (
        <section ref={ref} class="prediction" aria-label="Prediction" aria-live="polite">
            <h2>{heading}</h2>
            {choices.map(({ text, result }, index) => (
                <button
                    key={index}
                    type="button"
                    class={`predicted ${result ?? ''}`}
                    disabled={verdict !== ''}
                    onClick={() => {
                        act({ kind: 'command', id: 'digit', digit: index + 1 });
                    }}
                >
                    <strong>{index + 1}</strong>
                    <span>
                        {text} {result && <strong>({resultLabels[result]})</strong>}
                    </span>
                </button>
            ))}
            <p>
                {hint} {verdict} {explanation}
            </p>
            <div class="row">
                <span class="grow muted">{score}</span>
                {button && (
                    <button
                        type="button"
                        class="primary"
                        onClick={() => {
                            act({ kind: 'command', id: 'prediction' });
                        }}
                    >
                        {button}
                    </button>
                )}
            </div>
        </section>
    );
}
