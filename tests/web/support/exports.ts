// SPDX-License-Identifier: GPL-3.0-or-later
// Downloads exports, and compares them with the native program's.
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { button, expect, test } from './fixtures';
import { lockstep, root } from './programs';

export async function openLectureExport(
    page: Page,
    id: string,
    action = 'Download',
): Promise<void> {
    const title = /^title: "?(.*?)"?$/m.exec(readFileSync(`${root}/lessons/${id}.md`, 'utf8'))?.[1];
    await page.goto('#/teach');
    await button(page, `${action} ${title ?? id}`).click();
}

const DIALOG_FORMATS: Record<string, string> = {
    pptx: 'PowerPoint',
    svg: 'SVG for the web',
    svgOffice: 'SVG for office apps',
    png: 'PNG',
};

/** Returns the path of the downloaded file. */
export async function download(page: Page, format: string): Promise<string> {
    await page
        .getByRole('combobox', { name: 'Format' })
        .selectOption(DIALOG_FORMATS[format] ?? format);
    const [file] = await Promise.all([
        page.waitForEvent('download', { timeout: 120_000 }),
        button(page, 'Download').click(),
    ]);
    const path = test.info().outputPath(file.suggestedFilename());
    await file.saveAs(path);
    return path;
}

/** The same for the figure builder. */
export async function downloadFigure(page: Page, format: string): Promise<string> {
    await button(page, 'Export…').click();
    return download(page, format);
}

/** Returns the path of the file that `lockstep export` writes. */
export function nativeExport(source: string, name: string, ...options: string[]): string {
    const path = test.info().outputPath(name);
    lockstep('export', source, '-o', path, ...options);
    return path;
}

export function unzip(path: string): Map<string, Buffer> {
    const folder = `${path}.files`;
    rmSync(folder, { recursive: true, force: true });
    execFileSync('unzip', ['-qo', path, '-d', folder]);
    const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) =>
        statSync(join(folder, name)).isFile(),
    );
    return new Map(names.sort().map((name) => [name, readFileSync(join(folder, name))]));
}

export const slideCount = (pptx: string) =>
    [...unzip(pptx).keys()].filter((name) => name.startsWith('ppt/slides/slide')).length;

/** Each side has its own JPEG encoder. Every other part must be identical. */
export function expectSamePptx(downloaded: string, native: string): void {
    const [actual, expected] = [unzip(downloaded), unzip(native)];
    expect([...actual.keys()]).toEqual([...expected.keys()]);
    const lines = (part?: Buffer) => part?.toString('latin1').replaceAll('><', '>\n<');
    for (const [name, part] of expected)
        if (!name.endsWith('.jpeg')) expect(lines(actual.get(name)), name).toBe(lines(part));
}

/**
 * The desktop writes arcs as Qt's curves and gets outlines from Qt, so paths are compared by their
 * position and length. Everything else, including the embedded fonts, must be identical.
 */
export async function expectSameSvg(page: Page, downloaded: string, native: string): Promise<void> {
    const pathData = /(?<= d=")[^"]*/g;
    const [actual, expected] = [readFileSync(downloaded, 'utf8'), readFileSync(native, 'utf8')];
    expect(actual.replace(pathData, '')).toBe(expected.replace(pathData, ''));
    const different = await page.evaluate(
        ([ours, theirs]) => {
            const namespace = 'http://www.w3.org/2000/svg';
            const svg = document.body.appendChild(document.createElementNS(namespace, 'svg'));
            const path = svg.appendChild(document.createElementNS(namespace, 'path'));
            const measure = (data = '') => {
                path.setAttribute('d', data);
                if (path.getTotalLength() === 0) return [0, 0, 0, 0, 0]; // the outline of a space
                const { x, y, width, height } = path.getBBox();
                return [x, y, width, height, 50 * Math.log(10 + path.getTotalLength())];
            };
            const result = ours.filter((data, index) => {
                const wanted = measure(theirs[index]);
                return measure(data).some((value, i) => Math.abs(value - (wanted[i] ?? 0)) > 0.5);
            });
            svg.remove();
            return result;
        },
        [[...(actual.match(pathData) ?? [])], [...(expected.match(pathData) ?? [])]] as const,
    );
    expect(different).toEqual([]);
}
