import { setTimeout as sleep } from 'node:timers/promises';
import { isMember } from '../../cib/cluster/node-state.js';
import { CibError } from '../../cib/result/error.js';
import { xpathLiteral } from '../../cib/xpath/literal.js';
import type { LiveClient } from '../clients/cib/client.js';
import { findElements } from '../clients/cib/find.js';
import { openLive } from '../clients/cib/live.js';

const POLL_INTERVAL_MS = 25;
/** Longer than a lab's token timeout. A cluster without a working DC never records the departure. */
const TIMEOUT_MS = 5000;

/**
 * Wait until another node's CIB shows that `node` has left. The DC writes the quorum in the same change, so the next
 * command of a script sees both.
 */
export async function untilDeparted(node: string, otherNode: Parameters<typeof openLive>[0]): Promise<void> {
  const path = `/cib/status/node_state[@uname=${xpathLiteral(node)}]`;
  let isDone = false;
  let cib: LiveClient | undefined;
  const watch = async (): Promise<void> => {
    try {
      cib = await openLive(otherNode, 'crm');
      while (!isDone && (await findElements(cib, path, true)).some(isMember)) await sleep(POLL_INTERVAL_MS);
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
    }
    cib?.close();
  };
  await Promise.race([watch(), sleep(TIMEOUT_MS, undefined, { ref: false })]);
  isDone = true;
  // A CIB manager that hangs never answers.
  cib?.close();
}
