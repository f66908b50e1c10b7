/** Puts holds into a configuration, and checks that they still stop their resources. */
import { canBeHeld, holdsIn, markHeld, releaseHolds, TARGET_ROLE } from '../../../cib/merge/holds.js';
import { Element, positionOf } from '../../../cib/xml/element.js';
import { RESOURCES } from '../elements.js';
import { withStatus } from '../impact/edits.js';
import { holderOf } from '../settings/assign.js';
import {
  type Definition,
  hasRule,
  isPlainSet,
  rankedSets,
  rankOf,
  reachableDefinitions,
} from '../settings/precedence.js';
import { freeId } from '../workspace/meta.js';

const META = 'meta_attributes';

const resourcesIn = (top: Element | undefined): Element[] =>
  [...(top?.walk() ?? [])].filter(({ name }) => RESOURCES.has(name));

/** The resources whose target-role stops those with these ids. */
export function holdersIn(cib: Element, ids: readonly string[]): Element[] {
  const wanted = new Set<string | undefined>(ids);
  const named = resourcesIn(cib.child('configuration')?.child('resources')).filter(({ id }) => wanted.has(id));
  return [...new Set(named.map(holderOf))];
}

/** A resource and its members, unless their target-role is sure to be Stopped. A member's own overrides the rest. */
const unstoppedIn = (holder: Element): Element[] =>
  resourcesIn(holder).filter((part) => {
    const definitions = reachableDefinitions(part, META, TARGET_ROLE);
    if (definitions.some(({ pair }) => pair.get('value')?.toLowerCase() !== 'stopped')) return true;
    return part === holder && definitions.every(({ set }) => hasRule(set));
  });

/** Whether those of the resources that exist are disabled with all their members, by whichever command. */
export const areDisabled = (cib: Element, ids: readonly string[]): boolean =>
  holdersIn(cib, ids).every((holder) => unstoppedIn(holder).length === 0);

/** A CIB as it is while resources are held. It shares the status. Earlier holds on them are taken over. */
export function heldCopy(cib: Element, ids: readonly string[], token = 'preview-0'): Element {
  const copy = withStatus(cib, new Element('status')).clone();
  const holders = holdersIn(copy, ids);
  for (const holder of holders) releaseHolds(holdsIn(holder));
  const all = [...copy.walk()];
  const used = new Set(all.flatMap(({ id }) => id ?? []));
  const shared = new Set(all.flatMap((each) => each.get('id-ref') ?? []));
  const isPrivate = ({ id = '' }: Element): boolean => !shared.has(id);
  // The mark changes the pair's id, which would break an ACL's reference to it.
  const referenced = new Set(all.map((each) => each.get('reference')));
  const canMark = ({ isOwn, set, pair }: Definition): boolean =>
    isOwn && isPlainSet(set) && [set, pair].every(isPrivate) && !referenced.has(pair.id) && canBeHeld(pair);
  for (const resource of new Set(holders.flatMap(unstoppedIn))) {
    const [first] = reachableDefinitions(resource, META, TARGET_ROLE);
    if (first && canMark(first)) {
      markHeld(first.pair, token, false);
      continue;
    }
    const ranked = rankedSets(resource, META);
    const stronger = first ? ranked.slice(0, ranked.indexOf(first.set)) : ranked;
    // pcs reads only the first set.
    const existing = resource.elements(META).find((set) => stronger.includes(set) && isPlainSet(set) && isPrivate(set));
    const set = existing ?? addSet(resource, first?.set, used);
    const pair = set.append(new Element('nvpair', { id: freeId(`${set.id}-${TARGET_ROLE}`, used), name: TARGET_ROLE }));
    markHeld(pair, token, !existing);
  }
  return withStatus(copy, cib.child('status'));
}

/** @param rival the set that the new one has to override */
function addSet(resource: Element, rival: Element | undefined, used: Set<string>): Element {
  const set = new Element(META, { id: freeId(`${resource.id}-${META}`, used) });
  // Of sets with equal scores the last one counts. A score needs more rights than target-role does.
  if (rival && rankOf(rival) > 0) set.set('score', 'INFINITY');
  const last = rival && resource.elements(META).at(-1);
  return resource.insert(set, last ? positionOf(last) + 1 : 0);
}
