// SPDX-License-Identifier: GPL-3.0-or-later
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { linkTo } from './support/diagram';
import {
    download,
    downloadFigure,
    expectSamePptx,
    expectSameSvg,
    nativeExport,
    openLectureExport,
    slideCount,
    unzip,
} from './support/exports';
import { button, expect, expectAccessible, reducedMotion, test } from './support/fixtures';
import { choose, lessonText, write } from './support/own_files';
import { player } from './support/programs';

test.use(reducedMotion);

const script = 'topic raft\nservers 3\ntimeout S1\nrun 40ms\n';

async function openRunExport(page: Page) {
    await button(page, 'Export').click();
    await button(page, /^Save as image/).click();
}

/** The width, height and pixels per meter. */
function pngSize(path: string) {
    const png = readFileSync(path);
    return [16, 20, png.indexOf('pHYs') + 4].map((offset) => png.readUInt32BE(offset));
}

/** Returns the text of each page. */
async function printedPages(page: Page, options: Parameters<Page['pdf']>[0]) {
    const input = await page.pdf(options);
    return execFileSync('pdftotext', ['-', '-'], { input, encoding: 'utf8' })
        .split('\f')
        .slice(0, -1);
}

async function pressPrint(page: Page) {
    const state = await page.evaluateHandle(() => {
        const calls = { count: 0 };
        window.print = () => {
            ++calls.count;
        };
        return calls;
    });
    await button(page, 'Print…').click();
    await page.waitForFunction((calls) => calls.count === 1, state);
}

async function makeImage(page: Page, type: string, width: number, height: number) {
    const url = await page.evaluate(
        ({ type, ...size }) => {
            const canvas = Object.assign(document.createElement('canvas'), size);
            const context = canvas.getContext('2d');
            if (context) context.fillStyle = 'orange';
            context?.fillRect(0, 0, size.width / 2, size.height);
            return canvas.toDataURL(type);
        },
        { type, width, height },
    );
    return Buffer.from(url.slice(url.indexOf(',') + 1), 'base64');
}

test("a lecture downloads as the desktop's PowerPoint and SVG files", async ({ page }) => {
    await openLectureExport(page, 'raft/lecture');
    await expectAccessible(page);
    expectSamePptx(await download(page, 'pptx'), nativeExport('raft/lecture', 'native.pptx'));

    await openLectureExport(page, 'raft/lecture');
    await page.getByLabel('Speaker notes').uncheck();
    await page.getByRole('combobox', { name: 'Theme' }).selectOption('Dark');
    expectSamePptx(
        await download(page, 'pptx'),
        nativeExport('raft/lecture', 'native.pptx', '--no-notes', '--theme', 'dark'),
    );

    await openLectureExport(page, 'raft/lecture');
    const archive = await download(page, 'svg');
    nativeExport('raft/lecture', 'raft-lecture-%03d.svg', '--for', 'slide');
    const names = [...unzip(archive).keys()];
    expect(names.length).toBeGreaterThan(10);
    for (const name of names)
        await expectSameSvg(page, `${archive}.files/${name}`, test.info().outputPath(name));
});

test('the single file exports a lesson with an image and a sideways photo', async ({ page }) => {
    await page.goto(`${pathToFileURL(`${player}/standalone.html`).href}#/teach`);
    const photo = await makeImage(page, 'image/jpeg', 3000, 2000);
    // An Exif segment whose only entry is orientation 6, a quarter turn.
    const exif = Buffer.from(
        'ffe100224578696600004d4d002a00000008000101120003000000010006000000000000',
        'hex',
    );
    const lesson = write(
        'rack.md',
        lessonText(
            'Racks <&> Zürich',
            '![A chart](chart.png)\n\n## A photo\n\n![A rack](rack.jpg)',
        ),
    );
    await choose(page, [
        lesson,
        write('chart.png', await makeImage(page, 'image/png', 600, 300)),
        write('rack.jpg', Buffer.concat([photo.subarray(0, 2), exif, photo.subarray(2)])),
    ]);
    await button(page, /^Download Racks/).click();
    const pptx = await download(page, 'pptx');
    expectSamePptx(pptx, nativeExport(lesson, 'native.pptx'));
    const upright = unzip(pptx).get('ppt/media/image2.jpeg') ?? Buffer.alloc(0);
    const frame = upright.indexOf('ffc00011', 0, 'hex');
    expect([upright.readUInt16BE(frame + 7), upright.readUInt16BE(frame + 5)]).toEqual([
        1706, 2560,
    ]);

    await button(page, /^Download Racks/).click();
    const archive = await download(page, 'svg');
    const [first = ''] = unzip(archive).keys();
    nativeExport(lesson, '%d.svg', '--for', 'slide');
    expect(readFileSync(`${archive}.files/${first}`, 'utf8')).toContain('data:image/png');
    await expectSameSvg(page, `${archive}.files/${first}`, test.info().outputPath('1.svg'));
});

test('a missing image stops the export', async ({ page }) => {
    await page.goto('#/teach');
    await choose(page, write('gone.md', lessonText('Racks', '![A rack](gone.png)')));
    await button(page, /^Download Racks/).click();
    await expect(page.getByRole('dialog')).toContainText("cannot load the image 'gone.png'");
});

test("gallery figures download as the desktop's files", async ({ page }) => {
    for (const id of [
        'raft/election-steps',
        'paxos/phases',
        'ring/join',
        'balance/rotation',
        'breaker/trip-and-recover',
    ]) {
        await page.goto('#/teach');
        await expect(button(page, 'Export…')).toBeHidden();
        await page.goto(`#/figure/${id}`);
        await expectSameSvg(
            page,
            await downloadFigure(page, 'svg'),
            nativeExport(id, 'native.svg'),
        );
        await expectSameSvg(
            page,
            await downloadFigure(page, 'svgOffice'),
            nativeExport(id, 'native.svg', '--outlines'),
        );
        expectSamePptx(await downloadFigure(page, 'pptx'), nativeExport(id, 'native.pptx'));
        expect(pngSize(await downloadFigure(page, 'png'))).toEqual(
            pngSize(nativeExport(id, 'native.png')),
        );
    }
});

test('printing gives one page per slide on any paper', async ({ page }) => {
    const slides = slideCount(nativeExport('raft/lecture', 'native.pptx'));
    await openLectureExport(page, 'raft/lecture', 'Print');
    const lengths: number[] = [];
    for (const hasNotes of [false, true]) {
        await page.getByLabel('Speaker notes').setChecked(hasNotes);
        await pressPrint(page);
        const pages = await printedPages(page, { preferCSSPageSize: true });
        expect(pages).toHaveLength(slides);
        for (const text of pages) expect(text).toContain('Raft');
        expect(await printedPages(page, { format: 'A4' })).toHaveLength(slides);
        lengths.push(pages.join('').length);
    }
    expect(lengths[1]).toBeGreaterThan(lengths[0] ?? 0);
    await page.keyboard.press('Escape');
    await expect(page.locator('.printed-slides')).toHaveCount(0);
});

test('the sandbox copies its diagram and exports its run', async ({ page, context }) => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.goto(linkTo(script));
    await openRunExport(page);
    await button(page, 'Copy').click();
    await expect(page.getByText('Picture copied')).toBeVisible();
    expect(await page.evaluate(async () => (await navigator.clipboard.read())[0]?.types)).toEqual([
        'image/svg+xml',
        'image/png',
    ]);

    await openRunExport(page);
    expect(readFileSync(await download(page, 'svg'), 'utf8')).toMatch(/@font-face.*>S3</s);

    await openRunExport(page);
    const content = page.getByRole('combobox', { name: 'Content' });
    await content.selectOption('All slides');
    expectSamePptx(
        await download(page, 'pptx'),
        nativeExport(write('run.lockstep', script), 'key.pptx'),
    );

    await openRunExport(page);
    await content.selectOption('Every step');
    expectSamePptx(
        await download(page, 'pptx'),
        nativeExport(write('run.lockstep', script), 'native.pptx', '--each', 'step'),
    );
});

test('a scenario exports exactly its sentences', async ({ page }) => {
    await page.goto('#/sandbox/raft');
    await openRunExport(page);
    await page.getByRole('combobox', { name: 'Content' }).selectOption('All slides');
    const pptx = await download(page, 'pptx');
    expect(slideCount(pptx)).toBe(12);
    const slide = unzip(pptx).get('ppt/slides/slide2.xml')?.toString();
    const words = slide?.match(/(?<=<a:t>)[^<]*/g)?.join('');
    expect(words).toContain('Each ring is an election timer');
});

test('the dialog limits the steps, and remembers the other choices', async ({ page }) => {
    await page.goto(linkTo('topic raft\nstep 5\n'));
    await openRunExport(page);
    await page.getByRole('combobox', { name: 'Content' }).selectOption('Every step');
    const last = page.getByRole('spinbutton', { name: 'To step' });
    for (const [typed, shown] of [
        ['99', '5'],
        ['3', '3'],
        ['', '5'],
        ['2.2', '2'],
    ] as const) {
        await last.fill(typed);
        await last.blur();
        await expect(last).toHaveValue(shown);
    }
    await download(page, 'pptx');
    await openRunExport(page);
    await expect(last).toHaveValue('5');
    await expect(page.getByRole('combobox', { name: 'Size' })).toBeDisabled();
});

test('only a completed export reveals the answers of a lesson', async ({ page }) => {
    const open = async () => {
        await button(page, 'Menu').click();
        await button(page, 'Export slides…').click();
    };
    const accept = () =>
        page
            .getByRole('dialog')
            .getByRole('button', { name: /^Export/ })
            .click();
    await page.goto('#/lesson/raft/election');
    await open();
    await expect(page.getByRole('dialog')).toContainText('points');
    await accept();
    // Both clicks come from the page, so that the export cannot finish between them.
    await button(page, 'Download').evaluate(async (start: HTMLElement) => {
        start.click();
        await new Promise((resolve) => setTimeout(resolve));
        start.parentElement?.querySelector('button')?.click();
    });
    await expect(page.getByRole('progressbar', { name: 'Exporting' })).toBeHidden();
    await button(page, 'Cancel').click();

    await open();
    await accept();
    await download(page, 'pptx');
    // Closing the dialog goes back in the history, which would cancel a reload.
    await expect(page.getByRole('dialog')).toBeHidden();
    await expect
        .poll(() => page.evaluate(() => history.state as unknown))
        .toMatchObject({ depth: 0 });
    await page.reload();
    await open();
    await expect(page.getByRole('img', { name: 'Preview' })).toBeVisible();
});
