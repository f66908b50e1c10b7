/**
 * With an acceptance (`crm cib accept`, `unblock`), an operator lets a partition go on although absent nodes may have a
 * newer CIB. The next change of the configuration uses it: that raises `admin_epoch`, so that this CIB wins the merge.
 * A `bump` is such a change, without content. See docs/design/replication.md.
 */
import type { Request } from '../../cib/operations/request.js';
import { CibError } from '../../cib/result/error.js';
import type { Lease } from '../../lib/store/leases.js';
import { hasProvisionalChange, usedAcceptanceOf } from '../../lib/store/lineage.js';
import type { LiveDocument } from './document.js';
import { whyNotConfirmed, whyNotThis } from './lease-steps.js';
import { type Job, NO_CLIENT, type Ordering } from './ordering.js';
import { NAME } from './settings.js';

const NO_QUORUM = 'This partition has no quorum, so it cannot give up the changes of the other nodes';

/** @returns the job to order in place of the operator's request */
export function acceptingJob(job: Job, document: LiveDocument, ordering: Ordering): Job | CibError {
  const { origin, options } = job.request;
  const { lineage } = document.rank;
  const jobOf = (request: Request): Job => ({ ...job, request: { ...request, origin } });
  const isNeeded = ordering.hasObjection || ordering.replicas?.absent.length !== 0;
  if (!isNeeded) return jobOf({ operation: 'noop' });
  if (!ordering.hasQuorum) return new CibError('no_quorum', NO_QUORUM);
  const accepts = Math.max(job.now, usedAcceptanceOf(lineage).time + 1, (ordering.acceptedAt ?? 0) + 1);
  // `unblock` asks to keep no provisional change, but an edit of the file was made for this start.
  const isUsedAtOnce = hasProvisionalChange(lineage) && (lineage.isEdited || !options?.acceptsProvisional);
  return { ...jobOf({ operation: isUsedAtOnce ? 'bump' : 'noop' }), accepts };
}

/**
 * A confirmation leaves the configuration alone, so this change precedes it. It uses the acceptance, or outranks the
 * provisional rollback of an absent node.
 */
export function changeBeforeConfirmation(
  job: Job,
  trial: Lease,
  { rank }: LiveDocument,
  ordering: Ordering,
): Job | undefined {
  const { origin, options } = job.request;
  if (options?.dryRun || whyNotThis(trial, job.request) || whyNotConfirmed(trial, job.request)) return undefined;
  const isUnused = (ordering.acceptedAt ?? 0) > usedAcceptanceOf(rank.lineage).time;
  const usesAcceptance = isUnused && !options?.acceptsProvisional;
  if (!usesAcceptance && !ordering.replicas?.absent.length) return undefined;
  const request: Request = { operation: 'bump', origin: usesAcceptance ? origin : { user: 'root', client: NAME } };
  return { client: NO_CLIENT, id: 0, now: job.now, request };
}
