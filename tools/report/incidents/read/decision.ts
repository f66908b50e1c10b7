/** Runs the scheduler on a saved input, and reduces its decision to plain data. */
import type { Cluster } from '../../../../cib/cluster/model/cluster.js';
import type { ResourceChange } from '../../../../cib/cluster/model/graph.js';
import type { Resource } from '../../../../cib/cluster/model/resource.js';
import { Role } from '../../../../cib/cluster/model/role.js';
import type { Element } from '../../../../cib/xml/element.js';
import { schedule } from '../../../../daemon/scheduler/schedule.js';
import type { Decision, Dependency, LastChange, PlannedChange } from '../evidence.js';
import { dependantsOf, type Link, loggedName, ordersIn, primariesOf, primitivesIn } from './dependencies.js';
import { placementOf } from './placement.js';
import { ownReason } from './reason.js';

export interface SavedInput {
  readonly cib: Element;
  /** When it was scheduled, in milliseconds since 1970. */
  readonly now: number;
  /** Secrets in it are masked. */
  readonly sanitized: boolean;
}

interface Change {
  readonly primitive: Resource;
  readonly change: ResourceChange;
}

const HARMLESS: ReadonlySet<ResourceChange['change']> = new Set(['Start', 'Promote', 'Reload']);

const changesIn = ({ changes, resourcesById }: Cluster): Change[] =>
  changes.flatMap((change) => {
    const primitive = change.kind === 'resource' && resourcesById.get(change.resource);
    return primitive ? [{ primitive, change }] : [];
  });

const keyOf = ({ primitive, change }: Change): string => `${loggedName(primitive)} ${change.origin}`;

function interruptedBy({ cib, now, sanitized }: SavedInput): Set<string> {
  const changes = changesIn(schedule(cib, { now, sanitized }));
  return new Set(changes.filter(({ change }) => !HARMLESS.has(change.change)).map(keyOf));
}

const lastChangeOf = (cib: Element): LastChange => ({
  revision: `${cib.get('admin_epoch') ?? 0}.${cib.get('epoch') ?? 0}`,
  user: cib.get('update-user'),
  client: cib.get('update-client'),
  node: cib.get('update-origin'),
});

/** The input with the configuration of an earlier one. */
function withConfigurationOf(input: SavedInput, earlier: Element): SavedInput {
  const cib = input.cib.clone();
  const configuration = earlier.child('configuration')?.clone();
  cib.child('configuration')?.remove();
  if (configuration) cib.append(configuration);
  return { ...input, cib };
}

/**
 * @param previous the input of the previous transition, if it was saved
 * @param earlier the time of that transition, or else the beginning of the logs
 */
export function decisionOf(input: SavedInput, previous: Element | undefined, earlier: number): Decision {
  const { cib, now, sanitized } = input;
  const cluster = schedule(cib, { now, sanitized, explain: true });
  const changes = changesIn(cluster);
  const configuration = lastChangeOf(cib);
  const previousRevision = previous && lastChangeOf(previous).revision;
  const interrupts = changes.some(({ change }) => !HARMLESS.has(change.change));
  const isNew = interrupts && previous && previousRevision !== configuration.revision;
  const withoutCommit = isNew ? interruptedBy(withConfigurationOf(input, previous)) : undefined;
  const before = interrupts ? interruptedBy({ ...input, now: earlier }) : undefined;
  const ordersOf = ordersIn(cluster);
  const follow = followerOf(changes);
  const planned = changes.map((each): PlannedChange => {
    const { primitive, change } = each;
    const destination = change.change === 'Stop' ? undefined : primitive.assigned?.name;
    const orders = ordersOf(primitive).filter(({ isMandatory }) => isMandatory);
    const colocations = change.change === 'Restart' ? [] : [...primariesOf(primitive), ...dependantsOf(primitive)];
    return {
      ...{ resource: loggedName(primitive), origin: change.origin, destination },
      interrupts: !HARMLESS.has(change.change),
      reason: HARMLESS.has(change.change) ? undefined : ownReason(primitive, change),
      follows: [...orders, ...colocations].flatMap((link) => follow(each, link)),
      placement: destination === undefined ? [] : placementOf(primitive, destination),
      isPlannedWithoutCommit: withoutCommit?.has(keyOf(each)),
      isPlannedEarlier: before?.has(keyOf(each)),
    };
  });
  const primitives = cluster.resources.flatMap(primitivesIn);
  const hasFailureTimeout = primitives.some(({ failureTimeoutMs }) => failureTimeoutMs > 0);
  const after = new Map<string, string[]>();
  for (const primitive of primitives) {
    after.set(loggedName(primitive), [
      ...new Set(ordersOf(primitive).flatMap(({ other }) => primitivesIn(other).map(loggedName))),
    ]);
  }
  return { configuration, previousRevision, changes: planned, fencing: fencingIn(cluster), hasFailureTimeout, after };
}

const fencingIn = ({ actions }: Cluster): Map<string, string> =>
  new Map(
    actions.flatMap(({ task, node, reason, optional }) =>
      task === 'stonith' && node && reason && !optional ? [[node.name, reason] as const] : [],
    ),
  );

/** @returns the changes that a link leads to: a promoted instance first, then one on the same node */
function followerOf(changes: readonly Change[]): (from: Change, link: Link) => Dependency[] {
  const indexOf = new Map(changes.map(({ primitive }, index) => [primitive, index]));
  return ({ change: { origin } }, { other, text }) => {
    const rank = (index: number): number => {
      const { change } = changes[index] as Change;
      return 2 * Number(change.role === Role.promoted) + Number(change.origin === origin);
    };
    const indexes = primitivesIn(other).flatMap((primitive) => indexOf.get(primitive) ?? []);
    return indexes.sort((a, b) => rank(b) - rank(a)).map((change) => ({ change, text }));
  };
}
