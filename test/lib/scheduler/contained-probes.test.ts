import t from 'tap';
import type { Action } from '../../../cib/cluster/model/action.js';
import { stallOf } from '../../../lib/scheduler/graph/stall.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { meta, primitive } from '../../harness/cib.js';
import { type Incident, incidentCib, NOW } from './history.js';

/** `app` runs in `vm`, and has lost its history. */
const REFRESHED: Incident = {
  resources: primitive('vm') + primitive('app', meta('app', { container: 'vm' })) + primitive('web'),
  constraints: '<rsc_order id="o" first="app" then="web"/>',
  active: { vm: 'n2', web: 'n1' },
};

/** The nodes on which `app` is probed, and the operations that wait for that. */
function probesOf(more: Partial<Incident> = {}, safeguards = true): { nodes: unknown[]; waiting: string[] } {
  const cluster = schedule(incidentCib({ ...REFRESHED, ...more }), { now: NOW * 1000, safeguards });
  t.equal(stallOf(cluster), undefined);
  const synapses = cluster.graph?.synapses ?? [];
  const probes = synapses.map(({ action }) => action).filter(({ key }) => key === 'app_monitor_0');
  const reached = new Set<Action>(probes);
  for (const each of reached) for (const { action, inputs } of synapses) if (inputs.includes(each)) reached.add(action);
  const waiting = [...reached].filter((each) => !each.pseudo && !probes.includes(each)).map(({ key }) => key);
  return { nodes: probes.map(({ node }) => node?.name), waiting: waiting.sort() };
}

const NONE = { nodes: [], waiting: [] };
const ban = '<rsc_location id="ban" rsc="vm" node="n2" score="-INFINITY"/>';

t.same(
  probesOf(),
  { nodes: ['n2'], waiting: ['app_start_0', 'web_start_0', 'web_stop_0'] },
  'it is probed only where its container runs, before its start and the restart of its dependants',
);
t.ok(probesOf({ constraints: ban }).waiting.includes('vm_stop_0'), 'a container stops only after that probe');
t.same(probesOf({ active: {} }), NONE, 'nothing runs in a stopped container');
t.same(probesOf({ operations: [['vm', 'start', 'n2', 1]] }), NONE, 'the recovery of a container waits for no probe');
t.same(probesOf({ active: { vm: 'n2', app: 'n2' } }), NONE, 'a resource with a history needs none');
t.same(probesOf({}, false), NONE, 'Pacemaker never probes it');
