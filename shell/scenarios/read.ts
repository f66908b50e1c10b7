/** The syntax of a file of failover tests. Words, quotes, comments and continuation lines are those of the shell. */
import { CibError, inFile, throwAll } from '../../cib/result/error.js';
import { epochSeconds } from '../../cib/time/arithmetic.js';
import { localTime } from '../../cib/time/local.js';
import { parseDate } from '../../cib/time/parse.js';
import { parseGivenDuration } from '../../cib/time/span.js';
import type { ScenarioEvent, ScenarioStep, Statement, TestFile } from '../../lib/scenarios/scenario.js';
import { free } from '../grammar/expectation.js';
import { located } from '../grammar/fault.js';
import { Reader } from '../grammar/reader.js';
import { logicalLines, splitWords } from '../grammar/words.js';
import { readExpectation } from './expectation.js';
import { acceptPhrase, oneOf, readId, readNode, readOnNode, readResource, TASKS } from './references.js';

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

export function readStatement(reader: Reader, now: Date): Statement {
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

function readTime(reader: Reader, now: Date): ScenarioEvent {
  const [, duration = '', date = ''] = reader.need(
    /\+((?:\d{1,7}[a-z]+)+|P.+)|(\d{4}-[\dW-]+(?:[ T][\d:]+ ?(?:Z|[+-][\d:]+)?)?)/,
    'Expected an ISO 8601 date, or a duration such as +90s, +10m, +2h or +1d',
  );
  if (date !== '') return { kind: 'time', ms: 1000 * epochSeconds(parseDate(date, localTime(now))), isRelative: false };
  return { kind: 'time', ms: parseGivenDuration(duration, 'seconds'), isRelative: true };
}
