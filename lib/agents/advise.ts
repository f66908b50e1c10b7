import { type AdvisedTimeouts, longestAdvice } from '../../cib/document/advised-timeouts.js';
import { tryInterval } from '../../cib/time/interval.js';
import { Element } from '../../cib/xml/element.js';
import { type Action, type AgentMetadata, advised, currentRole } from './metadata.js';

/** The operations that get their defaults from the agent's metadata. */
const OPERATIONS = ['monitor', 'start', 'stop', 'promote', 'demote'];
const MONITOR_ATTRIBUTES = ['timeout', 'interval', 'role'];
/** For a monitor whose agent advises no interval. */
const DEFAULT_INTERVAL = '20s';

/** Appends `s` to a duration without a unit. */
export const withUnit = (time: string): string => (/^[\d.]+$/.test(time) ? `${time}s` : time);

/** Adds the operations that the agent advises, and fills in missing intervals and timeouts. */
export function adviseOperations(primitive: Element, metadata: AgentMetadata): void {
  const existing = primitive.child('operations');
  const operations = existing ?? primitive.append(new Element('operations'));
  const given = new Set<string>();
  for (const op of operations.elements('op')) {
    const name = op.get('name') ?? '';
    given.add(name);
    if (!OPERATIONS.includes(name)) continue;
    const role = op.get('role');
    const advice = (attribute: string) => advised(metadata, name, attribute, { role });
    if (!op.has('interval')) op.set('interval', withUnit(advice('interval') ?? DEFAULT_INTERVAL));
    const timeout = advice('timeout');
    if (!op.has('timeout') && timeout) op.set('timeout', withUnit(timeout));
  }
  // Monitors come first, as there may be several.
  const actions = [...metadata.actions].sort((a, b) => Number(b.name === 'monitor') - Number(a.name === 'monitor'));
  for (const action of actions) {
    if (!OPERATIONS.includes(action.name) || given.has(action.name)) continue;
    const op = advisedOperation(action);
    // Monitors of different depths may have the same interval, which the scheduler rejects.
    const isDuplicate = (other: Element) => ['name', 'interval', 'role'].every((key) => other.get(key) === op.get(key));
    if (!operations.elements('op').some(isDuplicate)) operations.append(op);
  }
  // `operations` becomes the primitive's last child, as if it had just been created.
  if (existing) {
    existing.remove();
    primitive.append(existing);
  }
}

function advisedOperation({ name, advice }: Action): Element {
  const op = new Element('op', { name });
  for (const [attribute, value] of advice) {
    const isWanted = name === 'monitor' ? MONITOR_ATTRIBUTES.includes(attribute) : attribute !== 'depth';
    if (isWanted) op.set(attribute, attribute === 'role' ? currentRole(value) : withUnit(value));
  }
  if (name !== 'monitor' || !op.has('interval')) op.set('interval', '0s');
  return op;
}

/**
 * One monitor for every role but the promoted one, and one for that. The cluster tells them apart by their intervals.
 * An agent that advises no interval gets none: it may be meant only to be probed.
 */
export function advisedMonitors(metadata: AgentMetadata): { interval: string; role?: 'Promoted' }[] {
  const all = metadata.actions
    .filter(({ name }) => name === 'monitor')
    .map(advisedOperation)
    .filter((op) => tryInterval(op.get('interval') ?? '0') && op.get('role') !== 'Stopped');
  const interval = (all.find((op) => op.get('role') !== 'Promoted') ?? all[0])?.get('interval');
  if (interval === undefined) return [];
  if (!isPromotable(metadata)) return [{ interval }];
  const promoted = all.find((op) => op.get('role') === 'Promoted')?.get('interval') ?? interval;
  const intervalMs = tryInterval(interval) ?? 0;
  const distinct = tryInterval(promoted) === intervalMs ? `${Math.floor(intervalMs / 1000) + 1}s` : promoted;
  return [{ interval }, { interval: distinct, role: 'Promoted' }];
}

const operationsOf = (resource: Element | undefined): Element[] => resource?.child('operations')?.elements('op') ?? [];
const roleOf = (op: Element): string => currentRole(op.get('role') ?? '');
const timingOf = (op: Element): string => `${op.get('name')} ${tryInterval(op.get('interval') ?? '0')}`;

/**
 * Gives operations without an interval the advised one, or else the default. A stored interval stays if the same text
 * may have produced it: in a release before 0.5.0, which always used the default, or on a host with other agents.
 * @param stored the resource that this one replaces
 */
export function completeIntervals(resource: Element, metadata?: AgentMetadata, stored?: Element): void {
  const ops = operationsOf(resource);
  const incomplete = ops.filter((op) => !op.has('interval') && !op.has('id-ref'));
  for (const op of incomplete) {
    const advice = metadata && advised(metadata, op.get('name') ?? '', 'interval', { role: op.get('role') });
    op.set('interval', withUnit(advice ?? DEFAULT_INTERVAL));
  }
  const lacksAgent = !metadata && !resource.has('template');
  for (const op of incomplete) {
    const former = operationsOf(stored).filter(
      (each) => each.get('name') === op.get('name') && roleOf(each) === roleOf(op),
    );
    if (former.some((each) => timingOf(each) === timingOf(op))) continue;
    const kept = former
      .filter((each) => !ops.some((other) => timingOf(other) === timingOf(each)))
      .map((each) => each.get('interval') ?? '0')
      .find((interval) => interval === DEFAULT_INTERVAL || (lacksAgent && tryInterval(interval)));
    if (kept) op.set('interval', kept);
  }
}

export const advisedTimeouts = (metadata: AgentMetadata): AdvisedTimeouts =>
  longestAdvice(
    metadata.actions.map(({ name, advice }) => [name, tryInterval(new Map(advice).get('timeout') ?? '0') ?? 0]),
  );

/** Whether instances of an agent can be promoted. */
export const isPromotable = ({ actions }: AgentMetadata): boolean =>
  ['promote', 'demote'].every((name) => actions.some((action) => action.name === name));
