/** Returns resources to their preferred nodes, with constraints that are removed once they have arrived. */

import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import {
  bundleOf,
  cloneOf,
  isCollective,
  isGroup,
  primitivesOf,
  withinAll,
} from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { RESOURCES } from '../../../cib/document/elements.js';
import { TEMPORARY_PIN_SCORE } from '../../../cib/merge/holds.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';
import { RELOCATE_PREFIX } from '../../../cib/references/relocation.js';
import { CibError } from '../../../cib/result/error.js';
import { overrideMeta, sectionIn } from '../../../cib/view/view.js';
import { Element } from '../../../cib/xml/element.js';
import type { CibClient } from '../../clients/cib/client.js';
import { unpackWithConstraints } from '../../scheduler/dependencies/dependencies.js';
import { nodesByRole } from '../../services/presence.js';
import { idleStateOf } from '../holds/idle-state.js';
import { freeId } from '../workspace/meta.js';
import { checkPlacing, MoveRefused, type Placing } from './move-and-clear.js';

export interface PreferredPlace {
  /** A primitive, or the clone or bundle that it is in. */
  readonly id: string;
  readonly node: string;
  readonly isPromoted: boolean;
}

const idsIn = (cib: Element): Set<string> => new Set([...cib.walk()].flatMap(({ id }) => id ?? []));

/**
 * A copy of the CIB in which these resources, by default all, have no stickiness.
 * @param anchored these primitives keep the least stickiness instead
 */
export function withoutStickiness(
  original: Element,
  ids: readonly string[],
  anchored: ReadonlySet<string> = new Set(),
): Element {
  const cib = original.clone();
  const all = [...(sectionIn(cib, 'resources')?.walk() ?? [])].filter(({ name }) => RESOURCES.has(name));
  const isChosen = (element: Element | null): boolean =>
    element !== null && (ids.length === 0 || ids.includes(element.id ?? '') || isChosen(element.parent));
  for (const resource of all.filter(isChosen))
    overrideMeta(resource, { 'resource-stickiness': anchored.has(resource.id ?? '') ? '1' : '0' });
  return cib;
}

/**
 * The resources that choose their own node. If each has the least stickiness, and those that must follow it have none,
 * any preference above 1 moves a service, but the load does not.
 */
export function leadersOf({ cib, run }: Cluster): Set<string> {
  const cluster = unpackWithConstraints(cib, run.now);
  const follows = (resource: Resource): boolean =>
    resource.thisWithColocations.some(({ score, primary }) => score >= INFINITY_SCORE && !isCollective(primary)) ||
    (isGroup(resource.parent) && resource.parent.colocated && resource.parent.children[0] !== resource) ||
    (resource.parent !== undefined && follows(resource.parent));
  return new Set(withinAll(cluster.resources).flatMap((each) => (follows(each) ? [] : (each.xml.id ?? []))));
}

/**
 * Where these resources, by default all, would move.
 * @param loosened the CIB from `withoutStickiness`
 */
export async function preferredPlaces(
  client: CibClient,
  present: Cluster,
  loosened: Element,
  ids: readonly string[],
): Promise<PreferredPlace[]> {
  const { cluster: wanted } = await idleStateOf(client, loosened, present.run.now);
  const isChosen = (resource: Resource | undefined): boolean =>
    resource !== undefined && (ids.length === 0 || ids.includes(resource.xml.id ?? '') || isChosen(resource.parent));
  const primitives = primitivesOf(wanted).filter(isChosen);
  const subjects = new Set(primitives.map((each) => (bundleOf(each) ?? cloneOf(each) ?? each).id));
  return [...subjects].flatMap((id) => placesOf(wanted, id)).filter((place) => !isAt(present, place));
}

function placesOf(cluster: Cluster, id: string): PreferredPlace[] {
  const { promoted, started, unpromoted } = nodesByRole(cluster, id);
  // A constraint places a bundle by its hosts, not by the guest nodes inside its containers.
  const hostOf = (name: string): string => {
    const container = cluster.nodes.find((node) => node.name === name)?.remote?.container;
    return (container && bundleOf(container) && container.activeNodes[0]?.name) || name;
  };
  const primaries = new Set(promoted.map(hostOf));
  const nodes = new Set([...promoted, ...started, ...unpromoted].map(hostOf));
  return [...nodes].map((node) => ({ id, node, isPromoted: primaries.has(node) }));
}

export const isAt = (cluster: Cluster, { id, node, isPromoted }: PreferredPlace): boolean =>
  placesOf(cluster, id).some((place) => place.node === node && (place.isPromoted || !isPromoted));

/** @param promoted the name of that role in the CIB's schema */
export function constraintsFor(cib: Element, places: readonly PreferredPlace[], promoted: string): Element[] {
  const used = idsIn(cib);
  return places.map(
    ({ id: rsc, node, isPromoted }) =>
      new Element('rsc_location', {
        id: freeId(`${RELOCATE_PREFIX}${rsc}`, used),
        rsc,
        score: TEMPORARY_PIN_SCORE,
        node,
        ...(isPromoted && { role: promoted }),
      }),
  );
}

/**
 * The constraints of `constraintsFor`, also those that an interrupted command has left.
 * @param ids limits them to these resources, with their groups, clones and bundles
 */
export function placingConstraints(cib: Element, ids: readonly string[] = []): Element[] {
  const families = (sectionIn(cib, 'resources')?.elements() ?? []).map(idsIn);
  const chosen = families.filter((family) => ids.some((id) => family.has(id)));
  const isChosen = (rsc = ''): boolean => ids.length === 0 || chosen.some((family) => family.has(rsc));
  const locations = sectionIn(cib, 'constraints')?.elements('rsc_location') ?? [];
  return locations.filter((each) => each.id?.startsWith(RELOCATE_PREFIX) && isChosen(each.get('rsc')));
}

/** @param ids as for `placingConstraints` */
export function withoutPlacing(original: Element, ids: readonly string[] = []): Element {
  const cib = original.clone();
  for (const constraint of placingConstraints(cib, ids)) constraint.remove();
  return cib;
}

export const placeText = ({ id, node, isPromoted }: PreferredPlace): string =>
  `${id} ${isPromoted ? 'promoted' : 'running'} on ${node}`;

/**
 * Simulates a relocation, as a move is.
 * @param base a CIB with its status
 * @returns also that CIB with the constraints
 * @throws CibError `ECANCELED` if no resource would arrive, or another would stay down
 */
export async function checkRelocation(
  client: CibClient,
  base: Element,
  places: readonly PreferredPlace[],
  promoted: string,
  now: Date,
): Promise<Placing & { readonly cib: Element }> {
  const cib = base.clone();
  for (const constraint of constraintsFor(cib, places, promoted)) sectionIn(cib, 'constraints')?.append(constraint);
  const isReached = (cluster: Cluster): boolean => places.some((place) => isAt(cluster, place));
  const placing = await checkPlacing({ client, now: () => now }, base, cib, isReached, async (moved) =>
    withoutPlacing(moved.cib),
  ).catch((error: unknown) => {
    if (!(error instanceof MoveRefused)) throw error;
    const problem =
      error.obstacle === 'stops-others'
        ? `leave ${error.others.join(', ')} down`
        : `not get ${places.map(placeText).join(', ')}, as when the stickiness is INFINITY`;
    throw new CibError('ECANCELED', `the relocation would ${problem}; nothing was changed`);
  });
  return { ...placing, cib };
}
