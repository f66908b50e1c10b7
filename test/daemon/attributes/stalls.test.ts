import t from 'tap';
import { AttributeManager } from '../../../daemon/attributes/core.js';
import type { AttributesEffect, AttributesEvent } from '../../../daemon/attributes/effects.js';
import type { Tick } from '../../../lib/os/machine.js';

const NODES = [1, 2, 3].map((id) => ({ id, name: `n${id}` }));
const STALL_SECONDS = 66;
const membersOf = (...ids: number[]) => ids.map((node) => ({ node, pid: 1 }));

/** Three managers whose messages wait until the test delivers them. n1 is the writer. */
class Managers {
  readonly running = new Map(
    NODES.map((self) => [
      self.id,
      new AttributeManager({ self, pid: 1, isRespawned: false, standAlone: false, nodes: NODES }),
    ]),
  );
  readonly replies: string[] = [];
  readonly warnings: string[] = [];
  private readonly queue: AttributesEvent[] = [
    { kind: 'view', nodes: [1, 2, 3], quorate: true },
    { kind: 'group', members: membersOf(1, 2, 3), joined: membersOf(1, 2, 3), left: [] },
  ];
  private now = 0;

  constructor() {
    this.pass(30);
  }

  update(): void {
    const request = { kind: 'update', updates: [{ name: 'a', value: '1' }], wait: 'cluster' } as const;
    this.step(2, { kind: 'request', ticket: 1, client: 'test', isPrivileged: true, request });
  }

  deliver(count = Infinity): void {
    for (let delivered = 0; delivered < count && this.queue.length > 0; delivered++) {
      const event = this.queue.shift() as AttributesEvent;
      for (const id of this.running.keys()) this.step(id, event);
    }
  }

  pass(seconds: number, isStalled = false): void {
    for (let second = 0; second < seconds; second++) {
      if (!isStalled) this.deliver();
      this.now += 1000;
      for (const [id, { deadline = Infinity }] of this.running)
        if (deadline <= this.now) this.step(id, { kind: 'tick' });
    }
  }

  crashThird(): void {
    this.running.delete(3);
    this.pass(STALL_SECONDS, true);
    this.queue.unshift({ kind: 'group', members: membersOf(1, 2), joined: [], left: membersOf(3) });
  }

  private step(id: number, event: AttributesEvent | Tick): void {
    for (const effect of this.running.get(id)?.step(event, this.now) ?? []) this.perform(id, effect);
  }

  private perform(node: number, effect: AttributesEffect): void {
    if (effect.kind === 'send') this.queue.push({ kind: 'message', from: { node, pid: 1 }, message: effect.message });
    else if (effect.kind === 'write') this.step(node, { kind: 'written' });
    else if (effect.kind === 'reply') this.replies.push(effect.error ?? 'ok');
    else if (effect.level === 'warning') this.warnings.push(effect.text);
  }
}

t.test('a stall at any step of an update neither fails it nor replaces the writer', async (t) => {
  for (const delivered of [0, 1, 2, Infinity]) {
    const managers = new Managers();
    managers.running.delete(3);
    managers.update();
    managers.deliver(delivered);
    managers.crashThird();
    managers.pass(60);
    t.same([managers.replies, managers.warnings], [['ok'], []], `after ${delivered} messages`);
  }
});

t.test('a hung writer still times out after a stall', async (t) => {
  const managers = new Managers();
  managers.running.delete(1);
  managers.update();
  managers.deliver();
  managers.crashThird();
  t.same(managers.replies, []);
  managers.pass(60);
  t.same(managers.replies, ['Timed out waiting for confirmation from n1']);
  t.match(managers.warnings.join('\n'), 'Attribute writer n1 does not respond');
});
