// SPDX-License-Identifier: GPL-3.0-or-later
// The parts of the question and feedback cards that show decisions and results.
import { CommandButton } from '../components/command_button';
import { Icon } from '../components/icon';
import { RichText } from '../components/rich_text';
import type { AnswerText, Decision } from '../protocol';
import { useStore } from '../store';

export function DecisionField({
    decision: { item, label, chosen, options },
}: {
    decision: Decision;
}) {
    const { send } = useStore();
    return (
        <fieldset class="decision">
            <legend>{label}</legend>
            {options.map((option) => (
                <label key={option.value} class="choice">
                    <input
                        type="radio"
                        name={`decision-${item}`}
                        checked={option.value === chosen}
                        onChange={() => {
                            send({ call: 'setValue', item, value: option.value });
                        }}
                    />
                    <span>{option.label}</span>
                </label>
            ))}
        </fieldset>
    );
}

const badges = {
    right: { icon: 'check', label: 'Correct' },
    wrong: { icon: 'cross', label: 'Incorrect' },
    missed: { icon: 'arrow', label: 'Correct, but not your answer' },
    follows: { icon: 'arrow', label: 'Not counted as another mistake' },
} as const;

export function AnswerResult({ answer }: { answer: AnswerText }) {
    return (
        <>
            <h2 class={`verdict ${answer.state}`}>{answer.verdict}</h2>
            <ul class="choices plain">
                {answer.rows.map(({ text, status, tag, number, detail, item }, index) => [
                    <li key={index} class={`choice ${status}`}>
                        <span class="badge" role="img" aria-label={badges[status].label}>
                            <Icon name={badges[status].icon} />
                        </span>
                        <span class="grow">
                            {number > 0 && `${number}. `}
                            {text}
                        </span>
                        {item === undefined ? (
                            <small>{tag}</small>
                        ) : (
                            <CommandButton kind="link" command={{ call: 'editBlank', item }}>
                                Edit {tag}
                            </CommandButton>
                        )}
                    </li>,
                    detail.length > 0 && (
                        <li key={`detail-${index}`} class="reasons">
                            <RichText nodes={detail} />
                        </li>
                    ),
                ])}
            </ul>
            <RichText nodes={answer.explanation} />
        </>
    );
}
