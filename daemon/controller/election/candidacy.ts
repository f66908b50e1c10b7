import type { GroupMember } from '../../clients/membership/membership.js';
import type { Emit } from '../effects.js';
import { type Candidate, Electorate } from './election.js';

/** Between a resignation and the election, so that a fault on all nodes causes no election storm. */
const REELECTION_DELAY_MS = 1000;
/** How long other nodes are preferred as DC after a resignation. */
const UNFIT_PERIOD_MS = 60_000;

interface CandidacyHost {
  readonly emit: Emit;
  readonly now: number;
  /** This controller as a candidate, apart from its resignations. */
  readonly candidate: Candidate;
}

/** One controller's part in elections: when it calls one, what it sends, and which nodes carry on from the last term. */
export class Candidacy {
  /** When this node calls an election. */
  deadline: number | undefined;
  private readonly electorate = new Electorate();
  private unfitUntil = 0;
  /** No controller has arrived since this node last joined a DC. */
  private isGroupUnmixed = false;

  constructor(private readonly host: CandidacyHost) {}

  /** Controllers in the last election. */
  get groupSize(): number {
    return this.electorate.size;
  }

  /** @param members the group, if it has changed */
  begin(members?: readonly GroupMember[]): void {
    const { candidate, now, emit } = this.host;
    const isUnfit = candidate.isUnfit || now < this.unfitUntil;
    const group = this.electorate.begin(members);
    emit({ kind: 'send', message: { kind: 'hello', group, candidate: { ...candidate, isUnfit } } });
  }

  /** @returns all candidates, once each controller of the current group has sent its candidacy */
  receive(group: string, from: number, candidate: Candidate): readonly Candidate[] | undefined {
    return this.electorate.hear(group, from, candidate);
  }

  controllersArrived(): void {
    this.isGroupUnmixed = false;
  }

  joinedDc(): void {
    this.isGroupUnmixed = true;
  }

  resigned(): void {
    this.isGroupUnmixed = false;
    this.unfitUntil = this.host.now + UNFIT_PERIOD_MS;
    this.deadline = this.host.now + REELECTION_DELAY_MS;
  }

  /** The nodes whose resource history is in the CIB from the last term that this node joined. */
  continuing(candidates: readonly Candidate[], lastTerm: string | undefined): number[] {
    return candidates.filter(({ term }) => this.isGroupUnmixed && term === lastTerm).map(({ node }) => node);
  }

  tick(): void {
    if (this.host.now < (this.deadline ?? Infinity)) return;
    this.deadline = undefined;
    this.host.emit({ kind: 'send', message: { kind: 'elect' } });
  }
}
