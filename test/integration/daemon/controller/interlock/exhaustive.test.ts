/**
 * Every reachable state of three nodes and one promotable resource, under a DC that orders anything anywhere, with up
 * to two faults. The real history writer, holdings reader and interlock are compared with what really runs.
 */
import assert from 'node:assert/strict';
import { inspect } from 'node:util';
import t from 'tap';
import { Element } from '../../../../../cib/xml/element.js';
import { NodeOperations } from '../../../../../daemon/controller/operations/operations.js';
import { type GraphAction, readGraph } from '../../../../../daemon/controller/transition/graph.js';
import { Interlock } from '../../../../../daemon/controller/transition/interlock.js';
import type { ActionResult, ResourceAction } from '../../../../../lib/clients/executor/executor.js';
import { holdingsXml } from '../../../../../lib/scheduler/graph/holdings.js';

const NODES = ['1', '2', '3'];
const MAX_FAULTS = 2;
/** Two replicas, of which one may be promoted. */
const LIMITS: Readonly<Record<string, number>> = { start: 2, promote: 1 };
const AGENT = { standard: 'lsb', type: 'db' };

class Host {
  role: 'stopped' | 'started' | 'promoted' = 'stopped';
  /** Its last action has failed or is taking the role away, so that only the scheduler accounts for it. */
  isInDoubt = false;
  running: { action: GraphAction; request: ResourceAction; isInherited: boolean } | undefined;
  readonly operations: NodeOperations;

  constructor(readonly id: string) {
    this.operations = new NodeOperations({ id, name: id }, 'cluster', () => 0);
  }
}

class World {
  readonly hosts = NODES.map((id) => new Host(id));
  refusals = 0;
  private interlock = new Interlock([]);
  private faults = 0;
  private calls = 0;

  /** All that can happen next. */
  steps(): (() => void)[] {
    const isQuiet = this.hosts.every(({ running }) => !running);
    const faults = [
      () => this.newTransition(),
      ...this.hosts.flatMap((host) => [
        () => this.fence(host),
        ...(host.running ? [() => this.finish(host, false)] : []),
      ]),
    ];
    return [
      ...this.hosts.flatMap((host) =>
        host.running ? [() => this.finish(host, true)] : this.tasksOf(host).map((task) => () => this.order(host, task)),
      ),
      ...(isQuiet ? [() => this.newTransition()] : []),
      ...(this.faults < MAX_FAULTS ? faults : []).map((fault) => () => {
        this.faults++;
        fault();
      }),
    ];
  }

  private tasksOf({ role }: Host): string[] {
    return { stopped: ['start'], started: ['promote', 'stop'], promoted: ['demote', 'stop'] }[role];
  }

  private order(host: Host, task: string): void {
    const { id, operations } = host;
    const resource = { id: 'db', longId: 'db:0', agent: AGENT };
    const fields = { kind: 'resource', task, node: { id, name: id }, resource, parameters: {}, limit: LIMITS[task] };
    const action = { ...fields, interval: 0, timeout: 1000 } as GraphAction;
    const holds = ({ role }: Host) => (task === 'promote' ? role === 'promoted' : role !== 'stopped');
    const holders = this.interlock.admit(action);
    for (const holder of this.hosts.filter((other) => holders.includes(other.id)))
      assert(holds(holder) || holder.isInDoubt, `${task} is refused for node ${holder.id}, which is ${holder.role}`);
    if (holders.length > 0) {
      this.refusals++;
      return;
    }
    const rivals = this.hosts.filter((other) => other !== host && holds(other) && !other.isInDoubt);
    assert(rivals.length < (LIMITS[task] ?? Infinity), `${task} exceeds the limit`);
    const effects = [
      ...operations.step({ kind: 'asked', action, key: `1:${++this.calls}:0:term` }),
      ...operations.step({ kind: 'described', agent: AGENT, metadata: undefined }),
    ];
    const [request] = effects.flatMap((effect) => (effect.kind === 'execute' ? [effect.action] : []));
    assert(request);
    host.running = { action, request, isInherited: false };
    host.isInDoubt = task === 'stop' || task === 'demote';
    if (!host.isInDoubt) host.role = task === 'start' ? 'started' : 'promoted';
  }

  private finish(host: Host, succeeds: boolean): void {
    assert(host.running);
    const { action, request, isInherited } = host.running;
    const exitStatus = succeeds ? 0 : 1;
    const result = {
      request,
      call: ++this.calls,
      status: 'done',
      exitStatus,
      exitReason: '',
      output: '',
    } as ActionResult;
    host.running = undefined;
    host.isInDoubt = !succeeds;
    if (succeeds && action.task === 'stop') host.role = 'stopped';
    if (succeeds && action.task === 'demote') host.role = 'started';
    host.operations.step({ kind: 'ended', result });
    // The result of a former DC's action aborts the transition.
    if (isInherited) this.newTransition();
    else this.interlock.ended(action, succeeds, exitStatus);
  }

  /** With actions running, this is a change of DC. */
  private newTransition(): void {
    const states = this.hosts.map(({ operations }) => operations.history.state());
    const holdings = holdingsXml(new Element('cib', {}, [new Element('status', {}, states)]), () => true);
    this.interlock = new Interlock(readGraph(new Element('transition_graph', {}, [holdings])).holdings);
    for (const { running } of this.hosts) if (running) running.isInherited = true;
  }

  private fence(host: Host): void {
    this.hosts[this.hosts.indexOf(host)] = new Host(host.id);
    this.interlock.release(host.id);
  }

  /** Equal for states that differ only in call numbers, or in the order of nodes and holdings. */
  get key(): string {
    const holdings = inspect(this.interlock, { depth: 5, breakLength: Infinity });
    const hosts = this.hosts.map(({ id, role, isInDoubt, running, operations }) => {
      const last = operations.history.get('db')?.entries.get('db_last_0');
      const held = new RegExp(`node: '${id}'[^}]*`).exec(holdings)?.[0].slice(9);
      return [role, isInDoubt, running?.isInherited, last?.get('operation'), last?.get('rc-code'), held].join();
    });
    return `${this.faults} ${hosts.sort().join(' ')}`;
  }
}

function replay(path: readonly number[]): World {
  const world = new World();
  for (const choice of path) world.steps()[choice]?.();
  return world;
}

t.test('no limit is exceeded, and no node is wrongly counted as a holder', async (t) => {
  const paths = new Map<string, readonly number[]>([[new World().key, []]]);
  let refusals = 0;
  for (const path of paths.values())
    for (const choice of replay(path).steps().keys()) {
      const { key, refusals: refused } = replay([...path, choice]);
      refusals += refused;
      if (!paths.has(key)) paths.set(key, [...path, choice]);
    }
  t.ok(paths.size > 500 && refusals > 0, `${paths.size} states, ${refusals} refusals`);
});
