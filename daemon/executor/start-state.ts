import { promisedWatchdogSeconds, WATCHDOG_ATTRIBUTE } from '../../cib/options/remote-watchdog.js';
import { openLive } from '../../lib/clients/cib/live.js';
import { removeNodeAttribute, STANDBY, setStandby } from '../../lib/clients/cib/start-state.js';
import type { Log } from '../../lib/os/logging/log.js';

/**
 * Applies the start state of a remote node before its connection counts as started.
 * @throws CibError
 */
export async function applyStartState(node: string, state: string, log: Log): Promise<void> {
  if (state === 'default') return;
  const standby = STANDBY.get(state.toLowerCase());
  if (standby === undefined) return log('warning', `Unrecognized start state '${state}' of ${node}, using 'default'`);
  log('notice', `Forcing node ${node} to join in ${state} state per configured environment`);
  const cib = await openLive(process.env, 'pacemaker-execd', {});
  try {
    await cib.call(setStandby({ id: node, name: node }, standby));
  } finally {
    await cib.close();
  }
}

/**
 * Removes the attribute that marks a remote node as self-fencing: after a restart, the node may no longer run sbd.
 * @throws CibError
 */
export async function clearWatchdogAttribute(node: string, env: NodeJS.ProcessEnv): Promise<void> {
  const cib = await openLive(env, 'pacemaker-execd', {});
  try {
    const { output } = await cib.call({ operation: 'query', section: 'nodes' });
    if (promisedWatchdogSeconds(output, node) !== undefined)
      await cib.call(removeNodeAttribute(node, WATCHDOG_ATTRIBUTE));
  } finally {
    await cib.close();
  }
}
