import t from 'tap';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { predict } from '../../../lib/editing/impact/predict.js';
import { playUntilIdle } from '../../../lib/player/player.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { meta, primitive } from '../../harness/cib.js';
import { baselineOf } from '../prediction/baseline.js';
import { cibOf } from '../scheduler/placed.js';

const NOW = Date.UTC(2026, 0, 1);

const location = (resource: string, node: string, score: string): string =>
  `<rsc_location id="${resource}-${node}" rsc="${resource}" node="${node}" score="${score}"/>`;

const guest = (id: string): string =>
  `<primitive id="${id}" class="ocf" provider="pacemaker" type="Dummy">${meta(id, { 'remote-node': `${id}-node` })}</primitive>`;

/** A database on two guests. Its primary is in vm1, on n1. */
function idleCluster(): Element {
  const resources = `${guest('vm1')}${guest('vm2')}<clone id="dbs">${meta('dbs', { promotable: 'true', 'clone-max': 2 })}${primitive('db')}</clone>`;
  const constraints = [
    location('vm1', 'n1', '100'),
    location('vm2', 'n2', '100'),
    location('dbs', 'n1', '-INFINITY'),
    location('dbs', 'n2', '-INFINITY'),
  ].join('');
  return baselineOf(parseXml(cibOf({ nodes: ['n1', 'n2'], resources, constraints }))).cib.clone();
}

t.test("a plan goes on after a guest's move, during which the replica may be promoted", async (t) => {
  const before = idleCluster();
  const after = before.clone();
  after
    .child('configuration')
    ?.child('nodes')
    ?.child('node')
    ?.append(
      parseXml('<instance_attributes id="s"><nvpair id="s-1" name="standby" value="on"/></instance_attributes>'),
    );
  const { effects, unknown } = await predict(before, after, NOW);
  t.match(
    effects.find(({ subject }) => subject === 'vm1'),
    { what: 'Move', from: 'n1', to: 'n2' },
  );
  t.match(unknown, /the primary of dbs depends on when agents set promotion scores/);
});

const entry = (task: string, call: number): string =>
  `<lrm_rsc_op id="vm_${task}_0" operation="${task}" call-id="${call}" rc-code="0" op-status="0" interval="0" transition-key="${call}:1:0:x" migrate_source="n1" migrate_target="n2"/>`;

/** The histories on the source and the target. */
const MIGRATIONS = {
  complete: [entry('start', 1) + entry('migrate_to', 2) + entry('stop', 3), entry('migrate_from', 3)],
  partial: [entry('start', 1) + entry('migrate_to', 2), ''],
};

for (const [kind, histories] of Object.entries(MIGRATIONS))
  t.test(`after a ${kind} migration, one stop ends the resource`, async (t) => {
    const cib = parseXml(
      cibOf({ nodes: ['n1', 'n2'], resources: primitive('vm', meta('vm', { 'target-role': 'Stopped' })) }),
    );
    for (const [at, state] of (cib.child('status')?.elements('node_state') ?? []).entries()) {
      const history = `<lrm_resource id="vm" class="ocf" provider="pacemaker" type="Dummy">${histories[at]}</lrm_resource>`;
      state.child('lrm')?.remove();
      state.append(parseXml(`<lrm><lrm_resources>${history}</lrm_resources></lrm>`));
    }
    const first = schedule(cib, { now: NOW });
    t.match(first.changes, [{ change: 'Stop' }]);
    t.same(playUntilIdle(first).result().changes, []);
  });
