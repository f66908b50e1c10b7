import type { GroupMember } from '../../../lib/clients/membership/membership.js';
import { earliest } from '../../../lib/os/machine.js';
import type { Emit } from '../effects.js';
import type { ControllerOptions } from '../options.js';
import type { Hello } from '../protocol/messages.js';
import { type Candidate, groupName } from './election.js';

/** Delay between a resignation and the next election, so that a fault on all nodes causes no election storm. */
const REELECTION_DELAY_MS = 1000;
/** How long other nodes are preferred as DC after a resignation. */
const UNFIT_PERIOD_MS = 60_000;
/** Three heartbeats of the DC. An election is harmless if the DC was only slow. */
const DC_TIMEOUT_MS = 30_000;

interface CandidacyHost {
  readonly emit: Emit;
  readonly now: number;
  readonly options: ControllerOptions;
  /** This controller's candidacy. `begin` also marks it as unfit after a recent resignation. */
  readonly candidate: Candidate;
}

export interface ElectionResult {
  readonly candidates: readonly Candidate[];
  /** Ids of the nodes that did not answer in time. */
  readonly silent: readonly number[];
}

/** One controller's part in elections: when it calls one, what it sends, and when the election is complete. */
export class Candidacy {
  private members: readonly GroupMember[] = [];
  private readonly candidates = new Map<number, Candidate>();
  /** When the wait for each node's candidacy began. A new election does not reset it. */
  private readonly awaitedSince = new Map<number, number>();
  /** `closing`: this node has proposed to finish the election without the unresponsive nodes. */
  private phase: 'open' | 'closing' | 'over' = 'over';
  private own: Candidate | undefined;
  /** When this node calls an election: after it has resigned, or if the DC stays silent. */
  private nextElectionAt: number | undefined;
  private unfitUntil = 0;
  /** No controller has arrived since this node last joined a DC. */
  private hasNoNewMembers = false;

  constructor(private readonly host: CandidacyHost) {}

  get deadline(): number | undefined {
    return earliest(this.nextElectionAt, this.timeoutAt);
  }

  /** The number of controllers in the last election. */
  get groupSize(): number {
    return this.members.length;
  }

  /** Ids of the nodes that the election is waiting for. */
  get awaited(): number[] {
    return this.phase === 'over' ? [] : this.missing;
  }

  private get missing(): number[] {
    return this.members.map(({ node }) => node).filter((node) => !this.candidates.has(node));
  }

  private get timeoutAt(): number | undefined {
    if (this.phase !== 'open' || !this.own || !this.candidates.has(this.own.node)) return undefined;
    return (
      Math.max(...this.missing.map((node) => this.awaitedSince.get(node) ?? 0)) + this.host.options.electionTimeout
    );
  }

  /**
   * All members send their candidacy again.
   * @param members the group, if it has changed
   */
  begin(members: readonly GroupMember[] = this.members): void {
    const { candidate, now, emit } = this.host;
    this.members = members;
    this.phase = 'open';
    this.nextElectionAt = undefined;
    this.candidates.clear();
    for (const { node } of members) if (!this.awaitedSince.has(node)) this.awaitedSince.set(node, now);
    this.own = { ...candidate, isUnfit: candidate.isUnfit || now < this.unfitUntil };
    emit({ kind: 'send', message: { kind: 'hello', group: groupName(members), candidate: this.own } });
  }

  /** @returns the result, at the same place in the message order on all controllers */
  receive({ group, candidate, silent = [] }: Hello, from: number): ElectionResult | undefined {
    const isCurrent = group === groupName(this.members);
    this.awaitedSince.delete(from);
    if (!isCurrent) {
      this.awaitedSince.set(from, this.host.now);
      return undefined;
    }
    // Repeat an election that ended without the sender, so that it learns of the DC.
    if (this.phase === 'over' && !this.candidates.has(from)) this.nextElectionAt = this.host.now;
    if (this.phase === 'over' && (silent.length > 0 || !this.candidates.has(from))) return undefined;
    this.candidates.set(from, candidate);
    const { missing } = this;
    if (!missing.every((node) => silent.includes(node))) return undefined;
    this.phase = 'over';
    return { candidates: [...this.candidates.values()], silent: missing };
  }

  /** Restart the DC timeout. Called when another node is elected DC or sends a heartbeat. */
  noteDcAlive(): void {
    if (this.phase === 'over') this.nextElectionAt = this.host.now + DC_TIMEOUT_MS;
  }

  /** @param left ids of the nodes whose controllers have left */
  controllersChanged(hasArrivals: boolean, left: readonly number[]): void {
    if (hasArrivals) this.hasNoNewMembers = false;
    for (const node of left) this.awaitedSince.delete(node);
  }

  joinedDc(): void {
    this.hasNoNewMembers = true;
  }

  resigned(): void {
    this.hasNoNewMembers = false;
    this.unfitUntil = this.host.now + UNFIT_PERIOD_MS;
    this.nextElectionAt = this.host.now + REELECTION_DELAY_MS;
  }

  /** The nodes whose resource history is in the CIB from the last term that this node joined. */
  continuing(candidates: readonly Candidate[], lastTerm: string | undefined): number[] {
    return candidates.filter(({ term }) => this.hasNoNewMembers && term === lastTerm).map(({ node }) => node);
  }

  tick(): void {
    const { now, emit } = this.host;
    if (this.own && now >= (this.timeoutAt ?? Infinity)) {
      this.phase = 'closing';
      const group = groupName(this.members);
      emit({ kind: 'send', message: { kind: 'hello', group, candidate: this.own, silent: this.missing } });
    }
    if (now < (this.nextElectionAt ?? Infinity)) return;
    this.nextElectionAt = undefined;
    emit({ kind: 'send', message: { kind: 'elect' } });
  }
}
