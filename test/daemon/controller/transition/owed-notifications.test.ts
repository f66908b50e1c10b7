/** The scheduler's transitions for a clone with `notify`, aborted at any point. */
import assert from 'node:assert/strict';
import t from 'tap';
import { digestOf } from '../../../../cib/cluster/history/entry.js';
import type { Graph } from '../../../../cib/cluster/model/graph.js';
import { TransitionExecution } from '../../../../daemon/controller/transition/execution.js';
import { type GraphAction, readGraph } from '../../../../daemon/controller/transition/graph.js';
import { graphXml } from '../../../../lib/scheduler/graph/graph-xml.js';
import { decide } from '../../../../lib/scheduler/schedule.js';
import { cluster, dummy, type Entry, NOW } from '../../../cib/cluster/small.js';
import { meta } from '../../../harness/cib.js';
import { fc } from '../../../harness/property.js';

const NODES = ['n1', 'n2', 'n3', 'n4'];
const CHANGE = /^(?:start|stop|promote|demote)$/;

const plans = fc.record({
  isGroup: fc.boolean(),
  isOrdered: fc.boolean(),
  instances: fc.integer({ min: 1, max: 4 }),
  primaries: fc.nat(3),
  lastActions: fc.array(fc.constantFrom('stop', 'start', 'promote'), { minLength: 4, maxLength: 4 }),
  slots: fc.integer({ min: 1, max: 4 }),
  abortAfter: fc.nat(40),
  isFailure: fc.boolean(),
  picks: fc.infiniteStream(fc.nat()),
});

const entriesOf = (task: string): Entry[] => [{ task, last: true, more: `op-digest="${digestOf(new Map())}"` }];

const listOf = ({ parameters }: GraphAction, name: string): string[] =>
  (parameters[`CRM_meta_notify_${name}`] ?? '').split(' ').filter(Boolean);

t.test('after an abort, each action is reported once, to each instance that stays active', async () => {
  fc.assert(
    fc.property(
      plans,
      ({ isGroup, isOrdered, instances, primaries, lastActions, slots, abortAfter, isFailure, picks }) => {
        const ids = isGroup ? ['a', 'b'] : ['a'];
        const settings = { notify: 'true', promotable: 'true', ordered: String(isOrdered) };
        const sizes = { 'clone-max': instances, 'promoted-max': Math.min(primaries, instances) };
        const inside = isGroup ? `<group id="g">${dummy('a')}${dummy('b')}</group>` : dummy('a');
        const historyOn = (at: number) =>
          Object.fromEntries(ids.map((id) => [id, entriesOf(lastActions[at] as string)]));
        const small = {
          nodes: NODES,
          resources: `<clone id="c">${meta('c', { ...settings, ...sizes })}${inside}</clone>`,
          constraints: NODES.map(
            (node) => `<rsc_location id="${node}-p" rsc="c" role="Promoted" node="${node}" score="9"/>`,
          ).join(''),
          history: Object.fromEntries(NODES.map((node, at) => [node, historyOn(at)])),
        };
        const planned = decide(cluster(small, { now: NOW, safeguards: true }));
        const graph = readGraph(graphXml(planned, planned.graph as Graph));
        const execution = new TransitionExecution(graph, { perNode: () => slots, total: () => slots });
        const active = new Set(
          NODES.flatMap((node, at) => (lastActions[at] === 'stop' ? [] : ids.map((id) => `${id} ${node}`))),
        );
        const stopping = graph.synapses.flatMap(({ action }) =>
          action.task === 'stop' ? `${action.resource?.id} ${action.node?.name}` : [],
        );
        const witnesses = [...active].filter((instance) => !stopping.includes(instance));
        const done: string[] = [];
        let failed: string | undefined;
        const reported = new Map<string, string[]>();
        const running: GraphAction[] = [];
        for (let step = 0; !execution.isComplete; step++) {
          for (const action of execution.advance(0).filter(({ kind }) => kind !== 'pseudo')) {
            running.push(action);
            assert(
              !execution.abortReason || `${listOf(action, 'type')}` === 'post',
              `${action.key} begins after the abort`,
            );
            if (action.task !== 'notify' || `${listOf(action, 'type')}` !== 'post') continue;
            const recipient = `${action.resource?.id} ${action.node?.name}`;
            assert(active.has(recipient), `${recipient} is notified, but not active`);
            const task = `${listOf(action, 'operation')}`;
            const nodes = listOf(action, `${task}_uname`);
            const listed = listOf(action, `${task}_resource`).map((id, at) => `${task} ${id[0]} ${nodes[at]}`);
            // As in Pacemaker, a failed action is reported if all the others have begun.
            const changes = listed.filter((change) => change !== failed);
            for (const change of changes) assert(done.includes(change), `${change} is reported too early`);
            reported.set(recipient, [...(reported.get(recipient) ?? []), ...changes]);
          }
          const [ended] = running.splice((picks.next().value as number) % Math.max(1, running.length), 1);
          if (!ended) continue;
          const instance = `${ended.resource?.id} ${ended.node?.name}`;
          const isDue = step >= abortAfter && !execution.abortReason;
          const fails = isDue && isFailure && CHANGE.test(ended.task);
          if (fails) failed = `${ended.task} ${instance}`;
          else if (CHANGE.test(ended.task)) done.push(`${ended.task} ${instance}`);
          if (ended.task === 'start') active.add(instance);
          if (ended.task === 'stop' && !fails) active.delete(instance);
          execution.confirm(ended.id, !fails);
          if (fails || (isDue && !isFailure)) execution.abort('Test');
        }
        const expected = done.sort();
        for (const witness of witnesses) assert.deepEqual((reported.get(witness) ?? []).sort(), expected);
      },
    ),
  );
});
