// SPDX-License-Identifier: GPL-3.0-or-later
// The three settings that stay in view, and the tab that has all of them.
import { Cached } from '../components/cached';
import { IconButton } from '../components/icon';
import { SettingEditor, TextSetting } from '../components/setting';
import type { Command, CompactSetting, CompactSettings, Count, Settings } from '../protocol';
import { useStore } from '../store';

interface StepperProps {
    label: string;
    value: Count;
    buttonLabels: [string, string];
    change: (count: number) => Command;
}

function Stepper({ label, value: { count, fewest, most }, buttonLabels, change }: StepperProps) {
    const { send } = useStore();
    return (
        <div class="setting-head" role="group" aria-label={label}>
            {label}
            <span class="count">
                <IconButton
                    icon="minus"
                    label={buttonLabels[0]}
                    isDisabled={count <= fewest}
                    onClick={() => {
                        send(change(count - 1));
                    }}
                />
                <output>{count}</output>
                <IconButton
                    icon="plus"
                    label={buttonLabels[1]}
                    isDisabled={count >= most}
                    onClick={() => {
                        send(change(count + 1));
                    }}
                />
            </span>
        </div>
    );
}

function Servers({ value }: { value: Count }) {
    const plural = value.label.toLowerCase();
    return (
        <Stepper
            label={value.label}
            value={value}
            buttonLabels={[`Fewer ${plural}`, `More ${plural}`]}
            change={(count) => ({ call: 'servers', count })}
        />
    );
}

function QuickSetting({ setting, stepper, presets, preset }: CompactSetting) {
    const { send } = useStore();
    const { dial, label } = setting;
    if (stepper)
        return (
            <Stepper
                label={label}
                value={stepper}
                buttonLabels={[`Decrease: ${label}`, `Increase: ${label}`]}
                change={(count) => ({ call: 'typeSetting', dial, text: String(count) })}
            />
        );
    if (presets.length === 0) return <SettingEditor setting={setting} />;
    return (
        <label class="setting-head">
            {label}
            <select
                value={preset}
                onChange={(event) => {
                    send({ call: 'choosePreset', dial, index: event.currentTarget.selectedIndex });
                }}
            >
                {presets.map((text, index) => (
                    <option key={index} value={index}>
                        {text}
                    </option>
                ))}
            </select>
        </label>
    );
}

export function QuickSettings({ settings }: { settings: CompactSettings }) {
    const { form, notices } = useStore();
    if (!settings.servers && settings.rows.length === 0) return null;
    // A question or a refusal leaves the value as it was, and the control must show it again.
    return (
        <Cached by={(form ?? notices.latest) ? Symbol() : settings}>
            <section class="quick-settings" aria-label="Main settings">
                {settings.servers && <Servers value={settings.servers} />}
                {settings.rows.map((row) => (
                    <div key={row.setting.dial} title={row.setting.help}>
                        <QuickSetting {...row} />
                    </div>
                ))}
            </section>
        </Cached>
    );
}

export function SettingsPanel({
    settings: { main, advanced, seed, servers },
}: {
    settings: Settings;
}) {
    const { send } = useStore();
    return (
        <div class="stack padded">
            {servers && <Servers value={servers} />}
            {main.map((setting) => (
                <SettingEditor key={setting.dial} setting={setting} />
            ))}
            <details>
                <summary>Advanced</summary>
                <div class="stack">
                    {advanced.map((setting) => (
                        <SettingEditor key={setting.dial} setting={setting} />
                    ))}
                    <div class="setting-head">
                        <label for="seed">Random seed</label>
                        <TextSetting
                            id="seed"
                            value={seed}
                            onCommit={(text) => {
                                send({ call: 'seed', text });
                            }}
                        />
                    </div>
                </div>
            </details>
        </div>
    );
}
