import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { unpack } from '../../../cib/cluster/unpack.js';
import { upgradeConfigured } from '../../../cib/upgrade/configured.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import type { CibClient } from '../../clients/cib/client.js';
import type { AgentModel } from '../../prediction/engine/agent-model.js';
import { endsReaction, reactionTo, wholeTransition } from '../../prediction/engine/change.js';
import { schedule } from '../../scheduler/schedule.js';
import { SimulatedCluster } from '../../simulation/simulated-cluster.js';
import { simulateTransition } from '../../simulation/transition.js';
import { withStatus } from '../impact/edits.js';

const OUTPUT_FILE = 'played.xml';

/**
 * The state after the transition that the cluster's own scheduler calculates for a CIB, if every action succeeds.
 * @param agents our scheduler then goes on until the cluster is idle, with the promotion scores that they set
 */
export async function foresee(
  client: CibClient,
  cib: Element,
  now: number,
  agents?: AgentModel,
): Promise<{ cib: Element; cluster: Cluster }> {
  const options = { now, noCounts: true };
  const installed = await client.installedScheduler?.();
  const played = installed
    ? parseXml(await installed.simulate(cib, ['--simulate', `--save-output=${OUTPUT_FILE}`], false, OUTPUT_FILE))
    : cib.clone();
  const { root } = await upgradeConfigured(played);
  const scheduled = installed ? undefined : schedule(root, options);
  // An abort would leave such a transition half done.
  if (scheduled && agents && !endsReaction(wholeTransition(scheduled))) {
    const status = reactionTo(scheduled, { agents }).status();
    return { cib: withStatus(cib, status), cluster: unpack(withStatus(root, status), options) };
  }
  if (scheduled?.graph) {
    simulateTransition(scheduled, scheduled.graph, new SimulatedCluster(root, Math.floor(now / 1000)), [], () => {});
  }
  return { cib: withStatus(cib, root.child('status')), cluster: unpack(root, options) };
}
