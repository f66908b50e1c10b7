import { Element } from '../../cib/xml/element.js';
import { type Expectation, free, oneOf } from '../grammar/expectation.js';
import type { Reader } from '../grammar/reader.js';
import type { ParseContext } from './kind.js';
import { readName, setOption } from './option.js';
import { IDSPEC, SCORE } from './patterns.js';
import { type PrintOptions, pair, scoreOf } from './text.js';
import { roleName } from './vocabulary.js';

const OPERATORS = ['lt', 'gt', 'lte', 'gte', 'eq', 'ne'];
const DATE_OPERATIONS = ['in_range', 'gt', 'lt', 'date_spec', 'spec', 'in'];
/** Map date operations from the CIB's names to crm's keywords, and back. */
const DATE_WORDS: Record<string, string> = { in_range: 'in', date_spec: 'spec' };
const DATE_NAMES: Record<string, string> = { in: 'in_range', spec: 'date_spec' };
/** The fields that the cluster reads. Only Pacemaker 2 reads `moon`. */
const SPEC_FIELDS = 'hours monthdays weekdays months weeks years weekyears moon yeardays minutes seconds'.split(' ');
const DURATION_FIELDS = ['hours', 'months', 'weeks', 'years', 'days', 'minutes', 'seconds'];
const DATE_BOUNDS = ['start', 'end'];
/** Recognised in both places, so that a misplaced field is refused instead of becoming an attribute of the set. */
const DATE_FIELDS = [...SPEC_FIELDS, ...DURATION_FIELDS, 'yearsdays'];

export const RULE_WORDS: readonly string[] = [
  ...OPERATORS,
  'and',
  'or',
  'defined',
  'not_defined',
  'date',
  ...Object.keys(DATE_NAMES),
];

export function writeRule(rule: Element, printOptions: PrintOptions): string {
  const { paint } = printOptions;
  const id = rule.get('id');
  const reference = rule.get('id-ref');
  const words: string[] = [];
  if (id && printOptions.isReferredTo(id)) words.push(pair('$id', id, paint));
  else if (reference) return pair('$id-ref', reference, paint);
  const role = rule.get('role');
  if (role) words.push(pair('$role', role, paint));
  const score = rule.get('score') === 'INFINITY' ? '' : scoreOf(rule);
  if (score) words.push(`${paint.score(score)}:`);
  const join = ` ${paint.keyword(rule.get('boolean-op') || 'and')} `;
  const expressions = [...rule.elements()].flatMap((child) =>
    child.name === 'date_expression'
      ? [writeDate(child, printOptions)]
      : child.name === 'expression'
        ? [writeExpression(child, printOptions)]
        : [],
  );
  words.push(expressions.join(join));
  return words.join(' ');
}

function writeExpression(expression: Element, { paint }: PrintOptions): string {
  const type = expression.get('type');
  const keyword = paint.keyword(expression.get('operation') ?? '');
  const operator = type ? `${type}:${keyword}` : keyword;
  const [attribute, value, source] = ['attribute', 'value', 'value-source'].map((name) => expression.get(name));
  if (!value) return `${operator} ${attribute}`;
  if (!source || source === 'literal') return `${attribute} ${operator} ${value}`;
  return `${attribute} ${operator} ${source}{${value}}`;
}

function writeDate(expression: Element, { paint }: PrintOptions): string {
  const operation = expression.get('operation') ?? '';
  const words = [paint.keyword('date'), paint.keyword(DATE_WORDS[operation] ?? operation)];
  if (operation === 'lt' || operation === 'gt') {
    words.push(pairValue(expression.get(operation === 'lt' ? 'end' : 'start') ?? '', paint));
    return words.join(' ');
  }
  if (operation === 'in_range') {
    for (const bound of DATE_BOUNDS) {
      if (expression.has(bound)) words.push(pair(bound, expression.get(bound), paint));
    }
  }
  for (const child of expression.elements()) {
    if (child.name !== 'duration' && child.name !== 'date_spec') continue;
    for (const [name, value] of child.attributes()) if (name !== 'id') words.push(pair(name, value, paint));
  }
  return words.join(' ');
}

const pairValue = (value: string, paint: PrintOptions['paint']): string =>
  pair('', value, paint).slice(paint.name('').length + 1);

const BOOLEAN = /(or|and)/i;
const UNARY = /(defined|not_defined)/i;
const ROLE = /\$?role=(.+)/i;
const ATTRIBUTE: Expectation = {
  title: '<attribute>',
  complete: (sources) => [
    { text: '#uname', about: 'name of the node' },
    { text: '#kind', about: 'container or cluster' },
    { text: '#ra-version', about: 'version of the agent' },
    ...sources.nodeAttributes('instance_attributes').map((text) => ({ text })),
  ],
};

/** Any number of `rule …`. */
export function readRules(reader: Reader, context: ParseContext): Element[] {
  const rules: Element[] = [];
  while (reader.keyword('rule')) {
    reader.beginClause();
    rules.push(readRule(reader, context));
  }
  return rules;
}

function readRule(reader: Reader, context: ParseContext): Element {
  const rule = new Element('rule');
  const idspec = reader.take(IDSPEC, free('$id=<id> | $id-ref=<id>'));
  if (idspec) rule.set((idspec[1] as string).slice(1).toLowerCase(), idspec[2] as string);
  const role = reader.take(ROLE, { title: '$role=<role>', complete: () => rolesOf(context) });
  if (role) rule.set('role', roleName(role[1] as string, context.vocabulary));
  if (rule.has('id-ref')) return rule;
  if (!OPERATORS.includes(reader.words[reader.at + 1]?.text ?? '')) refuseBareScore(reader);
  const score = reader.take(SCORE, { title: '<score>:', complete: () => [{ text: 'inf:' }, { text: '-inf:' }] });
  rule.set(...scoreAttribute(score?.[1] ?? 'inf'));
  if (/^[+\p{Dash}]|^[\d.,]+$/u.test(rule.get('score-attribute') ?? '')) {
    reader.fail(`Invalid score '${score?.[1]}': expected an integer, inf, -inf or a node attribute`, reader.at - 1);
  }
  let join: string | undefined;
  const expressions = [readExpression(reader, context)];
  for (;;) {
    const next = reader.take(BOOLEAN, oneOf('and | or', ['and', 'or']))?.[1]?.toLowerCase();
    if (next === undefined) break;
    if (join !== undefined && next !== join) reader.fail(`Mixing bool ops not allowed: ${join} != ${next}`);
    join = next;
    expressions.push(readExpression(reader, context));
  }
  if (join && join !== 'and') rule.set('boolean-op', join);
  for (const expression of expressions) rule.append(expression);
  return rule;
}

const rolesOf = ({ vocabulary }: ParseContext) => vocabulary.roles.map((role) => ({ text: `$role=${role}` }));

const NAMED_SCORES = new Map([
  ['advisory', '0'],
  ['mandatory', 'INFINITY'],
]);

/** The XML attribute for a score: `score`, or `score-attribute` if the score names a node attribute. */
export function scoreAttribute(score: string): [name: string, value: string] {
  const named = NAMED_SCORES.get(score.toLowerCase());
  return named !== undefined ? ['score', named] : (numericScore(score) ?? ['score-attribute', score]);
}

export function numericScore(score: string): [name: 'score', value: string] | undefined {
  if (!/^[+-]?(inf(inity)?|[0-9]+)$/i.test(score)) return undefined;
  return ['score', score.replace(/inf(inity)?/i, 'INFINITY')];
}

/** Fail if the next word is a score that lacks its colon, or the space after it. */
export function refuseBareScore(reader: Reader): void {
  const [score = '', ...rest] = reader.next?.split(':') ?? [];
  if (!numericScore(score) || rest[0] === '') return;
  if (rest.length === 0) reader.fail(`Expected a colon after the score (did you mean '${score}:'?)`);
  reader.fail(`Expected a space after the score (did you mean '${score}: ${rest.join(':')}'?)`);
}

const operatorPatterns = new Map<string, RegExp>();

/** An operator with an optional type, compiled once for each list of types. */
function operatorPattern(types: readonly string[]): RegExp {
  const source = `((${types.join('|')}):)?(${OPERATORS.join('|')})`;
  let pattern = operatorPatterns.get(source);
  if (!pattern) operatorPatterns.set(source, (pattern = new RegExp(source, 'i')));
  return pattern;
}

function readExpression(reader: Reader, context: ParseContext): Element {
  if (reader.keyword('date')) return readDate(reader);
  const unary = reader.take(UNARY, oneOf('defined', ['defined', 'not_defined']));
  if (unary) {
    const attribute = readName(reader, ATTRIBUTE);
    return new Element('expression', { operation: unary[0].toLowerCase(), attribute });
  }
  const attribute = readName(reader, ATTRIBUTE);
  const operator = operatorPattern(context.vocabulary.expressionTypes);
  const types = context.vocabulary.expressionTypes.map((type) => `${type}:`).join(', ');
  const problem = `Expected an operator after '${attribute}' (${OPERATORS.join(', ')}; optionally after ${types})`;
  const match = reader.need(operator, problem, oneOf('<operator>', OPERATORS));
  const expression = new Element('expression', { operation: (match[3] as string).toLowerCase(), attribute });
  if (match[2]) expression.set('type', match[2].toLowerCase());
  const value = reader.any({
    title: '<value>',
    dashes: 'value',
    complete: (sources) => (attribute === '#uname' ? sources.nodes().map((text) => ({ text })) : []),
  });
  const indirect = /^([^\s{}]+)\{(\S+)\}$/.exec(value);
  expression.set('value', indirect?.[2] ?? value);
  if (indirect) expression.set('value-source', indirect[1] as string);
  return expression;
}

function readDate(reader: Reader): Element {
  const expression = new Element('date_expression');
  const problem = 'Expected lt, gt, in or spec after date';
  const word = reader.need(
    new RegExp(`(${DATE_OPERATIONS.join('|')})`, 'i'),
    problem,
    oneOf('<date operation>', DATE_OPERATIONS),
  );
  const operation = DATE_NAMES[word[0].toLowerCase()] ?? word[0].toLowerCase();
  expression.set('operation', operation);
  if (operation === 'lt' || operation === 'gt') {
    return expression.set(operation === 'lt' ? 'end' : 'start', reader.any(free('<date>')));
  }
  if (operation === 'in_range')
    return setDate(expression, 'duration', readDateParts(reader, [...DATE_BOUNDS, ...DURATION_FIELDS], 2));
  return setDate(expression, 'date_spec', readDateParts(reader, SPEC_FIELDS, 1));
}

function readDateParts(reader: Reader, names: readonly string[], minCount: number): [string, string][] {
  const pattern = new RegExp(`(${[...names, ...DATE_FIELDS].join('|')})(?:=(.+))?`);
  const expectation: Expectation = {
    title: '<name>=<value>',
    complete: () => names.map((name) => ({ text: `${name}=`, open: true })),
  };
  const parts = new Element('parts');
  for (;;) {
    const match = reader.take(pattern, expectation);
    if (!match) break;
    // crmsh and the schemas have a misspelling, which the cluster ignores.
    const name = (match[1] as string).replace('yearsdays', 'yeardays');
    if (!names.includes(name)) reader.fail(`Invalid field ${match[1]}: expected ${names.join(', ')}`, reader.at - 1);
    setOption(reader, parts, name, match[2] ?? '');
  }
  const pairs = parts.attributes();
  // One bound is a range that is open at its other end.
  if (pairs.length < minCount && !DATE_BOUNDS.some((bound) => parts.get(bound))) {
    reader.fail(
      minCount === 1 ? 'Expected at least one name-value pair' : `Expected at least ${minCount} name-value pairs`,
    );
  }
  return pairs;
}

/** Sets `start` and `end` on the expression, and all other pairs on a child element named `inner`. */
function setDate(expression: Element, inner: string, pairs: readonly [string, string][]): Element {
  const dateParts = pairs.filter(([name]) => !DATE_BOUNDS.includes(name));
  const innerElement = dateParts.length === 0 ? undefined : expression.append(new Element(inner));
  for (const [name, value] of pairs) (DATE_BOUNDS.includes(name) ? expression : innerElement)?.set(name, value);
  return expression;
}
