import { doubtfulError, unstoredError } from '../../lib/clients/cib/unstored.js';
import type { Effect, Performed } from './effects.js';
import type { Job } from './ordering.js';

/** Timeout for storing a change on disk, in one-second ticks. */
export const STORE_TIMEOUT_TICKS = 5;

type Success = Extract<Performed, { kind: 'ok' }>;

export interface Reply {
  readonly job: Job;
  readonly result: Success;
}

/** A reply that is withheld until the changes up to `sequence` are committed. */
interface HeldReply extends Reply {
  readonly sequence: number;
}

export const replyTo = ({ client, id }: Job, { version, output }: Success): Effect => ({
  kind: 'reply',
  client,
  id,
  version,
  output,
});

export const doubtfulReplyTo = ({ client, id }: Job): Effect => ({
  kind: 'fail',
  client,
  id,
  error: doubtfulError(),
});

/**
 * The reply for a change that was applied but not stored. Tools get an error. Cluster daemons get success, because they
 * repeat lost changes and must keep working when disks fail.
 */
export function unstoredReplyTo(job: Job, result: Success): Effect {
  if (job.request.origin?.client.startsWith('pacemaker-')) return replyTo(job, result);
  return { kind: 'fail', client: job.client, id: job.id, error: unstoredError(result.version) };
}

/**
 * Withholds replies until their changes are stored; the changes themselves take effect at once. After one
 * change times out, replies are sent immediately until the disks catch up. Otherwise the delays would add up for an
 * agent that writes several attributes within one operation timeout.
 */
export class Acknowledgements {
  private held: HeldReply[] = [];
  /** The latest sequence number at each recent tick, oldest first. */
  private readonly recent: number[] = [];

  constructor(private committed: number) {}

  get isEmpty(): boolean {
    return this.held.length === 0;
  }

  isCommitted(sequence: number): boolean {
    return sequence <= this.committed;
  }

  hold(sequence: number, job: Job, result: Success): Effect[] {
    if (this.isCommitted(sequence)) return [replyTo(job, result)];
    if (this.isOverdue) return [unstoredReplyTo(job, result)];
    this.held.push({ sequence, job, result });
    return [];
  }

  commit(sequence: number): Effect[] {
    return this.releaseUpTo(sequence).map(({ job, result }) => replyTo(job, result));
  }

  /** Hands over the replies that must wait for more than the disks. */
  take(isTaken: (reply: Reply) => boolean): Reply[] {
    const taken = this.held.filter(isTaken);
    this.held = this.held.filter((held) => !taken.includes(held));
    return taken;
  }

  /** The cluster has split, and another partition may undo these changes. */
  doubt(sequence: number): Effect[] {
    return this.releaseUpTo(sequence).map(({ job }) => doubtfulReplyTo(job));
  }

  /** Part of the stall before a new term has counted against the disks, and the peers learn of that term later. */
  restartTimeout(): void {
    if (!this.isOverdue) this.recent.length = 0;
  }

  /** @param appended sequence of the last change */
  tick(appended: number): Effect[] {
    this.recent.push(appended);
    if (this.recent.length > STORE_TIMEOUT_TICKS) this.recent.shift();
    return this.isOverdue ? this.held.splice(0).map(({ job, result }) => unstoredReplyTo(job, result)) : [];
  }

  private get isOverdue(): boolean {
    return this.recent.length === STORE_TIMEOUT_TICKS && !this.isCommitted(this.recent[0] as number);
  }

  private releaseUpTo(sequence: number): HeldReply[] {
    this.committed = Math.max(this.committed, sequence);
    if (this.isEmpty) return [];
    const released = this.held.filter((held) => this.isCommitted(held.sequence));
    this.held = this.held.filter((held) => !this.isCommitted(held.sequence));
    return released;
  }
}
