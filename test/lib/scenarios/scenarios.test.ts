/** Each row is a scenario. An expectation with `!` must fail, and every other line must pass. */
import t from 'tap';
import { clusterOf, DATABASE, POWER, service } from './cluster.js';

const A = `${service('a')}; location home a 100: node1; location next a 50: node2`;
const onFail = (policy: string): string => `${POWER}; ${service('a', `on-fail=${policy}`)}; location home a 100: node1`;
const device = (id: string, targets: string): string =>
  `primitive ${id} stonith:fence_power params pcmk_host_list="${targets}"`;
const FAR =
  'primitive far ocf:pacemaker:remote op monitor interval=30s; location there a 500: far; location link far 10: node3';

const ROWS: Readonly<Record<string, readonly [configuration: string, ...scenarios: string[]]>> = {
  nodes: [
    `${POWER}; ${A}`,
    'expect a started on node1; !expect a stopped; expect a stopped on node2; !expect a started not on node1',
    'fail node1; expect a started on node2; expect a restarted; !expect a not restarted; !expect no node fenced; !expect node2 fenced',
    'fail node of a; return that node; expect a started on node1; expect node1 fenced',
    'standby node1; fail node1; return node1; expect a started on node2; online node1; expect a started on node1',
    'fail node3; expect a not restarted; fail node2; expect a stopped; expect node2 not fenced; return node3; expect a started; expect node2 fenced',
    'fail all nodes; expect a stopped; !expect a not restarted; return all nodes; expect a started',
    '!return node1; expect a stopped',
    '!expect that node fenced',
  ],
  operations: [
    `${POWER}; ${A}`,
    'fail monitor of a; expect a started on node1; expect a restarted',
    'fail resource a; expect a started on node2; cleanup a; expect a started on node1',
    'fail start of a on node2; standby node1; expect a started on node3',
    'fail start of a; fail monitor of a; expect a stopped; cleanup a; expect a started',
    'fail stop of a on node1; standby node1; expect node1 fenced; expect a started on node2',
    '!fail start of a; expect a started',
    '!fail monitor of a on node2; expect a started',
    '!fail monitor of power; expect a started',
  ],
  'threshold and expiry': [
    `${POWER}; ${A}; rsc_defaults migration-threshold=2 failure-timeout=10min`,
    'fail monitor of a; expect a started on node1; fail monitor of a; time +9m; expect a started on node2; time +PT2M; expect a started on node1',
  ],
  'endless retries': [`${POWER}; ${A}; property start-failure-is-fatal=false`, '!fail resource a; expect a started'],
  'on-fail=block': [onFail('block'), 'fail monitor of a; expect a stopped; cleanup a; expect a started'],
  'on-fail=ignore': [onFail('ignore'), 'fail monitor of a; !expect a started'],
  'on-fail=fence': [onFail('fence'), 'fail monitor of a; expect node1 fenced; expect a started'],
  'no device': [
    `${device('p', 'node2 node3')}; ${A}`,
    'fail node1; expect node1 not fenced; expect a stopped; return node1; expect a started',
  ],
  'a device only on its target': [
    `${POWER}; ${A}; location l power rule -inf: #uname ne node1`,
    'fail node1; expect a stopped',
  ],
  levels: [
    `${POWER}; ${device('p', 'node3')}; ${A}; fencing_topology node1: power,p node2: p power`,
    'fail node1; expect a stopped',
    'fail node2; expect node2 fenced',
  ],
  freeze: [`${POWER}; ${A}; property no-quorum-policy=freeze`, 'fail node2; fail node3; expect a not restarted'],
  'diskless SBD': [
    `${A}; property no-quorum-policy=freeze have-watchdog=true stonith-watchdog-timeout=10s`,
    'fail node2; expect node2 fenced; fail node3; expect node1 fenced; expect a stopped',
  ],
  unfencing: [`${POWER} meta provides=unfencing; ${A}`, 'fail node3; return node3; expect a not restarted'],
  dependants: [
    `${POWER}; ${A}; ${service('b')}; ${service('c')}; order o Mandatory: a b; colocation k -inf: b a; colocation w inf: c a`,
    'expect b started apart from a; !expect b started with a; !expect c started apart from a',
    'fail monitor of a; expect b restarted; expect c not restarted; expect stop of a after stop of b; !expect start of a after start of b',
    'standby node1; !expect start of c after start of a',
  ],
  'live migration': [
    `${POWER}; ${A}; rsc_defaults allow-migrate=true`,
    'standby node1; expect a started on node2; online node1; expect a not restarted',
  ],
  roles: [
    `${POWER}; ${DATABASE}`,
    'expect db started instances 3; expect dbs unpromoted instances 2; !expect db promoted instances 2; !expect db not promoted',
    'fail node of db:Promoted; return that node; expect db unpromoted on that node; expect db not restarted',
    'attribute node2 master-db=-INFINITY; attribute node3 master-db=-INFINITY; fail node1; expect db not promoted; expect db started',
    'fail monitor of db on node2; expect db restarted',
    '!fail node of db; expect db started',
  ],
  'a remote node': [
    `${POWER}; ${A}; ${FAR}`,
    'expect a started on far; fail far; expect far fenced; expect a started on node1; return far; expect a started on far',
    'fail node of far; expect a not restarted; expect far not fenced',
  ],
  'a remote node without a device': [`${device('p', 'node1 node2 node3')}; ${A}; ${FAR}`, 'fail far; expect a stopped'],
  'a guest node': [
    `${POWER}; ${A}; ${service('vm', 'meta remote-node=guest')}; location in a 500: guest`,
    'fail guest; expect vm restarted; expect a restarted; expect a started on guest',
    'fail node of vm; expect a restarted; expect a started on guest',
    'standby node of vm; expect a restarted; expect a started on guest',
  ],
  attributes: [
    `${POWER}; ${A}; location net a rule -inf: not_defined pingd or pingd lt 1`,
    'expect a stopped; attribute all nodes pingd=1; attribute node1 pingd=0; fail node2; return node2; expect a started on node2',
  ],
  tickets: [
    `${POWER}; ${A}; rsc_ticket t site: a loss-policy=fence`,
    'expect a stopped; ticket grant site; expect a started; ticket revoke site; expect node1 fenced; expect a stopped',
    'ticket grant site; ticket standby site; expect a stopped; expect no node fenced; ticket activate site; expect a started',
  ],
  time: [
    `${POWER}; ${A}; location l a rule -inf: date gt 2027-01-01`,
    'time 2026-12-30; expect a started; time +3d; expect a stopped',
  ],
};

for (const [name, [configuration, ...scenarios]] of Object.entries(ROWS)) {
  t.test(name, async (t) => {
    const cluster = await clusterOf(t.testdir(), configuration.replaceAll('; ', '\n'));
    const before = cluster.saved();
    for (const scenario of scenarios) {
      const lines = ['scenario s', ...scenario.split('; ')];
      const { ok, said } = await cluster.test(lines.join('\n').replaceAll('!', ''));
      const failed = [...said.matchAll(/^ {2}f\.test:(\d+): /gm)].map(([, line]) => Number(line));
      const wanted = lines.flatMap((line, at) => (line.startsWith('!') ? at + 1 : []));
      t.same({ ok, failed }, { ok: wanted.length === 0, failed: wanted }, scenario, { said });
    }
    t.equal(cluster.saved(), before, 'the CIB is only read');
  });
}

t.test('bad files name the place, and run nothing', async (t) => {
  const cluster = await clusterOf(t.testdir(), `${POWER}\n${service('website')}`);
  const END = '\nexpect website started';
  for (const [text, error] of [
    ['# nothing', 'f.test: the file has no scenario'],
    ['scenario s\nfail node1', "f.test:1: scenario 's' must end with an expectation"],
    ['expect website started', 'f.test:1:1: syntax in expect: Expected scenario'],
    ['scenario s\n  expect website up', 'f.test:2:18: syntax in expect: Expected started'],
    ['scenario s\nexpect websit stopped', "f.test:2: unknown resource 'websit' (did you mean website?)"],
    ['scenario s\nexpect node9 not fenced', "f.test:2: unknown node 'node9'"],
    ['scenario s\nexpect website not promoted', "f.test:2: resource 'website' is not promotable"],
    [`scenario s\nticket revoke site${END}`, "f.test:2: unknown ticket 'site'"],
    [`scenario s\nattribute node1 pnigd=0${END}`, "f.test:2: unknown node attribute 'pnigd'"],
    [`scenario s\ntime 2026-13-01${END}`, 'f.test:2:1: '],
    [`scenario s\ntime soon${END}`, 'f.test:2:6: '],
  ] as const) {
    const { ok, said } = await cluster.test(text);
    t.match({ ok, said, ran: said.includes('passed') }, { ok: false, said: error, ran: false }, text);
  }
  t.match(await cluster.test('\ufeffscenario "s"\r\n\u00a0 fail \\\r\n node1 \r\nexpect website started\r\n'), {
    ok: true,
  });
});
