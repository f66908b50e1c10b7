import type { Environment } from '../../os/environment.js';
import { isSubjectToAcls } from './guard.js';
import { openLive } from './live.js';

/** Whether ACLs apply to this user on the live CIB. */
export async function isRestricted(env: Environment): Promise<boolean> {
  // The test subscribes to changes, so it gets a connection of its own.
  const client = await openLive(env, 'crm');
  try {
    return await isSubjectToAcls(client);
  } finally {
    await client.close();
  }
}
