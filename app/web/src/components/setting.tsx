// SPDX-License-Identifier: GPL-3.0-or-later
import { useId, useState } from 'preact/hooks';
import type { Setting } from '../protocol';
import { useStore } from '../store';

interface TextSettingProps {
    id: string;
    value: string;
    describedBy?: string;
    onCommit: (text: string) => void;
}

/** Shows the value that is in effect, except while the user is editing it. */
export function TextSetting({ id, value, describedBy, onCommit }: TextSettingProps) {
    const [draft, setDraft] = useState<string | null>(null);
    const commit = () => {
        if (draft !== null) onCommit(draft.trim());
        setDraft(null);
    };
    return (
        <input
            id={id}
            value={draft ?? value}
            aria-describedby={describedBy}
            maxLength={500}
            autoComplete="off"
            autoCapitalize="off"
            spellcheck={false}
            enterKeyHint="done"
            onInput={(event) => {
                setDraft(event.currentTarget.value);
            }}
            onBlur={commit}
            onKeyDown={(event) => {
                if (event.key === 'Enter') commit();
            }}
        />
    );
}

export function SettingEditor({ setting }: { setting: Setting }) {
    const store = useStore();
    const id = useId();
    // A slider keeps the notch where it was left, although its value is rounded.
    const [slid, setSlid] = useState<{
        handle: number;
        notch: number;
        text: string;
        isMoving: boolean;
    } | null>(null);
    const { dial, label, value, choices, positions, notches } = setting;
    const type = (text: string) => {
        store.send({ call: 'typeSetting', dial, text });
    };
    const slide = (handle: number, notch: number, isMoving: boolean) => {
        const move = { dial, handle, position: notch / notches };
        setSlid({ handle, notch, isMoving, text: store.query('sliderText', move) });
        if (!isMoving) store.send({ call: 'slideSetting', ...move });
    };
    const shown = slid?.isMoving ? slid.text : value;
    const description = choices.find((choice) => choice.value === value)?.description;
    return (
        <div class="setting">
            <div class="setting-head">
                <label for={id}>{label}</label>
                {choices.map((choice) => choice.value).join() === 'off,on' ? (
                    <input
                        id={id}
                        type="checkbox"
                        role="switch"
                        checked={value === 'on'}
                        aria-describedby={`${id}-help`}
                        onChange={() => {
                            type(value === 'on' ? 'off' : 'on');
                        }}
                    />
                ) : choices.length > 0 ? (
                    <select
                        id={id}
                        value={value}
                        aria-describedby={`${id}-help`}
                        onChange={(event) => {
                            type(event.currentTarget.value);
                        }}
                    >
                        {choices.map((choice) => (
                            <option key={choice.value} value={choice.value}>
                                {choice.label}
                            </option>
                        ))}
                    </select>
                ) : (
                    <TextSetting id={id} value={shown} describedBy={`${id}-help`} onCommit={type} />
                )}
            </div>
            <div class="row nowrap">
                {positions.map((position, handle) => (
                    <label key={handle} class="row nowrap grow muted small">
                        {positions.length > 1 && (handle === 0 ? 'Min' : 'Max')}
                        <input
                            type="range"
                            aria-label={`${label} (${positions.length === 1 ? 'slider' : handle === 0 ? 'minimum' : 'maximum'})`}
                            aria-valuetext={shown}
                            min={0}
                            max={notches}
                            value={
                                slid?.handle === handle && slid.text === shown
                                    ? slid.notch
                                    : Math.round(position * notches)
                            }
                            onInput={(event) => {
                                slide(handle, event.currentTarget.valueAsNumber, true);
                            }}
                            onChange={(event) => {
                                slide(handle, event.currentTarget.valueAsNumber, false);
                            }}
                        />
                    </label>
                ))}
            </div>
            <p id={`${id}-help`} class="muted small">
                {description?.length ? description : setting.help}
            </p>
        </div>
    );
}
