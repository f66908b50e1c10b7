/** The syntax of a file of failover tests. Words, quotes, comments and continuation lines are those of the shell. */
import { CibError, inFile, throwAll } from '../../cib/result/error.js';
import { epochSeconds } from '../../cib/time/arithmetic.js';
import { durationSeconds, parseDuration } from '../../cib/time/duration.js';
import { localTime } from '../../cib/time/local.js';
import { parseDate } from '../../cib/time/parse.js';
import type {
  Condition,
  NodeReference,
  OperationReference,
  ResourceReference,
  ScenarioEvent,
  ScenarioExpectation,
  ScenarioStep,
  Statement,
  TestFile,
} from '../../lib/scenarios/scenario.js';
import { free } from '../grammar/expectation.js';
import { located } from '../grammar/fault.js';
import { Reader } from '../grammar/reader.js';
import { logicalLines, splitWords } from '../grammar/words.js';

const EVENTS = [
  'fail',
  'return',
  'shutdown',
  'isolate',
  'split',
  'heal',
  'quorum',
  'standby',
  'online',
  'attribute',
  'cleanup',
  'ticket',
  'time',
] as const;
const COMMANDS = ['move', 'ban', 'clear', 'stop', 'start', 'maintenance'] as const;
const TASKS = ['start', 'stop', 'promote', 'demote'];

/** @throws CibError with every error and its position */
export function readTestFile(text: string, file: string, now: Date): TestFile {
  const scenarios: { name: string; line: number; steps: ScenarioStep[] }[] = [];
  const errors: CibError[] = [];
  for (const logical of inFile(file, () => logicalLines(text))) {
    if (logical.text.startsWith('#')) continue;
    const { line } = logical.place(0);
    try {
      const reader = new Reader(splitWords(logical.text));
      if (reader.keyword('scenario'))
        scenarios.push({ name: reader.need(/.+/, 'Expected a name')[0], line, steps: [] });
      else {
        const { steps } = scenarios.at(-1) ?? reader.fail('Expected scenario');
        steps.push({ ...readStatement(reader, now), line, text: logical.text });
      }
      reader.finish();
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      errors.push(located(error, logical, file));
    }
  }
  throwAll(errors);
  if (scenarios.length === 0) throw new CibError('EINVAL', 'the file has no scenario, so it expects nothing', { file });
  const unfinished = scenarios.filter(({ steps }) => !('expectation' in (steps.at(-1) ?? {})));
  throwAll(
    unfinished.map(
      ({ name, line }) => new CibError('EINVAL', `scenario '${name}' must end with an expectation`, { file, line }),
    ),
  );
  return { file, scenarios };
}

function oneOf<const Word extends string>(reader: Reader, ...words: readonly Word[]): Word {
  return (
    (reader.keyword(...words) as Word | undefined) ??
    reader.fail(`Expected ${words.join(', ').replace(/, (?=\w+$)/, ' or ')}`)
  );
}

function readStatement(reader: Reader, now: Date): Statement {
  const verb = oneOf(reader, 'expect', ...EVENTS, ...COMMANDS);
  switch (verb) {
    case 'expect':
      return { expectation: readExpectation(reader) };
    case 'fail':
      return { event: readFailure(reader) };
    case 'return':
      if (acceptPhrase(reader, 'quorum device')) return { event: { kind: 'quorum-device', change: verb } };
      return { event: { kind: verb, node: readNode(reader) } };
    case 'shutdown':
    case 'isolate':
      return { event: { kind: verb, node: readNode(reader) } };
    case 'split':
      return { event: readSplit(reader) };
    case 'heal':
      return { event: { kind: verb } };
    case 'quorum':
      oneOf(reader, 'device');
      return { event: { kind: 'quorum-device', change: reader.done ? 'ffsplit' : oneOf(reader, 'ffsplit', 'lms') } };
    case 'standby':
    case 'online':
      return {
        event: { kind: 'node-mode', node: readNode(reader), name: 'standby', value: String(verb === 'standby') },
      };
    case 'attribute': {
      const node = readNode(reader);
      const [, name = '', value = ''] = reader.need(/([^=]+)=(.+)/, 'Expected <name>=<value>');
      if (name === 'standby' || name === 'maintenance') return { event: { kind: 'node-mode', node, name, value } };
      return { event: { kind: verb, node, name, value } };
    }
    case 'cleanup':
      return { event: { kind: verb, resource: readId(reader) } };
    case 'ticket':
      return {
        event: {
          kind: verb,
          change: oneOf(reader, 'grant', 'revoke', 'standby', 'activate'),
          ticket: reader.any(free('<ticket>')),
        },
      };
    case 'time':
      return { event: readTime(reader, now) };
    default:
      return { event: readCommand(reader, verb) };
  }
}

/** Reads all of these words or none, since a node or a resource may have the first one as its name. */
function acceptPhrase(reader: Reader, text: string): boolean {
  const words = text.split(' ');
  const matches = words.every((word, at) => reader.words[reader.at + at]?.text.toLowerCase() === word);
  if (matches) for (const word of words) reader.keyword(word);
  return matches;
}

function readSplit(reader: Reader): ScenarioEvent {
  const sides = [readNode(reader)];
  while (reader.keyword('from')) sides.push(readNode(reader));
  return { kind: 'split', sides };
}

function readCommand(reader: Reader, kind: (typeof COMMANDS)[number]): ScenarioEvent {
  if (kind === 'move' || kind === 'ban') {
    const resource = readResource(reader);
    if (reader.done) return { kind: 'ban', resource, node: undefined };
    oneOf(reader, kind === 'move' ? 'to' : 'from');
    return { kind, resource, node: readNode(reader) };
  }
  if (kind !== 'maintenance') return { kind, resource: readId(reader) };
  const isOn = oneOf(reader, 'on', 'off') === 'on';
  if (reader.done) return { kind: 'cluster-maintenance', isOn };
  oneOf(reader, 'for');
  if (reader.keyword('resource')) return { kind: 'resource-maintenance', resource: readId(reader), isOn };
  return { kind: 'node-mode', node: readNode(reader), name: kind, value: String(isOn) };
}

function readFailure(reader: Reader): ScenarioEvent {
  if (acceptPhrase(reader, 'quorum device')) return { kind: 'quorum-device', change: 'fail' };
  if (reader.left === 2 && reader.keyword('device')) return { kind: 'fail-device', resource: readId(reader) };
  const task = reader.keyword('resource', 'monitor', ...TASKS);
  if (task === undefined) return { kind: 'fail-node', node: readNode(reader) };
  if (task !== 'resource') oneOf(reader, 'of');
  return task === 'resource' || task === 'monitor'
    ? { kind: 'crash', resource: readResource(reader), node: readOnNode(reader), isPermanent: task === 'resource' }
    : { kind: 'fault', resource: readId(reader), node: readOnNode(reader), task };
}

const UNIT_SECONDS: Readonly<Record<string, number>> = { s: 1, m: 60, min: 60, h: 3600, d: 86_400 };

function readTime(reader: Reader, now: Date): ScenarioEvent {
  const [, count, unit = '', duration, date = ''] = reader.need(
    /\+(\d{1,7})(s|m|min|h|d)|\+(P.+)|(\d{4}-[\dW-]+(?:[ T][\d:]+ ?(?:Z|[+-][\d:]+)?)?)/,
    'Expected an ISO 8601 date, or a duration such as +90s, +10m, +2h or +1d',
  );
  if (date !== '') return { kind: 'time', ms: 1000 * epochSeconds(parseDate(date, localTime(now))), isRelative: false };
  const seconds = duration ? durationSeconds(parseDuration(duration)) : Number(count) * (UNIT_SECONDS[unit] ?? 1);
  return { kind: 'time', ms: 1000 * seconds, isRelative: true };
}

const readId = (reader: Reader): ResourceReference => ({
  id: reader.need(/[^:]+/, 'Expected a resource without a role')[0],
});

function readResource(reader: Reader): ResourceReference {
  const pattern = /([^:]+)(?::(?:(promoted|master)|(unpromoted|slave)|started))?/i;
  const [, id = '', promoted, unpromoted] = reader.need(pattern, 'Expected <rsc>, <rsc>:Promoted or <rsc>:Unpromoted');
  return { id, role: promoted ? 'promoted' : unpromoted ? 'unpromoted' : undefined };
}

function readNode(reader: Reader): NodeReference {
  const first = readOneNode(reader);
  const items = [first];
  while (reader.keyword('and')) items.push(readOneNode(reader));
  return items.length > 1 ? { kind: 'list', items } : first;
}

function readOneNode(reader: Reader): NodeReference {
  if (acceptPhrase(reader, 'nodes with')) {
    const [, name = '', value = ''] = reader.need(/([^=]+)=(.+)/, 'Expected <name>=<value>');
    return { kind: 'selection', name, value };
  }
  const kind = reader.keyword('each', 'all', 'that', 'node');
  if (kind === 'each' || kind === 'all' || kind === 'that') {
    oneOf(reader, kind === 'all' ? 'nodes' : 'node');
    return { kind };
  }
  if (kind && reader.keyword('of')) return { kind: 'host', resource: readResource(reader) };
  return { kind: 'name', name: reader.need(/.+/, 'Expected a node')[0] };
}

const readOnNode = (reader: Reader): NodeReference | undefined => (reader.keyword('on') ? readNode(reader) : undefined);

function readOperation(reader: Reader): OperationReference {
  const task = oneOf(reader, ...TASKS);
  oneOf(reader, 'of');
  return { task, resource: readId(reader) };
}

function readExpectation(reader: Reader): ScenarioExpectation {
  if (reader.next !== 'node' && reader.words[reader.at + 1]?.text === 'of') {
    const second = readOperation(reader);
    oneOf(reader, 'after');
    return { kind: 'order', second, first: readOperation(reader) };
  }
  if (acceptPhrase(reader, 'no resource active twice')) return { kind: 'none-twice' };
  if (acceptPhrase(reader, 'one node fenced')) return { kind: 'one-fenced' };
  if (reader.takeLast(/fenced/i)) {
    if (!reader.keyword('no')) return { kind: 'fenced', node: readNode(reader), is: !reader.keyword('not') };
    oneOf(reader, 'node');
    return { kind: 'fenced', node: { kind: 'all' }, is: false };
  }
  const takesRole = reader.words.slice(reader.at + 1, reader.at + 3).some(({ text }) => /^restarted$/i.test(text));
  const resource = takesRole ? readResource(reader) : readId(reader);
  const isNegated = reader.keyword('not') !== undefined;
  if (acceptPhrase(reader, 'active twice')) return { kind: 'twice', resource, is: !isNegated };
  const state = isNegated
    ? oneOf(reader, 'restarted', 'promoted')
    : oneOf(reader, 'started', 'promoted', 'unpromoted', 'stopped', 'restarted');
  if (state === 'restarted') return { kind: state, resource, node: readOnNode(reader), is: !isNegated };
  const role = state === 'promoted' || state === 'unpromoted' ? state : undefined;
  if (state === 'stopped' || isNegated)
    return { kind: 'stopped', resource: { ...resource, role }, node: readOnNode(reader) };
  const conditions: Condition[] = [];
  while (!reader.done) conditions.push(readCondition(reader));
  return { kind: 'active', resource: { ...resource, role }, conditions };
}

function readCondition(reader: Reader): Condition {
  const kind = oneOf(reader, 'on', 'not', 'with', 'apart', 'instances');
  if (kind === 'instances') return { kind, count: Number(reader.need(/[1-9]\d*/, 'Expected a positive number')[0]) };
  if (kind === 'not') oneOf(reader, 'on');
  if (kind === 'on' || kind === 'not') return { kind: kind === 'on' ? kind : 'not-on', node: readNode(reader) };
  if (kind === 'apart') oneOf(reader, 'from');
  return { kind, resource: readResource(reader) };
}
