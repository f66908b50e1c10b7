import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { stallOf } from '../../../lib/scheduler/graph/stall.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { meta, pairs, primitive } from '../../harness/cib.js';
import { cibOf, type Situation } from './placed.js';

const sized = (id: string): string => primitive(id, pairs('utilization', `${id}-size`, { cpu: '1' }));
const colocation = (id: string, other: string, score: string, more = ''): string =>
  `<rsc_colocation id="${id}-${other}" rsc="${id}" with-rsc="${other}" score="${score}" ${more}/>`;

/** `db` has no history, and may be using the only room that is left. */
const FULL: Situation = {
  options: { 'placement-strategy': 'utilization' },
  nodes: ['n1', 'n2'],
  room: { n1: { cpu: 1 }, n2: { cpu: 0 } },
  resources: sized('batch') + sized('db') + primitive('mail'),
};
const PLAIN: Situation = { resources: ['batch', 'db', 'mail'].map((id) => primitive(id)).join('') };

/** Whether the action waits for a probe of `db`, directly or not. */
function waits(key: string, situation: Situation, edit = (xml: string) => xml, safeguards = true): boolean {
  const cluster = schedule(parseXml(edit(cibOf(situation))), { now: Date.UTC(2026, 0, 1), safeguards });
  const inputs = new Map(cluster.graph?.synapses.map(({ action, inputs }) => [action, inputs]));
  const awaited = new Set([...inputs.keys()].filter((action) => action.key === key));
  if (awaited.size !== 1 || stallOf(cluster)) throw new Error(`${key} does not run once`);
  for (const action of awaited) for (const input of inputs.get(action) ?? []) awaited.add(input);
  return [...awaited].some((action) => action.key === 'db_monitor_0');
}

t.test('a start waits for the probes of a resource whose capacity it may take', async (t) => {
  t.notOk(waits('batch_start_0', FULL, undefined, false), "Pacemaker's does not");
  t.ok(waits('batch_start_0', FULL));
  t.notOk(waits('mail_start_0', FULL), 'it needs no capacity');
  t.notOk(waits('batch_start_0', { ...FULL, options: {} }), 'the strategy ignores capacity');
});

t.test('a start or promotion waits for the probes of colocated resources', async (t) => {
  const waitsWith = (constraints: string): boolean => waits('batch_start_0', { ...PLAIN, constraints });
  t.notOk(waitsWith(colocation('batch', 'mail', 'INFINITY')), 'db is unrelated');
  t.ok(waitsWith(colocation('batch', 'db', '-INFINITY')));
  t.ok(waitsWith(colocation('db', 'batch', '-INFINITY')));
  t.ok(waitsWith(colocation('batch', 'mail', 'INFINITY') + colocation('mail', 'db', '100')), 'through another');
  const promotable: Situation = {
    nodes: ['n1'],
    resources: `<clone id="c">${meta('c', { promotable: 'true' })}${primitive('queue')}</clone>${primitive('db')}`,
    constraints: colocation('c', 'db', 'INFINITY', 'rsc-role="Promoted"'),
    active: { queue: 'n1' },
    transient: { n1: { 'master-queue': '1' } },
  };
  t.ok(waits('queue:0_promote_0', promotable));
});

t.test('a recovery does not wait', async (t) => {
  const onOther: Situation = { ...FULL, active: { batch: 'n2' }, room: { n1: { cpu: 2 }, n2: { cpu: 1 } } };
  const failed = (xml: string): string => xml.replace('rc-code="0"', 'rc-code="1"').replace('"0:0;', '"0:1;');
  const lost = (xml: string): string =>
    xml.replace(/(uname="n2") in_ccm="true" crmd="online"/, '$1 in_ccm="false" crmd="offline"');
  const fencing: Situation = {
    ...onOther,
    options: { ...FULL.options, 'fencing-enabled': 'true' },
    resources: `${FULL.resources}<primitive id="fence" class="stonith" type="fence_dummy"/>`,
  };
  t.notOk(waits('batch_start_0', onOther, failed), 'a failure');
  t.notOk(waits('batch_start_0', fencing, lost), 'a lost node');
  t.notOk(waits('batch_start_0', { ...onOther, transient: { n2: { shutdown: '1' } } }), 'a shutdown');
  t.notOk(waits('batch_start_0', { ...onOther, attributes: { n2: { standby: 'on' } } }), 'standby');
});
