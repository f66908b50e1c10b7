import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { unpack } from '../../../cib/cluster/unpack.js';
import { upgradeConfigured } from '../../../cib/upgrade/configured.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import type { CibClient } from '../../clients/cib/client.js';
import { playUntilIdle } from '../../player/player.js';
import { schedule } from '../../scheduler/schedule.js';
import { withStatus } from '../impact/edits.js';

const OUTPUT_FILE = 'played.xml';

/**
 * The state to which the cluster's own scheduler takes a CIB, if every action succeeds. Pacemaker's simulates only the
 * first transition.
 */
export async function idleStateOf(
  client: CibClient,
  cib: Element,
  now: number,
): Promise<{ cib: Element; cluster: Cluster }> {
  const options = { now, noCounts: true };
  const installed = await client.installedScheduler?.();
  const simulated = await installed?.simulate(cib, ['--simulate', `--save-output=${OUTPUT_FILE}`], false, OUTPUT_FILE);
  const { root } = await upgradeConfigured(simulated === undefined ? cib.clone() : parseXml(simulated));
  const status = installed ? root.child('status') : playUntilIdle(schedule(root, options)).status();
  return { cib: withStatus(cib, status), cluster: unpack(withStatus(root, status), options) };
}
