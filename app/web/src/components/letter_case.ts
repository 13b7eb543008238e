// SPDX-License-Identifier: GPL-3.0-or-later
/** The style sheet capitalizes messages, but a name such as n0 must keep its case. */
export const caseClass = (message: string) => (/^[a-z]+\d/.test(message) ? 'keep-case' : '');
