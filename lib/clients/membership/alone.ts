import type { Group, GroupListener, GroupMember, Member, Membership } from './membership.js';

/**
 * Membership of a node that is alone and knows it: for daemons that run without a cluster, and
 * tests. Messages come back in the order in which they were sent, after the sender has gone on.
 * @param pid names this process in groups
 */
export function aloneMembership(self: Member, pid: number): Membership {
  const me: GroupMember = { node: self.id, pid };
  const view = { sequence: 1, members: [self], quorate: true };
  return {
    self,
    view,
    onView: () => {},
    onClosed: () => {},
    value: async () => undefined,
    nodes: async () => [self],
    close: () => {},
    async join(_name: string, listener: GroupListener): Promise<Group> {
      let joined = true;
      const later = (tell: () => void) => queueMicrotask(() => joined && tell());
      later(() => listener.changed([me], [me], []));
      return {
        backlog: 0,
        send: (message) => later(() => listener.received(message, me)),
        leave: () => {
          joined = false;
        },
      };
    },
  };
}
