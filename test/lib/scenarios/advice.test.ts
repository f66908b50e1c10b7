import t from 'tap';
import { clusterOf, POWER, service, start } from './cluster.js';
import { MISTAKES } from './mistakes.js';

for (const [code, statements, scenario, correction] of MISTAKES) {
  t.test(code, async (t) => {
    const cluster = await clusterOf(t.testdir(), `${POWER}\n${statements}`);
    const { step, run, test } = cluster;
    start(cluster);
    await run('options set core.ignore_missing_metadata yes');
    // A commit refuses this one, so it is no mere advice.
    const isError = code === 'colocation-without-effect';
    const said = isError ? 'never has the role' : `[${code}]`;
    t.match(await step('configure verify'), { ok: !isError, said });
    const health = await step('cluster health --strict');
    t.match(health, { ok: true, said: `[${code}]` });
    t.match(await test(`scenario s\n${scenario}`), { ok: false, said: 'FAIL s' }, 'the consequence');
    await run(`options set core.ignore_advice ${code}`);
    t.notMatch((await step('cluster health')).said, code, 'turned off');
    t.equal((await step('configure verify')).said.includes(said), isError);
    await run(`options set core.ignore_advice ${code}:another`);
    t.match((await step('configure verify')).said, said);
    t.match(await step(correction ?? /fix: crm (.*)/.exec(health.said)?.[1] ?? ''), { ok: true });
    t.notMatch((await step('configure verify')).said, said);
    t.match(await test(`scenario s\n${scenario}`), { ok: true, said: 'PASS' }, 'the fix');
  });
}

t.test('a device that fences nothing is named', async (t) => {
  const { step, run } = await clusterOf(t.testdir(), POWER);
  await run('options set core.ignore_missing_metadata yes');
  const lines = ['configure primitive p stonith:fence_heuristics_test', 'configure verify', 'status', 'verify'];
  for (const line of lines) t.match((await step(line)).said, 'p only tests a condition', line);
  await step('configure fencing_topology p,power');
  for (const line of lines.slice(1)) t.notMatch((await step(line)).said, 'only tests', line);
});

t.test('without a status, the nodes are assumed to start', async (t) => {
  const { step } = await clusterOf(t.testdir(), `${POWER}\n${service('a')}`);
  for (const line of ['resource why a', 'cluster health --strict']) {
    const result = await step(line);
    t.match(result, { ok: true, said: 'has no status' }, line);
    t.notMatch(result.said, /no quorum|unclean|offline/);
  }
});

t.test('pasted reports get one error', async (t) => {
  const { step, write } = await clusterOf(t.testdir(), POWER);
  for (const text of [
    (await step('status')).said,
    'Resources:\r\n  Resource: a (class=ocf provider=test type=Service)\r\n',
  ])
    t.match(await step(`configure load update ${write('pasted', text)}`), {
      ok: false,
      said: /^ERROR.*pcs cluster cib.*\n$/,
    });
});

t.test('interleaving is not advised where it would stop instances', async (t) => {
  const clones = `${POWER}\n${service('a')}\n${service('b')}\nclone as a\nclone bs b\norder o Mandatory: as bs`;
  const { step } = await clusterOf(t.testdir(), `${clones}\nlocation l as -inf: node1`);
  t.notMatch((await step('configure verify')).said, 'interleave');
  const bound = await clusterOf(t.testdir(), `${clones}\n${service('c')}\ncolocation near inf: as c`);
  t.notMatch((await bound.step('configure verify')).said, 'interleave');
  const away = await clusterOf(
    t.testdir(),
    `${POWER}\n${MISTAKES.find(([code]) => code === 'address-not-colocated')?.[1]}\nlocation never ip -inf: node1`,
  );
  t.notMatch((await away.step('configure verify')).said, 'address-not-colocated');
});
