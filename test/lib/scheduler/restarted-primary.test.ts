import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { graphKey } from '../../../lib/scheduler/graph/key.js';
import { stallOf } from '../../../lib/scheduler/graph/stall.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { meta, primitive } from '../../harness/cib.js';
import { cibOf, type Situation } from './placed.js';

const clone = (id: string, child: string, more: Record<string, string> = {}) =>
  `<clone id="${id}">${meta(id, { 'clone-max': 1, ...more })}${child}</clone>`;
const promotable = (child: string, more: Record<string, string> = {}) =>
  clone('dbs', child, { promotable: 'true', ...more });
const AFTER_PROMOTION = '<rsc_order id="dbs-app" first="dbs" first-action="promote" then="app" then-action="start"/>';

/**
 * `fs` starts, and an order restarts the primary of `dbs`.
 * @returns whether one action waits for another
 */
function restart(resources: string, first: string, active: Situation['active'] = {}, edit = (xml: string) => xml) {
  const cib = cibOf({
    nodes: 'dbs-0' in active ? ['n1', 'dbs-0'] : ['n1'],
    resources: resources + primitive('app'),
    constraints: `<rsc_order id="fs-dbs" first="${first}" then="dbs"/>${AFTER_PROMOTION}`,
    active: { db: 'n1 promoted', app: 'n1', ...active },
    transient: { n1: { 'master-db': '1', 'master-log': '1' }, 'dbs-0': { 'master-db': '1' } },
  });
  const cluster = schedule(parseXml(edit(cib)), { now: Date.UTC(2026, 0, 1), safeguards: true });
  if (stallOf(cluster)) throw new Error('the transition stalls');
  const inputs = new Map(cluster.graph?.synapses.map(({ action, inputs }) => [action, inputs]));
  return (later: string, earlier: string): boolean => {
    const awaited = new Set([...inputs.keys()].filter((action) => graphKey(action) === `${later}_0`));
    for (const action of awaited) for (const input of inputs.get(action) ?? []) awaited.add(input);
    return [...awaited].some((action) => graphKey(action) === `${earlier}_0`);
  };
}

const FS = primitive('fs');
const DB = primitive('db');
const CASES: Readonly<Record<string, Parameters<typeof restart>>> = {
  primitive: [FS + promotable(DB), 'fs'],
  notifications: [FS + promotable(DB, { notify: 'true' }), 'fs'],
  'interleaved clones': [clone('fss', FS) + promotable(DB, { interleave: 'true' }), 'fss'],
  group: [FS + promotable(`<group id="g">${primitive('log')}${DB}</group>`), 'fs', { log: 'n1 promoted' }],
};

for (const [name, situation] of Object.entries(CASES))
  t.test(`a primary that an order restarts is promoted again, and its dependants restart: ${name}`, async (t) => {
    const waits = restart(...situation);
    t.ok(waits('db_demote', 'app_stop'));
    t.ok(waits('db_stop', 'db_demote'));
    t.ok(waits('db_promote', 'db_start'));
    t.ok(waits('app_start', 'db_promote'));
    if (name !== 'notifications') return;
    t.ok(waits('db_promote', 'db_pre_notify_promote'));
    t.ok(waits('app_start', 'db_post_notify_promote'));
  });

t.test('the primary of a bundle is promoted again, too', async (t) => {
  const bundle = `<bundle id="dbs"><docker image="i" promoted-max="1"/><network control-port="3121"/>${DB}</bundle>`;
  const asBundle = (xml: string) =>
    xml
      .replace('<node id="2" uname="dbs-0"></node>', '')
      .replace('id="2" uname="dbs-0"', 'id="dbs-0" uname="dbs-0" remote_node="true"')
      .replace(/(<lrm_resource id="dbs-0".*)"Dummy"/, '$1"remote" container="dbs-docker-0"')
      .replace(/(<lrm_resource id="dbs-docker-0".*)provider=.*"Dummy"/, '$1provider="heartbeat" type="docker"');
  const waits = restart(FS + bundle, 'fs', { 'dbs-docker-0': 'n1', 'dbs-0': 'n1', db: 'dbs-0 promoted' }, asBundle);
  t.ok(waits('db_demote', 'app_stop'));
  t.ok(waits('db_promote', 'db_start'));
  t.ok(waits('app_start', 'db_promote'));
});
