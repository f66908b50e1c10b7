/** The requests to the fencer that need force, whichever command makes them. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { CibError, ignoreCibError } from '../../cib/result/error.js';
import type { ClientEnvironment } from '../clients/cib/client.js';
import { queryCib } from '../clients/cib/find.js';
import type { Fencer } from '../clients/fencer/fencer.js';
import { withClient } from '../clients/with-client.js';
import { clusterNode } from '../os/cluster-node.js';
import type { Environment } from '../os/environment.js';
import { admitLiveAction } from './live-notice.js';
import { overridesIn } from './override.js';
import { unknownIdText } from './suggest.js';

const READ_TIMEOUT_MS = 5000;
const USE_FORCE = 'nothing was changed (use --force to override)';

/**
 * A confirmation must work without a CIB manager, so there are then no nodes.
 * @returns neither if the CIB manager is too slow
 */
async function liveRecord(
  env: ClientEnvironment,
  program: string,
): Promise<{ cluster?: Cluster; nodes?: readonly Node[] }> {
  const { openLive } = await import('../clients/cib/live.js');
  const { unpack } = await import('../../cib/cluster/unpack.js');
  const { withTimeLimit } = await import('../clients/abort.js');
  const read = async () => {
    const cib = await withClient(openLive(env, program, { command: program }), queryCib);
    const cluster = unpack(cib, { now: clusterNode.now(), noCounts: true });
    return { cluster, nodes: cluster.nodes };
  };
  return withTimeLimit(READ_TIMEOUT_MS, read).catch((error: unknown) =>
    error instanceof CibError && error.code === 'ETIME' ? {} : (ignoreCibError(error) ?? { nodes: [] }),
  );
}

/**
 * The confirmation of a mistyped name would leave the lost node unconfirmed.
 * @throws CibError if the node that is to be confirmed as down is online, may be, or is unknown
 */
export async function checkConfirmation(env: Environment, program: string, target: string, isForced: boolean) {
  if (overridesIn(env).includes('second-copy')) return;
  const { cluster, nodes } = await liveRecord(env, program);
  const node = nodes?.find(({ id, name }) => id === target || name.toLowerCase() === target.toLowerCase());
  const { unsafelyForgotten } = await import('../../cib/cluster/forgetting.js');
  if (cluster && node && unsafelyForgotten(cluster, { kind: 'confirmation', node }).size > 0)
    throw new CibError(
      'EPERM',
      `cannot confirm that ${target} is down: it is online, so its resources would run twice; nothing was changed (--override second-copy accepts this)`,
    );
  if (isForced || node || nodes?.length === 0) return;
  if (!nodes)
    throw new CibError('EPERM', `cannot check that ${target} is down: the CIB manager does not answer; ${USE_FORCE}`);
  if ((await import('../corosync/listed.js')).isInCorosync(target, env)) return;
  const known = nodes.map(({ name }) => name);
  throw new CibError('ENXIO', `${unknownIdText(['node'], target, known)}; ${USE_FORCE}`);
}

/** @throws CibError `EPERM` if the user works on a copy of the CIB */
export const refuseOnCopy = (env: ClientEnvironment, program: string, target: string): Promise<unknown> =>
  admitLiveAction(env, program, { act: `act on the live node ${target}`, force: '--force' });

/** Its `fence` throws CibError `EPERM` for a request that is probably a mistake. */
export const guardedFencer = (fencer: Fencer, env: ClientEnvironment, program: string): Fencer => ({
  ...fencer,
  async fence(request) {
    await refuseOnCopy(env, program, request.target);
    return fencer.fence(request);
  },
});
