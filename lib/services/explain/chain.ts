import type { Colocation } from '../../../cib/cluster/model/constraint.js';
import type { Primitive, Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { instancesWithin } from '../../../cib/cluster/placement/instances.js';
import { INFINITY_SCORE, scoreText } from '../../../cib/number/score.js';
import { obstaclesOf } from '../obstacles/views.js';
import type { Link, NodeAccount, Part } from './explanation.js';
import { inactivePrerequisites } from './prerequisites.js';
import { scoresOf, withoutRepeatedFailures } from './scores.js';
import { destinationOf, isUp, type Subject, subjectNamed } from './subject.js';
import { tieOf } from './tie.js';

/** A resource that affects another's placement, with a description. */
interface Dependency {
  readonly on: Resource;
  /** A mandatory colocation, one of the promoted role, a mandatory ordering, or any other colocation. */
  readonly kind: 'with' | 'promoted-with' | 'after' | 'other';
  readonly promoted: boolean;
  readonly constraint?: string;
  readonly text: string;
}

/** Follows colocations and blocking orderings to the resources that determine the placement. */
export function chainOf(subject: Subject): Link[] {
  const links: Link[] = [];
  const seen = new Set([subject.id]);
  const pending = [subject];
  for (const dependent of pending) {
    for (const { on, promoted, constraint, text } of dependenciesOf(dependent)) {
      const primary = subjectNamed(on.cluster, on.id);
      if (!primary) continue;
      const reasons = seen.has(primary.id) ? [] : reasonsOf(primary, promoted);
      links.push({
        resource: dependent.id,
        other: on.id,
        ...(constraint !== undefined && { constraint }),
        text,
        reasons,
      });
      if (!seen.has(primary.id)) pending.push(primary);
      seen.add(primary.id);
    }
  }
  return links;
}

export function dependenciesOf(subject: Subject): Dependency[] {
  const own = new Set<Resource>(subject.primitives);
  const colocations = new Set(subject.primitives.flatMap(colocationsOf));
  const found = [...colocations].filter(({ primary }) => !own.has(primary)).map((each) => colocated(subject.id, each));
  for (const on of new Set(isUp(subject) ? [] : subject.primitives.flatMap(inactivePrerequisites))) {
    if (own.has(on) || found.some((other) => other.on === on)) continue;
    found.push({ on, kind: 'after', promoted: false, text: `${subject.id} is ordered after ${on.id}` });
  }
  return found;
}

/** A later member of a group reaches the group's colocations through the member before it. */
function colocationsOf(primitive: Primitive): Colocation[] {
  const found = [...primitive.thisWithColocations];
  if (found.some(({ id }) => id === GROUP)) return found;
  for (let { parent } = primitive; parent; parent = parent.parent) found.push(...parent.thisWithColocations);
  return found;
}

const GROUP = '#group-members';

function colocated(
  name: string,
  { id, dependent, dependentRole, primary, primaryRole, score, attribute }: Colocation,
): Dependency {
  const promoted = primaryRole === Role.promoted;
  const mandatory = Math.abs(score) >= INFINITY_SCORE;
  const verb = score > 0 ? (mandatory ? 'must' : 'prefers to') : mandatory ? 'must not' : 'prefers not to';
  const isImplicit = id.startsWith('#');
  const origin =
    id === GROUP ? `group ${dependent.parent?.id}` : isImplicit ? 'implicit colocation' : `colocation ${id}`;
  const scope = attribute === '#uname' ? '' : `, by node attribute ${attribute}`;
  const action = dependentRole === Role.promoted ? 'be promoted' : 'run';
  const unpromoted = primaryRole === Role.unpromoted ? 'an unpromoted instance of ' : '';
  const text = `${name} ${verb} ${action} with ${promoted ? 'the promoted instance of ' : unpromoted}${primary.id} (${origin}${scope})`;
  const kind = score < INFINITY_SCORE ? 'other' : dependentRole === Role.promoted ? 'promoted-with' : 'with';
  return { on: primary, kind, promoted, ...(!isImplicit && { constraint: id }), text };
}

/** Describes a resource's next placement and its direct causes, omitting causes inherited through colocation. */
function reasonsOf(subject: Subject, promoted: boolean): string[] {
  const places = subject.primitives.flatMap((each) => destinationOf(each) ?? []);
  const nodes = new Set(places.filter(({ role }) => !promoted || role === Role.promoted).map(({ node }) => node.name));
  const present = subject.primitives.flatMap(instancesWithin).filter(({ isPromoted }) => isPromoted || !promoted);
  const isPlanned = [...nodes].some(
    (name) => !present.some(({ place, state }) => place.name === name && state === 'active'),
  );
  const accounts = scoresOf(subject);
  const obstacles = obstaclesOf(subject).filter(({ kind }) => kind !== 'no-node');
  const tie = tieOf(subject, accounts);
  return [
    `${subject.id} is ${isPlanned ? 'to be ' : ''}${promoted ? 'promoted' : 'placed'} on ${[...nodes].join(', ') || 'no node'}`,
    ...obstacles.map(({ text }) => text),
    ...accounts.flatMap((account) => (promoted && account.chosen ? promotionText(account) : placementText(account))),
    ...(tie === undefined ? [] : [tie]),
  ];
}

const partsText = (parts: readonly Part[]): string[] => [
  ...new Set(parts.map(({ score, text }) => `${text}: ${scoreText(score)}`)),
];

const promotionText = ({ node, promotion }: NodeAccount): string =>
  `${node}: ${promotion ? partsText(promotion.contributions).join('; ') : 'no promotion score'}`;

function placementText({ node, contributions, unavailable }: NodeAccount): string[] {
  const own = contributions.filter(({ source }) => source !== 'colocation' && source !== 'role');
  const causes = unavailable.length > 0 ? unavailable : partsText(withoutRepeatedFailures(own));
  return causes.length > 0 ? [`${node}: ${causes.join('; ')}`] : [];
}
