import type { Group, GroupListener, GroupMember, Member, Membership } from './membership.js';

/**
 * A single-node membership, for tests and for daemons that run without a cluster. Messages are delivered
 * asynchronously, in the order sent.
 * @param pid identifies this process in groups
 */
export function aloneMembership(self: Member, pid: number): Membership {
  const me: GroupMember = { node: self.id, pid };
  const view = { sequence: 1, members: [self], quorate: true };
  return {
    self,
    view,
    isAlwaysPrivate: true,
    onView: () => {},
    onClosed: () => {},
    value: async () => undefined,
    nodes: async () => [self],
    close: () => {},
    async join(_name: string, listener: GroupListener): Promise<Group> {
      let joined = true;
      const defer = (notify: () => void) => queueMicrotask(() => joined && notify());
      defer(() => listener.changed([me], [me], []));
      return {
        backlog: 0,
        send: (message) => defer(() => listener.received(message, me)),
        leave: () => {
          joined = false;
        },
      };
    },
  };
}
