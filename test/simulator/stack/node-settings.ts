/** The settings that seeds draw for a node. `options.test.ts` checks that all others in docs/node.md are excluded here. */
import type { Random } from '../random.js';

export type NodeSettings = Readonly<Record<string, string>>;

/** By reason, the variables that no seed sets. */
export const EXCLUDED_VARIABLES: Readonly<Record<string, readonly string[]>> = {
  'affects only the log': ['PCMK_logfile', 'PCMK_logfacility', 'PCMK_logpriority', 'PCMK_debug', 'PCMK_stderr'],
  'selects how the kernel goes down; to the cluster each is a crash': ['PCMK_panic_action'],
  'concerns the transport to remote nodes, which is not simulated': [
    'PCMK_authkey_location',
    'PCMK_remote_address',
    'PCMK_remote_port',
  ],
};

export function drawNodeSettings(random: Random): NodeSettings {
  return {
    ...(random.chance(0.5) && { PCMK_node_start_state: random.pick(['standby', 'standby', 'online']) }),
    ...(random.chance(0.2) && { PCMK_node_action_limit: '1' }),
    ...(random.chance(0.1) && { PCMK_fail_fast: 'yes' }),
  };
}
