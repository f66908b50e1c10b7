/** Which destinations a transition records, and what they do to the next one. */
import t from 'tap';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { meta, pairs, primitive } from '../../harness/cib.js';
import { cibOf, NOW, type Situation } from './placed.js';

const SECONDS = NOW / 1000;

/** @param records `RESOURCE NODE`, and perhaps the kind of primary */
function decide(situation: Situation, records: readonly string[] = [], until = SECONDS + 30): Cluster {
  const list = records.map((record) => {
    const [resource, node, primary = ''] = record.split(' ');
    return `<destination resource="${resource}" node="${node}" primary="${primary}" until="${until}" waits="true"/>`;
  });
  const status = list.length > 0 ? `<destinations>${list.join('')}</destinations>` : '';
  return schedule(parseXml(cibOf({ ...situation, status })), { now: NOW, safeguards: true });
}

const changesOf = ({ changes }: Cluster): string[] =>
  changes
    .flatMap((each) =>
      each.kind === 'resource' && !each.blocked
        ? `${each.change} ${each.resource.replace(/:\d+/, '')} ${each.destination ?? each.origin}`
        : [],
    )
    .sort();
const changes = (...args: Parameters<typeof decide>): string[] => changesOf(decide(...args));
const recordsOf = ({ graph }: Cluster): string[] =>
  (graph?.destinations ?? [])
    .map(({ resource, node, primary, waits }) => [resource, node, primary, waits && 'waits'].filter(Boolean).join(' '))
    .sort();

const sticky = (id: string, more: Record<string, string | number> = {}, inside = ''): string =>
  primitive(id, meta(id, { 'resource-stickiness': 100, ...more }) + inside);
const prefers = (id: string, node: string, score: number | string): string =>
  `<rsc_location id="${id}-${node}" rsc="${id}" node="${node}" score="${score}"/>`;
const hold = (purpose = 'restart'): string =>
  `<meta_attributes id="held"><nvpair id="p.held-for-${purpose}-1-was-unset" name="target-role" value="STOPPED"/></meta_attributes>`;
const ORDER = '<rsc_order id="o" first="a" then="b"/>';
const STANDBY = { n1: { standby: 'on' } };

t.test('a stopped resource has its stickiness at its destination', async (t) => {
  const resources = sticky('a');
  t.same(changes({ resources, constraints: prefers('a', 'n1', 50) }, ['a n3']), ['Start a n3']);
  const overruled: Record<string, Partial<Situation>> = {
    'a higher score': { constraints: prefers('a', 'n1', 150) },
    'a ban': { constraints: prefers('a', 'n3', '-INFINITY') },
    standby: { attributes: { n3: { standby: 'on' } } },
    'a lost node': { nodes: ['n1', 'n2', '!n3'] },
    failures: { transient: { n3: { 'fail-count-a#start_0': 'INFINITY' } } },
  };
  for (const [name, more] of Object.entries(overruled)) {
    const cluster = decide({ resources, ...more }, ['a n3']);
    t.same([changesOf(cluster), recordsOf(cluster)], [['Start a n1'], ['a n1']], name);
  }
  t.same(changes({ resources }, ['a n3'], SECONDS), ['Start a n1'], 'the deadline');
});

t.test('with a placement strategy, the others are placed as if it had arrived', async (t) => {
  for (const stickiness of [0, 1]) {
    const one = (id: string): string => sticky(id, { 'resource-stickiness': id === 'z' ? 0 : stickiness });
    for (const u of [one('u'), `<group id="g">${one('u')}</group>`]) {
      const situation = {
        nodes: ['n1', 'n2'],
        options: { 'placement-strategy': 'utilization' },
        resources: one('a') + u + one('z'),
        constraints: prefers('a', 'n2', 100),
      };
      const arrived = changes({ ...situation, active: { a: 'n2', u: 'n1', z: 'n2' } });
      const underway = changes({ ...situation, active: { a: 'n2', z: 'n2' } }, ['u n1']);
      t.same(underway, [...arrived, 'Start u n1'].sort(), `${u} with a stickiness of ${stickiness}`);
    }
  }
});

t.test('an infinite stickiness acts as it does after the arrival', async (t) => {
  const resources = sticky('a', { 'resource-stickiness': 'INFINITY' }) + sticky('b');
  const withB = '<rsc_colocation id="w" rsc="a" with-rsc="b" score="INFINITY"/>';
  for (const constraints of [
    prefers('a', 'n1', 'INFINITY'),
    prefers('a', 'n3', '-INFINITY'),
    withB + prefers('b', 'n3', '-INFINITY'),
  ]) {
    const placeOf = ({ resourcesById }: Cluster) => resourcesById.get('a')?.assigned?.name;
    const arrived = decide({ resources, constraints, active: { a: 'n3', b: 'n2' } });
    t.equal(placeOf(decide({ resources, constraints, active: { b: 'n2' } }, ['a n3'])), placeOf(arrived), constraints);
  }
});

t.test('without stickiness, it wins only the ties that a current node wins', async (t) => {
  t.same(changes({ resources: primitive('a') }, ['a n3']), ['Start a n3']);
  t.same(changes({ resources: primitive('b') + primitive('a'), active: { b: 'n3' } }, ['a n3']), ['Start a n1']);
});

t.test('a resource that has not left moves only if it must', async (t) => {
  const running = { resources: sticky('a'), active: { a: 'n1' } };
  const undone = decide({ ...running, constraints: prefers('a', 'n3', 50) }, ['a n3']);
  t.same([changesOf(undone), undone.graph?.destinations], [[], []]);
  t.same(changes({ ...running, attributes: STANDBY, constraints: prefers('a', 'n2', 50) }, ['a n3']), ['Move a n3']);
  t.same(changes({ ...running, constraints: prefers('a', 'n2', 500) + prefers('a', 'n3', 500) }, ['a n3']), [
    'Move a n3',
  ]);
});

t.test('anonymous instances take the recorded nodes', async (t) => {
  for (const inside of [primitive('x'), `<group id="g">${primitive('x')}${primitive('y')}</group>`]) {
    const resources = `<clone id="c">${meta('c', { 'clone-max': 2 })}${inside}</clone>`;
    const names = inside.includes('"y"') ? ['x', 'y'] : ['x'];
    const records = names.flatMap((name) => [`${name} n2`, `${name} n3`]);
    t.same(
      changes({ resources }, records),
      records.map((record) => `Start ${record}`),
    );
  }
});

t.test("a bundle's containers take the recorded nodes", async (t) => {
  const resources = `<bundle id="b"><podman image="i" replicas="2"/><network control-port="3121"/>${primitive('x')}</bundle>`;
  const first = recordsOf(decide({ resources }));
  t.same(first, ['b-0 n1', 'b-1 n2', 'b-podman-0 n1', 'b-podman-1 n2', 'x b-0', 'x b-1']);
  const moved = first.map((record) => record.replace('n1', 'n3'));
  t.same(recordsOf(decide({ resources }, moved)), moved);
});

t.test('a hold records the places of its resource and the dependants, unless they are to be placed anew', async (t) => {
  const situation = (purpose: string): Situation => ({
    resources: sticky('a', {}, hold(purpose)) + sticky('b') + sticky('c', { 'target-role': 'Stopped' }),
    constraints: ORDER,
    active: { a: 'n2', b: 'n3', c: 'n1' },
  });
  t.same(recordsOf(decide(situation('restart'))), ['a n2 waits', 'b n3 waits']);
  t.same(recordsOf(decide(situation('bounce'))), []);
  const stopped = decide({ ...situation('restart'), active: {} }, ['a n2', 'b n3']);
  t.same([recordsOf(stopped), stopped.recheckBy], [['a n2 waits', 'b n3 waits'], SECONDS + 30]);
});

t.test('a hold records nothing for a resource that stops for another reason', async (t) => {
  const resources = sticky('a', {}, hold()) + sticky('b');
  const constraints = ['n1', 'n2', 'n3'].map((node) => prefers('b', node, '-INFINITY')).join('');
  t.same(recordsOf(decide({ resources, constraints, active: { a: 'n2', b: 'n3' } })), ['a n2 waits']);
});

t.test('capacity is reserved, but not against a higher priority, a running resource, or in vain', async (t) => {
  const cpu = (id: string): string => pairs('utilization', `${id}-needs`, { cpu: 1 });
  const situation = (a: string, priority = 0): Situation => ({
    options: { 'placement-strategy': 'utilization' },
    room: { n1: { cpu: 1 } },
    resources: sticky('b', { priority }, cpu('b')) + sticky('a', {}, cpu('a') + a),
  });
  t.same(changes(situation('')), ['Start b n1']);
  t.same(changes(situation(''), ['a n1']), ['Start a n1']);
  t.same(changes(situation(hold()), ['a n1']), []);
  t.same(changes(situation(hold(), 1), ['a n1']), ['Start b n1']);
  t.same(changes({ ...situation(hold()), active: { b: 'n1' } }, ['a n1']), []);
  t.same(changes({ ...situation(hold()), constraints: prefers('a', 'n1', '-INFINITY') }, ['a n1']), ['Start b n1']);
  t.same(changes({ ...situation(hold()), active: { a: 'n1' } }), ['Stop a n1'], 'from the first transition on');
  const disabled = decide(situation(meta('off', { 'target-role': 'Stopped' })), ['a n1']);
  t.same([changesOf(disabled), recordsOf(disabled)], [['Start b n1'], ['b n1']]);
});

t.test('a transition that fences leaves a first start free', async (t) => {
  const resources = `<primitive id="f" class="stonith" type="fence_lab"/>${sticky('a')}${sticky('b')}`;
  const situation = {
    options: { 'fencing-enabled': 'true' },
    nodes: ['n1', 'n2', '!n3'],
    resources,
    active: { a: 'n3' },
  };
  t.match(recordsOf(decide(situation)).join(), /^a n\d$/);
});

const DATABASE: Situation = {
  nodes: ['n1', 'n2'],
  resources: `<clone id="c">${meta('c', { promotable: 'true' })}${primitive('db')}</clone>${sticky('ip')}${sticky('b')}`,
  constraints: `<rsc_colocation id="w" rsc="ip" with-rsc="c" with-rsc-role="Promoted" score="INFINITY"/><rsc_order id="o" first="ip" then="b"/>`,
};
const scores = (n1?: number, n2?: number): Situation => ({
  ...DATABASE,
  transient: { n1: n1 ? { 'master-db': String(n1) } : {}, n2: n2 ? { 'master-db': String(n2) } : {} },
});
const primaryAfter = (situation: Situation, kind: string): string | undefined =>
  changes(situation, ['db n1', `db n2 ${kind}`, 'ip n2']).find((change) => change.startsWith('Promote'));

t.test('the intended primary wins a tie, and is awaited until it has started', async (t) => {
  t.equal(primaryAfter(scores(5, 5), ''), 'Promote db n1');
  t.equal(primaryAfter(scores(5, 5), 'new'), 'Promote db n2');
  t.equal(primaryAfter(scores(5), 'new'), undefined);
  t.equal(primaryAfter({ ...scores(5), active: { db: 'n2' } }, 'new'), 'Promote db n1');
});

t.test('the start of an awaited primary is followed by a calculation, since it may set no score', async (t) => {
  const recheckOf = (situation: Situation) => decide(situation, ['db n2 former']).recheckBy - SECONDS;
  const replica = { ...scores(5), active: { db: 'n1' } };
  t.equal(recheckOf(replica), 1);
  const grouped = DATABASE.resources.replace(primitive('db'), `<group id="g">${primitive('db')}</group>`);
  t.equal(recheckOf({ ...replica, resources: grouped }), 1, 'in a cloned group');
  t.ok(recheckOf(scores()) > 1, 'unless no other instance could be promoted');
});

t.test('nothing waits for an intended primary that cannot take the role', async (t) => {
  const running = { ...scores(5), active: { db: 'n1' } };
  const base = `<clone id="bases">${primitive('base')}</clone>`;
  const blocked = {
    resources:
      DATABASE.resources.replace('<clone id="c">', `<clone id="c">${meta('i', { interleave: 'true' })}`) + base,
    constraints: `<rsc_order id="bc" first="bases" then="c"/>${prefers('bases', 'n2', '-INFINITY')}`,
    active: { db: 'n1', base: 'n1' },
  };
  const cases: Record<string, Partial<Situation>> = {
    'its node is lost': { nodes: ['n1', '!n2'] },
    standby: { attributes: { n2: { standby: 'on' } } },
    'its start has failed': { transient: { n1: { 'master-db': '5' }, n2: { 'fail-count-db#start_0': 'INFINITY' } } },
    'a negative score': scores(5, -1),
    'its start cannot run': blocked,
    'the same during a hold': { ...blocked, resources: blocked.resources + sticky('z', {}, hold()) },
  };
  t.equal(primaryAfter(running, 'former'), undefined);
  for (const [name, more] of Object.entries(cases))
    t.equal(primaryAfter({ ...running, ...more }, 'former'), 'Promote db n1', name);
});

t.test("a dependant's destination does not outweigh the agent's choice of a new primary", async (t) => {
  t.equal(primaryAfter(scores(6, 5), 'new'), 'Promote db n1');
  t.equal(primaryAfter(scores(6, 5), 'former'), 'Promote db n2', 'it had that stickiness before the restart');
});

t.test('a record whose start cannot run lasts only while a promotion score is awaited', async (t) => {
  const records = ['db n1', 'db n2 former', 'ip n2', 'b n2'];
  t.same(recordsOf(decide(scores(), records)), ['b n2 waits', 'db n1 waits', 'db n2 former waits', 'ip n2 waits']);
  t.same(recordsOf(decide(scores(-1, -1), records)), ['db n1', 'db n2 former']);
});
