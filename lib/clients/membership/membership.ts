/** A node of the cluster that is reachable now. */
export interface Member {
  /** Corosync's node id. */
  readonly id: number;
  readonly name: string;
}

/** The members and quorum state, which are the same on every member of a configuration. */
export interface MembershipView {
  /** Increases with every membership change that this node sees. */
  readonly sequence: number;
  /** Sorted by ID. */
  readonly members: readonly Member[];
  readonly quorate: boolean;
}

/** A process that has joined a group. */
export interface GroupMember {
  readonly node: number;
  readonly pid: number;
}

/** Identifies a process of a group: `NODE:PID`. */
export type MemberKey = string;
export const memberKey = ({ node, pid }: GroupMember): MemberKey => `${node}:${pid}`;

/**
 * Group events. All members receive the same calls in the same order, and those that survive a configuration change
 * have received the same messages before it (virtual synchrony).
 */
export interface GroupListener {
  /**
   * The first call reports this process's own join. `left` includes the processes of lost nodes. The membership's
   * `view` is at least as recent as the change.
   */
  changed(members: readonly GroupMember[], joined: readonly GroupMember[], left: readonly GroupMember[]): void;
  /** A process also receives its own messages, which gives their position in the order. */
  received(message: Buffer, from: GroupMember): void;
}

export interface Group {
  /** Send to all members. Never blocks: messages are queued while the engine is busy. */
  send(message: Buffer): void;
  /** The queued bytes. */
  readonly backlog: number;
  leave(): void;
}

/**
 * A process's connection to Corosync or the embedded engine. When the engine exits, the `onClosed` listeners are
 * called, the connection is unusable, and daemons exit.
 */
export interface Membership {
  readonly self: Member;
  readonly view: MembershipView;
  /** Called at each change of the view; not for the present one. */
  onView(listener: (view: MembershipView) => void): void;
  join(group: string, listener: GroupListener): Promise<Group>;
  /** No message crosses a network in clear text, whatever corosync.conf says. */
  readonly isAlwaysPrivate?: boolean;
  /** A value of the configuration map, such as `totem.cluster_name`. */
  value(key: string): Promise<string | undefined>;
  /** All configured nodes, including offline ones. */
  nodes(): Promise<readonly Member[]>;
  /**
   * Veto requests to shut the engine down, unless they are forced, for as long as this connection lasts.
   * Absent if the engine is not a separate process.
   * @returns a function that shuts the engine down
   */
  vetoShutdown?(): Promise<() => Promise<void>>;
  onClosed(listener: () => void): void;
  close(): void;
}
