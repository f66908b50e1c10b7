import { CibError } from '../cib/result/error.js';
import { fenceAgent } from '../lib/command/fence-agent.js';

/** A device with this agent only lists the nodes that self-fence. The fencer implements its actions. */
export const fenceWatchdog = fenceAgent({
  name: 'fence_watchdog',
  summary: 'configure watchdog self-fencing (fence agent)',
  short: 'Self-fencing by watchdog',
  long:
    'Create a device named "watchdog" with this agent, and list the nodes that self-fence by watchdog in its ' +
    'pcmk_host_list. Requires fencing-watchdog-timeout.',
  actions: ['off', 'reboot', 'list', 'monitor', 'status'],
  default: 'metadata',
  act() {
    throw new CibError('ENOTSUP', 'Watchdog fencing may be initiated only by the cluster, not this agent.');
  },
});
