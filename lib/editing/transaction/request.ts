/** The change that one of Pacemaker's own requests makes, for a caller that needs the request's own reply. */

import type { Request } from '../../../cib/operations/request.js';
import { ignoreCibError } from '../../../cib/result/error.js';
import type { CibClient } from '../../clients/cib/client.js';
import { isAtStake } from '../../clients/cib/stake.js';
import { readCurrent } from '../workspace/current.js';
import { byRequest, changeBy, type DirectChange } from './change.js';

/**
 * The status is much larger than the configuration, so it is read only if it is at stake, or if the request fails without it.
 * @returns undefined if the request fails on a copy, or ACLs hide the CIB. The CIB manager then decides.
 */
export async function changeOfRequest(
  client: CibClient,
  request: Request,
  now: () => Date,
): Promise<DirectChange | undefined> {
  const operation = byRequest(request, now, true);
  const withoutStatus = async (): Promise<DirectChange> => {
    const { cib: output, version } = await readCurrent(client);
    return changeBy(client, operation, [], { output, version });
  };
  const partial = (await isAtStake(client)) ? undefined : await withoutStatus().catch(ignoreCibError);
  return partial ?? changeBy(client, operation).catch(ignoreCibError);
}
