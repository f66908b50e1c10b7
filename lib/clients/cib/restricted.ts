import type { Environment } from '../../os/environment.js';
import { withClient } from '../with-client.js';
import { isSubjectToAcls } from './guard.js';
import { openLive } from './live.js';

/** Whether ACLs apply to this user on the live CIB. */
export function isRestricted(env: Environment): Promise<boolean> {
  // The test subscribes to changes, so it gets a connection of its own.
  return withClient(openLive(env, 'crm'), isSubjectToAcls);
}
