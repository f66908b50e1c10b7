import type { LauncherState } from '../clients/launcher/launcher.js';

/** The state of the daemons on the node where a tool runs. */
export type StackState = LauncherState | 'remote';

export const STACK_STATES: Readonly<Record<StackState, string>> = {
  init: 'Initializing pacemaker',
  wait_for_ping: 'Waiting for startup trigger from SBD',
  starting_daemons: 'Pacemaker daemons are starting',
  running: 'Pacemaker is running',
  shutting_down: 'Pacemaker daemons are shutting down',
  shutdown_complete: 'Pacemaker daemons are shut down (reporting to SBD)',
  remote: 'pacemaker-remoted is running (on a Pacemaker Remote node)',
};

/** `corosync (Pacemaker is running)` */
export const stackText = (stack: string, state: StackState | undefined): string =>
  state === undefined ? stack : `${stack} (${STACK_STATES[state]})`;
