/** The requests to the fencer that need force, whichever command makes them. */

import { CibError, ignoreCibError } from '../../cib/result/error.js';
import type { ClientEnvironment } from '../clients/cib/client.js';
import { queryCib } from '../clients/cib/find.js';
import type { Fencer } from '../clients/fencer/fencer.js';
import { withClient } from '../clients/with-client.js';
import { systemClock } from '../os/time/clock.js';
import { refuseWithCopy } from './live-notice.js';

const READ_TIMEOUT_MS = 5000;
const USE_FORCE = 'nothing was changed (use --force to override)';

/**
 * A confirmation must work without a CIB manager, so a node then does not count.
 * @throws CibError `EPERM` if the CIB manager is too slow, since the node may well be online
 */
async function isHealthyMember(env: ClientEnvironment, program: string, target: string): Promise<boolean> {
  const { openLive } = await import('../clients/cib/live.js');
  const { unpack } = await import('../../cib/cluster/unpack.js');
  const { withTimeLimit } = await import('../clients/abort.js');
  const read = () => withClient(openLive(env, program, { command: program }), queryCib);
  const cib = await withTimeLimit(READ_TIMEOUT_MS, read).catch((error: unknown) => {
    if (!(error instanceof CibError && error.code === 'ETIME')) return ignoreCibError(error);
    throw new CibError('EPERM', `cannot check that ${target} is down: the CIB manager does not answer; ${USE_FORCE}`);
  });
  const nodes = cib ? unpack(cib, { now: systemClock.now(), noCounts: true }).nodes : [];
  return nodes.some(({ name, online, unclean }) => name.toLowerCase() === target.toLowerCase() && online && !unclean);
}

/** @throws CibError `EPERM` if the node that is to be confirmed as down is online */
export async function refuseOnline(env: ClientEnvironment, program: string, target: string): Promise<void> {
  if (await isHealthyMember(env, program, target))
    throw new CibError(
      'EPERM',
      `cannot confirm that ${target} is down: it is online, so its resources would run twice; ${USE_FORCE}`,
    );
}

/** Its `fence` and `confirm` throw CibError `EPERM` for a request that is probably a mistake. */
export function guardedFencer(fencer: Fencer, env: ClientEnvironment, program: string): Fencer {
  const refuseCopy = (target: string): Promise<void> =>
    refuseWithCopy(env, program, `act on the live node ${target}`, '--force');
  return {
    ...fencer,
    async fence(request) {
      await refuseCopy(request.target);
      return fencer.fence(request);
    },
    async confirm(target) {
      await refuseCopy(target);
      await refuseOnline(env, program, target);
      return fencer.confirm(target);
    },
  };
}
