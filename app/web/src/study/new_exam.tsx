// SPDX-License-Identifier: GPL-3.0-or-later
import { useMemo, useState } from 'preact/hooks';
import { Dialog } from '../components/dialog';
import { Header, Title } from '../components/shell';
import { openLink } from '../history';
import type { ExamOptions, ExamPreview, ExamSetUp } from '../protocol';
import { links, randomSeed } from '../routes';
import { useStore } from '../store';
import { SetCard, SetCards } from './set_rows';

const LENGTHS = [
    ['quick', 'A quick check of the basics'],
    ['standard', 'One problem per skill'],
    ['thorough', 'Two problems per skill'],
] as const;

interface OptionProps {
    label: string;
    /** Makes it a radio button. */
    group?: string;
    isChecked: boolean;
    onChange: () => void;
}

function Option({ label, group, isChecked, onChange }: OptionProps) {
    const type = group ? 'radio' : 'checkbox';
    return (
        <label class="choice">
            <input type={type} name={group} checked={isChecked} onChange={onChange} />
            {label}
        </label>
    );
}

function DiscardDialog({
    setUp,
    id,
    onClose,
}: {
    setUp: ExamSetUp;
    id: string;
    onClose: () => void;
}) {
    const store = useStore();
    const discard = () => {
        store.query('discardExam', { id });
        onClose();
        store.refresh();
    };
    return (
        <Dialog title={setUp.discardQuestion} isNarrow onClose={onClose}>
            <div class="stack">
                <p>{setUp.discardWarning}</p>
                <div class="row">
                    <button type="button" class="primary" onClick={onClose}>
                        Cancel
                    </button>
                    <button type="button" onClick={discard}>
                        Discard exam
                    </button>
                </div>
            </div>
        </Dialog>
    );
}

function Syllabus({ preview: { syllabus, syllabusExplanation } }: { preview: ExamPreview }) {
    const store = useStore();
    if (syllabus.length === 0) return null;
    const included = syllabus.filter((row) => row.isIncluded).length;
    return (
        <details class="past-exams">
            <summary>
                Choose skills ({included} of {syllabus.length})
            </summary>
            <fieldset>
                <legend class="muted">{syllabusExplanation}</legend>
                {syllabus.map(({ skill, text, isIncluded }) => (
                    <Option
                        key={skill}
                        label={text}
                        isChecked={isIncluded}
                        onChange={() => {
                            store.query('leaveOutSkill', { skill, isLeftOut: isIncluded });
                            store.refresh();
                        }}
                    />
                ))}
            </fieldset>
        </details>
    );
}

/** Without a course, it suggests those that the student has started. */
export function NewExamPage({ course }: { course: string }) {
    const store = useStore();
    const setUp = useMemo(
        () => store.query('examSetUp', { isPackage: store.platform !== null, course }),
        [store, store.revision, course],
    );
    const { introduction, courses, started, exams } = setUp;
    const hasUnfinished = exams.unfinished.length > 0;
    const [discarding, setDiscarding] = useState('');
    const origin = courses.find(({ id }) => id === course);
    const suggested = origin ? [origin] : courses.filter(({ id }) => started.includes(id));
    const [options, setOptions] = useState<ExamOptions>({
        courses: suggested.map(({ id }) => id),
        length: suggested.length > 1 ? 'quick' : 'standard',
        isTimed: false,
    });
    const preview = useMemo(
        () => store.query('describeExam', { options }),
        [store, store.revision, options],
    );
    const description = preview.size;
    const change = (changes: Partial<ExamOptions>) => () => {
        setOptions({ ...options, ...changes });
    };
    const start = (event: Event) => {
        event.preventDefault();
        if (!description) return;
        const id = store.query('createExam', { options, seed: randomSeed() });
        const link = links.exam(options.courses.includes(course) ? course : '');
        openLink(links.withSet(link, id), { replaces: true });
    };
    const parent = { link: links.course(origin?.id ?? ''), label: origin?.title ?? 'Learn' };
    return (
        <>
            <Header parent={parent} title="Practice exam" />
            <main>
                <form class="page narrow new-exam" onSubmit={start}>
                    <div>
                        <Title>Practice exam</Title>
                        <p class="lead">{introduction}</p>
                    </div>
                    {exams.unfinished.map((row, index) => (
                        <SetCard key={row.open.setId} row={row} isPrimary={index === 0}>
                            <button
                                type="button"
                                onClick={() => {
                                    setDiscarding(row.open.setId);
                                }}
                            >
                                Discard…
                            </button>
                        </SetCard>
                    ))}
                    {exams.finished.length > 0 && (
                        <details class="past-exams">
                            <summary>Past exams ({exams.finished.length})</summary>
                            <SetCards rows={exams.finished} />
                        </details>
                    )}
                    {preview.weakSkills && <p>{preview.weakSkills}</p>}
                    <fieldset>
                        <legend class="caps">Length and timer</legend>
                        {LENGTHS.map(([length, label]) => (
                            <Option
                                key={length}
                                label={label}
                                group="length"
                                isChecked={options.length === length}
                                onChange={change({ length })}
                            />
                        ))}
                        <Option
                            label="Use a timer"
                            isChecked={options.isTimed}
                            onChange={change({ isTimed: !options.isTimed })}
                        />
                    </fieldset>
                    <Syllabus preview={preview} />
                    <fieldset>
                        <legend class="caps">Courses</legend>
                        {[...new Set([...suggested, ...courses])].map(({ id, title }) => {
                            const others = options.courses.filter((other) => other !== id);
                            const isChecked = options.courses.includes(id);
                            return (
                                <Option
                                    key={id}
                                    label={title}
                                    isChecked={isChecked}
                                    onChange={change({
                                        courses: isChecked ? others : [...others, id],
                                    })}
                                />
                            );
                        })}
                    </fieldset>
                    <div class="row nowrap start-exam">
                        <p class="grow" role="status">
                            {description || 'Choose at least one course and skill.'}
                        </p>
                        <button
                            type="submit"
                            class={hasUnfinished ? '' : 'primary'}
                            aria-disabled={!description}
                        >
                            {hasUnfinished ? 'Start a new exam' : 'Start exam'}
                        </button>
                    </div>
                </form>
                {discarding && (
                    <DiscardDialog
                        setUp={setUp}
                        id={discarding}
                        onClose={() => {
                            setDiscarding('');
                        }}
                    />
                )}
            </main>
        </>
    );
}
