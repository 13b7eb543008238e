// SPDX-License-Identifier: GPL-3.0-or-later
// The Rules tab: the rule that just ran, or all of them.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Cached } from '../components/cached';
import { CommandButton } from '../components/command_button';
import { CodeDialog } from '../components/rich_text';
import type { Rule } from '../protocol';
import { scrollPanelTo } from './scroll_panel';

const isActive = (rule: Rule) => rule.lines.some((line) => line.isHighlighted);

function RuleLines({ rule }: { rule: Rule }) {
    return rule.lines.map(({ text, isStruckOut, isHighlighted, values }, index) => (
        <p key={index} class="rule-line" aria-current={isHighlighted ? 'step' : undefined}>
            <code style={{ marginLeft: `${text.length - text.trimStart().length}ch` }}>
                {isStruckOut ? <del title="Broken by a flaw">{text}</del> : text}
            </code>
            {values && <small>{values}</small>}
        </p>
    ));
}

function CurrentRule({ rule }: { rule: Rule }) {
    return (
        <section class="current-rule">
            <p class="caps">{rule.heading}</p>
            <h2>{rule.title}</h2>
            <RuleLines rule={rule} />
            <p class="muted small reason">{rule.reason}</p>
        </section>
    );
}

function ListedRule({ rule, onShowCode }: { rule: Rule; onShowCode: () => void }) {
    return (
        <section class={isActive(rule) ? 'listed-rule active' : 'listed-rule'} title={rule.heading}>
            <div class="row nowrap">
                <h2 class="grow">{rule.title}</h2>
                {rule.code && (
                    <button
                        type="button"
                        class="link"
                        aria-label={`C++ code for: ${rule.title}`}
                        onClick={onShowCode}
                    >
                        C++
                    </button>
                )}
            </div>
            <RuleLines rule={rule} />
        </section>
    );
}

interface RulesProps {
    rules: Rule[];
    showsAll: boolean;
    isPlaying: boolean;
}

export function Rules({ rules, showsAll, isPlaying }: RulesProps) {
    const [link, setLink] = useState('');
    const list = useRef<HTMLDivElement>(null);
    const active = showsAll ? rules.findIndex(isActive) : -1;
    useLayoutEffect(() => {
        // During playback or rapid stepping, the active rule changes too often to follow.
        const timer = setTimeout(() => {
            if (!isPlaying) scrollPanelTo(list.current?.children[active]);
        }, 120);
        return () => {
            clearTimeout(timer);
        };
    }, [active, isPlaying]);

    const showCode = (code: string) => () => {
        setLink(code);
    };
    const code = !showsAll && rules[0]?.code;
    return (
        <div ref={list} class={isPlaying ? 'rules playing' : 'rules'}>
            {rules.map((rule, index) => (
                <Cached key={index} by={[rule, showsAll]}>
                    {showsAll ? (
                        <ListedRule rule={rule} onShowCode={showCode(rule.code)} />
                    ) : (
                        <CurrentRule rule={rule} />
                    )}
                </Cached>
            ))}
            <div class="row links">
                <CommandButton
                    kind="link"
                    command={{ call: 'tab', name: showsAll ? 'rules' : 'allRules' }}
                >
                    {showsAll ? 'Current rule' : 'All rules'}
                </CommandButton>
                {code && (
                    <button type="button" class="link" onClick={showCode(code)}>
                        Show the C++
                    </button>
                )}
            </div>
            {link && <CodeDialog link={link} onClose={showCode('')} />}
        </div>
    );
}
