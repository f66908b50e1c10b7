// @ts-check
/** Finds the mutants of a compiled module, and rewrites it with one of them or with a probe at each. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { SourceMap } from 'node:module';
import { parse } from 'acorn';
import { full } from 'acorn-walk';
import { at } from '../../../build/bootstrap.mjs';

/**
 * @typedef {object} Site
 * @property {number} start of the expression that the mutant replaces
 * @property {number} end
 * @property {string} replacement
 * @property {string} change for the report
 * @property {number} [focus] the offset to report, if not `start`
 *
 * @typedef {Site & { id: string, place: string, module: Module }} Mutant
 *
 * @typedef {object} Module
 * @property {string} source its TypeScript file
 * @property {string} path its compiled file
 * @property {string} text
 * @property {Mutant[]} mutants
 */

/** @type {Record<string, string>} */
const SWAPS = {
  '&&': '||',
  '||': '&&',
  '===': '!==',
  '!==': '===',
  '<': '<=',
  '<=': '<',
  '>': '>=',
  '>=': '>',
  '+': '-',
  '-': '+',
};
const EXCERPT_LENGTH = 90;
const PROBE = new URL('./probe.mjs', import.meta.url).href;

/** @param {string} text */
export const digest = (text) => createHash('sha256').update(text).digest('hex').slice(0, 10);

/**
 * @param {import('acorn').AnyNode} node
 * @param {string} text
 * @returns {Site | undefined}
 */
function siteOf(node, text) {
  /** @param {import('acorn').Node} part */
  const code = (part) => text.slice(part.start, part.end);
  /**
   * @param {import('acorn').Node} part
   * @param {string} verb
   * @param {string} replacement
   */
  const site = (part, verb, replacement) => {
    const change = `${verb}: ${code(part).replace(/\s+/g, ' ').slice(0, EXCERPT_LENGTH)}`;
    return { start: part.start, end: part.end, replacement, change };
  };
  switch (node.type) {
    case 'IfStatement':
    case 'WhileStatement':
    case 'ConditionalExpression':
      return site(node.test, 'negate', `!(${code(node.test)})`);
    case 'ExpressionStatement':
      return code(node).startsWith('super(') ? undefined : site(node.expression, 'drop', 'undefined');
    case 'BinaryExpression':
    case 'LogicalExpression': {
      const { left, operator, right } = node;
      const swap = SWAPS[operator];
      if (!swap) return undefined;
      return { ...site(node, `${operator} to ${swap}`, `((${code(left)}) ${swap} (${code(right)}))`), focus: left.end };
    }
    default:
      return undefined;
  }
}

/**
 * The compiler assigns parameter properties. Their mutants would only inflate the count of kills.
 * @param {string} code
 * @param {string} typescript
 */
const isGenerated = (code, typescript) => /^this\.(\w+) = \1$/.test(code) && !typescript.includes(`${code};`);

/**
 * A mutant's id survives edits elsewhere in its file.
 * @param {string} source
 * @returns {Module}
 */
export function readModule(source) {
  const path = at('dist', 'js', source.replace(/ts$/, 'js'));
  const text = readFileSync(path, 'utf8');
  const typescript = readFileSync(at(source), 'utf8');
  const map = new SourceMap(JSON.parse(readFileSync(`${path}.map`, 'utf8')));
  /** @type {Module} */
  const module = { source, path, text, mutants: [] };
  full(parse(text, { ecmaVersion: 'latest', sourceType: 'module' }), (node) => {
    const site = siteOf(node, text);
    if (!site || isGenerated(text.slice(site.start, site.end), typescript)) return;
    const lines = text.slice(0, site.focus ?? site.start).split('\n');
    const entry = map.findEntry(lines.length - 1, lines.at(-1)?.length ?? 0);
    const place = `${source}:${'originalLine' in entry ? entry.originalLine + 1 : '?'}`;
    const repeats = module.mutants.filter(({ change }) => change === site.change).length;
    module.mutants.push({ ...site, id: digest(`${source} ${site.change} ${repeats}`), place, module });
  });
  return module;
}

/** @param {Mutant} mutant */
export const withMutant = ({ module: { text }, start, end, replacement }) =>
  text.slice(0, start) + replacement + text.slice(end);

/** @param {Module} module */
export function withProbes({ source, text, mutants }) {
  const insertions = mutants.flatMap(({ id, start, end }) => [
    { offset: start, code: `(__reach('${id}'), ` },
    { offset: end, code: ')' },
  ]);
  const parts = [`import { reach as __reach, loaded as __loaded } from '${PROBE}';`];
  let copied = 0;
  for (const { offset, code } of insertions.sort((a, b) => a.offset - b.offset)) {
    parts.push(text.slice(copied, offset), code);
    copied = offset;
  }
  return [...parts, text.slice(copied), `\n__loaded('${source}');\n`].join('');
}
