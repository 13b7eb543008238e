// SPDX-License-Identifier: GPL-3.0-or-later
// The tabs beside the sandbox's diagram.
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Cached } from '../components/cached';
import { Icon, IconButton } from '../components/icon';
import { caseClass } from '../components/letter_case';
import { CodeDialog } from '../components/rich_text';
import { SettingEditor, TextSetting } from '../components/setting';
import type { Invariant, Rule, SandboxView, Settings, Tab } from '../protocol';
import { useStore } from '../store';
import { ChartView } from './chart';

/** Only the panel scrolls. Scrolling the page would move the diagram out of view. */
function scrollPanelTo(item: Element | null | undefined) {
    const panel = item?.closest('[role=tabpanel]');
    if (!panel || !(item instanceof HTMLElement)) return;
    panel.scrollTop = Math.min(
        item.offsetTop,
        Math.max(panel.scrollTop, item.offsetTop + item.offsetHeight - panel.clientHeight),
    );
}

function RuleSection({ rule, onShowCode }: { rule: Rule; onShowCode: (link: string) => void }) {
    const { title, code, lines } = rule;
    return (
        <section class={lines.some((line) => line.active) ? 'active' : ''}>
            <div class="row nowrap">
                <h2 class="grow">{title}</h2>
                {code && (
                    <button
                        type="button"
                        class="link"
                        aria-label={`C++ code for: ${title}`}
                        onClick={() => {
                            onShowCode(code);
                        }}
                    >
                        C++
                    </button>
                )}
            </div>
            {lines.map(({ text, isStruckOut, active }, index) => (
                <p key={index} aria-current={active && 'step'}>
                    <code>
                        {isStruckOut ? /^ */.exec(text)?.[0] : text}
                        {isStruckOut && <del title="Broken by a flaw">{text.trimStart()}</del>}
                    </code>
                    {active && (
                        <small>{[active.actor, active.values].filter(Boolean).join(': ')}</small>
                    )}
                </p>
            ))}
        </section>
    );
}

function Rules({ rules, isPlaying }: { rules: Rule[]; isPlaying: boolean }) {
    const [link, setLink] = useState('');
    const list = useRef<HTMLDivElement>(null);
    const active = rules.findIndex((rule) => rule.lines.some((line) => line.active));
    useLayoutEffect(() => {
        // During playback or rapid stepping, the active rule changes too often to follow.
        const timer = setTimeout(() => {
            if (!isPlaying) scrollPanelTo(list.current?.children[active]);
        }, 120);
        return () => {
            clearTimeout(timer);
        };
    }, [active, isPlaying]);
    return (
        <div ref={list} class={isPlaying ? 'rules playing' : 'rules'}>
            {rules.map((rule) => (
                <Cached key={rule.title} by={rule}>
                    <RuleSection rule={rule} onShowCode={setLink} />
                </Cached>
            ))}
            {link && (
                <CodeDialog
                    link={link}
                    onClose={() => {
                        setLink('');
                    }}
                />
            )}
        </div>
    );
}

function SettingsPanel({ settings: { main, advanced, seed, servers } }: { settings: Settings }) {
    const { send } = useStore();
    return (
        <div class="stack padded">
            {servers && (
                <div class="setting-head" role="group" aria-label="Servers">
                    <span class="grow">Servers</span>
                    <IconButton
                        icon="minus"
                        label="Fewer servers"
                        isDisabled={servers.count <= servers.fewest}
                        onClick={() => {
                            send({ call: 'servers', count: servers.count - 1 });
                        }}
                    />
                    <output>{servers.count}</output>
                    <IconButton
                        icon="plus"
                        label="More servers"
                        isDisabled={servers.count >= servers.most}
                        onClick={() => {
                            send({ call: 'servers', count: servers.count + 1 });
                        }}
                    />
                </div>
            )}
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

interface InvariantsProps {
    invariants: Invariant[];
    canRestore: boolean;
    isOpen: boolean;
}

function Invariants({ invariants, canRestore, isOpen }: InvariantsProps) {
    const { send } = useStore();
    const list = useRef<HTMLDivElement>(null);
    const violated = invariants.findIndex((invariant) => invariant.violation);
    useEffect(() => {
        scrollPanelTo(list.current?.querySelector('.invariant.wrong'));
    }, [violated, isOpen]);
    return (
        <div ref={list} class="stack padded">
            <p class="muted small">
                {invariants.length > 0
                    ? 'Lockstep checks these invariants after every step.'
                    : 'This topic has no invariants.'}
            </p>
            {canRestore && (
                <button
                    type="button"
                    class="primary"
                    onClick={() => {
                        send({ call: 'restoreRules' });
                    }}
                >
                    Restore the rule
                </button>
            )}
            {invariants.map(({ title, claim, source, violation, exemption }) => (
                <section
                    key={title}
                    class={`invariant ${violation ? 'wrong' : exemption ? '' : 'right'}`}
                >
                    <span
                        class="badge"
                        role="img"
                        aria-label={violation ? 'Violated' : exemption ? 'Does not apply' : 'Holds'}
                    >
                        <Icon name={violation ? 'cross' : exemption ? 'minus' : 'check'} />
                    </span>
                    <div>
                        <h2>{title}</h2>
                        <p>
                            {claim} <span class="muted">{source}</span>
                        </p>
                        {exemption && <p class="muted">It does not apply, because {exemption}.</p>}
                        {violation && (
                            <p class={`bad ${caseClass(violation.explanation)}`}>
                                {violation.explanation}{' '}
                                <button
                                    type="button"
                                    class="link"
                                    onClick={() => {
                                        send({ call: 'seek', step: violation.step });
                                    }}
                                >
                                    Go to step {violation.step}
                                </button>
                            </p>
                        )}
                    </div>
                </section>
            ))}
        </div>
    );
}

const allTabs: [Tab, string][] = [
    ['rules', 'Rules'],
    ['settings', 'Settings'],
    ['invariants', 'Invariants'],
    ['charts', 'Charts'],
];

interface SidePanelProps {
    view: SandboxView;
    /** This matters only on a small screen, where the panel shares its space with the diagram. */
    isOpen: boolean;
    onOpenChange: (isOpen: boolean) => void;
}

export function SidePanel({ view, isOpen, onOpenChange }: SidePanelProps) {
    const { send } = useStore();
    const tabs = allTabs.filter(
        ([name]) => (name !== 'rules' || view.hasRules) && (name !== 'charts' || view.hasCharts),
    );
    const onKeyDown = (event: KeyboardEvent) => {
        const move = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
        const next = tabs.at((tabs.findIndex(([name]) => name === view.tab) + move) % tabs.length);
        if (move === 0 || !next) return;
        onOpenChange(true);
        send({ call: 'tab', name: next[0] });
        document.getElementById(`tab-${next[0]}`)?.focus();
    };
    return (
        <section class={`side-panel ${isOpen ? 'open' : ''}`} aria-label="Details">
            <Cached by={[tabs, view.tab, isOpen]}>
                <div role="tablist" onKeyDown={onKeyDown}>
                    {tabs.map(([name, label]) => (
                        <button
                            type="button"
                            key={name}
                            id={`tab-${name}`}
                            role="tab"
                            aria-selected={name === view.tab}
                            aria-controls="panel"
                            tabIndex={name === view.tab ? 0 : -1}
                            onClick={() => {
                                onOpenChange(!isOpen || name !== view.tab);
                                send({ call: 'tab', name });
                            }}
                        >
                            {label}
                        </button>
                    ))}
                </div>
            </Cached>
            <div class="panel-box">
                <div
                    key={view.tab}
                    id="panel"
                    role="tabpanel"
                    aria-labelledby={`tab-${view.tab}`}
                    tabIndex={0}
                >
                    {view.rules && <Rules rules={view.rules} isPlaying={view.stage.isPlaying} />}
                    {view.settings && <SettingsPanel settings={view.settings} />}
                    {view.invariants && (
                        <Invariants
                            invariants={view.invariants}
                            canRestore={view.status.canRestore ?? false}
                            isOpen={isOpen}
                        />
                    )}
                    {view.charts && (
                        <div class="charts padded">
                            {view.charts.length === 0 && (
                                <p class="muted">Play the run to collect data.</p>
                            )}
                            {view.charts.map((chart) => (
                                <ChartView key={chart.title} chart={chart} />
                            ))}
                        </div>
                    )}
                </div>
            </div>
        </section>
    );
}
