/** Process group membership. Ordered delivery keeps it identical on all members of a configuration. */
import type { GroupMember } from '../../lib/clients/membership/membership.js';

export interface Process extends GroupMember {
  readonly group: string;
}

/** A membership change, as reported to a group's processes. */
export interface GroupChange {
  readonly group: string;
  readonly members: readonly GroupMember[];
  readonly joined: readonly GroupMember[];
  readonly left: readonly GroupMember[];
}

const isSame = (a: GroupMember, b: GroupMember): boolean => a.node === b.node && a.pid === b.pid;

export class Groups {
  private readonly members = new Map<string, readonly GroupMember[]>();

  of(group: string): readonly GroupMember[] {
    return this.members.get(group) ?? [];
  }

  /** The processes of one node. */
  on(node: number): Process[] {
    return [...this.members].flatMap(([group, members]) =>
      members.filter((member) => member.node === node).map((member) => ({ ...member, group })),
    );
  }

  /** @returns undefined if nothing changes */
  join({ group, node, pid }: Process): GroupChange | undefined {
    const before = this.of(group);
    const member = { node, pid };
    if (before.some((one) => isSame(one, member))) return undefined;
    return this.set(group, [...before, member], [member], []);
  }

  /** @returns undefined if nothing changes */
  leave({ group, node, pid }: Process): GroupChange | undefined {
    const before = this.of(group);
    const member = before.find((one) => isSame(one, { node, pid }));
    if (!member) return undefined;
    return this.set(
      group,
      before.filter((one) => one !== member),
      [],
      [member],
    );
  }

  /**
   * Install a new configuration.
   * @param processes the processes of all its members
   * @param together nodes that were in every configuration since the last reported one
   */
  install(processes: readonly Process[], together: ReadonlySet<number>): GroupChange[] {
    const changes: GroupChange[] = [];
    const groups = new Set([...this.members.keys(), ...processes.map(({ group }) => group)]);
    for (const group of [...groups].sort()) {
      const before = this.of(group);
      const now = processes.filter((process) => process.group === group).map(({ node, pid }) => ({ node, pid }));
      // A process that was in another partition has missed messages, so it leaves and joins again.
      const isKnown = (member: GroupMember) => together.has(member.node) && before.some((one) => isSame(one, member));
      const joined = now.filter((member) => !isKnown(member));
      const left = before.filter((member) => !together.has(member.node));
      const change = this.set(group, now, joined, left);
      if (joined.length + left.length > 0) changes.push(change);
    }
    return changes;
  }

  private set(
    group: string,
    members: readonly GroupMember[],
    joined: readonly GroupMember[],
    left: readonly GroupMember[],
  ) {
    if (members.length > 0) this.members.set(group, members);
    else this.members.delete(group);
    return { group, members, joined, left };
  }
}
