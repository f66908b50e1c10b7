import { ignoreCibError } from '../../../cib/result/error.js';
import type { Environment } from '../../os/environment.js';
import { withClient } from '../with-client.js';
import { type CibClient, liveSource } from './client.js';
import { isSubjectToAcls } from './guard.js';
import { openLive } from './live.js';

/** Whether ACLs apply to this user on the live CIB. */
export function isRestricted(env: Environment): Promise<boolean> {
  // The test subscribes to changes, so it gets a connection of its own.
  return withClient(openLive(env, 'crm'), isSubjectToAcls);
}

/**
 * The warning for a prediction from a CIB of which ACLs may hide parts.
 * @param isForCluster the client is a shadow copy, but the prediction has used the copy's cluster
 */
export async function restrictionWarning(
  client: CibClient,
  env: Environment,
  isForCluster = false,
): Promise<string | undefined> {
  const isLive = liveSource(client) !== undefined || (isForCluster && !env['CIB_file']);
  const isPartial = isLive && (await isRestricted(env).catch(ignoreCibError));
  return isPartial
    ? 'the prediction may be wrong: ACLs restrict this user, so it covers only the readable CIB'
    : undefined;
}
