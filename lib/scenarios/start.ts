/** The state from which scenarios start, and whether its prediction can be trusted. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { dcVersionOf, isOlder } from '../../cib/document/release.js';
import { isSameConfiguration } from '../../cib/merge/configuration.js';
import { CibError } from '../../cib/result/error.js';
import { upgradeConfigured } from '../../cib/upgrade/configured.js';
import type { Element } from '../../cib/xml/element.js';
import type { CibClient } from '../clients/cib/client.js';
import { heldCopy, resourcesToStop } from '../editing/holds.js';
import { ChangeComparison, installedChanges, scheduleConfigured, withStatus } from '../editing/impact.js';
import { removedIds } from '../editing/workspace.js';
import { USUAL_AGENTS } from '../player/agent-model.js';
import { hasNeverRun } from '../player/player.js';
import type { Prediction } from '../prediction/engine/predict.js';
import { baselineFor, type PredictionContext } from '../prediction/start.js';

/** The baseline after a commit, which first stops the running resources that it removes. Both CIBs have the status. */
export async function baselineAfterCommit(
  context: PredictionContext,
  base: Element,
  cib: Element,
): Promise<Prediction> {
  const removed = removedIds({ base, cib });
  const ids = removed.length > 0 ? await resourcesToStop(removed, base, cib, context.now().getTime()) : [];
  const agents = hasNeverRun(base) || isSameConfiguration(base, cib) ? undefined : USUAL_AGENTS;
  if (ids.length === 0) return baselineFor(context, cib, agents);
  const stopped = await baselineFor(context, (await upgradeConfigured(heldCopy(base, ids))).root, agents);
  const changed = await baselineFor(context, withStatus(cib, stopped.cib.child('status')), agents);
  return { ...changed, before: stopped.before, transitions: [...stopped.transitions, ...changed.transitions] };
}

/** Our scheduler follows Pacemaker 3. Where resources compete for capacity, Pacemaker 2 can stop other ones. */
function capacityWarning({ cib, options }: Cluster): string | undefined {
  const version = dcVersionOf(cib);
  if (options.placementStrategy === 'default' || version === undefined || !isOlder(version, '3')) return undefined;
  return `the prediction may be wrong: Pacemaker ${version} may place resources otherwise if they compete for capacity`;
}

/** A warning if the cluster runs a Pacemaker whose scheduler plans other actions than ours does, or is known to. */
export async function schedulerWarning(
  client: Pick<CibClient, 'call' | 'installedScheduler'>,
  now: number,
): Promise<string | undefined> {
  const installed = await client.installedScheduler?.();
  const cib = installed && (await client.call({ operation: 'query' })).output;
  if (!cib) return undefined;
  try {
    const ours = await scheduleConfigured(cib, now);
    if (new ChangeComparison(ours).areSame(await installedChanges(installed, cib, { now }), ours.changes))
      return capacityWarning(ours);
    return "the prediction may be wrong: metronome's scheduler and the installed Pacemaker's disagree about the current placement (see `cluster migrate --check`)";
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    return `cannot compare with the installed Pacemaker's scheduler: ${error.message}`;
  }
}
