// SPDX-License-Identifier: GPL-3.0-or-later
export type { Material, MaterialSection } from '../protocol';
