import t from 'tap';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { primitivesOf } from '../../../cib/cluster/model/relations.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { meta, primitive } from '../../harness/cib.js';
import { cibOf, NOW } from './placed.js';

type Operation = readonly [suffix: string, task: string, rc: number, expected: number, status?: number];

const STOPPED_PROBE: Operation = ['last_0', 'monitor', 7, 7];

/** The only instance of an anonymous clone runs on n1, and n2 has this history of it. */
function withHistory(...operations: Operation[]): Cluster {
  const resources = `<clone id="c">${meta('c', { 'clone-max': 1 })}${primitive('a')}</clone>`;
  const cib = parseXml(cibOf({ resources, nodes: ['n1', 'n2'], active: { a: 'n1' } }));
  const list = cib.child('status')?.child('node_state', '2')?.child('lrm')?.child('lrm_resources') as Element;
  list.child('lrm_resource', 'a')?.remove();
  const entries = operations.map(
    ([suffix, task, rc, expected, status = 0], call) =>
      `<lrm_rsc_op id="a_${suffix}" operation_key="a_${task}_0" operation="${task}" interval="0" call-id="${call + 1}"
        rc-code="${rc}" op-status="${status}" transition-key="1:1:${expected}:x"/>`,
  );
  const agent = 'class="ocf" provider="pacemaker" type="Dummy"';
  list.append(parseXml(`<lrm_resource id="a" ${agent}>${entries.join('')}</lrm_resource>`));
  return schedule(cib, { now: NOW, safeguards: true });
}

const instancesOf = (cluster: Cluster): string[] =>
  primitivesOf(cluster).map(({ id, probed }) => `${id} on ${[...probed.keys()].map(({ name }) => name)}`);

t.test('a probe that finds an anonymous clone stopped needs no instance', async (t) => {
  const cluster = withHistory(STOPPED_PROBE);
  t.same(instancesOf(cluster), ['a:0 on n1,n2'], 'a cleanup finds the history through the first instance');
  t.same(cluster.graph?.synapses, [], 'the probe is not repeated');
});

const OTHER_HISTORIES: Readonly<Record<string, Operation[]>> = {
  'a probe that finds it running': [['last_0', 'monitor', 0, 7]],
  'a probe that timed out': [['last_0', 'monitor', 1, 7, 2]],
  'a probe that expected it to run': [['last_failure_0', 'monitor', 7, 0]],
  'a stop': [['last_0', 'stop', 0, 0]],
  'a failure before the probe': [['last_failure_0', 'start', 1, 0], STOPPED_PROBE],
};

t.test('any other history gets an instance', async (t) => {
  for (const [name, operations] of Object.entries(OTHER_HISTORIES))
    t.same(instancesOf(withHistory(...operations)), ['a:0 on n1', 'a:1 on n2'], name);
});
