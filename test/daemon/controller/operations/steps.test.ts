/** Orders and results on one node, in the cases that a healthy transition never has. */
import t from 'tap';
import { parseXml } from '../../../../cib/xml/parse.js';
import type { OperationEffect, OperationEvent } from '../../../../daemon/controller/operations/effects.js';
import { NodeOperations } from '../../../../daemon/controller/operations/operations.js';
import { type GraphAction, readGraph } from '../../../../daemon/controller/transition/graph.js';
import { writeKey } from '../../../../daemon/controller/transition/key.js';
import type { ActionResult, ResourceAction } from '../../../../lib/clients/executor/executor.js';

const TERM = '00000000-0000-0000-0000-000000000001';
const AGENT = { standard: 'lsb', type: 'a' };

function textOf(effect: OperationEffect): string | [] {
  switch (effect.kind) {
    case 'log':
      return /^(?:Requesting local|Result of)/.test(effect.text) ? [] : effect.text;
    case 'record':
      return `record ${effect.resource.elements().map((entry) => `${entry.id}=${entry.get('rc-code')}`)}`;
    case 'execute':
      return `execute ${effect.action.action}`;
    case 'erase':
      return `erase ${/(\w+)'\]$/.exec(effect.xpath)?.[1]}`;
    case 'answer':
      return `answer ${effect.answer.refused ?? effect.answer.exitStatus}`;
    default:
      return effect.kind;
  }
}

class Node {
  readonly operations = new NodeOperations({ id: '1', name: 'n1' }, 'cluster', () => 1000);
  /** The last request of each action. */
  readonly requests = new Map<string, ResourceAction>();
  private actions = 0;
  private readonly calls = new Map<ResourceAction, number>();

  step(event: OperationEvent): string[] {
    return this.operations.step(event).flatMap((effect) => {
      if (effect.kind === 'describe') return this.step({ ...effect, kind: 'described', metadata: undefined });
      if (effect.kind === 'execute') this.requests.set(effect.action.action, effect.action);
      if (effect.kind === 'execute') this.calls.set(effect.action, this.calls.size + 1);
      return textOf(effect);
    });
  }

  order(task: string, meta: Readonly<Record<string, string | number>> = {}): string[] {
    const attributes = Object.entries({ timeout: 20_000, ...meta }).map(
      ([name, value]) => `CRM_meta_${name}="${value}"`,
    );
    const { synapses } = readGraph(
      parseXml(`<transition_graph><synapse><action_set><rsc_op id="1" operation="${task}" on_node="n1" on_node_uuid="1">
        <primitive id="a" class="lsb" type="a"/><attributes ${attributes.join(' ')}/></rsc_op></action_set></synapse></transition_graph>`),
    );
    const key = writeKey({ action: ++this.actions, transition: 1, expected: 0, term: TERM });
    return this.step({ kind: 'asked', action: synapses[0]?.action as GraphAction, key });
  }

  end(action: string, more: Partial<ActionResult> = {}): string[] {
    const request = this.requests.get(action) as ResourceAction;
    const times = { ranAt: 1000, changedAt: 1000, executionTime: 0, queueTime: 0 };
    const outcome = { status: 'done', exitStatus: 0, exitReason: '', output: '' } as const;
    return this.step({
      kind: 'ended',
      result: { request, call: this.calls.get(request) ?? 0, ...outcome, ...times, ...more },
    });
  }

  run(task: string, exitStatus = 0, meta = {}): string[] {
    return [...this.order(task, meta), ...this.end(task, { exitStatus })];
  }

  entry(id: string) {
    return this.operations.history.get('a')?.entries.get(id);
  }
}

const MONITOR = { interval: 1000 };

t.test('a node that is shutting down refuses starts, and waits for its other actions', async (t) => {
  const node = new Node();
  const { operations } = node;
  operations.isStopping = true;
  const refusal = 'Not attempting start due to shutdown in progress';
  t.match(node.order('start'), [`start operation for a: ${refusal}`, `answer ${refusal}`]);
  node.order('monitor', MONITOR);
  t.ok(operations.isQuiet);
  t.same(node.order('stop'), ['cancel', 'record a_last_0=193', 'execute stop']);
  t.notOk(operations.isQuiet);
  node.end('stop');
  t.ok(operations.isQuiet);
});

t.test('the DC does not wait for a monitor with a long start-delay', async (t) => {
  const orderWith = (delay: number) => new Node().order('monitor', { ...MONITOR, start_delay: delay }).at(-1);
  t.same([orderWith(300_000), orderWith(300_001)], ['execute monitor', 'answer 0']);
});

t.test('results without a history entry are answered', async (t) => {
  const node = new Node();
  t.same(node.run('notify', 1), ['execute notify', 'answer 0']);
  node.order('monitor', MONITOR);
  t.same(node.end('monitor', { status: 'cancelled' }), ['answer cancelled']);
  node.run('monitor', 0, MONITOR);
  t.same(node.end('monitor', { status: 'cancelled' }), [], 'its first result has been reported');
});

t.test('a lost connection fails the running actions, and completes the cancellations', async (t) => {
  const node = new Node();
  node.run('start');
  node.run('monitor', 0, MONITOR);
  t.same(node.order('cancel', { ...MONITOR, operation: 'monitor' }), ['cancel']);
  node.order('notify');
  t.same(node.step({ kind: 'disconnected' }), ['answer 0', 'failure-alert', 'erase a_monitor_1000']);
});

t.test('after a lost result, a probe is recorded only if it finds an unknown resource', async (t) => {
  const probeAfter = (node: Node, outcome: Partial<ActionResult> | 'refused') => {
    const lost = { resource: 'a', agent: AGENT, action: 'start', interval: 0, timeout: 1, parameters: {} };
    const effects = node.step({ kind: 'unreported', actions: [lost as ResourceAction] });
    t.same(effects, ['Probing a on n1: the result of its start was lost', 'execute monitor']);
    const action = node.requests.get('monitor') as ResourceAction;
    return outcome === 'refused' ? node.step({ kind: 'refused', action, reason: '' }) : node.end('monitor', outcome);
  };
  t.match(probeAfter(new Node(), {}), [/^record a_last_/]);
  for (const outcome of [{ exitStatus: 7 }, { status: 'cancelled' }, 'refused'] as const)
    t.same(probeAfter(new Node(), outcome), []);
  const known = new Node();
  known.run('start');
  t.same(probeAfter(known, {}), []);
});

t.test("a failed agent's output is logged", async (t) => {
  const outputAt = (exitStatus: number) => {
    const node = new Node();
    node.order('monitor');
    return node.end('monitor', { exitStatus, output: 'one\ntwo\n' }).filter((text) => text.includes('output'));
  };
  t.same([0, 7, 1].map(outputAt), [[], [], ['a_monitor_0@n1 output [ one ]', 'a_monitor_0@n1 output [ two ]']]);
});

t.test('results of one monitor within a second are dated in their order', async (t) => {
  const node = new Node();
  node.run('start');
  node.run('monitor', 0, MONITOR);
  const changedAt = (id: string) => Number(node.entry(id)?.get('last-rc-change'));
  node.end('monitor', { exitStatus: 1 });
  t.equal(changedAt('a_last_failure_0'), 1001);
  node.end('monitor');
  t.equal(changedAt('a_monitor_1000'), 1002);
  node.end('monitor', { exitStatus: 1, changedAt: 2000 });
  t.equal(changedAt('a_last_failure_0'), 2000);
});

t.test('a failure is erased before an action hides the recovery from it', async (t) => {
  const erases = (earlier: readonly string[], task: string, meta = {}) => {
    const node = new Node();
    node.run('promote');
    node.run('monitor', 0, MONITOR);
    node.end('monitor', { exitStatus: 1 });
    for (const each of earlier) node.run(each);
    return node.order(task, meta).includes('erase a_last_failure_0');
  };
  t.same([erases(['promote'], 'demote'), erases([], 'demote'), erases(['start'], 'demote')], [true, false, false]);
  t.same([erases([], 'monitor', MONITOR), erases([], 'monitor', { interval: 5 })], [true, false]);
  t.notOk(erases(['start'], 'monitor', MONITOR));
});
