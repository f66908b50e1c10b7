/** The headline, the causes and the recent events of the status page. */
import t from 'tap';
import { waitsOf } from '../../cib/cluster/waits/waits.js';
import { parseXml } from '../../cib/xml/parse.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { unpackWithConstraints } from '../../lib/scheduler/dependencies/dependencies.js';
import { schedule } from '../../lib/scheduler/schedule.js';
import { pendingTransition } from '../../lib/status/rows/transition.js';
import { viewOf } from '../../web/view/cluster.js';
import { pcsFixOf } from '../../web/view/fixes.js';
import { headlineOf } from '../../web/view/headline.js';
import { keptInPlace } from '../../web/view/row-order.js';
import { withWaits } from '../../web/view/waits.js';
import { meta, pairs, primitive } from '../harness/cib.js';
import { type Case, clusterOf, colocation, location, NODES, NOW } from '../harness/histories.js';

const fencing = (state: string, secondsAgo: number) => ({
  id: 'f',
  target: 'n2',
  action: 'reboot',
  state,
  origin: 'n1',
  client: 'c',
  completedAt: NOW - 1000 * secondsAgo,
});

function view(each: Case, history: object[] = [], options = {}, idleAt = 0) {
  const cib = parseXml(
    clusterOf(each).replace(
      /<crm_config>|<crm_config\/>/,
      (tag) => `<crm_config>${pairs('cluster_property_set', 'o', options)}${tag.endsWith('/>') ? '</crm_config>' : ''}`,
    ),
  );
  // The fence device has no history here.
  const hasFailed = history.some((each) => 'state' in each && each.state === 'failed');
  const scheduled = hasFailed ? undefined : schedule(cib, { now: NOW, explain: true });
  const found = viewOf(unpackWithConstraints(cib, NOW) as never, history as never, { scheduled, idleAt });
  return { ...found, services: found.services.filter(({ id }) => id !== 'power') };
}

const THREE = ['a', 'b', 'c'].map((id) => primitive(id)).join('');
const on = (node: string, ids = 'abc') => [...ids].map((id) => `${node} ${id} start old`);
const NOWHERE = NODES.map((node) => location(`l-${node}`, 'b', node)).join('');

const stopped = (id: string) => primitive(id, meta(id, { 'target-role': 'Stopped' }));

const CASES: [string, ReturnType<typeof view>][] = [
  ['good: All services are running', view({ resources: THREE, history: on('n1') })],
  ['critical: n2 was lost; recovering a and 2 more', view({ resources: THREE, history: on('n2'), lost: 'n2' })],
  ['critical: n2 was lost; recovering a and 2 more', view({ resources: THREE }, [fencing('success', 3)])],
  [
    'waiting: a waits for ticket t, which this site lacks',
    view({ resources: THREE, constraints: '<rsc_ticket id="x" rsc="a" ticket="t"/>', history: on('n1', 'bc') }),
  ],
  ['busy: Starting a and 2 more', view({ resources: THREE }, [fencing('success', 30)], {}, NOW - 20_000)],
  [
    'critical: b is disabled; a is down',
    view({ resources: primitive('a') + stopped('b'), constraints: colocation('a', 'b') }, [fencing('success', 3)]),
  ],
  [
    'good: All enabled services are running',
    view({ resources: `<group id="g">${primitive('a')}${stopped('b')}</group>`, history: on('n1', 'a') }),
  ],
  ['busy: Starting a and 2 more', view({ resources: THREE }, [fencing('success', 3600)])],
  [
    'critical: n2 could not be fenced; a and 2 more are unreachable',
    view({ resources: THREE, history: on('n2'), lost: 'n2' }, [fencing('failed', 3)]),
  ],
  [
    'busy: Moving a',
    view({
      resources: THREE,
      constraints: location('cli-prefer-a', 'a', 'n2', 'INFINITY'),
      history: ['n1 a stop', ...on('n1', 'bc')],
    }),
  ],
  [
    'critical: a failed on n1; recovering a',
    view({ resources: THREE, history: ['n1 a start failed', ...on('n1', 'bc')] }),
  ],
  [
    'critical: b and a are down',
    view({ resources: THREE, constraints: NOWHERE + colocation('a', 'b'), history: on('n1', 'c') }),
  ],
  [
    'warning: Maintenance mode: nothing is monitored or recovered',
    view({ resources: THREE, history: on('n1') }, [], { 'maintenance-mode': 'true' }),
  ],
];

for (const [expected, each] of CASES)
  t.test(expected, async (t) => {
    const { level, text } = headlineOf(each);
    t.equal(`${level}: ${text}`, expected);
  });

t.test('a fence device does not lead the outage', async (t) => {
  const lost = view({ resources: THREE, history: on('n2'), lost: 'n2' }, [fencing('failed', 3)]);
  const services = [{ id: 'power', state: 'unreachable' as const, holds: [] }, ...lost.services];
  t.match(headlineOf({ ...lost, services }).text, 'a and 3 more are unreachable');
});

t.test('a restart is not good news, and an abandoned one names the command that ends it', async (t) => {
  const held =
    '<meta_attributes id="m"><nvpair id="r.held-for-restart-4-was-unset" name="target-role" value="STOPPED"/></meta_attributes>';
  const headlineAfter = async (stop: string) => {
    const cib = parseXml(clusterOf({ resources: primitive('a', held), history: [stop, 'n1 power start old'] }));
    const cluster = unpackWithConstraints(cib, NOW);
    const scheduled = await pendingTransition({ backend: 'file' } as CibClient, cluster);
    const whole = withWaits(viewOf(cluster as never, [], { scheduled }), waitsOf(cluster, { program: 'pcs' }));
    return headlineOf({ ...whole, services: whole.services.filter(({ id }) => id !== 'power') });
  };
  t.match(await headlineAfter('n1 a stop'), { level: 'busy', text: /^(?:Starting|Moving) a$/ });
  t.match(await headlineAfter('n1 a stop old'), {
    level: 'critical',
    text: 'Waiting for the end of an abandoned restart of a; a is down',
    subject: { advice: /Run: pcs resource enable a$/ },
  });
});

t.test('a service that stays down has the cause that `resource why` gives', async (t) => {
  const { services } = view({ resources: THREE, constraints: NOWHERE, history: on('n1', 'ac') });
  t.match(services[0], { id: 'b', state: 'down', holds: ['ban:3 nodes'], cause: /b cannot run on n1: .*l-n1/ });
});

t.test('a failover names the highest priority and each destination, and moves no row', async (t) => {
  const resources = primitive('a') + primitive('b') + primitive('c', meta('c', { priority: '5' }));
  const constraints = location('home', 'b', 'n3', '50');
  const before = view({ resources, constraints, history: ['n1 a start old', ...on('n2', 'bc')] });
  const during = view({ resources, constraints, history: ['n1 a start old', ...on('n2', 'bc')], lost: 'n2' });
  t.equal(headlineOf(during).text, 'n2 was lost; recovering c and b');
  t.same(during.services.find(({ id }) => id === 'b')?.journey, { from: ['n2'], to: ['n3'] });
  const idsOf = (services: readonly { id: string }[]): string[] => services.map(({ id }) => id);
  const shown = idsOf(keptInPlace([], before.services));
  t.same(shown, ['c', 'a', 'b']);
  t.same(idsOf(keptInPlace(shown, during.services)), shown);
  t.same(idsOf(keptInPlace([], during.services)), ['c', 'b', 'a'], 'a page that is opened now has trouble first');
});

t.test('a node has the fence devices that are configured for it', async (t) => {
  const device = (id: string, more = '') =>
    `<primitive class="stonith" id="${id}" type="fence_lab">${pairs('instance_attributes', `${id}-p`, { pcmk_host_list: 'n2' })}${more}</primitive>`;
  const { nodes } = view({ resources: device('ipmi') + device('spare', meta('spare', { 'target-role': 'Stopped' })) });
  t.same(
    nodes.map(({ fenceDevices }) => fenceDevices),
    [['power'], ['ipmi', 'power'], ['power']],
  );
});

t.test('a fencing stays among the events after any number of starts', async (t) => {
  const ids = Array.from({ length: 30 }, (_, at) => `r${at}`);
  const history = ids.map((id, at) => `n${1 + (at % 3)} ${id} start`);
  const { events } = view({ resources: ids.map((id) => primitive(id)).join(''), history }, [fencing('success', 3600)]);
  t.match(
    events.map(({ text }) => text),
    [/^r0, r3, r6 and 7 more started on n1$/, /n2$/, /n3$/, 'n2 was fenced'],
  );
});

t.test('only a fix that pcs can make has a button', async (t) => {
  t.equal(pcsFixOf('crm resource cleanup web n1')?.line, 'resource cleanup web node=n1');
  t.equal(pcsFixOf('crm node online n1')?.line, 'node unstandby n1');
  t.equal(pcsFixOf('crm node online n1 && crm cluster start n2')?.line, undefined);
});
