// SPDX-License-Identifier: GPL-3.0-or-later
// Shares a run as a link or a file.
import { useLayoutEffect, useState } from 'preact/hooks';
import { Dialog } from '../components/dialog';
import { CopyField, LocalLinkWarning } from '../components/share';
import type { SandboxView } from '../protocol';
import { absolute, links } from '../routes';
import { useStore } from '../store';
import { downloadRun } from './run_file';
import { linkTo } from './run_link';

export function DownloadButton({ view, kind = '' }: { view: SandboxView; kind?: string }) {
    const store = useStore();
    return (
        <button
            type="button"
            class={kind}
            onClick={() => {
                downloadRun(view, store);
            }}
        >
            {view.setUp ? 'Download the starting state' : store.command('saveAs').label}
        </button>
    );
}

export function ShareDialog({ view, onClose }: { view: SandboxView; onClose: () => void }) {
    const store = useStore();
    const [link, setLink] = useState<string | null>();
    useLayoutEffect(() => {
        void linkTo(view, store).then(setLink);
    }, [store]);
    if (link === undefined) return null;
    const frame =
        link &&
        `<iframe src="${absolute(links.embedded(link))}" title="Lockstep simulation" width="100%" height="640"></iframe>`;
    return (
        <Dialog
            title={view.setUp ? 'Share this starting state' : 'Share this run'}
            onClose={onClose}
        >
            <div class="stack">
                {link && frame ? (
                    <>
                        <p>
                            {view.setUp
                                ? 'The link contains this starting state, and opens in Set up.'
                                : 'The link contains the whole run, and opens at the current step.'}{' '}
                            Nothing is uploaded.
                        </p>
                        <LocalLinkWarning advice="To share the run with others, download it and send them the file." />
                        <CopyField label="Link" text={absolute(link)} />
                        <CopyField label="HTML to embed it in a page" text={frame} />
                    </>
                ) : (
                    <p>
                        This run is too large for a link. Download it and share the file, which
                        opens in the browser or in the desktop app.
                    </p>
                )}
                <div class="row">
                    <DownloadButton view={view} kind={link ? '' : 'primary'} />
                </div>
            </div>
        </Dialog>
    );
}
