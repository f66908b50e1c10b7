import { Element } from '../../../cib/xml/element.js';
import { isYes } from '../../../lib/command/boolean.js';
import { COLOCATION, ORDER, TICKET } from '../../../lib/editing/objects.js';
import { assignments, type Expectation, fromSources, oneOf } from '../../grammar/expectation.js';
import type { Reader } from '../../grammar/reader.js';
import type { ObjectSyntax, ParseContext } from '../kind.js';
import { readName } from '../option.js';
import { SCORE } from '../patterns.js';
import { type Qualifier, readResourceSets, writeResourceSets } from '../resource_set.js';
import { numericScore, refuseBareScore, scoreAttribute } from '../rule.js';
import { description, type PrintOptions, scoreOf } from '../text.js';
import { canonical, roleName } from '../vocabulary.js';

const RESOURCE: Expectation = fromSources('<resource>[:<role or action>]', (sources) => sources.resources());

/** A resource, optionally followed by a colon and a role or action. */
const qualified = (words: readonly string[]): Expectation => ({
  title: RESOURCE.title,
  complete(sources, partial) {
    const colon = partial.indexOf(':');
    if (colon < 0) return sources.resources().map((text) => ({ text }));
    return words.map((word) => ({ text: `${partial.slice(0, colon)}:${word}` }));
  },
});

/** `rsc`, `rsc:Promoted`, `rsc:start` or `rsc:0`, from the attributes of a plain constraint. */
function writeSubject(constraint: Element, attribute: string, qualifier: Qualifier, { paint }: PrintOptions): string {
  const name = paint.resource(constraint.get(attribute) ?? '');
  const qualified = constraint.get(`${attribute}-${qualifier}`) || constraint.get(`${attribute}-instance`);
  return qualified ? `${name}:${qualified}` : name;
}

function writeSubjects(
  constraint: Element,
  attributes: readonly string[],
  qualifier: Qualifier,
  printOptions: PrintOptions,
  maxPlainResources = 2,
): string[] {
  return constraint.child('resource_set')
    ? writeResourceSets(constraint, qualifier, printOptions, maxPlainResources)
    : attributes.map((attribute) => writeSubject(constraint, attribute, qualifier, printOptions));
}

/** A constraint's trailing `name=value` option. */
function option(constraint: Element, name: string): string[] {
  const value = constraint.get(name);
  return value ? [`${name}=${value}`] : [];
}

function parts(
  keyword: string,
  constraint: Element,
  score: string,
  words: readonly string[],
  { paint }: PrintOptions,
): string[] {
  const head = [paint.keyword(keyword), paint.id(constraint.get('id') ?? '')];
  if (score) head.push(`${paint.score(score)}:`);
  return [[...head, ...words].join(' '), ...description(constraint, paint)];
}

function readSubjects(
  reader: Reader,
  context: ParseContext,
  constraint: Element,
  attributes: readonly string[],
  qualifier: Qualifier,
): void {
  const wanted = qualified(qualifier === 'role' ? context.vocabulary.roles : context.vocabulary.actions);
  const words = reader.words.slice(reader.at, reader.at + reader.left);
  if (reader.left === attributes.length && !words.some(({ text }) => /[()[\]]/.test(text))) {
    for (const attribute of attributes) readSubject(reader, context, constraint, attribute, qualifier);
    reader.expect(wanted);
    return;
  }
  const first = reader.at;
  reader.rest();
  // Record the completions first, because parsing an unfinished set fails.
  reader.expect(wanted);
  const sets = readResourceSets(words, qualifier, context);
  if (sets.length === 0) {
    const usage = attributes.map(() => `<rsc>[:<${qualifier}>]`).join(' ');
    reader.fail(`Expected ${usage} | resource_sets`, first);
  }
  for (const set of sets) constraint.append(set);
}

function readSubject(
  reader: Reader,
  context: ParseContext,
  into: Element,
  attribute: string,
  qualifier: Qualifier,
): void {
  const [id = '', given = '', ...more] = (reader.next ?? '').split(':');
  if (!reader.next || more.length > 0) reader.fail('Expected value[:value]');
  const { vocabulary } = context;
  const wanted = qualifier === 'role' ? roleName(given, vocabulary) : given;
  into.set(attribute, id);
  if (wanted) {
    const known = canonical(wanted, qualifier === 'role' ? vocabulary.roles : vocabulary.actions);
    if (known !== undefined) into.set(`${attribute}-${qualifier}`, known);
    else if (/^\d+$/.test(wanted)) into.set(`${attribute}-instance`, wanted);
    else {
      reader.any(RESOURCE);
      reader.fail(`Invalid ${qualifier} '${wanted}' for '${id}'`);
    }
  }
  reader.any(RESOURCE);
}

const SCORES: Expectation = {
  title: '<score>:',
  complete: () => [{ text: 'inf:' }, { text: '-inf:' }],
};

const NODE_ATTRIBUTE: Expectation = {
  title: 'node-attribute=<name>',
  complete(sources, partial) {
    if (!partial.includes('='))
      return [{ text: 'node-attribute=', open: true, about: 'node attribute to colocate by' }];
    return sources.nodeAttributes('instance_attributes').map((name) => ({ text: `node-attribute=${name}` }));
  },
};

export const COLOCATION_SYNTAX: ObjectSyntax = {
  kind: COLOCATION,
  aliases: ['collocation'],
  minArguments: 2,
  write(constraint, printOptions) {
    const words = writeSubjects(constraint, ['rsc', 'with-rsc'], 'role', printOptions);
    const score = scoreOf(constraint) || constraint.get('kind') || '';
    return parts('colocation', constraint, score, [...words, ...option(constraint, 'node-attribute')], printOptions);
  },
  read(reader, context) {
    const constraint = new Element('rsc_colocation', { id: readName(reader) });
    refuseBareScore(reader);
    constraint.set(...scoreAttribute(reader.need(SCORE, 'Expected <score>:', SCORES)[1] as string));
    const attribute = reader.takeLast(/node-attribute=(.+)/);
    if (attribute) constraint.set('node-attribute', attribute[1] as string);
    readSubjects(reader, context, constraint, ['rsc', 'with-rsc'], 'role');
    reader.expect(NODE_ATTRIBUTE);
    return constraint;
  },
};

export const ORDER_SYNTAX: ObjectSyntax = {
  kind: ORDER,
  minArguments: 2,
  write(constraint, printOptions) {
    const words = writeSubjects(constraint, ['first', 'then'], 'action', printOptions);
    const score = scoreOf(constraint) || constraint.get('kind') || '';
    return parts('order', constraint, score, [...words, ...option(constraint, 'symmetrical')], printOptions);
  },
  read(reader, context) {
    const constraint = new Element('rsc_order', { id: readName(reader) });
    const { kinds } = context.vocabulary;
    // A resource may be named inf.
    if (!/^[a-z]/i.test(reader.next ?? '')) refuseBareScore(reader);
    const kind = reader.take(
      SCORE,
      oneOf(
        '<kind>:',
        kinds.map((word) => `${word}:`),
      ),
    )?.[1];
    if (kind !== undefined) constraint.set('kind', kindOf(kind, kinds) ?? reader.fail(`Invalid kind: ${kind}`));
    const symmetrical = reader.takeLast(/symmetrical=(true|false|yes|no|on|off)/i);
    if (symmetrical) constraint.set('symmetrical', isYes(symmetrical[1] as string) ? 'true' : 'false');
    readSubjects(reader, context, constraint, ['first', 'then'], 'action');
    reader.expect(assignments({ symmetrical: ['true', 'false'] }));
    return constraint;
  },
};

/** Parses an order kind. A score of 0 means Optional, and any other score means Mandatory. */
function kindOf(word: string, kinds: readonly string[]): string | undefined {
  const score = numericScore(word);
  if (score) return score[1] === '0' ? 'Optional' : 'Mandatory';
  return canonical(word, kinds);
}

const LOSS_POLICIES = ['stop', 'demote', 'fence', 'freeze'];

const TICKETS = fromSources('<ticket>:', (sources) => sources.tickets().map((name) => `${name}:`));

export const TICKET_SYNTAX: ObjectSyntax = {
  kind: TICKET,
  minArguments: 2,
  write(constraint, printOptions) {
    const words = writeSubjects(constraint, ['rsc'], 'role', printOptions, 1);
    const { paint } = printOptions;
    const head = [paint.keyword('rsc_ticket'), paint.id(constraint.get('id') ?? '')];
    head.push(`${paint.ticket(constraint.get('ticket') ?? '')}:`, ...words, ...option(constraint, 'loss-policy'));
    return [head.join(' '), ...description(constraint, paint)];
  },
  read(reader, context) {
    const constraint = new Element('rsc_ticket', { id: readName(reader) });
    constraint.set('ticket', reader.need(SCORE, 'Expected <ticket-id>:', TICKETS)[1] as string);
    const policy = reader.takeLast(new RegExp(`loss-policy=(${LOSS_POLICIES.join('|')})`, 'i'));
    if (policy) constraint.set('loss-policy', (policy[1] as string).toLowerCase());
    readSubjects(reader, context, constraint, ['rsc'], 'role');
    reader.expect(assignments({ 'loss-policy': LOSS_POLICIES }));
    return constraint;
  },
};
