// SPDX-License-Identifier: GPL-3.0-or-later
import { useMemo } from 'preact/hooks';
import { useMarks } from '../components/diagram';
import { Icon } from '../components/icon';
import { RichText } from '../components/rich_text';
import { Header, Problem, Title } from '../components/shell';
import { HandInButton, PlatformScore } from '../lesson/hand_in';
import { links } from '../routes';
import { useStore } from '../store';
import { CourseRoles } from '../study/roles';
import { SetCards } from '../study/set_rows';
import { ActionButton, SkillList } from '../study/skills';
import { LessonList } from './learn';

const NO_COURSE = 'There is no course with this name.';
const DIAGRAM_SCALE = 1.18;
const PAGE_MARGINS = 32;
const PAPER_WIDTH = 700;

function useCourse(topic: string) {
    const store = useStore();
    return useMemo(() => store.query('course', { topic }), [store, store.revision, topic]);
}

export function CoursePage({ topic }: { topic: string }) {
    const { canTeach } = useStore();
    const course = useCourse(topic);
    if (!course) return <Problem message={NO_COURSE} />;
    const { study } = course;
    const handIn = course.lessons.length > 0 ? { course: topic } : undefined;
    const lead = course.problem || course.description;
    return (
        <>
            <Header
                parent={{ link: links.learn, label: 'Learn' }}
                title={course.name}
                handIn={handIn}
            />
            <main class="page">
                <div class="course-head">
                    <div class="stack">
                        <Title>{course.name}</Title>
                        {lead && <p class="lead">{lead}</p>}
                        <p class="muted">{course.line}</p>
                        <div class="row">
                            <ActionButton action={study.next} kind="primary" />
                            {study.others.map((action) => (
                                <ActionButton key={action.label} action={action} />
                            ))}
                            {handIn && course.isAssigned && <HandInButton target={handIn} />}
                        </div>
                        {study.next.reason && <p class="small">{study.next.reason}</p>}
                        <SetCards rows={study.recent} />
                        <div class="row links">
                            {course.summary.length > 0 && (
                                <a class="button link" href={links.summary(topic)}>
                                    Summary
                                </a>
                            )}
                            {course.hasSandbox && (
                                <a class="button link" href={links.resume(topic)}>
                                    Sandbox
                                </a>
                            )}
                            {course.otherTopics.map(({ id, title }) => (
                                <a key={id} class="button link" href={links.resume(id)}>
                                    Sandbox: {title}
                                </a>
                            ))}
                            {canTeach && (
                                <a class="button link wide-only" href={links.teachCourse(topic)}>
                                    Teach
                                </a>
                            )}
                        </div>
                        <CourseRoles course={topic} />
                    </div>
                    {study.skills.length > 0 && (
                        <section class="skill-box">
                            <h2>{study.tally}</h2>
                            {study.readiness && <p class="small">{study.readiness}</p>}
                            <SkillList skills={study.skills} />
                            <p class="muted small">{course.masteryExplanation}</p>
                        </section>
                    )}
                    {study.skills.length === 0 && course.outcomes.length > 0 && (
                        <section class="outcomes">
                            <h2>What you’ll learn to do</h2>
                            <ul>
                                {course.outcomes.map((outcome) => (
                                    <li key={outcome}>
                                        <Icon name="check" />
                                        {outcome}
                                    </li>
                                ))}
                            </ul>
                        </section>
                    )}
                </div>
                <PlatformScore />
                {Object.entries({ Lessons: course.lessons, Lectures: course.lectures }).map(
                    ([heading, lessons]) =>
                        lessons.length > 0 && (
                            <section key={heading}>
                                <h2 class="caps">{heading}</h2>
                                <LessonList lessons={lessons} weak={study.weakLessons} />
                            </section>
                        ),
                )}
            </main>
        </>
    );
}

/** Paper gets its own copy, which is light and wide whatever the screen is. */
function SummaryDiagram({ topic, isPrinted }: { topic: string; isPrinted: boolean }) {
    const store = useStore();
    const width = isPrinted ? PAPER_WIDTH : (innerWidth - PAGE_MARGINS) / DIAGRAM_SCALE;
    const diagram = useMemo(
        () => store.query('summaryDiagram', { topic, width, isPrinted }),
        [store, store.revision, topic, width, isPrinted],
    );
    const ref = useMarks(diagram?.marks ?? []);
    if (!diagram) return null;
    return (
        <figure class={isPrinted ? 'printed' : 'no-print'}>
            <svg
                ref={ref}
                role="img"
                aria-label={diagram.description || diagram.caption}
                viewBox={[0, 0, diagram.width, diagram.height].join(' ')}
                style={{ maxHeight: `${diagram.height * DIAGRAM_SCALE}px` }}
            />
            <figcaption class="muted">{diagram.caption}</figcaption>
        </figure>
    );
}

export function SummaryPage({ topic }: { topic: string }) {
    const course = useCourse(topic);
    if (!course) return <Problem message={NO_COURSE} />;
    return (
        <>
            <Header
                parent={{ link: links.course(topic), label: course.name }}
                title="Course summary"
            />
            <main class="page narrow course-summary">
                <Title>{course.name}: summary</Title>
                <SummaryDiagram topic={topic} isPrinted={false} />
                <SummaryDiagram topic={topic} isPrinted />
                {course.summary.map(({ heading, text }) => (
                    <section key={heading} class="stack">
                        {heading && <h2>{heading}</h2>}
                        <RichText nodes={text} />
                    </section>
                ))}
                <p class="no-print">
                    <button
                        type="button"
                        onClick={() => {
                            print();
                        }}
                    >
                        Print or save as PDF
                    </button>
                </p>
            </main>
        </>
    );
}
