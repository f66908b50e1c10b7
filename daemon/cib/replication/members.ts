import { type GroupMember, type MemberKey, memberKey } from '../../../lib/clients/membership/membership.js';
import { Silence } from './silence.js';

/** The CIB managers in the process group. All lists are sorted by node id, and so are the same on every member. */
export class Members {
  readonly silence = new Silence();
  all: readonly GroupMember[] = [];
  /** The members that are not excluded. The first is the leader. */
  active: readonly MemberKey[] = [];

  /** Identifies the current membership. An exclusion message carries it, and is ignored if it no longer matches. */
  get groupKey(): string {
    return this.all.map(memberKey).join(' ');
  }

  get activeNodes(): number[] {
    return this.active.map((key) => Number.parseInt(key, 10));
  }

  change(members: readonly GroupMember[], joined: readonly GroupMember[]): void {
    this.all = [...members].sort((a, b) => a.node - b.node || a.pid - b.pid);
    this.silence.regroup(members, joined);
    this.update();
  }

  exclude(silent: readonly MemberKey[]): void {
    this.silence.exclude(silent);
    this.update();
  }

  /**
   * End all exclusions.
   * @returns how many there were
   */
  readmit(): number {
    const returning = this.silence.excludedMembers.length;
    if (returning > 0) this.silence.readmit();
    this.update();
    return returning;
  }

  private update(): void {
    this.active = this.all.filter((member) => !this.silence.excludes(member)).map(memberKey);
  }
}
