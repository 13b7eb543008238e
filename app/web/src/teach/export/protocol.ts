// SPDX-License-Identifier: GPL-3.0-or-later
// Short names for the messages of messages/export.h, and the formats that the page offers.
import type { ExportFormat, Raster } from '../../protocol';

export type {
    Exported,
    ExportNames,
    ExportPreview as Preview,
    ExportSource as Source,
    ExportStep,
    Raster,
} from '../../protocol';

export type Format = Exclude<ExportFormat, 'clipboard'>;
export type FileFormat = Exclude<Format, 'pdf'>;
export type PixelSize = Pick<Raster, 'width' | 'height'>;
