// SPDX-License-Identifier: GPL-3.0-or-later
// Turns the declarations of messages into TypeScript types, and into field lists for json_codec.h.

/** @import {Declaration, Field, Type} from './declarations.js' */

const HEADER = `// SPDX-License-Identifier: GPL-3.0-or-later
// Generated from app/web/messages by app/web/codec/generate.js. Do not edit.`;

/** @param {Declaration} request */
const wireName = ({ name }) => name.charAt(0).toLowerCase() + name.slice(1);
/** @param {Declaration} request */
const resultOf = ({ bases }) => bases.find(({ name }) => name === 'Query')?.args[0];
/** @param {Declaration} struct */
const parentsOf = ({ bases }) => bases.filter(({ name }) => !['Command', 'Query'].includes(name));
/** @param {Field} field */
const optionalValueOf = ({ type }) => (type.name === 'std::optional' ? type.args[0] : undefined);

/** @type {(type: Type) => string} */
function typeScriptType({ name, args }) {
    const types = args.map(typeScriptType);
    const [first = '', second = ''] = types;
    if (/^(int|unsigned|double|std::(size|u?int\d+)_t)$/.test(name)) return 'number';
    const builtIn = {
        void: 'null',
        bool: 'boolean',
        RawJson: 'unknown',
        Nullable: `(${first} | null)`,
        'std::optional': `(${first} | null)`,
        'std::string': 'string',
        'std::vector': `${first}[]`,
        'std::array': `[${Array.from({ length: Number(second) }, () => first).join(', ')}]`,
        'std::pair': `[${first}, ${second}]`,
        'std::map': `Record<string, ${second}>`,
        'std::variant': `(${types.join(' | ')})`,
    }[name];
    if (!builtIn && name.includes('::')) throw new Error(`${name} needs an alias in namespace msg`);
    return builtIn ?? name;
}

/** @type {(declaration: Declaration) => string} */
function typeScriptDefinition(declaration) {
    const { namespace, alias, values, fields } = declaration;
    if (alias) return typeScriptType(alias);
    if (values) return values.map((value) => `'${value}'`).join(' | ');
    const lines = fields.map((field) => {
        const value = optionalValueOf(field);
        const isOptional = value ?? (namespace !== 'msg' && field.initializer);
        return `    ${field.name}${isOptional ? '?' : ''}: ${typeScriptType(value ?? field.type)};\n`;
    });
    const parts = parentsOf(declaration).map(typeScriptType);
    if (lines.length > 0) parts.push(`{\n${lines.join('')}}`);
    return parts.join(' & ') || 'object';
}

/** @param {Declaration[]} declarations */
export function typeScriptOf(declarations) {
    const types = [];
    const queries = [];
    const commands = [];
    const actions = [];
    for (const declaration of declarations) {
        const { namespace, name } = declaration;
        const type = typeScriptDefinition(declaration);
        const call = wireName(declaration);
        const result = resultOf(declaration);
        if (namespace === 'msg') types.push(`export type ${name} = ${type};`);
        else if (namespace === 'builder_action') actions.push(`| { action: '${call}' } & ${type}`);
        else if (result) queries.push(`${call}: [${type}, ${typeScriptType(result)}];`);
        else commands.push(`| { call: '${call}' } & ${type}`);
    }
    return [
        HEADER,
        ...types,
        `export type Command =\n${commands.join('\n')};`,
        `export type BuilderAction =\n${actions.join('\n')};`,
        `/** Each query's arguments and result. */\nexport interface Queries {\n${queries.join('\n')}\n}\n`,
    ].join('\n\n');
}

/** @type {(declaration: Declaration) => string[]} */
function cppSchema(declaration) {
    const { namespace, name, values, fields } = declaration;
    const head = `template <> struct Schema<${namespace}::${name}> {`;
    if (values)
        return [head, `    static constexpr std::array names{"${values.join('", "')}"};`, '};'];
    const visits = [
        ...parentsOf(declaration).map(
            (base) => `Schema<msg::${base.name}>::visit(message, visitor);`,
        ),
        ...fields.map((field) => {
            const rule = optionalValueOf(field)
                ? 'optional'
                : field.initializer
                  ? 'defaulted'
                  : 'required';
            return `visitor.${rule}("${field.name}", message.${field.name});`;
        }),
    ];
    if (visits.length === 0) return [];
    return [head, 'static void visit(auto& message, auto& visitor) {', ...visits, '}};'];
}

/** @type {(declarations: Declaration[], headers: string[]) => string} */
export function cppOf(declarations, headers) {
    const requests = declarations.filter(({ namespace }) => namespace !== 'msg');
    /** @type {(type: Type) => string} */
    const canonical = ({ name, args }) => {
        const alias = declarations.find((each) => each.name === name && each.alias)?.alias;
        if (alias) return canonical(alias);
        return args.length > 0
            ? `${name.replace('Nullable', 'std::optional')}<${args.map(canonical).join()}>`
            : name;
    };
    // A template can be instantiated only once for each type, and many queries share a result.
    const encoded = new Map([['Reply', 'msg::Reply']]);
    const decoded = ['msg::Envelope'];
    const names = [];
    for (const request of requests) {
        const type = `${request.namespace}::${request.name}`;
        const result = resultOf(request);
        if (result && result.name !== 'void') encoded.set(canonical(result), `${type}::Result`);
        if (cppSchema(request).length > 0) decoded.push(type);
        names.push(
            `template <> constexpr const char* wireName<${type}> = "${wireName(request)}";`,
            `template const char* requestName<${type}>();`,
        );
    }
    // A struct's schema must follow those of its bases.
    /** @type {(declaration: Declaration) => number} */
    const depthOf = (declaration) =>
        declaration.namespace === 'msg' ? Math.min(declaration.bases.length, 1) : 2;
    return [
        HEADER,
        ...['web/codec/json_codec.h', ...headers].map((path) => `#include "${path}"`),
        'namespace lockstep::web {',
        ...[...declarations].sort((a, b) => depthOf(a) - depthOf(b)).flatMap(cppSchema),
        ...names,
        ...decoded.map((type) => `template ${type} decode(const Json&);`),
        ...[...encoded.values()].map((type) => `template RawJson encode(const ${type}&);`),
        '}\n',
    ].join('\n');
}
