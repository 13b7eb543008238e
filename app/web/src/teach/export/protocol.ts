// SPDX-License-Identifier: GPL-3.0-or-later
// Short names for the messages of messages/export.h, and what the dialog needs from its caller.
import type { ExportFormat, Raster } from '../../protocol';

export type {
    Exported,
    ExportNames,
    ExportPreview as Preview,
    ExportSource as Source,
    ExportStep,
    Raster,
} from '../../protocol';

export type { ExportFormat };
/** It is called during the click that copies the picture. */
export type DrawPicture = (format: ExportFormat, isBuild: boolean) => Promise<File[]>;
/** Another way to share what the dialog exports. */
export interface ExportLink {
    label: string;
    run: () => void;
}
export type PixelSize = Pick<Raster, 'width' | 'height'>;
