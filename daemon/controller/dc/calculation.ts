import type { Request } from '../../../cib/operations/request.js';
import type { Delay } from './delays.js';
import type { DcHost } from './host.js';

/** Minimum grace period after quorum is gained, in which missing nodes can join without being fenced. */
const JOIN_GRACE_MS = 5000;
const SCHEDULER_TIMEOUT_MS = 120_000;
const RETRY_INTERVAL_MS = 500;
const MAX_SCHEDULER_FAILURES = 5;

/** When the DC asks the scheduler for a transition, and whether the reply still applies. */
export class Calculation {
  /** The cluster has changed since the scheduler's last input was read. */
  isDue = true;
  /** When `requestIfDue` must be called next. */
  deadline: number | undefined;
  private request: { readonly id: number; readonly timeoutAt: number; isSuperseded?: boolean } | undefined;
  private lastId = 0;
  private failures = 0;
  private notBefore = 0;
  /** The start of `transition-delay`. Its end is not stored, because the option may be lowered meanwhile. */
  private delayedSince: number | undefined;
  private joinGraceEndsAt = 0;

  /** @param assumed the changes that the scheduler's input must have, although the CIB lacks them */
  constructor(
    private readonly host: DcHost,
    private readonly term: string,
    private readonly assumed: () => readonly Request[],
  ) {}

  get isIdle(): boolean {
    return !this.isDue && !this.request;
  }

  /** Called when the CIB changes. A request in flight stays valid if its input turns out to include the change. */
  markDue(): void {
    if (this.isIdle) this.delayedSince = this.host.now;
    this.isDue = true;
  }

  /** Invalidate the request in flight, because of a change that is not in the CIB yet. */
  supersede(): void {
    if (this.request) this.request.isSuperseded = true;
  }

  quorumGained(at: number): void {
    // By default, knet takes up to half a token timeout to find that a link is up again.
    this.joinGraceEndsAt = at + Math.max(JOIN_GRACE_MS, this.host.options.token / 2);
  }

  /**
   * The earliest time for the next calculation. The delay keeps a node that joins slightly late from being fenced or
   * left without resources.
   */
  private get heldUntil(): number {
    const { nodes, startedAt, options } = this.host;
    const missing = nodes
      .seen()
      .filter(({ online, controller, expected }) => (online === 0 || controller === 'silent') && expected !== 'down');
    const hasUnseen = this.unseen.length > 0;
    return Math.max(
      this.notBefore,
      this.delayedSince === undefined ? 0 : this.delayedSince + options.transitionDelay,
      hasUnseen ? startedAt + options.dcDeadtime : 0,
      hasUnseen || missing.length > 0 ? this.joinGraceEndsAt : 0,
      ...missing.map((node) => (node.member > 0 ? (node.respawnBy ?? 0) : 0)),
    );
  }

  private get unseen(): string[] {
    return this.host.nodes.unseen().flatMap(({ name, expected }) => (expected === undefined ? name : []));
  }

  /** The configured timers that postpone the next calculation. */
  get delays(): Delay[] {
    const { now, startedAt, options } = this.host;
    if (!this.isDue) return [];
    const nodes = now < startedAt + options.dcDeadtime ? this.unseen : [];
    if (nodes.length > 0) return [{ kind: 'dc-deadtime', nodes, startedAt }];
    if (this.delayedSince === undefined || now >= this.delayedSince + options.transitionDelay) return [];
    return [{ kind: 'transition-delay', nodes, startedAt: this.delayedSince }];
  }

  /**
   * @param isReady the CIB is up to date, and no transition begins actions
   * @param quietAt when no quick action is running any more
   */
  requestIfDue(isReady: boolean, quietAt: () => number): void {
    const { now, emit } = this.host;
    if (this.request && now >= this.request.timeoutAt) {
      this.host.resign('the scheduler does not answer');
      return;
    }
    this.deadline = this.request?.timeoutAt;
    if (this.request || !this.isDue || !isReady) return;
    this.deadline = Math.max(this.heldUntil, quietAt());
    if (now < this.deadline) return;
    this.isDue = false;
    this.delayedSince = undefined;
    this.joinGraceEndsAt = 0;
    this.deadline = now + SCHEDULER_TIMEOUT_MS;
    this.request = { id: ++this.lastId, timeoutAt: this.deadline };
    emit({ kind: 'schedule', term: this.term, id: this.lastId, assumed: this.assumed() });
  }

  queried(id: number): void {
    if (id === this.request?.id) this.isDue = false;
  }

  /** @returns whether to execute the transition */
  replied(id: number): boolean {
    if (id !== this.request?.id) return false;
    this.isDue ||= this.request.isSuperseded === true;
    this.request = undefined;
    this.failures = 0;
    return !this.isDue;
  }

  failed(id: number, reason: string): void {
    if (id !== this.request?.id) return;
    this.request = undefined;
    this.isDue = true;
    this.notBefore = this.host.now + RETRY_INTERVAL_MS * this.failures++;
    this.host.log('warning', `Could not calculate a transition (attempt ${this.failures}): ${reason}`);
    if (this.failures >= MAX_SCHEDULER_FAILURES) this.host.resign(`the scheduler failed ${this.failures} times`);
  }
}
