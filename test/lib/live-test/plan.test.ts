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

async function planner(t: Test) {
  const cluster = await clusterOf(t.testdir(), SITE);
  start(cluster);
  const site = { start: baselineOf(parseXml(cluster.saved())), timing, ownNode: 'node1' };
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
