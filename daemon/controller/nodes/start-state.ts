import type { Request } from '../../../cib/operations/request.js';
import { CibError } from '../../../cib/result/error.js';
import { STANDBY, setStandby } from '../../../lib/clients/cib/start-state.js';
import type { ControllerHost } from '../driver.js';

/** The CIB manager may learn of quorum a moment after the controller. */
const RETRY_INTERVAL_MS = 20;

type Host = Pick<ControllerHost, 'cib' | 'clock' | 'log' | 'membership'>;

/**
 * Puts this node in standby or online before it joins (`PCMK_node_start_state`, `pacemakerd --standby`). Without quorum
 * it returns at once, and writes the state when quorum is gained.
 * @throws CibError if the CIB refuses for another reason, since a node meant for standby must not join online
 */
export async function enterStartState(state: string | undefined, host: Host): Promise<void> {
  const { log, membership } = host;
  if (!state || state === 'default') return;
  const standby = STANDBY.get(state.toLowerCase());
  if (standby === undefined) return log('warning', `Unrecognized start state '${state}', using 'default'`);
  log('notice', `Forcing node ${membership.self.name} to join in ${state} state per configured environment`);
  const request = setStandby(membership.self, standby);
  let isWritten = write(request, host);
  const failed = ({ message }: Error) => {
    log('error', `Could not put this node in ${state} state: ${message}`);
    return false;
  };
  membership.onView(({ quorate }) => {
    if (quorate) isWritten = isWritten.then((done) => done || write(request, host)).catch(failed);
  });
  await isWritten;
}

/** @returns false if the write was refused for lack of quorum */
async function write(request: Request, { cib, clock, membership }: Host): Promise<boolean> {
  for (;;) {
    try {
      await cib.call(request);
      return true;
    } catch (error) {
      if (!(error instanceof CibError && error.code === 'no_quorum')) throw error;
    }
    if (!membership.view.quorate) return false;
    await new Promise<void>((next) => clock.after(RETRY_INTERVAL_MS, next));
  }
}
