import { type MemberKey, memberKey } from '../../../lib/clients/membership/membership.js';
import { invariant } from '../../../lib/os/invariant.js';
import { chooseDocument, isTrialOver } from './choose.js';
import type { Change } from './events.js';
import type { ReplicaState } from './message.js';

/** The result of a round, which is the same on all members. */
export interface Winner {
  /** The winning CIB gets this sequence number. Messages with lower numbers refer to earlier CIBs. */
  readonly sequence: number;
  /** The members known to hold the winning CIB. The first holder sends it to the members that lack it. */
  readonly holders: Set<MemberKey>;
}

interface Choice {
  readonly winner: Winner;
  /** The highest term that any member has seen. */
  readonly lastTerm: number;
  /** The winning CIB has missed the confirmation of its trial. */
  readonly isConfirmed: boolean;
}

export type RoundState<Update> =
  /** The daemon has not joined the process group yet. */
  | { readonly name: 'starting' }
  /** The members report which CIB they hold. No change is performed. */
  | { readonly name: 'comparing'; readonly reports: Map<MemberKey, ReplicaState> }
  /** A peer's CIB has won. Its holders already perform changes, which this replica queues until the CIB arrives. */
  | { readonly name: 'receiving'; readonly winner: Winner; readonly backlog: Change<Update>[] }
  /** This replica holds the cluster's CIB, and performs each change as it is delivered. */
  | { readonly name: 'synchronised'; readonly winner: Winner };

/** The synchronisation round, in which the members agree on one CIB. */
export class Round<Update> {
  state: RoundState<Update> = { name: 'starting' };
  /** How many members have shared this replica's CIB. It breaks ties in the next round. */
  companions = 0;

  constructor(private readonly self: MemberKey) {}

  get winner(): Winner | undefined {
    return 'winner' in this.state ? this.state.winner : undefined;
  }

  /** Start a new round. @returns the local changes that peers may have performed, but this replica has not */
  begin(): Update[] {
    const backlog = this.state.name === 'receiving' ? this.state.backlog : [];
    this.state = { name: 'comparing', reports: new Map() };
    return backlog.filter(({ from }) => memberKey(from) === this.self).map(({ update }) => update);
  }

  /**
   * Drop the state of members that have left.
   * @param joined the number of new members
   * @returns the holders that have left
   */
  regroup(members: readonly MemberKey[], joined: number): MemberKey[] {
    const { state, winner } = this;
    const known = state.name === 'comparing' ? state.reports : winner?.holders;
    const left = [...(known?.keys() ?? [])].filter((key) => !members.includes(key));
    for (const key of left) known?.delete(key);
    // A node that was paused sees the others leave and return in one change.
    const stayed = members.length - joined;
    const isUndisturbed = joined === 0 && winner?.holders.size === members.length;
    this.companions = isUndisturbed ? stayed : Math.min(this.companions, stayed);
    return winner ? left : [];
  }

  /** Called when the peers have excluded this replica. */
  exclude(): void {
    this.companions = 0;
  }

  report(member: MemberKey, report: ReplicaState): void {
    if (this.state.name === 'comparing') this.state.reports.set(member, report);
  }

  /** Choose the winner, if all members have reported. */
  choose(members: readonly MemberKey[]): Choice | undefined {
    const { state } = this;
    if (state.name !== 'comparing' || !members.every((key) => state.reports.has(key))) return undefined;
    const reports = new Map(members.map((key) => [key, state.reports.get(key)!]));
    const chosen = reports.get(chooseDocument(reports))!;
    const holders = new Set(members.filter((key) => isSame(reports.get(key)!, chosen)));
    const all = [...reports.values()];
    // Skip one number: a replica that installs the CIB uses it for the new term's journal entry.
    const winner = { sequence: Math.max(...all.map(({ sequence }) => sequence)) + 2, holders };
    this.state = holders.has(this.self) ? { name: 'synchronised', winner } : { name: 'receiving', winner, backlog: [] };
    this.countCompanions();
    return { winner, lastTerm: Math.max(...all.map(({ term }) => term)), isConfirmed: isTrialOver(chosen, all) };
  }

  /** The winning CIB has arrived. @returns the changes to perform on it */
  install(): readonly Change<Update>[] {
    invariant(this.state.name === 'receiving', 'only a replica that waits for the CIB installs it');
    const { winner, backlog } = this.state;
    this.state = { name: 'synchronised', winner };
    return backlog;
  }

  /** A member has installed the CIB with this sequence number. */
  installed(member: MemberKey, sequence: number): void {
    if (sequence !== this.winner?.sequence) return;
    this.winner.holders.add(member);
    this.countCompanions();
  }

  private countCompanions(): void {
    if (this.state.name === 'synchronised') this.companions = this.state.winner.holders.size;
  }
}

/** Identical CIBs from different terms count as different, because the next round compares their terms. */
const isSame = (a: ReplicaState, b: ReplicaState): boolean =>
  a.digest === b.digest &&
  a.configurationTerm === b.configurationTerm &&
  a.version.adminEpoch === b.version.adminEpoch &&
  a.version.epoch === b.version.epoch &&
  a.version.numUpdates === b.version.numUpdates;
