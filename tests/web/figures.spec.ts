// SPDX-License-Identifier: GPL-3.0-or-later
// The gallery and the figure builder.
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Locator, Page } from '@playwright/test';
import { linkTo, pointOf, position, startDrag } from './support/diagram';
import { download as exportAs, downloadFigure } from './support/exports';
import { button, expect, expectAccessible, reducedMotion, test } from './support/fixtures';
import { lockstep, player } from './support/programs';

const FIGURE_8 = '#/figure/raft/figure-8-logs';

const preview = (page: Page) => page.getByRole('application', { name: /^Preview/ });
const timeline = (page: Page) => page.getByRole('application', { name: 'Timeline' });
const selection = (page: Page) => page.locator('#figure-selection');
const word = (page: Page, text: string | RegExp) => preview(page).getByText(text).first();
const marker = (page: Page, letter: string) => timeline(page).getByText(letter, { exact: true });
const ownCards = (page: Page) =>
    page.getByRole('region', { name: 'Your figures' }).getByRole('listitem');
const close = (page: Page) => page.getByRole('link', { name: 'Close', exact: true }).click();
const textOf = (svg: string) => svg.match(/<text.*?<\/text>/g);

async function clickOn(mark: Locator) {
    const { x, y } = await pointOf(mark);
    await mark.page().mouse.click(x, y);
}

/** Replaces the text of the form that has just opened. */
async function enter(page: Page, text: string) {
    await expect(page.getByRole('textbox').first()).toBeFocused();
    await page.keyboard.insertText(text);
    await page.keyboard.press('Enter');
}

async function editText(page: Page, from: string, to: string) {
    await clickOn(word(page, from));
    await enter(page, to);
    await expect(preview(page)).toContainText(to);
}

async function download(control: Locator): Promise<string> {
    const [file] = await Promise.all([control.page().waitForEvent('download'), control.click()]);
    const path = test.info().outputPath(file.suggestedFilename());
    await file.saveAs(path);
    return path;
}

async function openFile(page: Page, contents: Buffer) {
    const [chooser] = await Promise.all([
        page.waitForEvent('filechooser'),
        button(page, 'Open…').click(),
    ]);
    await chooser.setFiles({ name: 'week 3.lockstep-figure', mimeType: '', buffer: contents });
}

test.use(reducedMotion);

test('the gallery draws what is in view, searches, copies and downloads', async ({
    page,
    context,
}) => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.goto('#/gallery');
    const cards = page.locator('.figure-card');
    await expect(cards.nth(2).getByRole('img')).toBeVisible();
    await expect(cards.last().getByRole('img')).toHaveCount(0);
    await cards.last().scrollIntoViewIfNeeded();
    await expect(cards.last().getByRole('img')).toBeVisible();
    expect(page.workers()).toHaveLength(1);

    await page.getByRole('searchbox').fill('figure 8');
    await expect(cards.first().getByRole('link')).toContainText('Figure 8');
    await expectAccessible(page);
    await button(page, /^Copy: .*Figure 8/).click();
    await expect(page.locator('.notice')).toContainText(/copied/i);
    expect(await page.evaluate(async () => (await navigator.clipboard.read())[0]?.types)).toContain(
        'image/png',
    );
    const copied = await page.evaluate(async () => {
        const [item] = await navigator.clipboard.read();
        return (await item?.getType('image/svg+xml'))?.text();
    });
    expect(copied).toMatch(/<svg[^>]* viewBox=.*<path/s);
    for (const [format, start] of [
        ['png', '\x89PNG'],
        ['pptx', 'PK\x03\x04'],
        ['svgOffice', '<?xm'],
    ] as const) {
        await button(page, /^Export: .*Figure 8/).click();
        const path = await exportAs(page, format);
        expect(readFileSync(path, 'latin1').slice(0, 4)).toBe(start);
    }

    await cards.first().click();
    await close(page);
    await expect(page.getByRole('searchbox')).toHaveValue('figure 8');
    await expect(ownCards(page)).toHaveCount(0);
    await page.getByRole('combobox', { name: 'Topic' }).selectOption('ring');
    await expect(page.getByText('No results for “figure 8” in this topic.')).toBeVisible();
});

test('captions, callouts and names reach the file, which the desktop draws alike', async ({
    page,
}) => {
    await page.goto(FIGURE_8);
    await editText(page, 'copies', '<b>&amp;');
    await clickOn(word(page, /^4$/));
    await button(page, 'Add callout…').click();
    await expectAccessible(page);
    await enter(page, 'Newest');
    await button(page, 'Rename…').click();
    await enter(page, 'S2');
    await expect(page.getByRole('dialog').getByRole('alert')).toBeVisible();
    await page.getByRole('textbox', { name: 'S1' }).fill('Zürich');
    await page.mouse.click(5, 300);
    await expect(preview(page)).toContainText('Zürich');
    await page.keyboard.press('Control+z');
    await expect(preview(page)).not.toContainText('Zürich');
    await button(page, 'Redo').click();
    await expectAccessible(page);

    const svg = readFileSync(await downloadFigure(page, 'svg'), 'utf8');
    for (const text of ['&lt;b&gt;', 'Newest', 'Zürich']) expect(svg).toContain(text);
    const file = await download(button(page, 'Save for editing'));
    lockstep('export', file, '-o', `${file}.svg`);
    expect(textOf(svg)).toEqual(textOf(readFileSync(`${file}.svg`, 'utf8')));

    await close(page);
    await openFile(page, Buffer.from('---\nframes:\n  - at: end\n---\ntopic raft\ncrash S9\n'));
    await expect(page.getByRole('dialog')).toContainText('week 3.lockstep-figure:6:');
    await page.keyboard.press('Escape');
    await openFile(
        page,
        Buffer.from('\ufeff' + readFileSync(file, 'utf8').replaceAll('\n', '\r\n')),
    );
    await expect(preview(page)).toContainText('Newest');
    await page.reload();
    await expect(preview(page)).toContainText('Newest');
});

test('a label is edited in place, dragged, hidden and shown again', async ({ page }) => {
    await page.goto(FIGURE_8);
    const corner = await pointOf(word(page, /^index$/));
    await page.mouse.dblclick(corner.x, corner.y);
    await enter(page, 'slot');
    const label = word(page, /^slot$/);
    const start = await pointOf(label);
    const rise = async () => start.y - (await pointOf(label)).y;
    await startDrag(page, start, { x: start.x, y: start.y - 30 });
    await expect.poll(rise).toBeCloseTo(30, -1);
    await page.mouse.up();
    await expect(page.getByRole('dialog')).toHaveCount(0);
    await expect.poll(rise).toBeCloseTo(30, -1);
    await button(page, 'Undo').click();
    await expect.poll(rise).toBeCloseTo(0, -1);

    await clickOn(label);
    await page.keyboard.press('Delete');
    await expect(label).toHaveCount(0);
    await button(page, 'Show or hide…').click();
    await page.getByRole('checkbox', { name: 'S4' }).uncheck();
    await expect(word(page, /^S4$/)).toHaveCount(0);
    await expectAccessible(page);
    await button(page, 'Show all hidden items').click();
    await expect(word(page, /^S4$/)).toBeVisible();
});

test('frames are added, moved and removed by pointer and by keyboard', async ({ page }) => {
    await page.goto(linkTo('topic raft\nstep 60\n').replace('#/', '#/figure/'));
    await expect(selection(page)).toContainText('(a), step 60');
    const end = await pointOf(marker(page, 'a'));
    await page.mouse.click(500, end.y);
    await expect(preview(page)).toContainText('(b)');
    const added = await selection(page).innerText();
    await startDrag(page, await pointOf(marker(page, 'a')), { x: 300, y: end.y });
    await page.mouse.up();
    await expect(selection(page)).not.toHaveText(added);
    await button(page, 'Undo').click();
    await expect(selection(page)).toHaveText(added);
    await startDrag(page, await pointOf(marker(page, 'b')), { x: end.x, y: 300 });
    await page.mouse.up();
    await expect(marker(page, 'b')).toHaveCount(0);

    for (const key of ['Home', 'ArrowRight', 'Enter', 'a']) await timeline(page).press(key);
    await expect(selection(page)).toContainText('(a), step 1:');
    await button(page, 'Frame (a)').click();
    await button(page, 'Choose the step…').click();
    await enter(page, '0');
    await expect(selection(page)).toContainText('(a), step 0:');
    for (const key of ['ArrowDown', 'Enter']) await preview(page).press(key);
    await enter(page, 'before');
    await expect(preview(page)).toContainText('before');
    await expect(preview(page)).toBeFocused();
});

test('an editor discards its text on Cancel, and an option is one undo step', async ({ page }) => {
    await page.goto(FIGURE_8);
    await button(page, 'Alt text…').click();
    await page.getByRole('textbox', { name: 'Alt text' }).fill('Five logs');
    await button(page, 'Cancel').click();
    await button(page, 'Column').click();
    await expect(button(page, 'Column')).toHaveAttribute('aria-pressed', 'true');
    await button(page, 'Undo').click();
    await expect(button(page, 'Undo')).toBeDisabled();
});

test('a worksheet hides its answers and downloads with its solution', async ({ page }) => {
    await page.goto(FIGURE_8);
    const logs = page.getByRole('checkbox', { name: 'Logs', exact: true });
    await logs.click();
    await expect(page.locator('.notice')).toContainText('at least one panel');
    await expect(logs).toBeChecked();
    await page.getByRole('switch').check();
    await expect(preview(page)).not.toContainText('overwrites');
    await button(page, 'Solution').click();
    await expect(preview(page)).toContainText('overwrites');
    const names: string[] = [];
    page.on('download', (file) => names.push(file.suggestedFilename()));
    await button(page, 'Export…').click();
    await button(page, 'Download').click();
    await expect.poll(() => names.join(' ')).toMatch(/^(\S+)\.svg \1-solution\.svg$/);
    await page.getByRole('checkbox', { name: 'Captions' }).uncheck();
    await expect(preview(page)).not.toContainText('overwrites');
});

test('a figure starts from the sandbox, and keeps its frames when the run is edited', async ({
    page,
}) => {
    await page.goto(linkTo('topic raft\nstep 20\n'));
    await button(page, 'Step').click();
    await button(page, 'Export').click();
    await button(page, /^Make a figure/).click();
    await expect(selection(page)).toContainText(/step 1\b/);
    await page.reload();
    await page.getByRole('checkbox', { name: 'Legend' }).uncheck();
    await timeline(page).press('End');
    await button(page, 'Edit the run').click();
    await button(page, 'Step').click();
    await button(page, 'Back to figure').click();
    await expect(selection(page)).toContainText('step 21');
    await timeline(page).press('End');
    await expect(selection(page)).toContainText('step 22');

    await button(page, 'Edit the run').click();
    await expect(position(page)).toContainText('Step 22');
    await page.reload();
    await button(page, 'Step').click();
    await button(page, 'Export').click();
    await button(page, /^Make a figure/).click();
    await button(page, 'Continue the last figure').click();
    await timeline(page).press('End');
    await expect(selection(page)).toContainText('step 23');
    await expect(page.getByRole('checkbox', { name: 'Legend' })).not.toBeChecked();
});

test('Close returns to the edited run, from which the figure can be continued', async ({
    page,
}) => {
    await page.goto(linkTo('topic raft\nstep 20\n').replace('#/', '#/figure/'));
    for (const name of ['Edit the run', 'Step', 'Back to figure']) await button(page, name).click();
    await close(page);
    await expect(position(page)).toContainText('Step 21');
    for (const name of ['Export', /^Make a figure/, 'Continue the last figure'])
        await button(page, name).click();
    await expect(selection(page)).toContainText('step 20');
});

test('edits survive a reload and navigation, and two tabs keep both versions', async ({
    page,
    context,
}) => {
    await page.goto(FIGURE_8);
    await editText(page, 'copies', 'Draft');
    await editText(page, 'Draft', 'Shared');
    await page.reload();
    await expect(preview(page)).toContainText('Shared');
    const other = await context.newPage();
    await other.goto(page.url());
    await editText(other, 'Shared', 'Theirs');
    await close(other);
    await expect(ownCards(other)).toContainText(['Theirs']);
    await editText(page, 'Shared', 'Mine');
    await close(page);
    await expect(ownCards(page)).toContainText(['Mine', 'Theirs']);
    await page.goBack();
    await button(page, 'Undo').click();
    await expect(preview(page)).toContainText('Shared');
    await close(page);
    await button(page, /^Delete: /)
        .first()
        .click();
    await button(page, 'Delete').click();
    await expect(ownCards(page)).toHaveText([/Theirs/]);
    await page.goBack();
    await expect(page.getByRole('alert')).toContainText('not saved in this browser');
});

test('the single file keeps a figure through a reload even if storage is blocked', async ({
    page,
}) => {
    await page.addInitScript(() => {
        for (const name of ['localStorage', 'sessionStorage'])
            Object.defineProperty(window, name, {
                get() {
                    throw new DOMException('Blocked', 'SecurityError');
                },
            });
    });
    page.on('dialog', (dialog) => void dialog.accept());
    await page.goto(pathToFileURL(`${player}/standalone.html`).href + FIGURE_8);
    await editText(page, 'copies', 'Offline');
    await expect(page.getByText('This figure was not autosaved')).toBeVisible();
    await page.reload();
    await expect(preview(page)).toContainText('Offline');
    await close(page);
    await expect(ownCards(page)).toContainText(['Offline']);
});

test('a figure prints as one page', async ({ page }) => {
    await page.goto(FIGURE_8);
    await page.evaluate(() => {
        window.print = () => {
            document.body.dataset.printed = 'yes';
        };
    });
    await button(page, 'Export…').click();
    await page.getByLabel('Format').selectOption('PDF or paper');
    await button(page, 'Print…').click();
    await expect(page.locator('.printed-slides svg').first()).toContainText('S5');
    await expect(page.locator('body')).toHaveAttribute('data-printed', 'yes');
    const pdf = await page.pdf({
        path: test.info().outputPath('figure.pdf'),
        preferCSSPageSize: true,
    });
    expect(pdf.toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(1);
    await page.keyboard.press('Escape');
    await expect(page.locator('.printed-slides')).toHaveCount(0);
});

test('a build has a page or an animation for each frame', async ({ page }) => {
    await page.goto(FIGURE_8);
    await page.evaluate(() => {
        window.print = () => undefined;
    });
    await button(page, 'Export…').click();
    await page.getByLabel('Format').selectOption('PowerPoint');
    await page.getByLabel('Reveal click by click').check();
    await expect(page.getByRole('img', { name: 'Preview' })).toContainText('S5');
    await expectAccessible(page);
    expect(await download(button(page, 'Download'))).toMatch(/-build\.pptx$/);

    await page.reload();
    await button(page, 'Export…').click();
    await expect(page.getByLabel('Reveal click by click')).toBeChecked();
    await page.getByLabel('Format').selectOption('PDF or paper');
    await button(page, 'Print…').click();
    await expect(page.locator('.printed-slides > div')).toHaveCount(5);
});

test('Export is in view on a short screen', async ({ page }) => {
    await page.setViewportSize({ width: 1366, height: 641 });
    await page.goto(FIGURE_8);
    await expect(button(page, 'Export…')).toBeInViewport({ ratio: 1 });
});

test('a figure is added to a new or an existing lecture', async ({ page }) => {
    await page.goto(FIGURE_8);
    const addTo = async (name: RegExp) => {
        await button(page, 'Add to lecture…').click();
        const figure = page.waitForEvent('download', (file) =>
            file.suggestedFilename().endsWith('.lockstep-figure'),
        );
        const path = await download(page.getByRole('dialog').getByRole('button', { name }));
        await (await figure).saveAs(test.info().outputPath((await figure).suggestedFilename()));
        return path;
    };
    const before = readFileSync(await addTo(/^New lecture/), 'utf8');
    const after = readFileSync(await addTo(/my-raft-figures\.md/), 'utf8');
    expect(after).toContain(before);
    expect(after.match(/^figure: .*\.lockstep-figure$/gm)).toHaveLength(2);
    expect(await addTo(/^New lecture/)).toMatch(/my-raft-figures-2\.md$/);
});
