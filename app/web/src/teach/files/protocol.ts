// SPDX-License-Identifier: GPL-3.0-or-later
export type { Definition, OpenResult, OwnFile } from '../../protocol';
