import { CibError } from '../cib/result/error.js';
import type { LiveClient } from '../lib/clients/cib/client.js';
import type { Fencer } from '../lib/clients/fencer/fencer.js';
import type { Clock } from '../lib/os/time/clock.js';

/** The cluster that is shown; each method connects anew. @throws CibError `ENOTCONN` if it does not run here */
export interface ClusterAccess {
  /**
   * The CIB as a user may see and change it; as this process may, if none is named.
   * @param command what its history says of changes
   */
  cib(user?: string, command?: string): Promise<LiveClient>;
  fencer(): Promise<Fencer>;
}

/** Milliseconds after which a daemon that says nothing is taken to hang, or its node. */
const ANSWER_TIMEOUT_MS = 5000;

/** What is asked for, unless it takes so long that nobody will answer any more. @throws CibError `ETIME` */
export function answered<Answer>(
  answer: Promise<Answer>,
  clock: Clock,
  timeoutMs = ANSWER_TIMEOUT_MS,
): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const cancel = clock.after(timeoutMs, () => reject(new CibError('ETIME', 'the cluster is not responding')));
    answer.then(resolve, reject).finally(cancel);
  });
}
