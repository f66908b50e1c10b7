/** What a change should do, and which resources it is responsible for. */

import { withoutInstance } from '../../cib/cluster/find.js';
import type { Action } from '../../cib/cluster/model/action.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { primitivesOf } from '../../cib/cluster/model/relations.js';
import { isReachable } from '../../cib/cluster/placement/instances.js';
import type { Version } from '../../cib/operations/request.js';
import { repeated } from '../../cib/order/lists.js';
import { configuredPrimitives } from '../../cib/view/view.js';
import { type Element, equal } from '../../cib/xml/element.js';
import { type Impact, predictEdits, rebalancedStarts, scheduleConfigured, withStatus } from '../editing/impact.js';
import type { Edits } from '../editing/workspace.js';
import { isReprobe } from '../scheduler/actions/reprobes.js';
import { nameOf, type Requirement, toRun, toStart, workingCount } from '../services/requirements.js';
import { type Goal, partNames, pendingActions, resourcesInFlight, subjectOf } from '../waiting/waiting.js';
import { type OperationRecord, recordedFailures } from './recorded-operations.js';
import { type Change, type Required, requiredAfter } from './required.js';
import type { ResultLog } from './result-log.js';

/** What a command has done. */
export interface Written {
  /** The edits as they were merged, and the version that they led to. */
  readonly edits?: Edits | undefined;
  readonly version?: Version | undefined;
  /** The edits of an earlier commit of the same command, which the plan is about. */
  readonly first?: Edits | undefined;
  /** The plan, if it has been calculated. */
  readonly impact?: Impact | undefined;
  readonly goals?: readonly Goal[] | undefined;
  /** The nodes that it stops, restarts or fences. */
  readonly absent?: readonly string[] | undefined;
  /** The nodes that it starts. */
  readonly joining?: readonly string[] | undefined;
  /** The primitives that the command's files define, whether or not it has changed them. */
  readonly declared?: readonly string[] | undefined;
}

export interface Expectation extends Change, Required {
  readonly epoch: number;
  readonly goals: readonly Goal[];
  readonly absent: readonly string[];
  readonly joining: readonly string[];
  /** The primitives that ran before, and were neither starting, nor about to stop, nor failing again and again. */
  readonly worked: ReadonlySet<string>;
  /** What the start of a stopped cluster should bring up. */
  readonly afterColdStart: readonly Requirement[];
  /** The primitives for which the change causes an action, probes and monitors included. */
  readonly scope: ReadonlySet<string>;
  /** Those whose history it erases, or that it has probed by managing them again. */
  readonly probed: ReadonlySet<string>;
  /** The latter. Their probes show what has happened while they were unmanaged. */
  readonly reprobed: ReadonlySet<string>;
  /** Those that had an action due before the change. */
  readonly busy: ReadonlySet<string>;
  /** The monitors of busy resources that had failed, and that the change does not affect; by `operationOf`. */
  readonly failing: ReadonlySet<string>;
  readonly earlierRequests: ReadonlySet<string>;
}

const operationOf = ({ resource, node, action }: OperationRecord): string => `${resource} ${node} ${action}`;

/** Whether a failure is that of an older monitor, of one that keeps failing, or of `crm_resource --fail`. */
export const hasOtherCause = ({ earlierRequests, failing }: Expectation, record: OperationRecord): boolean =>
  earlierRequests.has(record.request) || failing.has(operationOf(record)) || record.action === 'asyncmon';

/** The primitives that are restarted again and again, as they would be without the change. */
export function loopingIn(expected: Expectation, results: readonly OperationRecord[]): Set<string> {
  const failures = results.filter((each) => each.failed && expected.failing.has(operationOf(each)));
  const again = new Set(repeated(failures.map(operationOf)));
  return new Set(failures.filter((each) => again.has(operationOf(each))).map(({ resource }) => resource));
}

/** The primitives that have a scheduled or running action. */
export const busyIn = (cluster: Cluster): Set<string> =>
  new Set([...pendingActions(cluster).map(subjectOf), ...resourcesInFlight(cluster)]);

/** @param goals those of the command's goals that the verdict covers */
export async function expectationOf(
  log: ResultLog,
  written: Written,
  goals: readonly Goal[],
  now: number,
  isRestricted?: () => Promise<boolean>,
): Promise<Expectation> {
  const { edits, first = edits, absent = [], joining = [] } = written;
  const whole = (cib: Element): Element => withStatus(cib, log.before.child('status'));
  const withState = (some: Edits): Edits =>
    some.hasStatus ? some : { ...some, base: whole(some.base), cib: whole(some.cib) };
  const { epoch } = (await log.client.call({ operation: 'query', options: { noChildren: true } })).version;
  const before = await scheduleConfigured(log.before, now);
  const after = edits ? await scheduleConfigured(withState(edits).cib, now) : before;
  const impact = written.impact ?? (first && (await predictEdits(withState(first), log.client, now)));
  const planned = new Set(impact?.effects.flatMap(({ subject, blocked }) => (blocked ? [] : withoutInstance(subject))));
  const change = { before, after, edits, impact, absent, isRestricted };
  const required = await requiredAfter(change);
  // The command's own goals speak for their members.
  const membersOf = (some: readonly Goal[]): string[] =>
    some.flatMap((goal) => ('id' in goal ? partNames(after, goal.id) : []));
  const covered = new Set(membersOf(written.goals?.filter(({ kind }) => kind === 'start') ?? []));
  const isOpen = ({ id, isNew }: Requirement): boolean => !(isNew && covered.has(id));
  const requirements = required.requirements.filter(isOpen);
  const busy = busyIn(before);
  const changed = new Set(redefined(before, after));
  const repeatedFailures = recordedFailures(after).filter(
    ({ resource, interval }) => interval > 0 && busy.has(resource) && !changed.has(resource),
  );
  const failing = new Set(repeatedFailures.map(operationOf));
  const reprobed = new Set(pendingActions(after).filter(isReprobe).map(subjectOf));
  const probed = new Set([...(edits?.erased?.map(({ resource }) => withoutInstance(resource)) ?? []), ...reprobed]);
  const formerIds = new Map(edits?.renames?.map(([from, to]) => [to, from]));
  const rebalanced = rebalancedStarts(before, after);
  const scope = new Set([
    ...[...planned, ...withNewActions(before, after)].filter((name) => !rebalanced.has(name)),
    ...membersOf(goals),
    ...requirements.flatMap(({ id, isNew, count }) => (isNew && count > 0 ? id : [])),
    ...changed,
    ...probed,
  ]);
  const failingAgain = new Set(repeatedFailures.map(({ resource }) => resource));
  const worked = requirements
    .flatMap((requirement) => (requirement.isNew || requirement.count === 0 ? [] : nameOf(requirement)))
    .filter((id) => workingCount(before, toRun(formerIds.get(id) || id)) > 0 && !failingAgain.has(id));
  const isColdStart = joining.length > 0 && !before.nodes.some(isReachable);
  return {
    ...change,
    goals,
    joining,
    probed,
    reprobed,
    epoch,
    scope,
    busy,
    failing,
    requirements,
    excused: required.excused.filter(({ requirement }) => isOpen(requirement)),
    leftDown: required.leftDown,
    surplus: required.surplus,
    worked: new Set(worked),
    afterColdStart: isColdStart ? configuredPrimitives(before.cib).map(({ id }) => toStart(id)) : [],
    earlierRequests: log.earlierRequests,
  };
}

function withNewActions(before: Cluster, after: Cluster): string[] {
  const keyOf = ({ key, node }: Action): string => `${key.replace(/:\d+/, '')} ${node?.name}`;
  const due = new Set(pendingActions(before).map(keyOf));
  return pendingActions(after).flatMap((action) => (due.has(keyOf(action)) ? [] : subjectOf(action)));
}

/** An action that was due already is the change's too, if it now runs with another definition. */
function redefined(before: Cluster, after: Cluster): string[] {
  const definitions = new Map(primitivesOf(before).map(({ id, xml }) => [id, xml]));
  return pendingActions(after)
    .filter(({ resource }) => resource && !equal(definitions.get(resource.id) ?? resource.xml, resource.xml))
    .map(subjectOf);
}
