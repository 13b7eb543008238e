// SPDX-License-Identifier: GPL-3.0-or-later
// The tabs beside the sandbox's diagram.
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { Cached } from '../components/cached';
import { Icon } from '../components/icon';
import { caseClass } from '../components/letter_case';
import type { Invariant, SandboxView, Tab } from '../protocol';
import { useStore } from '../store';
import { ChartView } from './chart';
import { InvariantActions, InvariantForm } from './own_invariants';
import { Rules } from './rules';
import { scrollPanelTo } from './scroll_panel';
import { SettingsPanel } from './settings';

interface InvariantsProps {
    invariants: Invariant[];
    /** Absent while invariants cannot be edited. */
    example: string | undefined;
    canRestore: boolean;
    isOpen: boolean;
}

function Invariants({ invariants, example, canRestore, isOpen }: InvariantsProps) {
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
            {invariants.map(({ title, claim, source, violation, exemption, isOwn }, index) => (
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
                        {isOwn && example && <InvariantActions index={index} title={title} />}
                    </div>
                </section>
            ))}
            {example && <InvariantForm example={example} />}
        </div>
    );
}

interface SidePanelProps {
    view: SandboxView;
    /** This matters only on a small screen, where the panel shares its space with the diagram. */
    isOpen: boolean;
    onOpenChange: (isOpen: boolean) => void;
    /** Stays below the tabs' contents. */
    children?: ComponentChildren;
}

export function SidePanel({ view, isOpen, onOpenChange, children }: SidePanelProps) {
    const store = useStore();
    const { send } = store;
    const current = view.tab === 'allRules' ? 'rules' : view.tab;
    const allTabs: [Tab, string][] = [
        ['rules', store.command('rules').label],
        ['invariants', store.command('invariants').label],
        ['charts', store.command('charts').label],
        ['settings', 'All settings'],
    ];
    const tabs = allTabs.filter(
        ([name]) => (name !== 'rules' || view.hasRules) && (name !== 'charts' || view.hasCharts),
    );
    const onKeyDown = (event: KeyboardEvent) => {
        const move = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
        const next = tabs.at((tabs.findIndex(([name]) => name === current) + move) % tabs.length);
        if (move === 0 || !next) return;
        onOpenChange(true);
        send({ call: 'tab', name: next[0] });
        document.getElementById(`tab-${next[0]}`)?.focus();
    };
    return (
        <section class={`side-panel ${isOpen ? 'open' : ''}`} aria-label="Details">
            <Cached by={[tabs, current, isOpen]}>
                <div role="tablist" onKeyDown={onKeyDown}>
                    {tabs.map(([name, label]) => (
                        <button
                            type="button"
                            key={name}
                            id={`tab-${name}`}
                            role="tab"
                            aria-selected={name === current}
                            aria-controls="panel"
                            tabIndex={name === current ? 0 : -1}
                            onClick={() => {
                                onOpenChange(!isOpen || name !== current);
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
                    key={current}
                    id="panel"
                    role="tabpanel"
                    aria-labelledby={`tab-${current}`}
                    tabIndex={0}
                >
                    {view.rules && (
                        <Rules
                            rules={view.rules}
                            showsAll={view.tab === 'allRules'}
                            isPlaying={view.stage.isMoving}
                        />
                    )}
                    {view.settings && <SettingsPanel settings={view.settings} />}
                    {view.invariants && (
                        <Invariants
                            invariants={view.invariants}
                            example={view.exampleCondition}
                            canRestore={view.status.canRestore}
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
            {children}
        </section>
    );
}
