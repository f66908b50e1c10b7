import { HOLD } from '../corosync/stack.js';
import type { Environment } from '../os/environment.js';
import { isLab } from '../os/lab.js';
import { nodeHas } from '../os/node-files.js';

export const HELD_HERE =
  'This node is held out of the cluster by fencing-loop-limit. `crm status` on another node has the cause. Remove it, and then run: crm cluster start';

/** Whether the unit that replaces the cluster services on a held node exists. */
export const isHeldHere = (env: Environment): boolean =>
  !isLab(env) && nodeHas(`/run/systemd/transient/${HOLD}.service`);
