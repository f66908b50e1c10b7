import t from 'tap';
import { unpack } from '../../../cib/cluster/unpack.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { assess } from '../../../lib/health/assess.js';
import { rowsOf } from '../../../web/view/resources.js';
import { cibFor, factsFor, REPLICA } from '../../lib/health/clusters.js';
import { NOW } from '../../lib/scheduler/placed.js';
import { bench } from '../../shell/harness.js';

t.test("health and the page quote a replica's state, lag and reason", async (t) => {
  const cib = parseXml(cibFor(REPLICA));
  const text = 'waiting, lag under 4 MiB: it is not connected';
  t.match(
    assess(cib, factsFor(REPLICA), NOW).find(({ code }) => code === 'replica-not-ready'),
    { node: 'n1', state: 'warning', text: `web reports ${text}` },
  );
  t.same(rowsOf(unpack(cib, { now: NOW }))[0]?.replicas, [{ node: 'n1', text }]);
});

t.test("describe keeps the agent's command on one line", async (t) => {
  const command = 'crm node status-attr a-node-with-a-long-name set pgsqld-accept-loss 1.8-0/70000A0';
  const transient = { n1: { 'web-state': 'waiting', 'web-reason': `To promote it and accept a loss: ${command}` } };
  const { run, output } = bench(t.testdir(), { cib: cibFor({ ...REPLICA, transient }), now: NOW });
  await run('describe web');
  t.match(output(), `  ${command}\n`);
});
