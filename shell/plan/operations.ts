/** What operators do to a running cluster is stored in its configuration, but is not part of a file. */
import { restoresDefault } from '../../cib/merge/equivalence.js';
import { isSimilar } from '../../cib/merge/likeness.js';
import { addTo, groupBy } from '../../cib/order/lists.js';
import { namesOf } from '../../cib/references/names.js';
import { isBan, isRelocation } from '../../cib/references/relocation.js';
import { CibError } from '../../cib/result/error.js';
import {
  clusterOptions,
  nodeAttributes,
  plainPairs,
  type ResourceView,
  resourcesIn,
  resourceView,
  type SetKind,
  type Settings,
  sectionEntries,
  sectionIn,
  settingsOf,
} from '../../cib/view/view.js';
import { type Element, equal } from '../../cib/xml/element.js';
import { Configuration } from '../../lib/editing/workspace.js';
import { NODE_SWITCHES, SWITCHES, type Switch } from '../../lib/services/obstacles/switches.js';

export const OF_RESOURCE = SWITCHES.filter(({ scope }) => scope === 'resource');
const OF_CLUSTER = SWITCHES.filter(({ scope }) => scope === 'cluster');

export const SWITCH_NAMES: readonly string[] = [...SWITCHES, ...NODE_SWITCHES].map(({ name }) => name);

/** A resource, a node or the cluster, as it is now and as it is desired. */
interface Owner {
  readonly name: string;
  readonly kind: SetKind;
  readonly switches: readonly Switch[];
  readonly current: Element;
  readonly desired: Element;
  settingsOf(element: Element): Settings;
  inheritedBy?(element: Element): Settings[];
}

function inheritedBy(resource: Element): Settings[] {
  const { parent, template } = resourceView(resource);
  const owners = [template, sectionIn(resource, 'rsc_defaults')];
  return [
    ...(parent ? [parent.meta] : []),
    ...owners.flatMap((each) => (each ? settingsOf(each, 'meta_attributes') : [])),
  ];
}

/** Containers come before their members, which inherit from them. */
function ownersIn(current: Element, desired: Element): Owner[] {
  const now = new Configuration(current);
  const owner = (
    name: string,
    present: Element | undefined,
    wanted: Element | undefined,
    rest: Pick<Owner, 'kind' | 'switches' | 'settingsOf' | 'inheritedBy'>,
  ): Owner[] => (present && wanted ? [{ name, current: present, desired: wanted, ...rest }] : []);
  const ofResource = {
    kind: 'meta_attributes',
    switches: OF_RESOURCE,
    inheritedBy,
    settingsOf: (element: Element) => resourceView(element).meta,
  } as const;
  const ofNode = { kind: 'instance_attributes', switches: NODE_SWITCHES, settingsOf: nodeAttributes } as const;
  const ofCluster = { kind: 'cluster_property_set', switches: OF_CLUSTER, settingsOf: clusterOptions } as const;
  return [
    ...owner('', sectionIn(current, 'crm_config'), sectionIn(desired, 'crm_config'), ofCluster),
    ...sectionEntries(desired, 'nodes', 'node').flatMap((node) =>
      owner(node.get('uname') ?? '', now.findNode(node.id ?? '')?.element, node, ofNode),
    ),
    ...resourcesIn(desired).flatMap(({ id, element }) => owner(id, now.findResource(id)?.element, element, ofResource)),
  ];
}

/** Which states the desired configuration ends. */
export interface Ending {
  /**
   * @param stored the pair that causes a state, or the constraint of a move or ban
   * @param stated what the files have instead, if anything
   */
  ends(stored: Element, stated: Element | undefined): boolean;
  /** How to end a state that the change cannot keep. */
  readonly advice?: string;
}

export interface Operations {
  readonly kept: string[];
  readonly ended: string[];
}

/** No command of an operator writes to a template or to the defaults. */
export const isOfDefaults = ({ parent: set }: Element): boolean =>
  ['template', 'rsc_defaults'].includes(set?.parent?.name ?? '');

const definitionOf = (settings: Settings, name: string): Element | undefined => settings.get(name).definitions[0]?.pair;

/**
 * Edit the desired configuration so that it keeps what operators have stopped, moved, or put in standby or maintenance.
 * @throws CibError `EBUSY` if one of those states cannot be kept
 */
export function reconcileOperations(current: Element, desired: Element, { ends, advice }: Ending): Operations {
  const operations: Operations = { kept: [], ended: [] };
  const kept = new Map<Element, string[]>();
  const ended = new Set<Element>();
  const isInKept = ({ parent }: Element, name: string): boolean =>
    parent !== null && (kept.get(parent)?.includes(name) === true || isInKept(parent, name));
  for (const { owner, name, present, wanted } of switchesIn(current, desired)) {
    const [own, stated] = [owner.current, owner.desired].map((element) => plainPairs(element, owner.kind, name)[0]);
    // An operator has started a member of a group that they had stopped, or the like.
    const isException =
      present === undefined &&
      own !== undefined &&
      !stated &&
      (isInKept(owner.desired, name) || (overridesDefault(owner, name) && !ends(own, undefined)));
    if (isException) {
      operations.kept.push(`${name} of ${owner.name}`);
      carry(owner, name);
    }
    const stored = own ?? definitionOf(owner.settingsOf(owner.current), name);
    if (wanted !== undefined || present === undefined || !stored) continue;
    const isEnded = ended.has(stored) || ends(stored, stated);
    if (own) operations[isEnded ? 'ended' : 'kept'].push(present);
    if (isEnded && own) ended.add(own);
    else if (isEnded && stated) ended.add(stated);
    if (isEnded) continue;
    addTo(kept, owner.desired, name);
    carry(owner, name);
  }
  const lost = lostOperations(current, desired, ended);
  const refused = lost.filter(({ stored }) => !ends(stored, undefined)).map(({ text }) => text);
  if (refused.length > 0) {
    const byHand = 'make that part of the change by hand first, as with `crm configure rename` or `delete`';
    throw new CibError(
      'EBUSY',
      `this change cannot keep ${refused.join(', ')}: ${byHand}${advice ? `, or ${advice}` : ''}`,
    );
  }
  operations.ended.push(...lost.filter(({ survives }) => !survives).map(({ text }) => text));
  reconcileMoves(current, desired, ends, operations);
  return operations;
}

/** Each switch that an owner has in either version. It is read only when its turn comes, after those of its container. */
function* switchesIn(current: Element, desired: Element) {
  for (const owner of ownersIn(current, desired))
    for (const { name, describe } of owner.switches) {
      const versions = [owner.current, owner.desired];
      if (versions.every((element) => plainPairs(element, owner.kind, name).length === 0)) continue;
      const [present, wanted] = versions.map((each) => describe(owner.settingsOf(each).usual(name) ?? '', owner.name));
      yield { owner, name, present, wanted };
    }
}

/**
 * Edit the desired configuration so that it leaves switches alone that have the desired effect already, as after a
 * stop and a start.
 * @param storesStated a stated value is stored even so
 */
export function keepLeftovers(current: Element, desired: Element, storesStated: (pair: Element) => boolean): void {
  for (const { owner, name, present, wanted } of switchesIn(current, desired)) {
    if (present !== undefined || wanted !== undefined || !isLeftover(owner, name)) continue;
    const [own, stated] = [owner.current, owner.desired].map((element) => plainPairs(element, owner.kind, name)[0]);
    if (own || !stated || !storesStated(stated)) carry(owner, name);
  }
  for (const owner of ownersIn(current, desired)) keepEmptySets(owner);
}

interface Lost {
  readonly text: string;
  readonly stored: Element;
  /** The resource is in the desired configuration too. */
  readonly survives: boolean;
}

/**
 * The operations that no pair can carry over: a resource leaves the container that has them, is deleted while the
 * cluster must not touch it, or gives way to a new one like it, which may be a rename.
 * @param endedBy the stored pairs that end, and the stated ones that end an inherited state
 */
function lostOperations(current: Element, desired: Element, endedBy: ReadonlySet<Element>): Lost[] {
  const byId = (cib: Element) => new Map(resourcesIn(cib).map((each) => [each.id, each]));
  const present = byId(current);
  const wanted = byId(desired);
  const created = groupBy(
    [...wanted.values()].filter(({ id }) => !present.has(id)),
    likeness,
  );
  const moves = sectionEntries(current, 'constraints', 'rsc_location').filter(isRelocation);
  return [...present.values()].flatMap((resource) => {
    const { id, meta } = resource;
    const members = resource.members.flatMap((member) => wanted.get(member.id)?.parent ?? []);
    const alike = (created.get(likeness(resource)) ?? []).filter((each) => mayBeRenamed(resource, each));
    const successors = wanted.has(id) ? [] : [...alike, ...members.filter((each) => !present.has(each.id))];
    const ended = OF_RESOURCE.flatMap(({ name, describe }) => {
      const lacks = (later: ResourceView): boolean => describe(later.meta.usual(name) ?? '', id) === undefined;
      const survivor = wanted.get(id);
      // A deleted resource is stopped, which only an operator's stop allows.
      const isLost = survivor ? lacks(survivor) : name !== 'target-role' || successors.some(lacks);
      const text = describe(meta.usual(name) ?? '', id);
      const stored = definitionOf(meta, name);
      if (!isLost || text === undefined || !stored) return [];
      const isEnded = survivor && [stored, definitionOf(survivor.meta, name)].some((each) => each && endedBy.has(each));
      return isEnded ? [] : { text, stored, survives: survivor !== undefined };
    });
    const own = moves.filter((each) => successors.length > 0 && each.get('rsc') === id);
    return [...ended, ...own.map((stored) => ({ text: moveText(stored), stored, survives: false }))];
  });
}

/** The same for a resource and its renamed version: its kind, and the agents within it. */
const likeness = (resource: ResourceView): string =>
  JSON.stringify([resource.kind, resource.within().map(({ agent }) => agent)]);

/** A rename keeps most parameters. */
const mayBeRenamed = (deleted: ResourceView, created: ResourceView): boolean =>
  isSimilar(parametersWithin(deleted), parametersWithin(created));

const parametersWithin = (resource: ResourceView): Set<string> =>
  new Set(
    resource
      .within()
      .flatMap(({ parameters }) => parameters.names().map((name) => `${name}=${parameters.usual(name)}`)),
  );

const moveText = (constraint: Element): string =>
  `the ${isBan(constraint) ? 'ban' : 'move'} of ${constraint.get('rsc')} (${constraint.id})`;

/** Whether the owner's pairs of this name only repeat the default, as opposed to overriding an inherited value. */
function isLeftover(owner: Owner, name: string): boolean {
  const pairs = [owner.current, owner.desired].flatMap((element) => plainPairs(element, owner.kind, name));
  return pairs.every(restoresDefault) && !isInherited(owner, owner.desired, name);
}

/** Whether a resource is an exception from `rsc_defaults`, which the files leave as it is. */
function overridesDefault(owner: Owner, name: string): boolean {
  const isFromDefaults = (element: Element): boolean => {
    const [first] = (owner.inheritedBy?.(element) ?? []).flatMap((settings) => settings.get(name).definitions);
    return first?.set.parent?.name === 'rsc_defaults' && !restoresDefault(first.pair);
  };
  return isFromDefaults(owner.current) && isFromDefaults(owner.desired);
}

/** Whether a version of the owner inherits another value than the default. */
const isInherited = ({ inheritedBy }: Owner, element: Element, name: string): boolean =>
  (inheritedBy?.(element) ?? []).some((settings) =>
    settings.get(name).definitions.some(({ pair }) => !restoresDefault(pair)),
  );

/** Replace the desired pairs of a name with the present ones. */
function carry({ current, desired, kind }: Owner, name: string): void {
  const present = plainPairs(current, kind, name);
  const stated = plainPairs(desired, kind, name);
  if (present.length === stated.length && present.every((pair, at) => equal(pair, stated[at] as Element))) return;
  for (const pair of stated) {
    const set = pair.parent as Element;
    pair.remove();
    if (set.children.length === 0) set.remove();
  }
  for (const pair of present) {
    const set = pair.parent as Element;
    (desired.child(kind, set.id) ?? desired.append(set.cloneShallow())).append(pair.clone());
  }
}

/** pcs leaves an empty set behind when it starts a resource. */
function keepEmptySets({ current, desired, kind }: Owner): void {
  for (const set of kind === 'cluster_property_set' ? [] : current.elements(kind)) {
    const isEmpty = set.children.length === 0 && set.id !== undefined;
    if (isEmpty && !desired.child(kind, set.id)) desired.append(set.clone());
  }
}

const placeOf = (constraint: Element): string => [...constraint.walk()].flatMap((part) => namesOf(part, 'node')).join();

function reconcileMoves(current: Element, desired: Element, ends: Ending['ends'], operations: Operations): void {
  const wanted = new Configuration(desired);
  const statedAs = ({ id = '' }: Element): Element | undefined => wanted.find(id)?.element;
  // A file that was saved during a move has an earlier version of it.
  const lacking = sectionEntries(current, 'constraints', 'rsc_location')
    .filter((each) => isRelocation(each) && wanted.findResource(each.get('rsc') ?? ''))
    .filter((each) => !statedAs(each) || placeOf(statedAs(each) as Element) !== placeOf(each));
  for (const constraint of lacking) {
    const isEnded = ends(constraint, statedAs(constraint));
    operations[isEnded ? 'ended' : 'kept'].push(moveText(constraint));
    if (isEnded) continue;
    statedAs(constraint)?.remove();
    sectionIn(desired, 'constraints')?.append(constraint.clone());
  }
}
