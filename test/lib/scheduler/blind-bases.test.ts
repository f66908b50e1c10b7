import t from 'tap';
import { checkShutdown } from '../../../lib/hosts/blocked-shutdown.js';
import { stallOf } from '../../../lib/scheduler/graph/stall.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { meta, primitive } from '../../harness/cib.js';
import { type Incident, incidentCib } from './history.js';

const group = (ip = '', db = ''): string =>
  `<group id="g">${primitive('db', db)}${primitive('ip', ip)}${primitive('app')}</group>${primitive('far')}`;
const ORDER = '<rsc_order id="o" first="g" then="far"/>';
const ACTIVE = { db: 'n1', ip: 'n1', app: 'n1', far: 'n2' };
const ALL = ['stop app', 'stop far', 'stop ip'];

/** The probe of `db` on n1 has reported "not installed". */
function blind(incident: Partial<Incident>): ReturnType<typeof schedule> {
  const operations = [['db', 'monitor', 'n1', 5]] as const;
  const cib = incidentCib({ resources: group(), constraints: ORDER, active: ACTIVE, operations, ...incident });
  for (const entry of cib.walk())
    if (entry.id === 'db_last_failure_0')
      entry.set('may-be-active', '2:2:7:x').set('transition-key', '2:2:7:x').set('may-be-promoted', 'true');
  return schedule(cib, { now: 1e12, safeguards: true });
}

const PRIMARY = {
  resources: `<clone id="p">${meta('p', { promotable: 'true' })}${primitive('db')}</clone>${primitive('ip')}`,
  constraints: `<rsc_order id="o" first="p" first-action="promote" then="ip" then-action="start"/>
    <rsc_colocation id="c" rsc="ip" with-rsc="p" with-rsc-role="Promoted" score="INFINITY"/>`,
  active: { db: 'n1', ip: 'n1' },
};

for (const [name, incident, expected] of [
  ['its dependants stay', {}, []],
  ['the address of a primary stays', PRIMARY, ['start db:1', 'start db:2']],
  ['no dependant starts', { active: { db: 'n1', ip: 'n1' } }, []],
  ['an operator stops a dependant', { resources: group(meta('ip', { 'target-role': 'Stopped' })) }, ALL],
  ['an operator stops the resource', { resources: group('', meta('db', { 'target-role': 'Stopped' })) }, ALL],
  ['its node is in standby', { attributes: { n1: { standby: 'on' } } }, ALL],
  ['quorum is lost', { quorum: false }, ALL],
  [
    'a ticket of one dependant is lost',
    { constraints: `${ORDER}<rsc_ticket id="t" rsc="far" ticket="site" loss-policy="stop"/>` },
    ['stop far'],
  ],
] as const)
  t.test(name, async (t) => {
    const cluster = blind(incident);
    const actions = cluster.graph?.synapses.flatMap(({ action: { task, resource, pseudo } }) =>
      pseudo || task === 'monitor' ? [] : `${task} ${resource?.id}`,
    );
    t.same(actions?.sort(), expected);
    t.equal(stallOf(cluster), undefined);
    t.ok(cluster.resourcesById.get('ip')?.managed, 'a dependant is not reported as unmanaged');
  });

t.test('the prerequisite of its group does not stop beneath it', async (t) => {
  const cluster = blind({
    constraints: '<rsc_order id="o" first="far" then="g"/>',
    attributes: { n2: { standby: 'on' } },
  });
  const stalled = stallOf(cluster)?.actions;
  t.notOk(cluster.graph?.synapses.some(({ action }) => action.key === 'far_stop_0' && !stalled?.has(action)));
});

t.test('an operator demotes a dependant', async (t) => {
  const roles = { promotable: 'true', 'target-role': 'Unpromoted' };
  const { graph } = blind({
    resources: `${primitive('db')}<clone id="p">${meta('p', roles)}${primitive('s')}</clone>`,
    constraints: '<rsc_order id="o" first="db" then="p"/>',
    active: { db: 'n1', s: 'n2 promoted' },
  });
  t.ok(graph?.synapses.some(({ action }) => action.task === 'demote' && !action.pseudo));
});

t.test('only the shutdown of its node, or of that of its prerequisite, cannot finish', async (t) => {
  const base = {
    constraints: '<rsc_order id="o" first="far" then="db"/>',
    resources: primitive('db') + primitive('far'),
  };
  const fencing = { options: { 'fencing-enabled': 'true' } };
  t.throws(
    () => checkShutdown(blind({ ...base, active: { db: 'n1', far: 'n2' } }), ['n2'], {}, false),
    /^Cannot stop n2/,
  );
  t.throws(() => checkShutdown(blind({}), ['n1', 'n2'], {}, false), /^Cannot stop n1, .* the blocked db\./);
  t.throws(() => checkShutdown(blind(fencing), ['n1'], {}, true), /--override fences-node/);
  t.match(checkShutdown(blind(fencing), ['n1'], { CIB_override: 'fences-node' }, false), /then be fenced/);
  t.equal(checkShutdown(blind({}), ['n2'], {}, false), undefined);
  t.equal(checkShutdown(blind({ options: { 'maintenance-mode': 'true' } }), ['n1'], {}, false), undefined);
});
