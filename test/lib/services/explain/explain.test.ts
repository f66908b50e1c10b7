import t from 'tap';
import { within } from '../../../../cib/cluster/model/relations.js';
import { addScores } from '../../../../cib/number/score.js';
import { parseXml } from '../../../../cib/xml/parse.js';
import { schedule } from '../../../../lib/scheduler/schedule.js';
import type { Explanation } from '../../../../lib/services/explain/explanation.js';
import { explain } from '../../../../lib/why/explain.js';
import { explanationText } from '../../../../lib/why/text.js';
import { meta, primitive } from '../../../harness/cib.js';
import { cibOf, type Situation } from '../../scheduler/placed.js';

const NOW = Date.UTC(2026, 0, 1);
const decide = (situation: Situation, explaining = true) =>
  schedule(parseXml(cibOf(situation)), { now: NOW, explain: explaining });
const why = (situation: Situation, resource: string, node?: string): Explanation =>
  explain(decide(situation), resource, node);

const location = (id: string, rsc: string, node: string, score: string): string =>
  `<rsc_location id="${id}" rsc="${rsc}" node="${node}" score="${score}"/>`;
const together = (id: string, rsc: string, other: string, score: string): string =>
  `<rsc_colocation id="${id}" rsc="${rsc}" with-rsc="${other}" score="${score}"/>`;
const order = (id: string, first: string, then: string): string =>
  `<rsc_order id="${id}" first="${first}" then="${then}"/>`;

t.test('score contributions', (t) => {
  const cases: readonly (readonly [string, Situation, string, Record<string, number>])[] = [
    [
      'locations',
      { resources: primitive('x'), constraints: location('a', 'x', 'n1', '5') + location('b', 'x', 'n1', '-2') },
      'x',
      { 'location a': 5, 'location b': -2 },
    ],
    [
      'stickiness',
      { resources: primitive('x', meta('x', { 'resource-stickiness': 7 })), active: { x: 'n1' } },
      'x',
      { stickiness: 7 },
    ],
    [
      'a colocation',
      { resources: primitive('x') + primitive('y'), constraints: together('c', 'y', 'x', '30') },
      'y',
      { 'colocation c': 30 },
    ],
    [
      'a colocated dependent',
      {
        resources: primitive('x') + primitive('y'),
        constraints: together('c', 'y', 'x', 'INFINITY') + location('a', 'y', 'n1', '11'),
      },
      'x',
      { 'dependent c': 11 },
    ],
    [
      'failures',
      {
        resources: primitive('x', meta('x', { 'migration-threshold': 1 })),
        transient: { n1: { 'fail-count-x#monitor_10000': '1' } },
      },
      'x',
      { failure: -1_000_000 },
    ],
    [
      'health',
      {
        resources: primitive('x'),
        options: { 'node-health-strategy': 'custom' },
        attributes: { n1: { '#health-disk': '-4' } },
      },
      'x',
      { 'health custom': -4 },
    ],
    [
      'room',
      {
        resources: primitive('x', `<utilization id="u"><nvpair id="u1" name="cpu" value="4"/></utilization>`),
        options: { 'placement-strategy': 'utilization' },
        room: { n1: { cpu: 1 }, n2: { cpu: 8 }, n3: { cpu: 8 } },
      },
      'x',
      { utilization: -1_000_000 },
    ],
    [
      'a ticket',
      { resources: primitive('x'), constraints: '<rsc_ticket id="tc" rsc="x" ticket="T"/>' },
      'x',
      { 'ticket tc': -1_000_000 },
    ],
    [
      'promotion scores',
      {
        resources: `<clone id="X">${primitive('x')}${meta('X', { promotable: 'true', 'clone-max': 1 })}</clone>`,
        transient: { n1: { 'master-x': '9' } },
        active: { x: 'n1' },
      },
      'X',
      { promotion: 9 },
    ],
  ];
  for (const [what, situation, resource, parts] of cases) {
    const { nodes } = why(situation, resource);
    const account = nodes.find(({ node }) => node === 'n1');
    const found = account?.contributions.map(({ source, id, score }) => [id ? `${source} ${id}` : source, score]);
    t.match(Object.fromEntries(found ?? []), parts, what);
  }
  t.end();
});

t.test('contributions add up to the scores', (t) => {
  const group = `<group id="g">${primitive('a')}${primitive('b')}</group>`;
  const clone = `<clone id="X">${primitive('x')}${meta('X', { 'clone-max': 2, promotable: 'true' })}</clone>`;
  const cluster = decide({
    nodes: ['n1', 'n2', 'n3', '!n4'],
    resources: `${group}${clone}${primitive('p', meta('p', { 'resource-stickiness': 3 }))}`,
    constraints:
      location('l1', 'g', 'n1', '50') +
      together('c1', 'p', 'g', '20') +
      `<rsc_colocation id="c2" rsc="g" with-rsc="X" with-rsc-role="Promoted" score="INFINITY"/>` +
      location('l2', 'X', 'n3', '-INFINITY'),
    transient: { n1: { 'master-x': '3' }, n2: { 'master-x': '5' } },
    active: { x: 'n1', p: 'n2', a: 'n1' },
  });
  let compared = 0;
  for (const resource of cluster.resources.flatMap((top) => [...within(top)])) {
    if (resource.kind !== 'primitive') continue;
    const entries = cluster.scoreTrace?.of(resource).filter(({ to }) => to === 'placement') ?? [];
    for (const { node, score } of resource.candidates.values()) {
      const parts = entries.filter((entry) => entry.node === node);
      const sum = parts.reduce((total, part) => addScores(total, part.score), 0);
      t.equal(sum, score, `${resource.id} on ${node.name}`);
      compared++;
    }
  }
  t.ok(compared > 15);
  t.equal(decide({ resources: primitive('x') }, false).scoreTrace, undefined, 'nothing is kept unless asked for');
  t.end();
});

t.test('obstacles', (t) => {
  const x = primitive('x');
  const off = (id: string): string => primitive(id, meta(id, { 'target-role': 'Stopped' }));
  const cases: readonly (readonly [string, Situation, string, RegExp])[] = [
    ['target-role', { resources: off('x') }, 'target-role', /target-role of x is Stopped/],
    ['stop-all', { resources: x, options: { 'stop-all-resources': 'true' } }, 'stop-all-resources', /stop-all/],
    [
      'maintenance',
      { resources: x, options: { 'maintenance-mode': 'true' } },
      'maintenance',
      /cluster is in maintenance mode/,
    ],
    ['unmanaged', { resources: primitive('x', meta('x', { 'is-managed': 'false' })) }, 'unmanaged', /unmanaged/],
    ['quorum', { resources: x, quorum: false }, 'quorum', /no quorum/],
    ['no device', { resources: x, options: { 'fencing-enabled': 'true' } }, 'no-fencing-device', /no fencing device/],
    [
      'a node that joins',
      {
        resources: `${x}<primitive id="power" class="stonith" type="fence_lab"/>`,
        nodes: ['n1', '~n2'],
        options: { 'fencing-enabled': 'true' },
      },
      'joining',
      /n2 is joining: x starts after it is probed there/,
    ],
    ['no node', { resources: x, nodes: ['!n1'] }, 'no-node', /no node can run x|x cannot run on n1: offline/],
    [
      'an ordering',
      { resources: x + off('y'), constraints: order('o', 'y', 'x') },
      'ordering',
      /x is ordered after start of y, which is not possible: its target-role is Stopped/,
    ],
    [
      'a ticket',
      { resources: x, constraints: '<rsc_ticket id="tc" rsc="x" ticket="T"/>' },
      'ticket',
      /ticket T is not granted \(constraint tc\)/,
    ],
  ];
  for (const [what, situation, kind, text] of cases) {
    const explanation = why(situation, 'x');
    t.notOk(explanation.runs, `${what}: it does not run`);
    t.match(
      explanation.obstacles.find((each) => each.kind === kind),
      { text },
      what,
    );
    const [verdict = '', ...first] = explanationText(explanation).split('\n');
    t.match(
      verdict,
      kind === 'joining'
        ? /x is not running yet: its start is waiting/
        : /x is (?:down|stopped), and no start is scheduled/,
    );
    t.match(first.slice(0, 4).join('\n'), text, `${what}, in the first lines`);
  }
  t.same(why({ resources: x }, 'x').obstacles, [], 'nothing');
  t.end();
});

t.test('the smallest change', (t) => {
  const x = primitive('x');
  const cases: readonly (readonly [string, Situation, string | undefined, string | undefined])[] = [
    [
      'start it',
      { resources: primitive('x', meta('x', { 'target-role': 'Stopped' })) },
      undefined,
      'crm resource start x',
    ],
    [
      'a ban of the configuration stays',
      {
        resources: x,
        nodes: ['n1'],
        constraints:
          location('a', 'x', 'n1', '-5') + location('b', 'x', 'n1', '-INFINITY') + location('z', 'x', 'n1', '9'),
      },
      undefined,
      undefined,
    ],
    [
      'clear failures',
      {
        resources: primitive('x', meta('x', { 'migration-threshold': 1 })),
        nodes: ['n1'],
        transient: { n1: { 'fail-count-x#monitor_10000': '1' } },
      },
      undefined,
      'crm resource cleanup x n1',
    ],
    [
      'bring the node back',
      { resources: x, nodes: ['n1'], attributes: { n1: { standby: 'on' } } },
      'n1',
      'crm node online n1',
    ],
    [
      'start what comes first',
      {
        resources: x + primitive('y', meta('y', { 'target-role': 'Stopped' })),
        constraints: order('o', 'y', 'x'),
      },
      undefined,
      'crm resource start y',
    ],
    [
      'grant the ticket',
      { resources: x, constraints: '<rsc_ticket id="tc" rsc="x" ticket="T"/>' },
      undefined,
      'crm --force site ticket grant T',
    ],
    [
      'take away what holds it elsewhere',
      { resources: x, constraints: location('a', 'x', 'n2', '10') },
      'n1',
      'crm configure delete a',
    ],
    ['ask for it', { resources: x }, 'n3', 'crm resource move x n3'],
    [
      'take away what made it go there',
      { resources: x, constraints: location('a', 'x', 'n3', '10') },
      'n3',
      'crm configure delete a',
    ],
    ['it is healthy', { resources: x, constraints: location('a', 'x', 'n3', '10') }, undefined, undefined],
    [
      'regain quorum',
      { resources: x, nodes: ['n1', '!n2', '!n3'], quorum: false },
      undefined,
      'crm cluster start n2 n3',
    ],
    [
      'lift a ban, and ask for it',
      {
        resources: x,
        constraints: location('a', 'x', 'n1', '50') + location('cli-ban-x-on-n3', 'x', 'n3', '-INFINITY'),
      },
      'n3',
      'crm resource clear x; crm resource move x n3',
    ],
    ['start the node', { resources: x, nodes: ['!n1'] }, undefined, 'crm cluster start n1'],
    ['nothing helps', { resources: x, nodes: [] }, undefined, undefined],
  ];
  for (const [what, situation, node, command] of cases) {
    const cib = parseXml(cibOf(situation));
    const before = String(cib.clone().children.length);
    const { remedy } = explain(schedule(cib, { now: NOW, explain: true }), 'x', node);
    t.equal(remedy?.command, command, what);
    t.equal(String(cib.children.length), before);
  }
  t.notOk(explain(decide({ resources: x }), 'x', 'n3', { remedy: false }).remedy, 'only if it is wanted');
  t.end();
});

t.test('an unmanaged member keeps its group on a node that is shutting down', async (t) => {
  const members = primitive('a') + primitive('b') + primitive('c', meta('c', { 'is-managed': 'false' }));
  const situation = {
    resources: `<group id="g">${members}</group>`,
    active: { a: 'n1', b: 'n1', c: 'n1' },
    transient: { n1: { shutdown: '1' } },
  };
  const text = explanationText(why(situation, 'a'));
  t.match(text, /^a is running; it has to stop, but cannot\./);
  t.match(text, 'a cannot stop before c, which is unmanaged, so the shutdown of n1 waits too');
  t.match(text, /Then a would run on n2\.\n {2}crm resource manage c\n/);
});

t.test('recovery of a failed resource', (t) => {
  const failure =
    '<lrm_rsc_op id="x_last_failure_0" operation_key="x_monitor_10000" operation="monitor" interval="10000" call-id="9" rc-code="7" op-status="0" exit-reason="gone" transition-key="1:1:0:x" transition-magic="0:7;1:1:0:x"/>';
  const situation = {
    resources: primitive('x'),
    active: { x: 'n1' },
    transient: { n1: { 'fail-count-x#monitor_10000': '1' } },
  };
  const cib = parseXml(cibOf(situation).replace('</lrm_resource>', `${failure}</lrm_resource>`));
  const explanation = explain(schedule(cib, { now: NOW, explain: true }), 'x');
  t.same(explanation.standings[0]?.failures, ['monitor on n1: Not running: gone']);
  t.match(
    explanationText(explanation),
    /^x is failed: it will be restarted\.\n {2}x: Started on n1, failed \(monitor on n1: Not running: gone\) \[stop on n1; start on n1\]\n/,
  );
  t.same(why(situation, 'x').standings[0]?.failures, [], 'what is past is not told');
  t.end();
});

t.test('failures that ban a resource', (t) => {
  const failed = (task: string, code: number) => {
    const entry = (id: string) =>
      `<lrm_rsc_op id="x_${id}" operation_key="x_${task}_0" operation="${task}" interval="0" call-id="9" rc-code="${code}" op-status="0" exit-reason="disk on fire" transition-key="1:1:${task === 'monitor' ? 7 : 0}:x" transition-magic="0:${code};1:1:0:x"/>`;
    const last =
      task === 'start'
        ? '<lrm_rsc_op id="x_last_0" operation_key="x_stop_0" operation="stop" interval="0" call-id="10" rc-code="0" op-status="0" transition-key="1:1:0:x" transition-magic="0:0;1:1:0:x"/>'
        : entry('last_0');
    return `<lrm_resource id="x" class="ocf" provider="pacemaker" type="Dummy">${last}${entry('last_failure_0')}</lrm_resource>`;
  };
  const x = primitive('x', meta('x', { 'migration-threshold': 2 }));
  const counted = (name: string, value: string) => ({ [`fail-count-x#${name}`]: value });
  const everywhere = (attributes: Readonly<Record<string, string>>) => ({ n1: attributes, n2: attributes });
  const cases: readonly (readonly [string, Situation, string, RegExp])[] = [
    [
      'the agent is not installed, as probes found',
      { resources: x },
      failed('monitor', 5),
      /-INFINITY {2}probe failed there \(Not installed: disk on fire\)/,
    ],
    [
      'the same of a clone',
      { resources: `<clone id="X">${x}</clone>` },
      failed('monitor', 5),
      /-INFINITY {2}probe failed there \(Not installed: disk on fire\)\n/,
    ],
    [
      'a single start of a clone',
      { resources: `<clone id="X">${x}</clone>`, transient: everywhere(counted('start_0', 'INFINITY')) },
      failed('start', 1),
      /start failed there \(Error occurred: disk on fire\): a failed start bans it from the node \(start-failure-is-fatal\)/,
    ],
    [
      'the same of a member of a group',
      { resources: `<group id="g">${x}${primitive('y')}</group>` },
      failed('monitor', 5),
      /-INFINITY {2}probe failed there \(Not installed: disk on fire\)\n {2}n2/,
    ],
    [
      'the configuration is wrong wherever it is',
      { resources: x },
      failed('start', 6),
      /-INFINITY {2}start failed there \(Not configured: disk on fire\)/,
    ],
    [
      'the agent is not installed, as starts found',
      { resources: x, transient: everywhere(counted('start_0', 'INFINITY')) },
      failed('start', 5),
      /-INFINITY {2}start failed there \(Not installed: disk on fire\)/,
    ],
    [
      'a single start',
      { resources: x, transient: everywhere(counted('start_0', 'INFINITY')) },
      failed('start', 1),
      /start failed there \(Error occurred: disk on fire\): a failed start bans it from the node \(start-failure-is-fatal\)/,
    ],
    [
      'as often as it may',
      { resources: x, transient: everywhere(counted('monitor_10000', '2')) },
      failed('monitor', 1),
      /fail count reached the limit \(migration-threshold=2\); most recently, probe failed \(Error occurred: disk on fire\)/,
    ],
  ];
  for (const [what, situation, history, text] of cases) {
    const cib = cibOf({ nodes: ['n1', 'n2'], ...situation });
    const xml = cib.replaceAll('<lrm_resources>', `<lrm_resources>${history}`);
    const explanation = explain(schedule(parseXml(xml), { now: NOW, explain: true }), 'x');
    t.match(explanationText(explanation), text, what);
    t.equal(explanation.remedy?.command, 'crm resource cleanup x', `${what}: the change`);
  }
  const others = [together('c', 'y', 'x', 'INFINITY'), order('o', 'x', 'y')];
  for (const constraints of [...others, others.join('')]) {
    const cib = cibOf({ nodes: ['n1', 'n2'], resources: x + primitive('y'), constraints });
    const xml = cib.replaceAll('<lrm_resources>', `<lrm_resources>${failed('monitor', 5)}`);
    const { remedy } = explain(schedule(parseXml(xml), { now: NOW, explain: true }), 'y');
    t.equal(remedy?.command, 'crm resource cleanup x', `what needs it: ${constraints}`);
  }
  t.end();
});

t.test('nodes with equal scores', (t) => {
  const x = primitive('x');
  const sticky = primitive('x', meta('x', { 'resource-stickiness': 1 }));
  const clone = `<clone id="X">${x}</clone>`;
  const cases: readonly (readonly [string, Situation, string, RegExp | undefined])[] = [
    [
      'by load',
      { resources: x },
      'x',
      /^n1, n2, n3 have equal scores.* fewest assigned resources.*; resource-stickiness would keep it/,
    ],
    ['by name', { resources: x, options: { 'placement-strategy': 'minimal' } }, 'x', /broken by node name/],
    ['by room', { resources: x, options: { 'placement-strategy': 'balanced' } }, 'x', /most free capacity/],
    ['not yet held', { resources: sticky, nodes: ['n1', 'n2', '!n3'] }, 'x', /^n1, n2 have equal scores.* node name$/],
    ['held by stickiness', { resources: sticky, active: { x: 'n2' } }, 'x', undefined],
    ['preferred', { resources: x, constraints: location('a', 'x', 'n2', '1') }, 'x', undefined],
    ['nowhere', { resources: x, nodes: ['!n1', '!n2'] }, 'x', undefined],
    ['everywhere', { resources: clone }, 'X', undefined],
  ];
  for (const [what, situation, resource, expected] of cases) {
    const { tie } = why(situation, resource);
    if (expected) t.match(tie, expected, what);
    else t.equal(tie, undefined, what);
  }
  t.end();
});

t.test('groups and clones as a whole', (t) => {
  const group = `<group id="g">${primitive('a')}${primitive('b', meta('b', { 'target-role': 'Stopped' }))}</group>`;
  const half = why({ resources: group, active: { a: 'n1' } }, 'g');
  t.equal(half.runs, false, 'a group runs if all of it does');
  t.same(
    half.standings.map(({ resource, next }) => [resource, next?.node]),
    [
      ['a', 'n1'],
      ['b', undefined],
    ],
  );
  const clone = `<clone id="X">${primitive('x')}</clone>`;
  t.equal(why({ resources: clone }, 'X', 'n2').runs, true, 'a clone runs on a node if an instance does');
  t.equal(why({ resources: clone, constraints: location('a', 'X', 'n2', '-INFINITY') }, 'x', 'n2').runs, false);
  t.end();
});

t.test('unknown resources and nodes', (t) => {
  t.throws(() => why({ resources: primitive('x') }, 'y'), { code: 'ENXIO', message: 'resource y not found' });
  t.throws(() => why({ resources: primitive('x') }, 'x', 'n9'), { code: 'ENXIO', message: 'node n9 not found' });
  t.end();
});

t.test('the chain of dependencies reaches the promotion score', async (t) => {
  const situation = (score: string): Situation => ({
    resources: `<group id="web">${primitive('address')}${primitive('website')}</group><clone id="dbs">${primitive('db')}${meta('dbs', { promotable: 'true' })}</clone>`,
    constraints: `<rsc_colocation id="with-db" rsc="web" with-rsc="dbs" with-rsc-role="Promoted" score="INFINITY"/><rsc_location id="best" rsc="dbs" role="Promoted" node="n2" score="${score}"/>`,
  });
  const text = (score: string): string => explanationText(why(situation(score), 'website'));
  t.match(
    text('50'),
    /website must run with address \(group web\).*promoted instance of dbs \(colocation with-db\)\n +dbs is to be promoted on n2.*n2: .*best: 50/s,
  );
  t.match(text('-50'), /address is placed on no node.*dbs is promoted on no node/s);
});

t.test('the chain follows an ordering that blocks', async (t) => {
  const bans = ['n1', 'n2', 'n3'].map((node) => location(`not-${node}`, 'x', node, '-INFINITY')).join('');
  const { chain } = why({ resources: primitive('x') + primitive('y'), constraints: order('o', 'x', 'y') + bans }, 'y');
  t.match(chain, [{ other: 'x', reasons: ['x is placed on no node', /not-n1/] }]);
});

t.test('a stopped dependency is the one to start', async (t) => {
  const vip = primitive('vip', meta('vip', { 'target-role': 'Stopped' }));
  const x = primitive('x');
  const y = primitive('y');
  const cases: Record<string, Situation> = {
    'an earlier member of the group': { resources: `<group id="g">${vip}${y}${x}</group>` },
    'a member of another group': {
      resources: `<group id="g">${vip}${y}</group>${x}`,
      constraints: together('c', 'x', 'g', 'INFINITY'),
    },
    'an indirect dependency': {
      resources: vip + y + x,
      constraints: together('c', 'x', 'y', 'INFINITY') + together('d', 'y', 'vip', 'INFINITY'),
    },
  };
  for (const [name, situation] of Object.entries(cases)) {
    const explanation = why(situation, 'x');
    t.equal(explanation.remedy?.command, 'crm resource start vip', name);
    t.notMatch(explanationText(explanation), 'vip is ordered after', name);
  }
});

t.test('the real cause is named', async (t) => {
  const textOf = (situation: Situation, edit = (xml: string) => xml): string =>
    explanationText(explain(schedule(parseXml(edit(cibOf(situation))), { now: NOW, explain: true }), 'x'));
  const device = '<primitive id="f" class="stonith" type="fence_dummy"/>';
  t.match(textOf({ resources: device + primitive('x', meta('x', { 'is-managed': 'false' })) }), 'x is unmanaged');
  const running = { resources: `<group id="g">${primitive('x')}</group>`, active: { x: 'n1' } };
  const freeze = '<rsc_ticket id="t" rsc="g" ticket="site" loss-policy="freeze"/>';
  t.match(textOf({ ...running, constraints: freeze }), 'x is frozen');
  const fail = (xml: string) => xml.replace('rc-code="0"', 'rc-code="1"');
  t.match(
    textOf(running, (xml) => fail(xml).replace('op-status="0"', 'op-status="2"')),
    'start on n1: Timed out',
  );
  const migration = 'migrate_to_0" operation="migrate_to" migrate_source="n1" migrate_target="n2"';
  t.match(
    textOf(running, (xml) => fail(xml).replace('start_0" operation="start"', migration)),
    'migrate_to on n1: Error',
  );
  const twice = {
    resources: primitive('x', meta('x', { 'multiple-active': 'block' })),
    active: { x: 'n1', COPY: 'n2' },
  };
  t.match(
    textOf(twice, (xml) => xml.replaceAll('COPY', 'x')),
    'multiple-active=block',
  );
  const resources = `${primitive('x')}<clone id="c">${meta('c', { promotable: 'true' })}${primitive('y')}</clone>`;
  const constraints = '<rsc_colocation id="k" rsc="x" with-rsc="c" with-rsc-role="Unpromoted" score="-INFINITY"/>';
  t.match(textOf({ resources, constraints }), 'x must not run with an unpromoted instance of c');
});

t.test('no command is suggested that would have no effect', async (t) => {
  const resources = primitive('x');
  const constraints = '<rsc_ticket id="t" rsc="x" ticket="site"/>';
  const status = '<tickets><ticket_state id="site" granted="true" standby="true"/></tickets>';
  t.match(why({ resources, constraints, status }, 'x').remedy, { command: /^crm site ticket activate site$/ });
  const health = { resources, options: { 'node-health-strategy': 'migrate-on-red' } };
  const red = { n1: { '#health-disk': 'red' } };
  t.equal(
    why({ ...health, attributes: red }, 'x', 'n1').remedy?.command,
    "crm node attribute n1 delete '#health-disk'",
  );
  t.match(why({ ...health, transient: red }, 'x', 'n1').remedy, { change: /^fix the problem/, command: /^$/ });
  const agent = '<clone id="cpus"><primitive id="cpu" class="ocf" provider="pacemaker" type="HealthCPU"/></clone>';
  const monitored = { ...health, resources: resources + agent, transient: { n1: { '#health-cpu': 'red' } } };
  const command = 'crm resource meta cpus set allow-unhealthy-nodes true';
  t.match(why(monitored, 'cpus', 'n1').remedy, { change: /^set allow-unhealthy-nodes of cpus to true/, command });
  t.match(why(monitored, 'x', 'n1').remedy, { change: /^set allow-unhealthy-nodes .* and fix the problem/, command });
});

t.test('node names match in any case', async (t) => {
  t.match(why({ resources: primitive('x'), active: { x: 'n1' } }, 'x', 'N1'), { node: 'n1', runs: true });
});

t.test('limits, tickets and ties are not mistaken for other causes', async (t) => {
  const textOf = (situation: Situation, id = 'x', node?: string) => explanationText(why(situation, id, node));
  const clone = (options = {}) =>
    `<clone id="c">${meta('c', { promotable: 'true', ...options })}${primitive('x')}</clone>`;
  const running = { resources: primitive('x'), active: { x: 'n1' } };
  t.match(textOf({ resources: clone({ 'clone-max': 0 }) }), 'x:0 exceeds the instance limit (clone-max=0)');
  t.match(textOf({ ...running, resources: clone({ 'promoted-max': 0 }) }), 'promoted-max is 0');
  const withoutTicket = textOf({
    ...running,
    resources: clone({ 'clone-max': 1 }),
    transient: { n1: { 'master-x': '5' } },
    constraints: '<rsc_ticket id="t" rsc="c" rsc-role="Promoted" ticket="site"/>',
  });
  t.match(withoutTicket, 'promotion requires ticket site');
  t.notMatch(withoutTicket, /no promotion score|colocated|equal scores/);
  t.match(textOf({ ...running, constraints: location('none', 'x', 'n2', '-1') }), 'location constraint none');
  const equal = location('a', 'x', 'n1', '5') + location('b', 'x', 'n2', '5');
  t.match(textOf({ ...running, constraints: equal }), 'the tie is broken by current node.');
});

t.test('no stop is announced unless one is scheduled', async (t) => {
  const resources = `<group id="g">${primitive('x')}${primitive('y', meta('y', { 'target-role': 'Stopped' }))}</group>`;
  const active = { x: 'n1' };
  t.match(explanationText(why({ resources, active }, 'g', 'n1')), /^g is partly running on n1\./);
  const orphan = { resources: '', active, options: { 'stop-removed-resources': 'false' } };
  t.match(explanationText(why(orphan, 'x')), /^x is running\./);
});
