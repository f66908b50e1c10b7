import { CibError } from '../../../cib/result/error.js';
import type { Connection } from '../connection.js';
import { administerEmbedded } from './embedded-administration.js';
import type { GroupListener, GroupMember, Member, Membership, MembershipView } from './membership.js';

/** What the embedded engine is asked. */
export type MembershipRequest =
  /** The first: answered, with a `Welcome`, once there is a view. */
  | { readonly kind: 'connect' }
  /** Messages of the group go over this channel from now on. */
  | { readonly kind: 'join'; readonly group: string; readonly channel: number }
  | { readonly kind: 'leave'; readonly channel: number }
  /** A value of the configuration map, or null. */
  | { readonly kind: 'value'; readonly key: string }
  | { readonly kind: 'nodes' }
  | { readonly kind: 'veto-shutdown' };

export interface Welcome {
  readonly self: Member;
  readonly view: MembershipView;
}

/** What it tells unasked. Messages come as bytes on the channel of their group, behind their sender. */
export type MembershipEvent =
  | { readonly kind: 'view'; readonly view: MembershipView }
  | {
      readonly kind: 'change';
      readonly channel: number;
      readonly members: readonly GroupMember[];
      readonly joined: readonly GroupMember[];
      readonly left: readonly GroupMember[];
    };

/** Bytes before a message: its sender's node and process id, u32 each. */
const SENDER = 8;

/** The sender of a message, as it stands before it. */
export function encodeSender({ node, pid }: GroupMember): Buffer {
  const bytes = Buffer.allocUnsafe(SENDER);
  bytes.writeUInt32LE(node, 0);
  bytes.writeUInt32LE(pid, 4);
  return bytes;
}

interface Joined {
  readonly listener: GroupListener;
  /** Bytes of its own messages that have not come back yet. */
  waiting: number;
}

/**
 * Membership by the embedded engine of this node.
 * @param pid of this process, as the engine knows it
 */
export async function embeddedMembership(connection: Connection, pid: number): Promise<Membership> {
  const ask = <Reply>(request: MembershipRequest) => connection.request<Reply>(request);
  const groups = new Map<number, Joined>();
  const views: ((view: MembershipView) => void)[] = [];
  let lastChannel = 0;
  let current: MembershipView | undefined;

  connection.onEvent((told) => {
    const event = told as MembershipEvent;
    if (event.kind === 'change') {
      groups.get(event.channel)?.listener.changed(event.members, event.joined, event.left);
      return;
    }
    current = event.view;
    for (const listener of views) listener(event.view);
  });
  connection.onData((channel, data) => {
    const group = groups.get(channel);
    if (!group) return;
    const from = { node: data.readUInt32LE(0), pid: data.readUInt32LE(4) };
    if (from.node === self.id && from.pid === pid) group.waiting -= data.length - SENDER;
    group.listener.received(Buffer.from(data.subarray(SENDER)), from);
  });
  const { self, view } = await ask<Welcome>({ kind: 'connect' });

  return {
    self,
    get view() {
      return current ?? view;
    },
    onView: (listener) => void views.push(listener),
    onClosed: (listener) => connection.onClosed(listener),
    value: async (key) => (await ask<string | null>({ kind: 'value', key })) ?? undefined,
    nodes: () => ask({ kind: 'nodes' }),
    close: () => connection.close(),
    async vetoShutdown() {
      await ask({ kind: 'veto-shutdown' });
      return async () => (await administerEmbedded(connection)).shutDown(true);
    },
    async join(group, listener) {
      const channel = ++lastChannel;
      const joined: Joined = { listener, waiting: 0 };
      groups.set(channel, joined);
      try {
        await ask({ kind: 'join', group, channel });
      } catch (error) {
        groups.delete(channel);
        throw error;
      }
      return {
        get backlog() {
          return joined.waiting;
        },
        send(message) {
          joined.waiting += message.length;
          connection.send(channel, message);
        },
        leave() {
          groups.delete(channel);
          // An engine that has ended has forgotten the group, too.
          ask({ kind: 'leave', channel }).catch((error) => {
            if (!(error instanceof CibError)) throw error;
          });
        },
      };
    },
  };
}
