// SPDX-License-Identifier: GPL-3.0-or-later
// Short names for the messages of messages/export.h, and the formats that the page offers.
import type { Raster } from '../../protocol';

export type {
    Exported,
    ExportNames,
    ExportPreview as Preview,
    ExportSource as Source,
    ExportStep,
    Raster,
} from '../../protocol';

/** 'svg' embeds its fonts. 'svg-office' has outlines, because office programs ignore those fonts. */
export type FileFormat = 'svg' | 'svg-office' | 'png' | 'pptx';
export type Format = FileFormat | 'pdf';
export type PixelSize = Pick<Raster, 'width' | 'height'>;
