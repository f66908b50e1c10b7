import { STORE_TIMEOUT_TICKS } from '../acknowledgements.js';
import type { Objection } from './custody.js';
import type { TermReport } from './message.js';

/**
 * Only group messages cause state transitions, so all members agree on `name` at each position in the message order.
 */
export type TermState =
  /** The leader has not announced yet whether the partition has quorum. */
  | { readonly name: 'unannounced' }
  | { readonly name: 'inquorate' }
  /** The partition has quorum. It has waited `ticks` seconds for the required disks to store the term. */
  | { readonly name: 'storing'; readonly ticks: number }
  /** The disks have timed out, or a member objects (`custody.ts`), so changes of the configuration are provisional. */
  | { readonly name: 'unstored' }
  /** The required disks have stored the term, so changes of the configuration are final. */
  | { readonly name: 'established' };

/** The conditions under which a change is performed. They follow from the term's state when the change is delivered. */
export interface Conditions {
  readonly quorate: boolean;
  readonly established: boolean;
  readonly isProvisional: boolean;
}

const CONDITIONS: Readonly<Record<TermState['name'], Conditions>> = {
  // A change of the configuration is postponed in this state, not refused.
  unannounced: { quorate: true, established: false, isProvisional: false },
  inquorate: { quorate: false, established: false, isProvisional: false },
  storing: { quorate: true, established: false, isProvisional: false },
  unstored: { quorate: true, established: false, isProvisional: true },
  established: { quorate: true, established: true, isProvisional: false },
};

/** A term: the period between two membership changes. */
export class Term {
  state: TermState = { name: 'unannounced' };
  /** How often the leader has announced the quorum in this term. */
  private announcements = 0;
  /** The last announcement after which this replica has reported the term as established. */
  private reported = 0;
  /** This replica's latest objection, with the number of the announcement that it follows. */
  private objection = '';

  /** @param firstSequence the sequence number of the term's first journal entry */
  constructor(
    readonly number: number,
    readonly firstSequence: number,
  ) {}

  get conditions(): Conditions {
    return CONDITIONS[this.state.name];
  }

  /** Quorum as announced by the leader; undefined before the first announcement. */
  get hasQuorum(): boolean | undefined {
    return this.state.name === 'unannounced' ? undefined : this.conditions.quorate;
  }

  /** Whether the configuration can change, finally or provisionally. */
  get allowsChanges(): boolean {
    return this.state.name === 'established' || this.state.name === 'unstored';
  }

  get haveDisksTimedOut(): boolean {
    return this.state.name === 'storing' && this.state.ticks >= STORE_TIMEOUT_TICKS;
  }

  /** A new node may have seen a later term, so the term must be established again after each announcement. */
  announce(isQuorate: boolean): void {
    this.announcements++;
    this.state = isQuorate ? { name: 'storing', ticks: 0 } : { name: 'inquorate' };
  }

  /** @param awaitsDaemons resets the disk timer, because the wait for missing daemons has its own timeout */
  tick(awaitsDaemons: boolean): void {
    if (this.state.name !== 'storing') return;
    this.state = { name: 'storing', ticks: awaitsDaemons ? 0 : this.state.ticks + 1 };
  }

  /**
   * The required disks have the journal up to `sequence`.
   * @returns the report to send, once per announcement
   */
  stored(sequence: number): TermReport | undefined {
    if (!this.hasQuorum || sequence < this.firstSequence || this.reported === this.announcements) return undefined;
    this.reported = this.announcements;
    return this.report('established');
  }

  /** @returns whether the objection is new since the last announcement */
  object(objection: Objection): boolean {
    const previous = this.objection;
    this.objection = JSON.stringify([this.announcements, objection]);
    return this.objection !== previous;
  }

  report(kind: TermReport['kind']): TermReport {
    return { kind, term: this.number, word: this.announcements };
  }

  /** Apply any member's report, unless it refers to an earlier term or announcement. */
  receive({ kind, term, word }: TermReport): void {
    if (term !== this.number || word !== this.announcements) return;
    if (this.state.name === 'storing' || this.state.name === 'unstored') this.state = { name: kind };
  }
}
