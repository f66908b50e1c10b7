/** A node of the cluster that is reachable now. */
export interface Member {
  /** Corosync's node id. */
  readonly id: number;
  readonly name: string;
}

/** Who is there: the same on every member of one configuration. */
export interface MembershipView {
  /** Rises with every configuration that this node sees. */
  readonly sequence: number;
  /** By id. */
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
 * What a group tells its members. All of them get the same calls in the same order; who survives a
 * change of the configuration has been given the same messages before it (virtual synchrony).
 */
export interface GroupListener {
  /**
   * The first call tells of one's own joining. Processes that left include those of lost nodes. What
   * the membership's `view` says by then is as new as this.
   */
  changed(members: readonly GroupMember[], joined: readonly GroupMember[], left: readonly GroupMember[]): void;
  /** One's own messages come, too: that is how one learns their place in the order. */
  received(message: Buffer, from: GroupMember): void;
}

export interface Group {
  /** Send to all members. Never blocks: what the engine cannot take yet waits here. */
  send(message: Buffer): void;
  /** Bytes that wait. */
  readonly backlog: number;
  leave(): void;
}

/**
 * The way to the cluster's membership engine: a real Corosync, or the embedded one. One per process.
 * When the engine ends, `onClosed` is called and nothing works any more: daemons end, too.
 */
export interface Membership {
  readonly self: Member;
  readonly view: MembershipView;
  /** Called at each change of the view; not for the present one. */
  onView(listener: (view: MembershipView) => void): void;
  join(group: string, listener: GroupListener): Promise<Group>;
  /** A value of the configuration map, such as `totem.cluster_name`. */
  value(key: string): Promise<string | undefined>;
  /** Names of all configured nodes, also of those that are not there. */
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
