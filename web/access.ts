import { CibError } from '../cib/result/error.js';
import type { Element } from '../cib/xml/element.js';
import type { CibClient, LiveClient } from '../lib/clients/cib/client.js';
import { queryCib, requireVisibleRoot } from '../lib/clients/cib/find.js';
import type { Fencer } from '../lib/clients/fencer/fencer.js';
import type { Clock } from '../lib/os/time/clock.js';

/**
 * Each method opens a new connection.
 * @throws CibError `ENOTCONN` if the cluster is not running on this host
 */
export interface ClusterAccess {
  /**
   * @param user whose ACLs apply; undefined for this process's own rights
   * @param command recorded in the history of changes
   */
  cib(user?: string, command?: string): Promise<LiveClient>;
  fencer(): Promise<Fencer>;
}

/** A daemon that does not respond within this time is considered hung. */
const REPLY_TIMEOUT_MS = 5000;

/** @throws CibError `ETIME` */
export function withTimeout<Result>(
  request: Promise<Result>,
  clock: Clock,
  timeoutMs = REPLY_TIMEOUT_MS,
): Promise<Result> {
  return new Promise((resolve, reject) => {
    const cancel = clock.after(timeoutMs, () => reject(new CibError('ETIME', 'the cluster is not responding')));
    request.then(resolve, reject).finally(cancel);
  });
}

/**
 * The CIB as the client's ACLs filter it.
 * @throws CibError `EACCES` if they hide its root, which names the schema
 */
export async function readCib(client: CibClient): Promise<Element> {
  return requireVisibleRoot(await queryCib(client));
}
