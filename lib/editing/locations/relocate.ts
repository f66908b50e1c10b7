import { isClone } from '../../../cib/cluster/model/relations.js';
import { Cib } from '../../../cib/document/cib.js';
import { configurationOf } from '../../../cib/merge/configuration.js';
import { perform } from '../../../cib/operations/perform.js';
import { nodeOfLocation } from '../../../cib/references/names.js';
import { CibError } from '../../../cib/result/error.js';
import { resourceView } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { type NodesByRole, nodesByRole } from '../../services/presence.js';
import { withStatus } from '../impact/edits.js';
import { nodeNamedIn, resourceNamed } from '../operations/named.js';
import { Configuration } from '../workspace/configuration.js';
import { locationsIn, relocationsIn, removedConstraints } from './constrain.js';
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
  readonly before: NodesByRole;
}

export interface Relocations {
  readonly relocated: readonly Relocated[];
  /** The changed configuration, with the original status. */
  readonly cib: Element;
}

/**
 * Move, ban or clear in a copy of the CIB. As one change, so that the scheduler never sees the old constraint gone and
 * the new one missing.
 * @throws CibError `ENXIO` for an unknown resource or node, and the errors of the planners
 */
export async function relocateAll(
  { cluster, cib: base }: State,
  relocations: readonly Relocation[],
  now: Date,
): Promise<Relocations> {
  const copy = new Cib(configurationOf(base).clone());
  const relocated: Relocated[] = [];
  for (const relocation of relocations) {
    const { action, id } = relocation;
    const node = relocation.node === undefined ? undefined : nodeNamedIn(cluster, relocation.node);
    const resource = resourceNamed(cluster, id, 'anonymous');
    if (isClone(resource.parent) && id.includes(':'))
      throw new CibError('EINVAL', `Cannot operate on clone resource instance '${id}'`);
    const plan = PLANNERS[action]({ cluster, cib: copy.root }, { ...relocation, resource, node }, now);
    const before = locationsIn(copy.root);
    for (const request of plan.requests)
      await perform(copy, { ...request, options: { noModificationTime: true } }, { now: now.getTime() });
    const removed = removedConstraints(before, copy.root);
    relocated.push({ ...plan, removed, before: nodesByRole(cluster, id) });
  }
  return { relocated, cib: withStatus(copy.root, base.child('status')) };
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
