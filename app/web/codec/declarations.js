// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the C++ declarations of messages. Anything outside the README's subset is an error.

/**
 * @typedef {{name: string, args: Type[]}} Type
 * @typedef {{name: string, type: Type, initializer?: string}} Field
 * @typedef {{bases: Type[], fields: Field[], values?: string[], alias?: Type}} Definition
 * @typedef {Definition & {namespace: string, name: string}} Declaration
 */

/** @param {string} source */
const withoutComments = (source) => source.replace(/\/\/.*|^#.*/gm, '');

/**
 * Splits at the separators that are outside all brackets.
 * @type {(text: string, separator: string) => string[]}
 */
function split(text, separator) {
    const parts = [];
    let part = '';
    let depth = 0;
    for (const character of text) {
        depth += Number('<{'.includes(character)) - Number('>}'.includes(character));
        const ends = character === separator && depth === 0;
        if (ends) parts.push(part);
        part = ends ? '' : part + character;
    }
    return [...parts, part].map((each) => each.replace(/\s+/g, ' ').trim()).filter(Boolean);
}

/** @type {(pattern: RegExp, text: string) => (string | undefined)[]} */
function groupsOf(pattern, text) {
    const match = pattern.exec(text);
    if (!match) throw new Error(`a message cannot contain "${text}"`);
    return match.slice(1);
}

/** @type {(text: string) => Type} */
function parseType(text) {
    const [name = '', args = ''] = groupsOf(/^(?:msg::)?([\w:]+)(?:<(.*)>)?$/, text);
    return { name, args: split(args, ',').map(parseType) };
}

/** @type {(text: string) => Field} */
function parseField(text) {
    const [constant, type = '', name = '', initializer] = groupsOf(
        /^(static constexpr )?([^=()]+) (\w+)(?: = ([^,]+))?$/,
        text,
    );
    if (constant) return { name, type: { name: initializer ?? '', args: [] } };
    return { name, type: parseType(type), initializer };
}

/** @type {(text: string) => Definition} */
function parseDefinition(text) {
    const [keyword, bases = '', body = ''] = groupsOf(
        /^(struct|enum class) \w+ (?:: ([^{]+))?\{(.*)\}$/,
        text,
    );
    if (keyword !== 'struct') {
        const values = split(body, ',').map((value) => groupsOf(/^(\w+)$/, value).join());
        return { bases: [], fields: [], values };
    }
    const notAField = /^(enum class|struct) |\) const( = default)?$/;
    const members = split(body, ';').filter((member) => !notAField.test(member));
    return { bases: split(bases, ',').map(parseType), fields: members.map(parseField) };
}

/**
 * Finds a type of another module, such as session::AnswerRow::Status.
 * @type {(path: string, source: string) => Definition}
 */
function findDefinition(path, source) {
    for (const name of path.split('::').slice(1)) {
        const start = source.search(new RegExp(`(struct|enum class|class) ${name} [:{]`));
        if (start < 0) throw new Error(`include the header that defines ${path}`);
        source = source.slice(start);
    }
    // Its fields' types have aliases of the same name, whichever module they are from.
    return parseDefinition((split(source, ';')[0] ?? '').replace(/\b(?!std::)[a-z]+::/g, ''));
}

/** @type {(source: string, readInclude: (path: string) => string) => Declaration[]} */
export function readDeclarations(source, readInclude) {
    const included = [...source.matchAll(/^#include "(?!web\/)(.+)"/gm)]
        .map(([, path = '']) => withoutComments(readInclude(path)))
        .join('\n');
    const blocks = source.matchAll(/^namespace lockstep::web::(\w+) \{(.*?)^\}(?!;)/gms);
    return [...blocks].flatMap(([, namespace = '', body = '']) =>
        split(withoutComments(body), ';').map((text) => {
            const [name = '', target] = groupsOf(
                /^(?:struct|enum class|using) (\w+)(?: = (.+))?/,
                text,
            );
            if (!target) return { namespace, name, ...parseDefinition(text) };
            if (/^(?!std::)\w+::/.test(target))
                return { namespace, name, ...findDefinition(target, included) };
            return { namespace, name, bases: [], fields: [], alias: parseType(target) };
        }),
    );
}
