import type { Request } from '../../cib/operations/request.js';
import { contestedError } from '../../lib/clients/cib/unstored.js';
import { doubtfulReplyTo, type Reply, STORE_TIMEOUT_TICKS } from './acknowledgements.js';
import type { Effect } from './effects.js';
import type { Contested } from './ordering.js';
import { isAutomatic } from './rank.js';

/** Covers the delays of a fencing race, an election and a slow device. */
const FENCING_TIMEOUT_TICKS = 90;

/** Whether a reply waits until the configuration is final. Nothing that the cluster's recovery needs does. */
export function awaitsFinality({ job: { request }, result: { change } }: Reply): boolean {
  if (request.options?.acceptsProvisional || isAutomatic(request)) return false;
  // A write without effect may repeat a provisional change.
  return change ? change.configuration : !isForStatus(request);
}

const isForStatus = ({ section, xpath = '', requests }: Request): boolean =>
  requests?.every(isForStatus) ?? (section === 'status' || /^\/(?:cib\/status|\/node_state)/.test(xpath));

/**
 * The period from a partition's first objection to its term (`replication/custody.ts`) until its next final change.
 * Meanwhile another CIB could win a merge, so users' changes take effect, but their replies are withheld.
 */
export class Contest {
  private readonly withheld: Reply[] = [];
  /** For how many more ticks replies wait. */
  private patience: number;
  /** Whether the configuration has a change that this contest puts at risk. */
  hasChanges = false;
  private isEnding = false;
  /** The waiting clients were told a shorter time. */
  private isProlonged = false;

  constructor(private cause: Contested) {
    this.patience = cause.awaitsFencing ? FENCING_TIMEOUT_TICKS : STORE_TIMEOUT_TICKS;
  }

  /** Whether a change in an established term, with this sequence number, ends the contest. */
  isEndedBy(sequence: number): boolean {
    return sequence > this.cause.sequence;
  }

  object(cause: Contested): void {
    if (!cause.awaitsFencing) this.patience = Math.min(this.patience, STORE_TIMEOUT_TICKS);
    else if (!this.cause.awaitsFencing) this.patience = FENCING_TIMEOUT_TICKS;
    this.isProlonged ||= cause.awaitsFencing && !this.cause.awaitsFencing;
    this.cause = cause;
    this.isEnding = false;
  }

  /** The final change that ends the contest is under way. */
  established(): void {
    this.isEnding = true;
    this.patience = Math.max(this.patience, STORE_TIMEOUT_TICKS);
  }

  withhold(replies: readonly Reply[]): Effect[] {
    this.withheld.push(...replies);
    return this.patience <= 0 ? this.expire() : this.notices(replies);
  }

  private notices(replies: readonly Reply[]): Effect[] {
    const { absent, isFenceable } = this.cause;
    const end = `${absent.join(', ') || 'an absent node'} ${absent.length > 1 ? 'are' : 'is'} ${isFenceable ? 'fenced' : 'back'}`;
    const reason = `the change is in effect; waiting up to ${this.patience}s for it to become final when ${end}`;
    return this.isEnding ? [] : replies.map(({ job }) => ({ kind: 'delayed', job, reason }));
  }

  tick(): Effect[] {
    this.patience--;
    const notices = this.isProlonged ? this.notices(this.withheld) : [];
    this.isProlonged = false;
    return [...notices, ...this.expire()];
  }

  get withholds(): boolean {
    return this.withheld.length > 0;
  }

  /** Another CIB has won, the quorum is lost, or the daemon stops. */
  lose(): Effect[] {
    return this.release().map(({ job }) => doubtfulReplyTo(job));
  }

  release(): Reply[] {
    return this.withheld.splice(0);
  }

  private expire(): Effect[] {
    if (this.patience > 0) return [];
    return this.release().map(({ job: { client, id }, result }) => ({
      kind: 'fail',
      client,
      id,
      error: contestedError(result.version, this.cause.absent, this.cause.isFenceable),
    }));
  }
}
