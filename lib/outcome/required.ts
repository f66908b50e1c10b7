/** What has to run after a change. It is decided from the CIBs of the write, for the refusal of a trial and the verdict alike. */

import { withoutInstance } from '../../cib/cluster/find.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { cloneOf, withAncestors } from '../../cib/cluster/model/relations.js';
import type { Primitive } from '../../cib/cluster/model/resource.js';
import { Role } from '../../cib/cluster/model/role.js';
import { findNode } from '../../cib/cluster/nodes.js';
import { type Instance, isInService } from '../../cib/cluster/placement/instances.js';
import { wantedRole } from '../../cib/cluster/placement/services.js';
import { targetRole } from '../../cib/cluster/target-role.js';
import { UNFINISHED_SUFFIX } from '../../cib/references/relocation.js';
import { configuredPrimitives } from '../../cib/view/view.js';
import type { Impact } from '../editing/impact.js';
import type { Edits } from '../editing/workspace.js';
import { idleWith } from '../services/cib-copy.js';
import { lastingExcess } from '../services/excess.js';
import { AGENTS } from '../services/obstacles/attributes.js';
import { excusesIn } from '../services/obstacles/views.js';
import { type PredictedOutage, predictedOutages } from '../services/predicted-outages.js';
import { requestsSince } from '../services/requests.js';
import {
  allowedBy,
  copiesOf,
  instancesFor,
  nameOf,
  type Requirement,
  requirementsMetBy,
  scheduledCount,
  toStart,
  willRun,
} from '../services/requirements.js';

export interface Change {
  readonly before: Cluster;
  /** The new configuration with the earlier status. */
  readonly after: Cluster;
  readonly edits: Edits | undefined;
  readonly impact: Impact | undefined;
  /** The nodes that it stops, restarts or fences. */
  readonly absent?: readonly string[];
  /** Whether ACLs may hide a part of the CIB. */
  readonly isRestricted?: (() => Promise<boolean>) | undefined;
}

export interface Required {
  readonly requirements: readonly Requirement[];
  /** What is excused, and so is not among the requirements. */
  readonly excused: readonly PredictedOutage[];
  /** The primitives that the change certainly leaves down without an excuse. */
  readonly leftDown: ReadonlySet<string>;
  /** The unmanaged primitives whose clone now allows fewer instances than run. They stop once they are managed again. */
  readonly surplus: ReadonlySet<string>;
}

export async function requiredAfter(change: Change): Promise<Required> {
  const { before, edits, impact, absent = [] } = change;
  // A cleanup asks for no stop, and what its probes will find is not known.
  const after = edits?.erased?.length ? before : change.after;
  const earlier = await earlierRequirements(change);
  const isSurplus = (copies: readonly Primitive[]): boolean =>
    copies.every(cloneOf) && lastingExcess(copies).length > 0;
  const surplus = new Set(earlier.filter((requirement) => isSurplus(copiesOf(after, requirement))).map(nameOf));
  const wanted = [...earlier, ...newlyWanted(change)]
    .filter((requirement) => !surplus.has(nameOf(requirement)))
    .map((each) => allowedBy(after, each));
  const visible = wanted.filter(({ isHidden }) => !isHidden);
  const predicted = predictedOutages(after, visible, requestsSince(before, after), excusesIn(after));
  const excused = predicted.filter(({ excuses }) => excuses.length > 0);
  const counts = new Map(excused.map(({ requirement, count }) => [requirement, count]));
  const lost = predicted.flatMap(({ requirement, excuses }) => (excuses.length > 0 ? [] : requirement));
  const effects = impact?.effects ?? [];
  const startsAgent = effects.some(({ what, to }) => to !== undefined && what !== 'Stop' && what !== 'Demote');
  const isJoining = after.nodes.some(({ pending }) => pending);
  const withAttributes = lost.length > 0 && startsAgent && idleWith(after, [AGENTS]);
  const certain = lost.filter(
    (requirement) => !(requirement.isNew && isJoining) && !(withAttributes && willRun(withAttributes, requirement)),
  );
  const withoutNode = absent.length > 0 ? effects.filter(({ staysDown }) => staysDown) : [];
  return {
    requirements: wanted.map((requirement) => ({
      ...requirement,
      count: counts.get(requirement) ?? requirement.count,
    })),
    excused,
    surplus,
    leftDown: new Set([...certain.map(nameOf), ...withoutNode.map(({ subject }) => withoutInstance(subject))]),
  };
}

/** What ran, under its new id. Of the instances on a node that the change takes away, a service needs only one back. */
async function earlierRequirements({
  before,
  after,
  edits,
  absent = [],
  isRestricted,
}: Change): Promise<Requirement[]> {
  const ran = requirementsMetBy(before);
  // The scheduler would stop what ACLs hide, and what only hidden constraints allow.
  const isPartial = ran.some((requirement) => !willRun(before, requirement)) && (await isRestricted?.());
  const newIds = new Map(edits?.renames);
  return ran.map((requirement) => {
    const isHidden = Boolean(isPartial) && !willRun(before, requirement);
    const isLeft = ({ place, node }: Instance): boolean => {
      const present = findNode(after, place.name);
      return !present || present.remote?.removed || absent.includes(node) || (isHidden && present.standby);
    };
    const instances = instancesFor(before, requirement).filter(isInService);
    // An unmanaged instance keeps running on a node that leaves, and a fence device works while it is stopped.
    const mustReturn = ({ primitive }: Instance): boolean =>
      primitive.managed && !primitive.fenceDevice && requirement.id === nameOf(requirement);
    const staying = Math.max(instances.filter((each) => !isLeft(each)).length, Number(instances.some(mustReturn)));
    const name = nameOf(requirement);
    return {
      ...requirement,
      id: (newIds.get(name) ?? name) + requirement.id.slice(name.length),
      count: isHidden ? staying : Math.min(staying, scheduledCount(before, requirement)),
      isHidden,
    };
  });
}

/** The primitives that a change adds or enables. */
function newlyWanted({ before, after, edits }: Change): Requirement[] {
  const formerIds = new Map(edits?.renames?.map(([from, to]) => [to, from]));
  const stage = (cluster: Cluster, id: string): number => {
    const primitive = copiesOf(cluster, { id }).find(({ removed }) => !removed);
    if (!primitive || targetRole(primitive) === Role.stopped) return 0;
    const locations = [...withAncestors(primitive)].flatMap((each) => each.locations);
    const isUnfinished = locations.some(({ id: rule, constraint = rule }) => constraint.endsWith(UNFINISHED_SUFFIX));
    return isUnfinished || wantedRole(primitive) === Role.stopped ? 1 : 2;
  };
  return (edits ? configuredPrimitives(after.cib) : [])
    .filter(({ id }) => stage(after, id) > stage(before, formerIds.get(id) || id))
    .map(({ id }) => toStart(id));
}
