/** An excuse counts only if lifting it helps, and the verdict names it. */
import t from 'tap';
import type { Element } from '../../../cib/xml/element.js';
import { DUMMY, deployed } from './cluster.js';

const BASE = [`primitive db ${DUMMY}`, `primitive agent ${DUMMY}`, 'clone agents agent'];
const STATEFUL = [
  'primitive pg ocf:pacemaker:Stateful',
  'clone pgs pg meta promotable=true',
  'location primary pgs role=Promoted 100: n1',
];
const UNIQUE = [`primitive ip ${DUMMY}`, 'clone ips ip meta globally-unique=true clone-node-max=1'];
const STICKY_GROUP = [
  `primitive fs ${DUMMY}`,
  `primitive ip ${DUMMY}`,
  'group shop fs ip meta resource-stickiness=1000',
  'location only ip rule -100: #uname ne n1',
];
const link = (node: string, value: number): string => `crm_attribute -N ${node} -l reboot -n link -v ${value}`;

for (const { site = BASE, setting = [], change, down } of [
  { setting: ['node standby n2'], change: ['location l db rule -100: not_defined pingdd'], down: /not running: db/ },
  { setting: ['node standby n2'], change: ['colocation x -inf: db agents'], down: /not running: db/ },
  {
    setting: ['node standby n2', link('n1', 1)],
    change: ['location l db rule -inf: defined link'],
    down: /not running: db/,
  },
  {
    site: [...BASE, 'node n3: n3'],
    change: ['location l db rule -inf: #uname ne n3', 'location cli-ban-agents-on-n2 agents -inf: n2'],
    down: /not running: db/,
  },
  { change: ['colocation x inf: agents db'], down: /only 1 of 2 instances running: agent/ },
  { change: ['location l agents rule -inf: #uname ne n1 and #uname ne nn2'], down: /only 1 of 2/ },
  {
    setting: [link('n1', 1)],
    change: ['location l agents rule -inf: #uname eq n9 or not_defined link'],
    down: /only 1 of 2/,
  },
  { change: ['location l1 agents -inf: n1', 'location l2 agents -inf: n2'], down: /not running: agent/ },
  { site: UNIQUE, change: ['location l ips rule -inf: #uname ne n1'], down: /not running: ip:\d/ },
  { site: STICKY_GROUP, change: ['location cli-ban-fs-on-n1 fs -inf: n1'], down: /not running: ip/ },
  { site: STICKY_GROUP, change: ['node n1: n1 attributes standby=on'], down: /not running: ip/ },
  { site: STATEFUL, change: ['location l pgs -inf: n1'], down: /not promoted: pg/ },
  {
    change: [`primitive agent ${DUMMY} meta target-role=Stopped`, 'location l db rule -inf: not_defined x'],
    down: /not running: db/,
  },
  {
    change: [`primitive new ${DUMMY}`, 'rsc_ticket held site: new', 'location l new rule -inf: not_defined x'],
    down: /not running: new/,
  },
  {
    site: [...BASE, `primitive there ${DUMMY}`, 'location pin there -inf: n1'],
    setting: ['node standby n2'],
    change: [`primitive new ${DUMMY}`, 'location l new rule -inf: not_defined x'],
    down: /not running: new/,
  },
  {
    site: [`primitive db ${DUMMY}`],
    setting: ['node standby n2', link('n1', 1), link('n2', 0)],
    change: ['location l db -inf: n1', 'location net db rule -inf: link lt 1'],
    down: /not running: db/,
  },
  {
    site: [
      'node n1: n1 utilization cpu=2',
      'node n2: n2 utilization cpu=1',
      'property placement-strategy=utilization',
      `primitive db ${DUMMY} utilization cpu=1 meta priority=10`,
      `primitive agent ${DUMMY} utilization cpu=1`,
      'clone agents agent',
      'location home db 1: n1',
    ],
    change: ['location l db 50: n2'],
    down: /only 1 of 2 instances running: agent/,
  },
])
  t.test(`${[...setting, ...change].join('; ')} is an outage`, async (t) => {
    const { cluster, load } = await deployed(t, site, setting);
    const before = cluster.configuration;
    t.match(await load('-F --rollback-on-failure', change), { status: 1, output: /refuses a change that would leave/ });
    t.equal(cluster.configuration, before);
    t.match(await load('-F --follow', change), { status: 3, output: down });
  });

for (const { site = BASE, setting = [], change, wait } of [
  {
    setting: ['node standby n2', 'resource stop agents'],
    change: ['location l db -inf: n1'],
    wait: 'not running while n2 is in standby: db',
  },
  {
    setting: ['node standby n2', link('n1', 1)],
    change: ['location l db -inf: n1', 'location net db rule -inf: not_defined link'],
    wait: 'not running while n2 is in standby: db',
  },
  {
    setting: ['resource ban db n2'],
    change: ['location l db -inf: n1'],
    wait: 'not running while the ban cli-ban-db-on-n2 exists: db',
  },
  {
    setting: ['resource stop agents', 'site ticket standby site'],
    change: ['order o agents db', 'rsc_ticket held site: db'],
    wait: 'not running while agents is disabled and ticket site is not granted: db',
  },
  {
    site: [...BASE, 'order o agents db'],
    change: ['clone agents agent meta clone-max=0'],
    wait: 'not running while agents has fewer instances: db',
  },
  {
    setting: ['maintenance on'],
    change: [`primitive new ${DUMMY}`, `primitive watch ${DUMMY}`, 'location net new rule -inf: not_defined link'],
    wait: 'not running while maintenance-mode is set: ',
  },
  {
    site: [...STATEFUL, `primitive vip ${DUMMY}`, 'colocation k inf: vip pgs:Promoted'],
    change: ['clone pgs pg meta promotable=true target-role=Unpromoted'],
    wait: 'not running while pgs is demoted: vip',
  },
  { change: ['location l agents -inf: n2'] },
  {
    site: [...BASE, `primitive fs ${DUMMY}`, 'clone fss fs', 'colocation k inf: fss agents'],
    change: ['location l agents -inf: n2'],
  },
  {
    site: [...BASE, 'bundle box podman image=x replicas=2', 'colocation k inf: agents box'],
    change: ['bundle box podman image=x replicas=1'],
  },
  { change: ['location l agents rule -inf: #uname eq n2'] },
  { change: ['clone agents agent meta clone-max=1', 'colocation x inf: agents db'] },
  { site: UNIQUE, change: ['clone ips ip meta globally-unique=true clone-node-max=1 clone-max=1'] },
])
  t.test(`${[...setting, ...change].join('; ')} is excused`, async (t) => {
    const { load } = await deployed(t, site, setting);
    const { status, output } = await load('-F --follow', change);
    t.equal(status, 0, output);
    if (wait) t.match(output, wait);
    else t.notMatch(output, ' while ');
  });

t.test('-w warns of a wait that the change has not asked for', async (t) => {
  const { cluster } = await deployed(t, [...BASE, 'order o agents db'], ['node standby n2']);
  t.notMatch(await cluster.run('crm -w resource stop agents'), { output: / while / });
  await cluster.run('crm -w resource start agents');
  t.match(await cluster.run('crm -w configure location l db -inf: n1'), {
    status: 0,
    output: /WARNING: not running while n2 is in standby: db/,
  });
});

for (const [id, status] of [
  ['agent', 0],
  ['db', 3],
] as const)
  t.test(`a node that is lost during a start of ${id} ends the wait`, async (t) => {
    const { cluster } = await deployed(t, [...BASE, `location home db ${id === 'db' ? '-inf' : '100'}: n1`]);
    const state = cluster.root.child('status')?.child('node_state', 'n2') as Element;
    const isStarting = (each: Element) => each.get('operation') === 'start' && each.get('op-status') === '-1';
    let lost: Element | undefined;
    const step = async (): Promise<void> => {
      if (!lost && state.some(isStarting)) lost = state.set('in_ccm', 'false').set('crmd', 'offline').clone();
      // A dead node reports no result.
      if (lost) state.children.splice(0, Infinity, ...lost.clone().children);
      for (const child of state.elements()) child.parent = state;
    };
    const line = `crm -o core.idle_timeout=30 --follow configure set ${id}.params.fake 2`;
    const result = await cluster.run(line, { step });
    t.ok(lost);
    t.match(result, { status, output: /n2 was fenced or left/ }, result.output);
    t.notMatch(result.output, /time ran out/);
  });

t.test('a wait for a date specification ends on the hour', async (t) => {
  const { cluster, load } = await deployed(t, BASE);
  const hour = new Date(cluster.direct().waiter.now()).getHours();
  const { output } = await load('--follow', [`location night db rule -inf: date spec hours=${hour}`]);
  t.match(output, new RegExp(`time rule applies \\(until \\S+ 0?${(hour + 1) % 24}:00:00\\): db`));
});

t.test('the refusal of fewer instances names the way to ask for them', async (t) => {
  const { load } = await deployed(t, BASE);
  t.match(await load('--rollback-on-failure', ['colocation x inf: agents db']), {
    output: /would leave instances of agent down.*lower clone-max/s,
  });
});

t.test('the end of maintenance mode names what was added meanwhile, and does not start', async (t) => {
  const { cluster, load } = await deployed(t, BASE, ['maintenance on', `configure primitive new ${DUMMY}`]);
  await load('-w', ['location l new rule -inf: not_defined x']);
  t.match(await cluster.run('crm --follow maintenance off'), { output: /still not running: new/ });
});

t.test('a start that waits for a time rule has missed its goal', async (t) => {
  const { cluster } = await deployed(t, [...BASE, 'location later db rule -inf: date lt 2999-01-01']);
  t.match(await cluster.run('crm --follow resource start db'), { status: 3, output: /db did not start/ });
});

t.test('a later maintenance mode of its only node leaves a change untested', async (t) => {
  const { cluster } = await deployed(t, [...BASE, 'location only db -inf: n2']);
  const lines = ['crm node maintenance n1'];
  const step = async (kind: string): Promise<void> => {
    if (kind === 'sleep') for (const line of lines.splice(0)) await cluster.run(line);
  };
  t.match(await cluster.run('crm --follow configure set db.params.fake 2', { step }), { status: 3 });
});
