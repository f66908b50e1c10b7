import { isClone } from '../../../cib/cluster/model/relations.js';
import { findNode } from '../../../cib/cluster/nodes.js';
import { Cib } from '../../../cib/document/cib.js';
import { configurationOf } from '../../../cib/merge/configuration.js';
import { perform } from '../../../cib/operations/perform.js';
import { nodeOfLocation } from '../../../cib/references/names.js';
import { CibError } from '../../../cib/result/error.js';
import { resourceView } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import type { CibClient } from '../../clients/cib/client.js';
import { withStatus } from '../impact/edits.js';
import { type Placement, placementOf } from '../live/goals.js';
import { lookup } from '../live/resource-lookup.js';
import { currentState } from '../live/state.js';
import { Configuration } from '../workspace/configuration.js';
import type { CommitEdits } from '../workspace/merge.js';
import { relocationsIn, removedConstraints } from './constrain.js';
import { planBan, planClear, planMove, type RelocationOptions, type RelocationPlan, type State } from './plan.js';

const PLANNERS = { move: planMove, ban: planBan, clear: planClear };

export interface Relocation extends RelocationOptions {
  readonly action: keyof typeof PLANNERS;
  readonly id: string;
  readonly node?: string | undefined;
}

export interface Relocated extends RelocationPlan {
  /** Ids of the constraints that were removed. */
  readonly removed: readonly string[];
  readonly before: Placement;
  /** The changed configuration, with the original status. */
  readonly cib: Element;
}

/**
 * Move, ban or clear as one change, so that the scheduler never sees the old constraint gone and the new one missing.
 * @throws CibError `ENXIO` for an unknown resource or node, and the errors of the planners
 */
export async function relocate(
  client: CibClient,
  relocation: Relocation,
  now: Date,
  commit: CommitEdits,
): Promise<Relocated> {
  return (await relocateAll(client, [relocation], now, commit))[0] as Relocated;
}

/**
 * Like `relocate`, for several resources in one change. A resource that is already on the node of a move gets its
 * constraint too, so that it stays there, unless that is true of all.
 */
export async function relocateAll(
  client: CibClient,
  relocations: readonly Relocation[],
  now: Date,
  commit: CommitEdits,
): Promise<Relocated[]> {
  const { cluster, cib: base } = await currentState(client, now);
  const all: Relocated[] = [];
  let inPlace = 0;
  let cib = base;
  for (const relocation of relocations) {
    const state = { cluster, cib };
    const relocated = await relocateCopy(state, relocation, now).catch((error: unknown) => {
      if (!(error instanceof CibError) || error.code !== 'already' || ++inPlace === relocations.length) throw error;
      return relocateCopy(state, { ...relocation, force: true }, now);
    });
    all.push(relocated);
    cib = relocated.cib;
  }
  await commit({ base, cib });
  return all;
}

/** Like `relocate`, but changes only a copy of the CIB. */
export async function relocateCopy(state: State, relocation: Relocation, now: Date): Promise<Relocated> {
  const { action, id } = relocation;
  const node = findNode(state.cluster, relocation.node);
  if (relocation.node !== undefined && !node) throw new CibError('ENXIO', `Node '${relocation.node}' not found`);
  const resource = lookup(state.cluster, id, 'anonymous');
  if (!resource) throw new CibError('ENXIO', `Resource '${id}' not found`);
  if (isClone(resource.parent) && id.includes(':')) {
    throw new CibError('EINVAL', `Cannot operate on clone resource instance '${id}'`);
  }
  const plan = PLANNERS[action](state, { ...relocation, resource, node }, now);
  const copy = new Cib(configurationOf(state.cib).clone());
  for (const request of plan.requests) {
    await perform(copy, { ...request, options: { noModificationTime: true } }, { now: now.getTime() });
  }
  const cib = withStatus(copy.root, state.cib.child('status'));
  return { ...plan, cib, removed: removedConstraints(state.cib, cib), before: placementOf(state.cluster, id) };
}

/** The resources in the same group or clone as these that have a move or ban, on the node if one is given. */
export function relocatedRelatives(cib: Element, ids: readonly string[], node: string | undefined): string[] {
  const relocated = relocationsIn(cib)
    .filter((location) => node === undefined || nodeOfLocation(location) === node)
    .flatMap((location) => location.get('rsc') ?? []);
  const others = [...new Set(relocated)].filter((id) => !ids.includes(id));
  if (others.length === 0) return [];
  const configuration = new Configuration(cib);
  const topOf = (id: string): Element | undefined => {
    const resource = configuration.findResource(id);
    return resource && resourceView(resource.element).top.element;
  };
  const tops = new Set(ids.flatMap((id) => topOf(id) ?? []));
  return others.filter((id) => tops.has(topOf(id) as Element));
}
