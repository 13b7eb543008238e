// SPDX-License-Identifier: GPL-3.0-or-later
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { Dialog } from '../../components/dialog';
import { useStore } from '../../store';
import { Fields } from './fields';
import { copyFile, failureOf, saveFiles } from './files';
import { runExport } from './job';
import { printPages, svgElement } from './print';
import type { Choices, ExportForm, Format, Preview } from './protocol';

function PreviewPicture({ svg, caption }: Preview) {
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

interface ExportDialogProps {
    form: ExportForm;
    onExported: (choices: Choices) => void;
    onClose: () => void;
}

export function ExportDialog({ form, onExported, onClose }: ExportDialogProps) {
    const store = useStore();
    const [choices, setChoices] = useState(form.choices);
    const [progress, setProgress] = useState<number | null>(null);
    const [failure, setFailure] = useState('');
    const preview = useMemo(() => store.query('previewExport', choices), [store, choices]);
    const job = useRef<AbortController>();
    useLayoutEffect(() => () => job.current?.abort(), []);
    const isBusy = progress !== null;
    const prints = choices.format === 'pdf';
    const error = preview.error || failure;

    const start = (
        format: Format,
        deliver: (files: Promise<File[]>, signal: AbortSignal) => Promise<void>,
    ) => {
        if (isBusy) return;
        job.current?.abort();
        const { signal } = (job.current = new AbortController());
        setFailure('');
        setProgress(0);
        const files = runExport(
            store,
            { ...choices, format },
            { fileName: form.fileName, signal, onProgress: setProgress },
        ).then((result) => {
            signal.throwIfAborted();
            // The print preview already shows the answers, so this does not wait for the delivery.
            onExported(choices);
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
        start(choices.format as Format, async (files, signal) => {
            if (prints) return printPages(await files, form.title, signal);
            await saveFiles(store, await files);
            onClose();
        });
    };
    const copy = () => {
        start('png', (files) => copyFile(store, files).then(onClose));
    };

    return (
        <Dialog title={`Export “${form.title}”`} onClose={onClose}>
            <div class="stack export">
                <div class="export-columns">
                    <Fields
                        form={form}
                        choices={choices}
                        preview={preview}
                        isDisabled={isBusy}
                        onChange={(change) => {
                            setFailure('');
                            setChoices({ ...choices, ...change });
                        }}
                    />
                    <PreviewPicture {...preview} />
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
