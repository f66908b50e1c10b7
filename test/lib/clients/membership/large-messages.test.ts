import assert from 'node:assert/strict';
import t from 'tap';
import { LargeMessages } from '../../../../lib/clients/membership/large-messages.js';
import type { GroupMember } from '../../../../lib/clients/membership/membership.js';
import { fc } from '../../../harness/property.js';

const LIMIT = 4;

/** A group member, and the messages that it has received. */
interface Process {
  readonly self: GroupMember;
  readonly messages: LargeMessages;
  readonly delivered: string[];
  /** How much had been delivered to the first process when this one joined. */
  readonly since: number;
}

/** The total order of fragments, joins and departures. */
class Order {
  readonly processes: Process[] = [];
  private readonly parts: { readonly part: Buffer; readonly from: GroupMember }[] = [];
  private pid = 0;

  join(): void {
    const self = { node: 1, pid: ++this.pid };
    const delivered: string[] = [];
    const messages = new LargeMessages(self, LIMIT, (part) => this.parts.push({ part, from: self }), {
      changed: () => {},
      received: (message, from) => delivered.push(`${from.pid}:${message}`),
    });
    const since = this.processes[0]?.delivered.length ?? 0;
    this.processes.push({ self, messages, delivered, since });
    const members = this.processes.map((process) => process.self);
    for (const process of this.processes) process.messages.changed(members, [self], []);
  }

  deliver(): boolean {
    const next = this.parts.shift();
    for (const { messages } of next ? this.processes : []) messages.received(next!.part, next!.from);
    return next !== undefined;
  }
}

t.test('all members receive the same order despite joins between fragments', async () => {
  const step = fc.oneof(
    { weight: 4, arbitrary: fc.record({ sender: fc.nat(9), size: fc.nat(20) }) },
    { weight: 8, arbitrary: fc.constant('deliver' as const) },
    { weight: 1, arbitrary: fc.constant('join' as const) },
  );
  fc.assert(
    fc.property(fc.array(step, { maxLength: 120 }), (steps) => {
      const order = new Order();
      order.join();
      const sent = new Map<number, string[]>();
      for (const [count, step] of steps.entries()) {
        if (step === 'join') order.join();
        else if (step === 'deliver') order.deliver();
        else {
          const { self, messages } = order.processes[step.sender % order.processes.length] as Process;
          const text = `${count}`.padEnd(step.size, '.');
          sent.set(self.pid, [...(sent.get(self.pid) ?? []), `${self.pid}:${text}`]);
          messages.send(Buffer.from(text));
        }
      }
      while (order.deliver()) {}
      const [first] = order.processes as [Process];
      const seen = order.processes.map(({ delivered, since }) => [delivered, first.delivered.slice(since)]);
      for (const [pid, texts] of sent) seen.push([first.delivered.filter((text) => text.startsWith(`${pid}:`)), texts]);
      for (const [found, wanted] of seen) assert.deepEqual(found, wanted);
    }),
  );
});
