import { primitivesIn, printableId } from '../../../cib/cluster/model/relations.js';
import { INFINITY_SCORE, scoreText } from '../../../cib/number/score.js';
import { CibError } from '../../../cib/result/error.js';
import { parseInterval } from '../../../cib/time/interval.js';
import type { Element } from '../../../cib/xml/element.js';
import { xpathLiteral } from '../../../cib/xpath/literal.js';
import { findElements } from '../../../lib/clients/cib/find.js';
import { either, list, number, object, text, type ValueOf } from '../../../lib/shape/shape.js';
import { choice, optional, sequence, word } from '../../grammar/argument.js';
import { free } from '../../grammar/expectation.js';
import { type CommandResult, command } from '../../level.js';
import { linesText, succeeded } from '../../result.js';
import type { Session } from '../../session.js';
import { showEach } from '../../tool.js';
import { node } from '../arguments.js';
import { ATTRIBUTE_OUTPUT, ATTRIBUTES, showAttributes } from '../attributes.js';
import { changeTransient } from '../node/attribute-change.js';
import { selected, selection } from '../resource-selection.js';
import { resourceNotFound } from '../selector.js';
import { clean } from './cleanup.js';

const ACTIONS = ['set', 'delete', 'show'] as const;
const SELECTION = selection({ until: (given) => ACTIONS.some((action) => action === given.toLowerCase()) });
const USAGE = 'Usage: failcount <rsc> set <node> <value> [operation] [interval]';

interface FailcountArguments {
  readonly words: readonly string[];
  /** Absent for the counts on all nodes. */
  readonly action?: (typeof ACTIONS)[number];
  readonly node: string;
  readonly value?: string | undefined;
  readonly operation?: string | undefined;
  /** Seconds. */
  readonly interval?: string | undefined;
}

/** An existing fail count. */
interface FailCount {
  readonly attribute: string;
  readonly operation: string;
  /** Milliseconds. */
  readonly interval: string;
}

const toMilliseconds = (seconds: string): string => String(parseInterval(seconds));
const toSeconds = (milliseconds: string): string => String(Math.floor(Number(milliseconds) / 1000));

const ON_NODE = sequence({
  action: choice(...ACTIONS),
  node,
  value: optional(word(free('<value>'))),
  operation: optional(word(free('<operation>'))),
  interval: optional(word(free('<interval>'))),
});

const COUNTS = list(
  'failcount',
  object({
    resource: text(),
    node: text(),
    count: number(),
    threshold: number('The migration-threshold; 0 or 1000000 if there is none'),
  }),
  'Without an action',
);

const OUTPUT = either(ATTRIBUTE_OUTPUT, ATTRIBUTES, COUNTS);
type Result = CommandResult<ValueOf<typeof OUTPUT> | string>;

export const FAILCOUNT = command({
  name: 'failcount',
  summary: 'Set, delete or show the fail counts of resources',
  help: 'Without an action, shows the count on each node beside the migration-threshold at which the resource leaves that node. Each operation has its own fail count; to set one, name the operation if there are several. Intervals are in seconds. For a group or clone, the only value is 0, which resets its members.',
  examples: [
    'failcount vip',
    'failcount vip show alpha',
    'failcount vip set alpha 0',
    'failcount vip set alpha 3 monitor 10',
  ],
  effect: ({ action = 'show' }: FailcountArguments) => (action === 'show' ? 'reads' : 'edits'),
  grammar: {
    usage: `${SELECTION.usage} set <node> <value> [<operation> [<interval>]] | ${SELECTION.usage} {delete|show} <node> | ${SELECTION.usage}`,
    read: (reader, session) => ({
      words: SELECTION.read(reader, session),
      node: '',
      ...optional(ON_NODE).read(reader, session),
    }),
  },
  output: OUTPUT,
  async run(given: FailcountArguments, session): Promise<Result | undefined> {
    const workspace = await session.workspace();
    const ids = await selected(session, given.words, 'outermost', workspace);
    const unknown = ids.find((id) => !workspace.findResource(id));
    if (unknown !== undefined) {
      if (ids.length > 1 || !given.action) throw resourceNotFound(unknown);
      session.say('warning', `Resource ${unknown} not in this cluster`);
      return undefined;
    }
    if (!given.action) return showCounts(session, ids);
    const name = workspace.nodeName(given.node) ?? workspace.findNode(given.node)?.element.get('uname');
    if (name === undefined) throw new CibError('ENXIO', `Node ${given.node} not in this cluster`);
    if (given.action === 'set') {
      const elements = ids.map((id) => workspace.findResource(id)?.element as Element);
      return set(session, elements, { ...given, node: name });
    }
    if (given.action === 'delete') {
      const result = await clean(session, { ids, node: name });
      if (session.answer) session.answer.elements = [];
      return result;
    }
    const lines = ids.map((id) => ['-G', '-r', id, '-N', name]);
    if (!session.answer) return succeeded(await showEach(session, 'crm_failcount', lines));
    return showAttributes(session, new Map(ids.map((id, at) => [id, ['crm_failcount', ...(lines[at] ?? [])]])));
  },
});

async function showCounts(session: Session, ids: readonly string[]): Promise<Result> {
  const [{ instancesNamed }, { currentState }, { failures }] = await Promise.all([
    import('../../../lib/services/presence.js'),
    import('../../../lib/waiting/waiting.js'),
    import('../../../cib/cluster/failcounts.js'),
  ]);
  const { cluster } = await currentState(await session.cib(), session.now());
  const parts = primitivesIn(ids.flatMap((id) => instancesNamed(cluster, id)));
  // Anonymous instances share their fail counts.
  const counts = [...new Map(parts.map((each) => [printableId(each), each]))].flatMap(([resource, primitive]) => {
    const { migrationThreshold: threshold } = primitive;
    return cluster.nodes.map((node) => ({
      resource,
      node: node.name,
      count: failures(primitive, node, { effective: true }).failCount,
      threshold,
    }));
  });
  if (session.answer) return { value: counts };
  const lines = counts.map(({ resource, node, count, threshold }) => {
    const limit = threshold > 0 && threshold < INFINITY_SCORE ? ` of ${threshold}` : ' (no migration-threshold)';
    return `${resource} on ${node}: ${scoreText(count)}${limit}`;
  });
  return { value: linesText(lines) };
}

async function set(
  session: Session,
  elements: readonly Element[],
  given: FailcountArguments,
): Promise<CommandResult<never> | undefined> {
  const attributes: string[] = [];
  for (const element of elements) attributes.push(...(await attributesToSet(session, element, given)));
  return changeTransient(session, given.node, new Map(attributes.map((name) => [name, given.value])));
}

/** @throws CibError if the value is invalid for this resource, or the operation is ambiguous */
async function attributesToSet(session: Session, element: Element, given: FailcountArguments): Promise<string[]> {
  const { value, operation, interval } = given;
  const { id = '' } = element;
  if (value === undefined || !/^(\d+|INFINITY)$/.test(value)) {
    throw new CibError('EINVAL', "value should be a non-negative integer or 'INFINITY'");
  }
  const primitives = [...element.walk()].flatMap((each) => (each.name === 'primitive' && each.id) || []);
  if (value !== '0' && element.name !== 'primitive') {
    throw new CibError('EINVAL', `${id} has no fail count of its own: name a primitive`);
  }
  const counts = await countsOf(session, [id, ...primitives], given.node);
  if (counts.length === 0 && (operation === undefined || interval === undefined)) {
    const problem = `Should specify operation and interval\n${USAGE}`;
    // Scripts reset fail counts that may not exist.
    if (value !== '0') throw new CibError('EINVAL', `${id} has no fail count on ${given.node} yet. ${problem}`);
    session.say('warning', problem);
    return [];
  }
  const matching = counts.filter(
    (count) =>
      (operation === undefined || count.operation === operation) &&
      (interval === undefined || count.interval === toMilliseconds(interval)),
  );
  if (counts.length > 0 && matching.length === 0) throw new CibError('EINVAL', operationChoicesText(given, counts));
  if (matching.length > 1 && value !== '0')
    throw new CibError('EINVAL', operationChoicesText({ ...given, operation: undefined }, counts));
  const named = matching.map((count) => count.attribute);
  return named.length > 0 ? named : [`fail-count-${id}#${operation}_${toMilliseconds(interval as string)}`];
}

function operationChoicesText({ operation, interval }: FailcountArguments, counts: readonly FailCount[]): string {
  if (operation !== undefined && interval === undefined) {
    return `Should specify operation between (${counts.map((count) => count.operation).join(', ')})\n${USAGE}`;
  }
  const pairs = counts.map((count) => `('${count.operation}', '${toSeconds(count.interval)}')`);
  return `Should specify (operation, interval) between [${pairs.join(', ')}]\n${USAGE}`;
}

/** The instances of a unique clone have a number after their id. */
const FAIL_COUNT = /^fail-count-(.+?)(?::\d+)?#(.*)_(\d+)$/;

async function countsOf(session: Session, ids: readonly string[], node: string): Promise<FailCount[]> {
  const xpath = `/cib/status/node_state[@uname=${xpathLiteral(node)}]/transient_attributes`;
  const elements = (await findElements(await session.cib(), xpath)).flatMap((each) => [...each.walk()]);
  return elements.flatMap((element) => {
    const [attribute, id = '', operation = '', interval = ''] = FAIL_COUNT.exec(element.get('name') ?? '') ?? [];
    return attribute && ids.includes(id) ? [{ attribute, operation, interval }] : [];
  });
}
