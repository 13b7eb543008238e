// SPDX-License-Identifier: GPL-3.0-or-later
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Dialog } from '../../components/dialog';
import { FormPanel } from '../../components/form_panel';
import { useStore } from '../../store';
import { copyFile, failureOf, saveFiles } from './files';
import { runExport } from './job';
import { printPages, svgElement } from './print';
import type { DrawPicture, ExportLink, ExportNames, Preview } from './protocol';

/** The engine previews slides. A single picture is drawn by whoever opened the dialog. */
function useDrawnSvg(draw?: DrawPicture) {
    const [svg, setSvg] = useState<string>();
    useLayoutEffect(() => {
        // As for printing, the SVG uses the page's own fonts.
        void draw?.('pdf', false)
            .then(([file]) => file?.text())
            // Copy and Download report the same failure.
            .then(setSvg, () => undefined);
    }, [draw]);
    return svg;
}

function PreviewPicture({ svg, caption }: Record<'svg' | 'caption', string | undefined>) {
    const ref = useRef<HTMLDivElement>(null);
    useLayoutEffect(() => {
        ref.current?.replaceChildren(svg ? svgElement(svg) : '');
    }, [svg]);
    return (
        <figure class="export-preview">
            <div ref={ref} role="img" aria-label="Preview" />
            <figcaption class="muted small">{caption}</figcaption>
        </figure>
    );
}

interface SlideChoicesProps extends Pick<Preview, 'slides'> {
    isDisabled: boolean;
    onToggle: (index: number) => void;
}

function SlideChoices({ slides, isDisabled, onToggle }: SlideChoicesProps) {
    if (slides.length === 0) return null;
    return (
        <fieldset class="export-slides small" aria-label="Slides to export" disabled={isDisabled}>
            {slides.map(({ title, isChosen }, index) => (
                <label key={index}>
                    <input
                        type="checkbox"
                        checked={isChosen}
                        onChange={() => {
                            onToggle(index);
                        }}
                    />
                    {title}
                </label>
            ))}
        </fieldset>
    );
}

interface ExportDialogProps extends ExportNames {
    draw?: DrawPicture | undefined;
    link?: ExportLink | undefined;
    onExported: (choices: Pick<Preview, 'format' | 'isBuild'>) => void;
    onClose: () => void;
}

export function ExportDialog({ title, draw, link, onExported, onClose }: ExportDialogProps) {
    const store = useStore();
    const [preview, setPreview] = useState(() => store.query('previewExport', {}));
    const [progress, setProgress] = useState<number | null>(null);
    const [failure, setFailure] = useState('');
    const job = useRef<AbortController>(undefined);
    useLayoutEffect(() => () => job.current?.abort(), []);
    const isBusy = progress !== null;
    const drawnSvg = useDrawnSvg(draw);
    const prints = preview.format === 'pdf';
    const error = preview.error || failure;

    const start = (
        isCopy: boolean,
        deliver: (files: Promise<File[]>, signal: AbortSignal) => Promise<void>,
    ) => {
        if (isBusy) return;
        job.current?.abort();
        const { signal } = (job.current = new AbortController());
        setFailure('');
        setProgress(0);
        const work = draw
            ? draw(isCopy ? 'clipboard' : preview.format, preview.isBuild && !isCopy)
            : runExport(store, { isCopy, signal, onProgress: setProgress });
        const files = work.then((result) => {
            signal.throwIfAborted();
            // The print preview already shows the answers, so this does not wait for the delivery.
            onExported(preview);
            return result;
        });
        void deliver(files, signal)
            .catch((reason: unknown) => {
                if (!signal.aborted) setFailure(failureOf(reason));
            })
            .then(() => {
                setProgress(null);
            });
    };
    const save = () => {
        start(false, async (files, signal) => {
            if (prints) return printPages(await files, title, signal);
            await saveFiles(store, await files);
            onClose();
        });
    };
    const copy = () => {
        start(true, (files) => copyFile(store, files).then(onClose));
    };

    return (
        <Dialog title={`Export “${title}”`} onClose={onClose}>
            <div class="stack export">
                <div class="export-columns">
                    <fieldset class="export-fields" disabled={isBusy}>
                        <FormPanel
                            form={preview.form}
                            onChange={(change) => {
                                setFailure('');
                                store.query('setExportField', change);
                                setPreview(store.query('previewExport', {}));
                            }}
                        />
                    </fieldset>
                    <div class="stack">
                        <PreviewPicture svg={drawnSvg ?? preview.svg} caption={preview.caption} />
                        <SlideChoices
                            slides={preview.slides}
                            isDisabled={isBusy}
                            onToggle={(index) => {
                                store.query('toggleExportSlide', { index });
                                setPreview(store.query('previewExport', {}));
                            }}
                        />
                    </div>
                </div>
                {prints && (
                    <p class="muted small">
                        For a PDF file, choose “Save as PDF” in the print dialog. If the slides look
                        small there, choose Landscape. To save paper, change “Pages per sheet”.
                    </p>
                )}
                {error && (
                    <p class="bad" role="alert">
                        {error}
                    </p>
                )}
                <div class="row export-buttons">
                    {link && !isBusy && (
                        <button
                            type="button"
                            class="link export-link"
                            onClick={() => {
                                onClose();
                                link.run();
                            }}
                        >
                            {link.label}
                        </button>
                    )}
                    {isBusy && <progress class="grow" aria-label="Exporting" value={progress} />}
                    <button
                        type="button"
                        onClick={() => {
                            if (isBusy) job.current?.abort();
                            else onClose();
                        }}
                    >
                        {prints && !isBusy ? 'Close' : 'Cancel'}
                    </button>
                    {preview.canCopy && (
                        <button
                            type="button"
                            disabled={!!preview.error}
                            aria-disabled={isBusy}
                            onClick={copy}
                        >
                            Copy
                        </button>
                    )}
                    <button
                        type="button"
                        class="primary"
                        disabled={!!preview.error}
                        aria-disabled={isBusy}
                        onClick={save}
                    >
                        {prints ? 'Print…' : 'Download'}
                    </button>
                </div>
            </div>
        </Dialog>
    );
}
