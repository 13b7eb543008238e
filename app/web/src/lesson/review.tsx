// SPDX-License-Identifier: GPL-3.0-or-later
import { Header, Title } from '../components/shell';
import type { PracticeView, ReviewView } from '../protocol';
import { links } from '../routes';
import { MS_PER_DAY, useStore } from '../store';
import { Progress } from './lesson';
import { LessonPage } from './page';
import { useRoles } from './roles';

function ReviewEnd({ nextDay, canPractice }: { nextDay: number; canPractice: boolean }) {
    const store = useStore();
    const nextDate =
        nextDay > 0
            ? new Date(nextDay * MS_PER_DAY).toLocaleDateString('en-US', {
                  dateStyle: 'full',
                  timeZone: 'UTC',
              })
            : '';
    const { title, detail } = store.query('reviewEnd', { nextDate });
    return (
        <main class="page narrow">
            <div class="stack">
                <Title>{title}</Title>
                <p>{detail}</p>
            </div>
            <div class="row">
                <a class="button primary" href={links.learn}>
                    Done
                </a>
                {canPractice && (
                    <button
                        type="button"
                        onClick={() => {
                            store.send({ call: 'practice' });
                        }}
                    >
                        Practice now
                    </button>
                )}
                <a class="button" href={links.roles}>
                    You are the node
                </a>
                <a class="button" href={links.misconceptions}>
                    Common misconceptions
                </a>
            </div>
        </main>
    );
}

export function PracticeScreen({ view }: { view: PracticeView }) {
    const { course, tally, page, includesUnopened } = view;
    const { send } = useStore();
    const { roles } = useRoles(course?.topic ?? '');
    const parent = course
        ? { link: links.course(course.topic), label: course.name }
        : { link: links.learn, label: 'Learn' };
    return (
        <div class="screen">
            <Header parent={parent} title="Practice">
                <span class="page-count" role="status">
                    {tally}
                </span>
            </Header>
            <LessonPage page={page}>
                <div class="practice-options">
                    {includesUnopened !== undefined && (
                        <label class="row nowrap">
                            <input
                                type="checkbox"
                                checked={includesUnopened}
                                onChange={() => {
                                    send({
                                        call: 'includeUnopened',
                                        isIncluded: !includesUnopened,
                                    });
                                }}
                            />
                            Include lessons I haven’t opened
                        </label>
                    )}
                    {course && roles.length > 0 && (
                        <p class="row">
                            You are the node:
                            {roles.map(({ key, title }) => (
                                <a key={key} href={links.role(key)}>
                                    {title}
                                </a>
                            ))}
                        </p>
                    )}
                </div>
            </LessonPage>
        </div>
    );
}

export function ReviewScreen({ view }: { view: ReviewView }) {
    return (
        <div class={view.page ? 'screen' : ''}>
            <Header parent={{ link: links.learn, label: 'Learn' }} title="Review">
                {view.page && <Progress number={view.number} count={view.count} page={view.page} />}
            </Header>
            {view.page && <LessonPage page={view.page} />}
            {view.end && <ReviewEnd {...view.end} />}
        </div>
    );
}
