/** Why a resource does not run, as data. Every cause is taken from the record of a scheduler run. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { bundleOf, isGuest } from '../../cib/cluster/model/relations.js';
import { Role } from '../../cib/cluster/model/role.js';
import type { Source } from '../../cib/cluster/model/score-trace.js';
import { findNode } from '../../cib/cluster/nodes.js';
import { INFINITY_SCORE } from '../../cib/number/score.js';
import { memoized } from '../../cib/order/memo.js';
import { schedule } from '../scheduler/schedule.js';
import { bansOn } from './bans.js';
import { type Cause, flattened, NODE_STATES } from './cause.js';
import { dependenciesOf } from './explain/chain.js';
import type { NodeAccount, Part } from './explain/explanation.js';
import { blockersOf } from './explain/prerequisites.js';
import { agentsOfRule, constraintOf, ruleFacts } from './explain/rule.js';
import { scoresOf, statesOf, withoutRepeatedFailures } from './explain/scores.js';
import { destinationOf, isUp, type Subject, subjectNamed } from './explain/subject.js';
import { obstaclesOf } from './obstacles/views.js';

export const recordOf = memoized(
  (cluster: Cluster): Cluster =>
    cluster.scoreTrace ? cluster : schedule(cluster.cib, { now: cluster.run.now, explain: true }),
);

/**
 * @param cluster is scheduled again, once, unless it has a score trace
 * @param node the node that was asked about, if any
 */
export function causesOf(cluster: Cluster, id: string, node?: string): Cause[] {
  const subject = subjectNamed(recordOf(cluster), id);
  return subject ? trace(subject, node, new Set()) : [];
}

function trace(subject: Subject, node: string | undefined, seen: Set<string>): Cause[] {
  if (seen.has(subject.id)) return [];
  seen.add(subject.id);
  const { cluster } = subject.resource;
  const all = obstaclesOf(subject).map((each): Cause => ({ ...each, resource: each.resource ?? subject.id }));
  const awaitsGuest = missingGuestOf(subject).length > 0;
  const obstacles = all.filter(({ kind }) => kind !== 'no-node' && !(awaitsGuest && kind === 'ordering'));
  const isUnplaced = node !== undefined || all.length > obstacles.length || awaitsGuest;
  const isUnpromoted = all.some(({ kind }) => kind === 'unpromoted');
  const followed = [...(isUnplaced ? ['with'] : []), ...(isUnpromoted ? ['promoted-with'] : [])];
  const inherited = inheritedCauses(subject, node, followed, seen);
  const hasOtherCause = inherited.length + obstacles.length > 0;
  const bans = (isUnplaced ? scoresOf(subject, node) : [])
    .flatMap((account) => nodeCauses(subject, account, hasOtherCause, seen))
    // The states of the nodes are reported once, with the first resource of the chain.
    .filter(({ kind }) => inherited.length === 0 || !NODE_STATES.includes(kind));
  const own = [...withStoppedAgents(cluster, bans, obstacles, seen), ...(isUnpromoted ? promotionBans(subject) : [])];
  // The failure itself comes before its effect.
  const isLate = ({ kind }: Cause): number => Number(kind === 'fatal');
  const causes = [...inherited, ...obstacles, ...own].sort((a, b) => isLate(a) - isLate(b));
  return causes.length > 0 ? causes : all;
}

/** A rule on the attribute of an agent that is down follows from the agent's causes. It is no news if those are the obstacles. */
function withStoppedAgents(cluster: Cluster, bans: Cause[], obstacles: readonly Cause[], seen: Set<string>): Cause[] {
  const rules = new Set(bans.flatMap(({ kind, setBy }) => (kind === 'location' && setBy) || []));
  const causesOfAgents = (rule: string): Cause[] =>
    agentsOfRule(cluster, rule).flatMap(({ xml }) => causesIfDown(cluster, xml.id, seen) ?? []);
  const byRule = new Map([...rules].map((rule) => [rule, causesOfAgents(rule)]));
  return bans.flatMap((ban) => {
    const because = byRule.get(ban.setBy ?? '');
    if (!because?.length) return ban;
    const isNews = flattened(because).some(({ text }) => !obstacles.some((each) => each.text === text));
    return isNews ? { ...ban, because } : [];
  });
}

/**
 * The scheduler assigns a resource that has no other node to a guest, even if that will not start.
 * @returns the ids of such a guest's connection and container, which are causes only on that node
 */
const missingGuestOf = ({ primitives }: Subject): string[] =>
  primitives.flatMap((each) => {
    const { assigned } = each;
    const isMissing = assigned && isGuest(assigned) && !assigned.remote.assigned && !bundleOf(each);
    return isMissing ? [assigned.remote.id, assigned.remote.container.id] : [];
  });

/** @param followed the kinds of colocations that matter */
function inheritedCauses(
  subject: Subject,
  node: string | undefined,
  followed: readonly string[],
  seen: Set<string>,
): Cause[] {
  const { cluster } = subject.resource;
  const colocations = dependenciesOf(subject).filter(({ kind }) => followed.includes(kind));
  const colocated = colocations.flatMap(({ on, promoted, text, constraint }): Cause[] => {
    const primary = subjectNamed(cluster, on.id);
    if (!primary) return [];
    const link = { resource: subject.id, text, setBy: constraint };
    if (!(promoted ? isPromoted(primary, node) : isUp(primary, node)))
      return [{ ...link, kind: 'colocation', because: trace(primary, node, seen) }];
    // The primary runs where the subject cannot, perhaps because it is banned from the other nodes.
    const because = scoresOf(primary, node).flatMap((account) => nodeCauses(primary, account, true, seen));
    return because.length > 0 ? [{ ...link, kind: 'colocation', because }] : [];
  });
  const guest = missingGuestOf(subject);
  const prerequisites = [
    ...blockersOf(subject).flatMap(({ id }) => (guest.includes(id) ? [] : (subjectNamed(cluster, id) ?? []))),
    ...(followed.includes('with') ? [] : stalledPrimaries(subject)),
  ];
  // An obstacle has the text.
  const link = { kind: 'prerequisite', resource: subject.id, text: '' } as const;
  return [...colocated, ...prerequisites.map((each) => ({ ...link, because: trace(each, undefined, seen) }))];
}

/** A resource that has a node does not start while its primary has one too, but cannot start there. */
function stalledPrimaries(subject: Subject): Subject[] {
  if (!subject.primitives.some((each) => each.assigned && !destinationOf(each))) return [];
  return dependenciesOf(subject)
    .flatMap(({ kind, on }) => (kind === 'with' && subjectNamed(on.cluster, on.id)) || [])
    .filter((primary) => !isUp(primary));
}

const isPromoted = ({ primitives }: Subject, node: string | undefined): boolean =>
  primitives.map(destinationOf).some((next) => next?.role === Role.promoted && (!node || next.node.name === node));

/** These sources pass on a ban that has another origin. */
const INDIRECT: readonly Source[] = ['colocation', 'dependent', 'limit', 'ticket'];

function nodeCauses(subject: Subject, account: NodeAccount, hasOtherCause: boolean, seen: Set<string>): Cause[] {
  const { cluster } = subject.resource;
  const { resource, node, score, contributions, unavailable } = account;
  if (score === undefined)
    return [{ kind: 'location', resource, node, text: hasOtherCause ? '' : 'no constraint allows it there' }];
  const negative = contributions.filter((part) => part.score < 0 && part.source !== 'role' && part.source !== 'node');
  const infinite = negative.filter((part) => part.score <= -INFINITY_SCORE);
  const bans = score >= 0 ? [] : infinite.length > 0 || unavailable.length > 0 ? infinite : negative;
  const own = withoutRepeatedFailures(bans.filter(({ source }) => !INDIRECT.includes(source)));
  const parts = own.length + unavailable.length > 0 || hasOtherCause ? own : bans;
  const place = findNode(cluster, node) as Node;
  // A remote node that is offline has no attributes for a rule, and without fencing not even `#uname`.
  const isMeant = ({ source, id = '' }: Part): boolean =>
    !place.remote || place.online || source !== 'location' || !constraintOf(cluster.cib, id)?.child('rule');
  return [
    ...stateCauses(cluster, place, resource, seen),
    ...parts.filter(isMeant).map((part): Cause => {
      // A member also gets the colocations of later members.
      const because = part.source === 'colocation' ? causesIfDown(cluster, part.other, seen) : undefined;
      const setBy = ['location', 'colocation', 'ticket'].includes(part.source) ? part.id : undefined;
      return { kind: part.source, resource, node, text: part.text, setBy, ...(because && { because }) };
    }),
  ];
}

/** The record has promotion scores only for the nodes that have an instance, so these come from the constraints. */
const promotionBans = ({ id, resource: { cluster }, copies }: Subject): Cause[] =>
  bansOn(copies)
    .filter(({ isOfPromotion }) => isOfPromotion)
    .map(({ node, location: { id: rule, constraint = rule } }) => ({
      kind: 'location',
      resource: id,
      node,
      isOfPromotion: true,
      setBy: constraint,
      text: `location constraint ${constraint}${ruleFacts(cluster, rule, findNode(cluster, node) as Node)}`,
    }));

function causesIfDown(cluster: Cluster, id: string | undefined, seen: Set<string>): Cause[] | undefined {
  const subject = id === undefined ? undefined : subjectNamed(cluster, id);
  return subject && !isUp(subject) ? trace(subject, undefined, seen) : undefined;
}

/** A remote or guest node is unavailable if the resource that provides it does not run. */
function stateCauses(cluster: Cluster, node: Node, resource: string, seen: Set<string>): Cause[] {
  const because = causesIfDown(cluster, (node.remote?.container ?? node.remote)?.id, seen);
  return statesOf(cluster, node).map((state) => ({
    ...state,
    ...(state.kind === 'node' && because?.length && { because }),
    resource,
    node: node.name,
  }));
}
