// SPDX-License-Identifier: GPL-3.0-or-later
import { useLayoutEffect } from 'preact/hooks';
import { Header } from '../components/shell';
import type { LessonView, Page } from '../protocol';
import { links, showInAddressBar } from '../routes';
import { LessonPage } from './page';
import { ReportPage, UnfinishedPage } from './report';

export function Progress({ number, count, page }: { number: number; count: number; page: Page }) {
    return (
        <span class="page-count">
            <progress value={number - 1 + (page.share ?? 1)} max={count} aria-label="Progress" />
            {number} of {count}
        </span>
    );
}

export function LessonScreen({ view }: { view: LessonView }) {
    const { course, page } = view;
    const link = links.lesson(view.id, page ? view.number : 'report');
    useLayoutEffect(() => {
        showInAddressBar(link);
    }, [link]);
    const parent = course
        ? { link: links.course(course.topic), label: course.name }
        : { link: links.learn, label: 'Learn' };
    return (
        <div class={page ? 'screen' : ''}>
            <Header parent={parent} title={view.title}>
                {page && <Progress number={view.number} count={view.pages} page={page} />}
            </Header>
            {page && <LessonPage page={page} />}
            {view.unfinished && <UnfinishedPage unfinished={view.unfinished} />}
            {view.report && <ReportPage view={view} report={view.report} />}
        </div>
    );
}
