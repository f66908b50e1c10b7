/** When a clean stop hands custody to all configured nodes. docs/design/replication.md has the argument. */
import type { MemberKey } from '../../../lib/clients/membership/membership.js';

/** It reads only ordered messages, so all members begin the same terms. */
export class Handover {
  private readonly leaving = new Set<MemberKey>();
  private voters: readonly number[] | undefined;

  /** @param voters the configured nodes, if quorum needs a majority of them */
  noteLeaving(member: MemberKey, voters: readonly number[] | undefined): void {
    this.leaving.add(member);
    this.voters = voters;
  }

  /** A round begins. A member that joins has not heard of earlier stops. */
  reset(): void {
    this.leaving.clear();
    this.voters = undefined;
  }

  /** @returns all configured nodes, if these members are a majority of them, but those that stay are not */
  heirsOf(members: readonly MemberKey[]): readonly number[] | undefined {
    const { voters = [] } = this;
    const isMajority = (keys: readonly MemberKey[]): boolean =>
      2 * keys.filter((key) => voters.includes(Number.parseInt(key, 10))).length > voters.length;
    return isMajority(members) && !isMajority(members.filter((key) => !this.leaving.has(key))) ? voters : undefined;
  }
}
