/**
 * The plan for a resource that has become managed again rests on a history that may be outdated. So its actions wait
 * for its probes, and so do those of the resources that depend on it. A probe that finds another state aborts the
 * transition.
 */

import type { Action } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Graph, Synapse } from '../../../cib/cluster/model/graph.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { groupBy } from '../../../cib/order/lists.js';
import { isReprobe } from '../actions/reprobes.js';
import { awaitActions, interrupts, ownerOf, withAnnouncement } from './deferral.js';
import { leadersOf } from './deferred-starts.js';
import { addInputs } from './inputs.js';
import { dependantsIn } from './probe-effects.js';
import { isProbe } from './probe-guards.js';
import { isForced, withInputs } from './urgency.js';

/** A notification waits with the pseudo-action that begins it. */
const actsOnResource = (action: Action): boolean =>
  action.resource !== undefined && !action.pseudo && !action.begun && action.task !== 'notify' && !isProbe(action);

export function awaitReprobes(cluster: Cluster, { synapses }: Graph): void {
  const actions = synapses.map(({ action }) => action);
  const probes = actions.filter(isReprobe);
  if (probes.length === 0) return;
  const ids = new Map(synapses.map(({ action, id }) => [action, id]));
  const synapseOf = (action: Action): Synapse | [] => synapses[ids.get(action) ?? -1] ?? [];
  // Such as the start of a remote node's connection.
  const needed = withInputs(synapses, probes);
  const forced = withInputs(
    synapses,
    actions.filter((action) => interrupts(action) && isForced(action)),
  );
  const guarded = actions.filter((action) => actsOnResource(action) && !needed.has(action));

  // A forced stop waits only for the probe of the same instance, whose result must not replace its own.
  const byResource = groupBy(probes, ({ resource }) => resource);
  for (const action of guarded.filter((each) => forced.has(each))) {
    const own = byResource.get(action.resource as Resource)?.filter(({ node }) => node === action.node);
    if (own?.length) addInputs(synapses, synapseOf(action) as Synapse, new Set(own));
  }

  const leaders = leadersOf(cluster);
  const dependantsOf = dependantsIn(cluster, leaders);
  const byOwner = groupBy<Action, unknown>(
    guarded.filter((action) => !forced.has(action)),
    ownerOf,
  );
  for (const [leader, awaited] of groupBy(probes, (probe) => leaders.get(ownerOf(probe)))) {
    const dependent = [...dependantsOf([leader])].flatMap((owner) => byOwner.get(owner) ?? []);
    const waiting = [...new Set(dependent.flatMap(withAnnouncement))]
      .filter((action) => !needed.has(action) && !forced.has(action))
      .flatMap(synapseOf);
    if (waiting.length > 0) awaitActions(cluster, synapses, `reprobes_complete_${leader?.id}`, awaited, waiting);
  }
}
