import t from 'tap';
import { Cib } from '../../../../cib/document/cib.js';
import type { PerformEnv } from '../../../../cib/operations/environment.js';
import { performNow } from '../../../../cib/operations/perform.js';
import type { Request } from '../../../../cib/operations/request.js';
import { parseXml } from '../../../../cib/xml/parse.js';
import { serialize } from '../../../../cib/xml/serialize.js';
import type { OperationEvent, UnrecordedResult } from '../../../../daemon/controller/operations/effects.js';
import { historyEntries, type OperationResult } from '../../../../daemon/controller/operations/entry.js';
import { recordLost } from '../../../../daemon/controller/operations/lost.js';
import { NodeOperations } from '../../../../daemon/controller/operations/operations.js';
import { TransitionExecution } from '../../../../daemon/controller/transition/execution.js';
import { type GraphAction, readGraph } from '../../../../daemon/controller/transition/graph.js';
import { graphXml } from '../../../../lib/scheduler/graph/graph-xml.js';
import { schedule } from '../../../../lib/scheduler/schedule.js';
import { cibWith } from '../../../harness/cib.js';

const NOW = 1_700_000_000;
const METADATA = `<?xml version="1.0"?><!DOCTYPE resource-agent SYSTEM "ra-api-1.dtd">
  <resource-agent name="Dummy"><version>1.1</version><parameters>
    <parameter name="state" reloadable="0"/><parameter name="fake" reloadable="1"/><parameter name="passwd" private="1"/>
  </parameters><actions><action name="start"/><action name="reload-agent"/></actions></resource-agent>`;
const OPTIONS =
  '<cluster_property_set id="o"><nvpair id="o-f" name="stonith-enabled" value="false"/><nvpair id="o-q" name="no-quorum-policy" value="ignore"/></cluster_property_set>';
const NODE = '<node_state id="1" uname="n1" in_ccm="1600000000" crmd="1600000000" join="member" expected="member"/>';

/** A cluster of one node: its scheduler, its transition and its resources, without any daemon. */
class OneNode {
  readonly cib: Cib;
  readonly operations = new NodeOperations({ id: '1', name: 'n1' }, 'cluster', () => NOW);
  readonly done: string[] = [];
  private call = 0;

  constructor(resources: string) {
    const nodes = '<node id="1" uname="n1"/>';
    this.cib = new Cib(parseXml(cibWith({ crm_config: OPTIONS, nodes, resources, status: NODE })));
  }

  change(request: Request): void {
    performNow(this.cib, request, { now: NOW * 1000 } as PerformEnv);
  }

  /**
   * Runs a transition.
   * @param lost an action whose result never arrives
   * @returns the executed actions, in order
   */
  run(outcomes: Readonly<Record<string, number>> = {}, lost?: string): string[] {
    const cluster = schedule(this.cib.root, { now: NOW * 1000 });
    const graph = readGraph(parseXml(serialize(graphXml(cluster, cluster.graph ?? { synapses: [] }))));
    const execution = new TransitionExecution(graph);
    const done: string[] = [];
    const answer = ({ key, exitStatus }: UnrecordedResult) =>
      execution.confirm(Number(key.split(':')[0]), exitStatus === 0);
    const tell = (event: OperationEvent): void => {
      for (const effect of this.operations.step(event)) {
        if (effect.kind === 'describe') tell({ kind: 'described', agent: effect.agent, metadata: METADATA });
        else if (effect.kind === 'record')
          this.change({
            operation: 'modify',
            section: 'status',
            input: this.operations.history.stateOf([effect.resource]),
            options: { canCreate: true },
          });
        else if (effect.kind === 'answer') answer(effect.answer);
        else if (effect.kind === 'cancel') tell({ kind: 'cancelled', request: effect.request, found: false });
        else if (effect.kind === 'erase') {
          this.change({ operation: 'delete', xpath: effect.xpath });
          if (effect.answer) answer(effect.answer);
        } else if (effect.kind === 'execute') {
          const { action: request } = effect;
          const key = `${request.resource}_${request.action}_${request.interval}`;
          done.push(key);
          const expected = Number(request.userData.split(':')[2]);
          const exitStatus = outcomes[key] ?? expected;
          const times = { ranAt: NOW, changedAt: NOW, executionTime: 12, queueTime: 0 };
          const result = {
            request,
            call: ++this.call,
            status: 'done' as const,
            exitStatus,
            exitReason: '',
            output: '',
          };
          tell({ kind: 'ended', result: { ...result, ...times } });
          execution.confirm(Number(request.userData.split(':')[0]), exitStatus === expected);
        }
      }
    };
    while (!execution.isComplete)
      for (const action of execution.advance(0)) {
        const key = `${action.id}:${graph.id}:${action.expected}:11111111-2222-3333-4444-555555555555`;
        if (action.key === lost) {
          for (const request of recordLost(action, key, NOW)) this.change(request);
          execution.confirm(action.id, false);
        } else if (action.kind === 'resource') tell({ kind: 'asked', action, key });
        else if (action.kind !== 'pseudo') execution.confirm(action.id, true);
      }
    return done;
  }

  history(): string[] {
    return [...this.cib.root.walk()].filter(({ name }) => name === 'lrm_rsc_op').map((entry) => serialize(entry));
  }
}

const dummy = (parameters: string, operations = ''): string =>
  `<primitive id="r" class="ocf" provider="pacemaker" type="Dummy"><instance_attributes id="i">${parameters}</instance_attributes>
  <operations><op id="m" name="monitor" interval="10s" timeout="20s"/>${operations}</operations></primitive>`;
const STATE = '<nvpair id="i-s" name="state" value="/a"/>';

t.test('recorded results leave the scheduler nothing to do', async (t) => {
  const node = new OneNode(dummy(STATE));
  t.same(node.run(), ['r_monitor_0', 'r_start_0', 'r_monitor_10000']);
  t.same(node.run(), []);
  t.match(
    node.history()[0],
    /^<lrm_rsc_op id="r_last_0" operation_key="r_start_0" operation="start" crm-debug-origin="\w+" crm_feature_set="[\d.]+" transition-key="(\S+)" transition-magic="0:0;\1" exit-reason="" on_node="n1" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1700000000" exec-time="12" queue-time="0" op-digest="\w{32}" op-force-restart=" state passwd " op-restart-digest="\w{32}" op-secure-params=" passwd " op-secure-digest="\w{32}"\/>$/,
  );
});

t.test('changed parameters: a reload, or a restart', async (t) => {
  const node = new OneNode(dummy(STATE));
  node.run();
  const configure = (pair: string) =>
    node.change({
      operation: 'modify',
      section: 'resources',
      input: parseXml(dummy(pair)),
      options: { canCreate: true },
    });
  configure(`${STATE}<nvpair id="i-f" name="fake" value="x"/>`);
  t.same(node.run(), ['r_reload-agent_0', 'r_monitor_10000']);
  t.same(node.run(), []);
  configure('<nvpair id="i-s" name="state" value="/b"/>');
  t.same(node.run(), ['r_stop_0', 'r_start_0', 'r_monitor_10000']);
  t.same(node.run(), []);
});

t.test('a deleted operation is cancelled, and its entry erased', async (t) => {
  const node = new OneNode(dummy(STATE, '<op id="m2" name="monitor" interval="30s" timeout="20s"/>'));
  node.run();
  t.equal(node.history().length, 3);
  node.change({ operation: 'delete', xpath: "//op[@id='m2']" });
  t.same(node.run(), []);
  t.same(
    node.history().map((entry) => /id="([^"]*)/.exec(entry)?.[1]),
    ['r_last_0', 'r_monitor_10000'],
  );
  t.same(node.run(), []);
});

t.test('a failed start is kept beside the last operation', async (t) => {
  const node = new OneNode(dummy(STATE));
  t.same(node.run({ r_start_0: 1 }), ['r_monitor_0', 'r_start_0']);
  t.same(
    node.history().map((entry) => /id="([^"]*).*rc-code="(\d+)/.exec(entry)?.slice(1)),
    [
      ['r_last_0', '1'],
      ['r_last_failure_0', '1'],
    ],
  );
});

t.test('the history that a node writes at its join equals that in the CIB', async (t) => {
  const node = new OneNode(dummy(STATE));
  node.run();
  const told = serialize(node.operations.history.state()).replaceAll(
    'build_active_RAs',
    'controld_update_resource_history',
  );
  for (const entry of node.history()) t.ok(told.includes(entry), entry);
});

t.test('a resource whose start has no result is stopped first', async (t) => {
  const node = new OneNode(dummy(STATE));
  t.same(node.run({}, 'r_start_0'), ['r_monitor_0']);
  t.same(node.run(), ['r_stop_0', 'r_start_0', 'r_monitor_10000']);
});

t.test('a stop does not overtake the start that was asked for before it', (t) => {
  const operations = new NodeOperations({ id: '1', name: 'n1' }, 'cluster', () => NOW);
  const agent = { standard: 'ocf', provider: 'pacemaker', type: 'Dummy' };
  const executed: string[] = [];
  const tell = (event: OperationEvent): void => {
    for (const effect of operations.step(event)) if (effect.kind === 'execute') executed.push(effect.action.action);
  };
  const ask = (task: string): void => {
    const about = { kind: 'resource', resource: { id: 'r', agent }, parameters: {}, interval: 0, timeout: 20_000 };
    tell({ kind: 'asked', key: `1:${executed.length}:0:term`, action: { ...about, task } as unknown as GraphAction });
  };
  const describe = (): void => tell({ kind: 'described', agent, metadata: METADATA });
  ask('start');
  describe();
  // As on a node that has hung, the agent's metadata arrives late.
  ask('start');
  ask('stop');
  describe();
  t.same(executed, ['start', 'start', 'stop']);
  t.end();
});

t.test('a failure is recorded whatever its exit reason contains', async (t) => {
  const request = { resource: 'db', action: 'start', interval: 0, parameters: {}, userData: '' };
  const result = { request, call: 1, status: 'done', exitStatus: 1, exitReason: '\u001b[31mno' } as OperationResult;
  const reasons = historyEntries(result, 'n1', undefined, 'test').map((entry) =>
    parseXml(serialize(entry)).get('exit-reason'),
  );
  t.equal(reasons[0], '\ufffd[31mno');
});

t.test("a migration that an earlier controller began erases its target's history before it is recorded", async (t) => {
  const operations = new NodeOperations({ id: '1', name: 'n1' }, 'cluster', () => NOW);
  const request = {
    resource: 'vm',
    agent: { standard: 'lsb', type: 'vm' },
    action: 'migrate_to',
    userData: '1:2:0:term',
    interval: 0,
    timeout: 1000,
    startDelay: 0,
    parameters: { CRM_meta_migrate_target: 'n2' },
  };
  const times = { ranAt: NOW, changedAt: NOW, executionTime: 0, queueTime: 0 };
  const result = { request, call: 1, status: 'done', exitStatus: 0, exitReason: '', output: '', ...times } as const;
  t.match(
    operations.step({ kind: 'ended', result }).filter(({ kind }) => kind !== 'log'),
    [
      { kind: 'erase', xpath: /@uname='n2'.*@id='vm'/ },
      { kind: 'migration-obsolete', resource: 'vm', target: 'n2', source: '1' },
      { kind: 'record' },
    ],
  );
});
