import { aloneMembership } from '../../../../lib/clients/membership/alone.js';
import type { GroupListener } from '../../../../lib/clients/membership/membership.js';
import { type Agreement, type GroupProtocol, MessageGroup } from '../../../../lib/clients/membership/messages.js';
import type { VersionRange } from '../../../../lib/os/versions.js';

const memberOf = (node: number) => ({ node, pid: 1 });

/** A process group in memory, into which a test can put any bytes. Lower nodes have run longer. */
export class GroupBus<Message> {
  private readonly listeners = new Map<number, GroupListener | undefined>();

  constructor(private readonly protocol: GroupProtocol<Message>) {}

  async join(node: number, versions: VersionRange) {
    const group = new MessageGroup(this.protocol, { ...versions, since: node });
    const received: [Message, number][] = [];
    const logged: string[] = [];
    const agreements: Agreement[] = [];
    const join = async (_: string, listener: GroupListener) => {
      this.add(node, listener);
      const send = (data: Buffer) => queueMicrotask(() => this.deliver(node, data));
      return { backlog: 0, send, leave: () => this.remove(node) };
    };
    await group.join({ ...aloneMembership({ id: node, name: '' }, 1), join }, (_, text) => logged.push(text), {
      changed() {},
      received: (message, _, version) => received.push([message, version]),
      agreed: (agreement) => agreements.push(agreement),
    });
    return { group, received, logged, agreements };
  }

  add(node: number, listener?: GroupListener): void {
    this.listeners.set(node, listener);
    this.announce([node], []);
  }

  deliver(from: number, data: string | Buffer): void {
    for (const listener of this.listeners.values()) listener?.received(Buffer.from(data), memberOf(from));
  }

  private remove(node: number): void {
    this.listeners.delete(node);
    this.announce([], [node]);
  }

  private announce(joined: readonly number[], left: readonly number[]): void {
    const members = [...this.listeners.keys()].map(memberOf);
    for (const listener of this.listeners.values())
      listener?.changed(members, joined.map(memberOf), left.map(memberOf));
  }
}
