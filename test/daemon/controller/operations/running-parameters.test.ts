import t from 'tap';
import { digestTask } from '../../../../cib/cluster/history/kept-digests.js';
import { parameterDigest } from '../../../../cib/cluster/operations/digest.js';
import { Element } from '../../../../cib/xml/element.js';
import type { OperationResult } from '../../../../daemon/controller/operations/entry.js';
import { NodeHistory, type NodeKind } from '../../../../daemon/controller/operations/node-history.js';

type Parameters = Readonly<Record<string, string>>;
type Step = readonly [action: string, parameters: Parameters, exitStatus?: number];

const OLD: Parameters = { port: '1' };
const NEW: Parameters = { port: '2' };
const digestOf = (parameters: Parameters): string => parameterDigest(new Map(Object.entries(parameters)));

/** @param last the CIB's last entry, into which the results are merged */
function play(kind: NodeKind, last: Element, ...steps: readonly Step[]): NodeHistory {
  const history = new NodeHistory({ id: 'far', name: 'far' }, kind, (effect) => {
    const entry = effect.kind === 'record' ? effect.resource.child('lrm_rsc_op', 'db_last_0') : undefined;
    for (const [name, value] of entry?.attributes() ?? []) last.set(name, value);
  });
  for (const [at, [action, parameters, exitStatus = 0]] of steps.entries()) {
    const agent = { standard: 'ocf', provider: 'test', type: 'db' };
    const userData = `${at}:1:${action === 'monitor' ? 7 : 0}:term`;
    const request = { resource: 'db', agent, action, interval: 0, timeout: 0, startDelay: 0, parameters, userData };
    history.record({ request, call: -1, status: 'pending' } as OperationResult, undefined);
    history.record({ request, call: at, status: 'done', exitStatus, exitReason: '' } as OperationResult, undefined);
  }
  return history;
}

const shown = (entry: Element): unknown => [digestTask(entry), entry.get('op-digest')];

t.test("a demotion by a connection's new host keeps the digests that only the CIB has", async (t) => {
  const last = new Element('lrm_rsc_op');
  play('remote', last, ['start', OLD], ['promote', OLD]);
  play('inherited', last, ['demote', NEW]);
  t.same(shown(last), ['promote', digestOf(OLD)]);
});

t.test('a demoted instance does not keep the parameters that only its promotion had', async (t) => {
  const traced: Step = ['promote', { ...OLD, trace_ra: '1' }];
  const last = new Element('lrm_rsc_op');
  play('cluster', last, ['start', OLD], traced, ['demote', OLD], traced, ['demote', OLD]);
  t.same(shown(last), ['start', digestOf(OLD)]);
  play('cluster', last, ['start', OLD], traced, ['start', NEW], ['demote', NEW]);
  t.same(shown(last), ['start', digestOf(NEW)], 'a later reload counts');
});

t.test('a stop never gets parameters with which the agent has only failed', async (t) => {
  const parametersAfter = (...steps: readonly Step[]): unknown =>
    play('cluster', new Element('lrm_rsc_op'), ...steps).get('db')?.parameters;
  for (const action of ['start', 'migrate_from', 'reload']) {
    t.same(parametersAfter(['start', OLD], [action, NEW]), NEW, action);
    for (const exit of [1, 2, 4, 5, 6])
      t.same(parametersAfter(['start', OLD], ['stop', OLD], [action, NEW, exit]), OLD, `${action} exits with ${exit}`);
  }
});
