// SPDX-License-Identifier: GPL-3.0-or-later
// "You are the node": the list of roles, and the screen for playing one.
import { useMemo, useState } from 'preact/hooks';
import { Dialog } from '../components/dialog';
import { Icon } from '../components/icon';
import { Header, Title } from '../components/shell';
import type { RoleView } from '../protocol';
import { links } from '../routes';
import { useStore } from '../store';
import { LessonPage } from './page';

export function useRoles(course: string) {
    const store = useStore();
    return useMemo(() => store.query('roles', { course }), [store, store.revision, course]);
}

function RoleCards({ roles }: Pick<ReturnType<typeof useRoles>, 'roles'>) {
    return (
        <ul class="cards roles">
            {roles.map(({ key, title, progress }) => (
                <li key={key}>
                    <a class="card" href={links.role(key)}>
                        <div>
                            <strong>{title}</strong>
                            <p class="muted small">{progress}</p>
                        </div>
                        <Icon name="forward" />
                    </a>
                </li>
            ))}
        </ul>
    );
}

export function CourseRoles({ course }: { course: string }) {
    const { introduction, roles } = useRoles(course);
    if (roles.length === 0) return null;
    return (
        <div class="callouts">
            <section class="callout">
                <div class="grow">
                    <h2>You are the node</h2>
                    <p>{introduction}</p>
                </div>
                <RoleCards roles={roles} />
            </section>
        </div>
    );
}

export function RolesPage() {
    const { introduction, roles } = useRoles('');
    return (
        <>
            <Header parent={{ link: links.learn, label: 'Learn' }} title="You are the node" />
            <main class="page narrow">
                <div>
                    <Title>You are the node</Title>
                    <p class="lead">{introduction}</p>
                </div>
                <RoleCards roles={roles} />
            </main>
        </>
    );
}

const ruleClasses = { right: 'right', wrong: 'wrong', unseen: '' };
const ruleIcons = { right: 'check', wrong: 'cross', unseen: 'minus' } as const;

export function RoleScreen({ view }: { view: RoleView }) {
    const { course, title, tally, progress, rules, page } = view;
    const [showsRules, setShowsRules] = useState(false);
    const learned = rules.filter(({ status }) => status === 'right').length;
    return (
        <div class="screen">
            <Header parent={{ link: links.course(course.topic), label: course.name }} title={title}>
                <span class="page-count wide-only" role="status">
                    {tally}
                </span>
                <button
                    type="button"
                    class="quiet page-count"
                    aria-haspopup="dialog"
                    onClick={() => {
                        setShowsRules(true);
                    }}
                >
                    <span class="rule-segments">
                        {rules.map((rule) => (
                            <span key={rule.title} class={ruleClasses[rule.status]} />
                        ))}
                    </span>
                    <span class="wide-only">{progress}</span>
                    <span class="narrow-only">
                        {learned} of {rules.length} rules
                    </span>
                    <Icon name="down" />
                </button>
            </Header>
            <LessonPage page={page} />
            {showsRules && (
                <Dialog
                    title={progress}
                    onClose={() => {
                        setShowsRules(false);
                    }}
                >
                    <div class="stack">
                        <p class="muted">
                            A rule that you miss comes up again. Select a rule to open its lesson.
                        </p>
                        <ul class="plain">
                            {rules.map((rule) => (
                                <li
                                    key={rule.title}
                                    class={`condition ${ruleClasses[rule.status]}`}
                                >
                                    <span class="badge">
                                        <Icon name={ruleIcons[rule.status]} />
                                    </span>
                                    <a class="grow" href={links.lesson(rule.lesson)}>
                                        {rule.title}
                                    </a>
                                    <small class="page-count">{rule.tag}</small>
                                </li>
                            ))}
                        </ul>
                    </div>
                </Dialog>
            )}
        </div>
    );
}
