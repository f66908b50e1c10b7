import { ignoreCibError } from '../../../cib/result/error.js';
import type { Connection } from '../connection.js';
import { administerEmbedded } from './embedded-administration.js';
import type { GroupListener, GroupMember, Member, Membership, MembershipView } from './membership.js';

/** A client's request to the embedded engine. */
export type MembershipRequest =
  /** The first request. The engine replies once it has a view. */
  | { readonly kind: 'connect' }
  /** Messages of the group go over this channel from now on. */
  | { readonly kind: 'join'; readonly group: string; readonly channel: number }
  | { readonly kind: 'leave'; readonly channel: number }
  /** A value of the configuration map, or null. */
  | { readonly kind: 'value'; readonly key: string }
  | { readonly kind: 'nodes' }
  | { readonly kind: 'veto-shutdown' };

export interface ConnectReply {
  readonly self: Member;
  readonly view: MembershipView;
}

/** A notification from the engine. Group messages arrive separately, as data on the group's channel. */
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
const SENDER_BYTES = 8;

/** Encode the sender prefix of a message. */
export function encodeSender({ node, pid }: GroupMember): Buffer {
  const bytes = Buffer.allocUnsafe(SENDER_BYTES);
  bytes.writeUInt32LE(node, 0);
  bytes.writeUInt32LE(pid, 4);
  return bytes;
}

interface JoinedGroup {
  readonly listener: GroupListener;
  /** The bytes that this process has sent, and that have not been delivered yet. */
  waiting: number;
}

/**
 * A client of the local embedded engine.
 * @param pid this process's ID, as the engine sees it
 */
export async function embeddedMembership(connection: Connection, pid: number): Promise<Membership> {
  const sendRequest = <Reply>(request: MembershipRequest) => connection.request<Reply>(request);
  const groups = new Map<number, JoinedGroup>();
  const viewListeners: ((view: MembershipView) => void)[] = [];
  let lastChannel = 0;
  let current: MembershipView | undefined;

  connection.onEvent((received) => {
    const event = received as MembershipEvent;
    if (event.kind === 'change') {
      groups.get(event.channel)?.listener.changed(event.members, event.joined, event.left);
      return;
    }
    current = event.view;
    for (const listener of viewListeners) listener(event.view);
  });
  connection.onData((channel, data) => {
    const group = groups.get(channel);
    if (!group) return;
    const from = { node: data.readUInt32LE(0), pid: data.readUInt32LE(4) };
    if (from.node === self.id && from.pid === pid) group.waiting -= data.length - SENDER_BYTES;
    group.listener.received(Buffer.from(data.subarray(SENDER_BYTES)), from);
  });
  const { self, view } = await sendRequest<ConnectReply>({ kind: 'connect' });

  return {
    self,
    isAlwaysPrivate: true,
    get view() {
      return current ?? view;
    },
    onView: (listener) => void viewListeners.push(listener),
    onClosed: (listener) => connection.onClosed(listener),
    value: async (key) => (await sendRequest<string | null>({ kind: 'value', key })) ?? undefined,
    nodes: () => sendRequest({ kind: 'nodes' }),
    close: () => connection.close(),
    async vetoShutdown() {
      await sendRequest({ kind: 'veto-shutdown' });
      return async () => (await administerEmbedded(connection)).shutDown(true);
    },
    async join(group, listener) {
      const channel = ++lastChannel;
      const joined: JoinedGroup = { listener, waiting: 0 };
      groups.set(channel, joined);
      try {
        await sendRequest({ kind: 'join', group, channel });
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
          // If the engine has exited, there is no group to leave.
          sendRequest({ kind: 'leave', channel }).catch(ignoreCibError);
        },
      };
    },
  };
}
