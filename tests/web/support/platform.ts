// SPDX-License-Identifier: GPL-3.0-or-later
// A learning platform: scorm-again behind a page that shows the package two frames down.
import { execFileSync } from 'node:child_process';
import { cpSync, writeFileSync } from 'node:fs';
import type { FrameLocator, Page } from '@playwright/test';
import type { ScormApi } from '../../../app/web/src/scorm_channel';
import { test } from './fixtures';
import { lockstep, root } from './programs';
import { serve, type Site } from './server';

/** A student's data, by its name in SCORM. */
export type Attempt = Record<string, string>;

export interface PlatformState {
    /** What a real platform would have if the tab were closed now. */
    committed: Attempt;
    calls: string[];
    violations: string[];
    isOffline: boolean;
}

interface PlatformWindow {
    Scorm12API: new (settings: object) => ScormApi & { loadFromFlattenedJSON(data: Attempt): void };
    API: ScormApi;
    state: PlatformState;
}

export async function servePackage(source: string): Promise<Site> {
    const folder = test.info().outputPath('platform');
    const zip = test.info().outputPath('package.zip');
    lockstep('publish', source, '--scorm', '-o', zip);
    execFileSync('unzip', ['-qo', zip, '-d', folder]);
    cpSync(`${root}/tests/web/node_modules/scorm-again/dist/scorm12.js`, `${folder}/scorm12.js`);
    const head = '<!doctype html><link rel="icon" href="data:,">';
    writeFileSync(`${folder}/platform.html`, `${head}<script src="scorm12.js"></script><body>`);
    writeFileSync(
        `${folder}/frame.html`,
        `${head}<iframe src="index.html" width="1280" height="700"></iframe>`,
    );
    return serve(folder);
}

/** Runs in the page. It adds the rules of SCORM 1.2 that scorm-again does not enforce. */
function installApi(saved: Attempt) {
    const platform = window as unknown as PlatformWindow;
    const lms = new platform.Scorm12API({ lmsCommitUrl: false, logLevel: 5 });
    const isReadable = ([name]: [string, string]) => !/interactions|exit|session_time/.test(name);
    lms.loadFromFlattenedJSON(Object.fromEntries(Object.entries(saved).filter(isReadable)));
    const pending = { ...saved };
    const state: PlatformState = { committed: saved, calls: [], violations: [], isOffline: false };
    const rules: [RegExp, RegExp][] = [
        [/suspend_data$/, /^[ -~]{0,4096}$/],
        [/\.id$/, /^[!-~]{1,255}$/],
        [/\.result$/, /^(correct|wrong|neutral|unanticipated)$/],
    ];
    const record = (call: string, result: unknown) => {
        state.calls.push(call);
        if (lms.LMSGetLastError() !== '0') state.violations.push(call);
        return result;
    };
    platform.state = state;
    platform.API = {
        LMSInitialize: (argument) => record('initialize', lms.LMSInitialize(argument)),
        LMSFinish: (argument) => record('finish', lms.LMSFinish(argument)),
        LMSGetValue: (name) => record(`get ${name}`, lms.LMSGetValue(name)),
        LMSGetLastError: () => lms.LMSGetLastError(),
        LMSSetValue(name, value: unknown) {
            const isValid =
                typeof value === 'string' &&
                rules.every(([names, values]) => !names.test(name) || values.test(value));
            if (!isValid) state.violations.push(`invalid ${name}`);
            pending[name] = String(value);
            return record(`set ${name}`, lms.LMSSetValue(name, String(value)));
        },
        LMSCommit(argument) {
            if (state.isOffline) return 'false';
            state.committed = { ...pending };
            return record('commit', lms.LMSCommit(argument));
        },
    };
}

export async function openPlatform(page: Page, site: Site, saved: Attempt): Promise<void> {
    await page.goto(`${site.url}platform.html`);
    await page.evaluate(installApi, saved);
}

export async function launch(page: Page, site: Site, saved: Attempt): Promise<FrameLocator> {
    await openPlatform(page, site, saved);
    await page.evaluate(() => {
        document.body.innerHTML = '<iframe src="frame.html" width="1320" height="740"></iframe>';
    });
    return page.frameLocator('iframe').frameLocator('iframe');
}

export const stateOf = (page: Page) =>
    page.evaluate(() => (window as unknown as PlatformWindow).state);

export const setOffline = (page: Page, isOffline: boolean) =>
    page.evaluate((value) => {
        (window as unknown as PlatformWindow).state.isOffline = value;
    }, isOffline);
