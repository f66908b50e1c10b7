/** The syntax of an expectation, in a failover test and in the `expect` command. */

import { nearest } from '../../lib/command/suggest.js';
import {
  type ClusterExpectation,
  type Condition,
  NODE_STATES,
  type OperationReference,
  type ScenarioExpectation,
} from '../../lib/scenarios/scenario.js';
import { fromSources, literal } from '../grammar/expectation.js';
import type { Reader } from '../grammar/reader.js';
import { NODE } from '../levels/arguments.js';
import { acceptPhrase, oneOf, readId, readNode, readOnNode, readResource, TASKS } from './references.js';

const CONDITION_WORDS = ['on', 'not', 'with', 'apart', 'instances'] as const;

function readOperation(reader: Reader): OperationReference {
  const task = oneOf(reader, ...TASKS);
  oneOf(reader, 'of');
  return { task, resource: readId(reader) };
}

/** The words that can follow a resource. They tell it from a keyword or a node of the same name. */
const AFTER_RESOURCE = ['started', 'promoted', 'unpromoted', 'stopped', 'restarted', 'not', 'active'];

/** @returns undefined, with no word read, for any other expectation */
function readAboutCluster(reader: Reader): ClusterExpectation | undefined {
  const words = reader.words.slice(reader.at).map(({ text }) => text.toLowerCase());
  const first = words[0] ?? '';
  const second = words[1];
  const last = words.at(-1) ?? '';
  if (acceptPhrase(reader, 'no quorum')) return { kind: 'quorum', is: false };
  if (acceptPhrase(reader, 'no failures'))
    return {
      kind: 'no-failures',
      resource: reader.keyword('of') ? readId(reader) : undefined,
      node: readOnNode(reader),
    };
  if (second === undefined) {
    for (const each of [NODE, literal('all'), literal('no')]) reader.expect(each);
    return reader.keyword('quorum') ? { kind: 'quorum', is: true } : undefined;
  }
  if (AFTER_RESOURCE.includes(second) || last === 'fenced' || (second === 'of' && first !== 'node')) return undefined;
  const isAboutNodes =
    ['all', 'node', 'nodes'].includes(first) ||
    second === 'and' ||
    nearest(second, NODE_STATES) !== undefined ||
    NODE_STATES.some((state) => state === last);
  return isAboutNodes
    ? { kind: 'node-state', node: readNode(reader), state: oneOf(reader, ...NODE_STATES) }
    : undefined;
}

/** Completes a first word that was read as a resource, but may be a keyword or a node. */
function offerOtherReadings(reader: Reader, first: string): void {
  for (const word of first === 'no' ? ['failures', 'quorum'] : first === 'all' ? ['nodes'] : [])
    reader.expect(literal(word));
  reader.expect(fromSources('<state>', (sources) => (sources.nodes().includes(first) ? [...NODE_STATES, 'and'] : [])));
}

export function readExpectation(reader: Reader): ScenarioExpectation {
  const aboutCluster = readAboutCluster(reader);
  if (aboutCluster) return aboutCluster;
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
  offerOtherReadings(reader, resource.id);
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
  for (const word of CONDITION_WORDS) reader.expect(literal(word));
  return { kind: 'active', resource: { ...resource, role }, conditions };
}

function readCondition(reader: Reader): Condition {
  const kind = oneOf(reader, ...CONDITION_WORDS);
  if (kind === 'instances') return { kind, count: Number(reader.need(/[1-9]\d*/, 'Expected a positive number')[0]) };
  if (kind === 'not') oneOf(reader, 'on');
  if (kind === 'on' || kind === 'not') return { kind: kind === 'on' ? kind : 'not-on', node: readNode(reader) };
  if (kind === 'apart') oneOf(reader, 'from');
  return { kind, resource: readResource(reader) };
}
