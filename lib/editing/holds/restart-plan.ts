/** What a restart will stop and start. */
import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { isPrimitive, within, withinAll } from '../../../cib/cluster/model/relations.js';
import type { HoldPurpose } from '../../../cib/merge/holds.js';
import type { Version } from '../../../cib/operations/request.js';
import { versionOf } from '../../../cib/patch/patchset.js';
import type { Element } from '../../../cib/xml/element.js';
import type { CibClient } from '../../clients/cib/client.js';
import { activeNodes, nodesByRole } from '../../services/presence.js';
import { instancesFor, nameOf, type Requirement, requirementsMetBy, toRun } from '../../services/requirements.js';
import type { Phase } from '../../waiting/phase-timeout.js';
import { currentState, partsOf, stateIn } from '../../waiting/state.js';
import type { Impact } from '../impact/impact.js';
import { BY_TARGET_ROLE, type HoldMethod } from './hold.js';
import { idleStateOf } from './idle-state.js';

export interface RestartRequest {
  readonly ids: readonly string[];
  /** Otherwise the resources and their dependants keep their places. */
  readonly placesAnew?: boolean;
  /** Restart only the instances on one node, or only demote and promote them. */
  readonly on?: { readonly node: string; readonly method: HoldMethod; readonly promoted: boolean } | undefined;
  /**
   * Called before each wait that follows the first write, with the resources that it concerns.
   * @returns a timeout instead of the waiter's
   */
  announce?(phase: Phase, affected: readonly string[]): number | undefined;
  /** The CIB whose plan was reviewed. On another configuration, the restart fails with `old_data` before it writes. */
  readonly reviewed?: Element | undefined;
}

export interface RestartPlan extends RestartRequest {
  readonly version: Version;
  readonly heldCib: Element;
  readonly before: Cluster;
  /** The resources themselves, and those that stop or are demoted with them. */
  readonly affected: readonly string[];
  /** What has to run again. */
  readonly requirements: readonly Requirement[];
}

export const purposeOf = ({ placesAnew }: RestartRequest): HoldPurpose => (placesAnew ? 'bounce' : 'cycle');

const primariesOf = (cluster: Cluster, id: string): number => nodesByRole(cluster, id).promoted.length;

const promotableIn = ({ resources }: Cluster): string[] =>
  resources.filter((top) => [...within(top)].some(({ promotable }) => promotable)).map(({ id }) => id);

export async function planRestart(
  client: CibClient,
  request: RestartRequest,
  now: Date,
  read?: Element,
): Promise<RestartPlan> {
  const { cib, cluster: before } = await (read ? stateIn(read, client, now) : currentState(client, now));
  const heldCib = (request.on?.method ?? BY_TARGET_ROLE).add(cib, request.ids, `${purposeOf(request)}-0`);
  const { cluster: held } = await idleStateOf(client, heldCib, now.getTime());
  // Resources that would stop without the restart are not expected to start again.
  const { cluster: unheld } = await idleStateOf(client, cib, now.getTime());
  const stopping = withinAll(before.resources)
    .flatMap(({ xml, id }) => xml.id ?? id)
    .filter(
      (id) => activeNodes(before, id).length > 0 && activeNodes(held, id).length < activeNodes(unheld, id).length,
    );
  const demoted = promotableIn(before).filter((id) => primariesOf(held, id) < primariesOf(unheld, id));
  const affected = [...new Set([...stopping, ...demoted, ...request.ids])];
  const names = new Set(partsOf(before, affected).flatMap(({ id, xml }) => [withoutInstance(id), xml.id]));
  const requested = partsOf(before, request.ids)
    .filter(isPrimitive)
    .map(({ id }) => toRun(withoutInstance(id)));
  const requirements = [...requirementsMetBy(unheld).filter((each) => names.has(nameOf(each))), ...requested].map(
    (each) => ({
      ...each,
      count: Math.min(each.count, instancesFor(before, each).length),
    }),
  );
  const [adminEpoch, epoch, numUpdates] = versionOf(cib, [0, 0, 0]);
  return { ...request, version: { adminEpoch, epoch, numUpdates }, heldCib, before, affected, requirements };
}

/** The stops and the starts of a restart, as their net effects. It writes nothing. */
export async function restartImpact(
  client: CibClient,
  cib: Element,
  ids: readonly string[],
  now: Date,
): Promise<Impact> {
  const { predict } = await import('../impact/predict.js');
  const { heldCib, affected } = await planRestart(client, { ids }, now, cib);
  const stop = { ids: affected, cib: heldCib, cause: `${ids.join(', ')} ${ids.length > 1 ? 'are' : 'is'} restarted` };
  return predict(cib, cib, now.getTime(), await client.installedScheduler?.(), undefined, stop);
}
