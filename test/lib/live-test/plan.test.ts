import t, { type Test } from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { planCases, planLines } from '../../../lib/live-test/plan.js';
import { readTestFile } from '../../../shell/scenarios/read.js';
import { baselineOf } from '../prediction/baseline.js';
import { clusterOf, POWER, service, start } from '../scenarios/cluster.js';

const SITE = [
  POWER,
  service('web', 'meta resource-stickiness=100'),
  'location web-home web 50: node2',
  'location web-next web 10: node3',
  service('mail'),
  'location mail-home mail inf: node3',
  'primitive strict ocf:test:Service op monitor interval=10s on-fail=fence',
  'location strict-home strict inf: node1',
].join('\n');
const timing = { detectionMs: 3000, fencing: () => ({ ms: 5000, isKnown: true }), operationMs: () => 1000 };

async function planner(t: Test, { statements = SITE, nodes = 3, allowsSplit = false } = {}) {
  const cluster = await clusterOf(t.testdir(), statements, { nodes });
  start(cluster);
  const site = { start: baselineOf(parseXml(cluster.saved())), timing, ownNode: 'node1', allowsSplit };
  return (...bodies: string[]) => {
    const text = bodies.map((body) => `scenario s\n${body}\nexpect no resource active twice\n`).join('');
    const { scenarios } = readTestFile(text, 'f', new Date(0));
    return planCases(
      scenarios.map((scenario) => ({ scenario, node: undefined })),
      site,
    );
  };
}

t.test('a scenario that cannot run safely is skipped as a whole', async (t) => {
  const plan = await planner(t);
  for (const [body, reason] of [
    ['stop web\nisolate node2', /'isolate node2' cannot run on the real cluster/],
    ['split node2\nheal', /'split node2' cuts the real network: add --allow-split/],
    ['maintenance on for node2', /cannot run/],
    ['fail resource web', /cannot run/],
    ['shutdown node2', /cannot run/],
    ['fail node1', /would fence node1, where this command runs/],
    ['move web to node1\nfail node of web', /would fence node1/],
    ['fail monitor of strict', /would fence node1/],
    ['fail node2 and node3', /quorum/],
  ] as const) {
    const [only] = plan(body);
    t.match(only?.skipped, reason, body);
    t.same(only?.forecasts, []);
  }
  for (const body of [
    'fail node2\nreturn node2',
    'standby node1\nonline node1',
    'ban web\nclear web',
    'stop web\nstart web',
  ])
    t.equal(plan(body)[0]?.skipped, undefined, body);
});

t.test('a split runs only if it cuts off one node, which is then fenced', async (t) => {
  const web = [service('web', 'meta resource-stickiness=100'), 'location web-home web 50: node2'].join('\n');
  const power = (hosts: string, more = '') =>
    `primitive power stonith:fence_power params pcmk_host_list="${hosts}" ${more}\n${web}`;
  const pair = 'node1 node2';
  for (const [statements, nodes, body, reason] of [
    [SITE, 3, 'split node of web', undefined],
    [SITE, 3, 'split node1 and node3\nheal\nreturn node2', undefined],
    [SITE, 3, 'split node1', /would fence node1/],
    [SITE, 3, 'split node2 from node3', /quorum/],
    [SITE, 3, 'isolate node2\nheal', /cannot run on the real cluster/],
    [power('node1 node2 node3 node4 node5'), 5, 'split node2 and node3', /cuts off only one node/],
    [power('node1 node3'), 3, 'split node2', /needs working fencing, but node2 would not be fenced/],
    [power(pair, 'pcmk_delay_max=10s'), 2, 'split node2', /would fence node1, where this command runs/],
    [
      `${power(pair, 'pcmk_delay_max=10s')}\nproperty fencing-race-delay=0`,
      2,
      'split node2',
      /would fence node1.*if the side of node2 fences first/,
    ],
    [power(pair, 'pcmk_delay_base=node1:10s'), 2, 'split node1', undefined],
    [power(pair, 'pcmk_delay_base=node2:10s'), 2, 'split node2', /would fence node1/],
  ] as const)
    await t.test(body, async (t) => {
      const [only] = (await planner(t, { statements, nodes, allowsSplit: true }))(body);
      if (reason) t.match(only?.skipped, reason);
      else t.equal(only?.skipped, undefined);
    });
  await t.test('its downtime includes the detection', async (t) => {
    const plan = await planner(t, { allowsSplit: true });
    t.match(planLines('c', plan('split node of web')).join('\n'), /node2 is fenced\n +downtime about 9.0s/);
  });
});

t.test('each scenario is planned from where the previous one ends', async (t) => {
  const plan = await planner(t);
  const text = planLines('c', plan('fail node of web', 'fail node of web')).join('\n');
  t.match(
    text,
    /1\. s.*node2 is fenced\n +downtime about 6.0s.*2\. s.*node3 is fenced.*restore the cluster:.*mail moves from node. to node3/s,
  );
  t.match(plan('standby node2', 'move web to node3')[1]?.skipped, /after the earlier scenarios.*already runs on node3/);
  t.match(planLines('c', plan('fail monitor of web')).join('\n'), 'about 2.0s, plus up to 10.0s until a monitor runs');
});
