/** `crm test --live` and `crash_test` do what the file says, and report what the agents did. */
import { rmSync } from 'node:fs';
import t from 'tap';
import { Parser } from 'tap-parser';
import { MAIN } from '../../../harness/crm.js';
import { liveLab, PROBE } from './lab.js';

const FILE = `scenario drain
  standby node of web
  expect web started on node3
  expect start of web after stop of web
scenario "loss and return"
  fail node of web
  expect that node fenced
  expect web started on node3
  return that node
  expect web started on node2
scenario local
  stop web
  fail node1
  expect web stopped
scenario crash
  fail monitor of web
  expect web restarted
  expect no node fenced
scenario commands
  ban web
  expect web started not on that node
  stop web
  expect web stopped
`;

t.test('a live test', async (t) => {
  const { sh, path, write, read, actions, configuration } = await liveLab(t);
  const before = await configuration();

  await t.test('that passes', async (t) => {
    write('f.test', FILE);
    write('slow-after-stop');
    t.teardown(() => rmSync(path('slow-after-stop')));
    // A cluster is usually quiet before a test.
    await sh('truncate --size 0 lab/node*/log/*');
    // On Node.js, so that the command is recorded.
    const crm = `NODE_OPTIONS='${process.env['NODE_OPTIONS'] ?? ''}' ${process.execPath} ${MAIN} crm`;
    const run = await sh(`${crm} -o json test --live f.test --cluster lab ${PROBE} --report r.html > out`);
    t.equal(run.status, 0, `${run.output}${read('out')}`);
    const [drain, loss, local, crash, commands] = JSON.parse(read('out')).result;
    t.match([drain, loss, crash, commands], Array(4).fill({ passed: true }));
    t.match(drain, { operator: String, revision: /^\d+\.\d+/, versions: [{ node: 'node1', text: String }] });
    t.match(local, { passed: false, skipped: /would fence node1/ });
    const away = 'stop node2, start node3';
    const back = 'stop node3, start node2';
    t.equal(actions(), [away, back, 'start node3', back, 'stop node2, stop node2, start node2', away, back].join(', '));
    t.match(drain.downtimes, [
      { event: 'standby node of web', change: 'moved from node2 to node3' },
      { event: 'restore the cluster' },
    ]);
    t.ok(drain.downtimes[0].measured.atMost > 0);
    t.match(loss.downtimes[0], { resource: 'web', predicted: Number, measured: { atLeast: Number, atMost: Number } });
    t.ok(commands.probe.failed > 0, 'the probe sees the stopped service');
    t.equal(await configuration(), before);
    t.notMatch(
      read('r.html').split('<h2>')[0] + (await sh('crm cib log')).output,
      'service-web',
      "the probe's arguments",
    );
    t.notMatch((await sh('crm_mon -1 --failcounts')).output, /fail-count|Failed Resource|OFFLINE/);
    t.match(read('r.html'), /Passed\..*4 passed, 0 failed, 1 skipped.*metronome.*node2 was fenced/s);
  });

  await t.test('cuts a node off only with --allow-split', async (t) => {
    const healed = 'heal\nreturn that node\nexpect web started on node2\n';
    const split = 'scenario cut\nsplit node of web\nexpect that node fenced\nexpect web started on node3\n';
    write('f.test', `${split}${healed}${split}`);
    write('actions');
    t.match(await sh('crm test --live f.test --cluster lab'), { status: 1, output: /SKIP cut.*add --allow-split/s });
    t.equal(actions(), '');
    const run = await sh('crm -o json test --live --allow-split f.test --cluster lab > out');
    t.equal(run.status, 0, `${run.output}${read('out')}`);
    const { result } = JSON.parse(read('out'));
    t.equal(result.length, 2);
    for (const { downtimes, timeline } of result) {
      t.match(downtimes[0], { event: 'split node of web', change: 'moved from node2 to node3', predicted: Number });
      t.equal(timeline[0].text, 'split node of web', 'the timeline has nothing from before the scenario');
    }
    t.notMatch((await sh('crm_mon -1')).output, 'OFFLINE');
  });

  await t.test('crash_test waits for the recovery', async (t) => {
    const { status, output } = await sh('crm cluster crash_test --force --fence-node node3');
    t.match({ status, output }, { status: 0, output: /"node3" was fenced.*all services that ran before are running/s });
    t.match((await sh('stonith_admin --history node3 --verbose')).output, 'crm.crash_test.');
    await sh('until crm_mon -1 | grep -q "Online: . node1 node2 node3"; do sleep 0.2; done; crm_resource --wait');
  });

  await t.test('that fails against the prediction stops, and restores the service', async (t) => {
    write('broken-node3');
    write('f.test', FILE.replace(/expect web started on node3\n.*/, 'expect no node fenced'));
    write('actions');
    const run = await sh('crm test --live --tap f.test --cluster lab --report r.html > out');
    t.equal(run.status, 1, run.output);
    const parser = new Parser({ strict: true });
    parser.end(read('out'));
    t.match(parser.results, { count: 5, fail: 1, skip: 4 }, read('out'));
    t.match(read('out'), /web: down, which was not predicted.*web failed on node3, and cannot run there/s);
    t.equal(actions(), 'stop node2, stop node3, start node2');
    t.equal(await configuration(), before);
    t.match(read('r.html'), /Failed\..*&lt;b&gt;bad&lt;\/b&gt; login \*{6}/s);
    t.notMatch(run.output + read('out') + read('r.html'), 'hunter22');
  });

  await t.test('crash_test fails if a service stays down', async (t) => {
    const run = await sh('crm -w configure property fencing-action=off; crm cluster crash_test -f --fence-node node2');
    t.match(run, { status: 1, output: 'web did not recover' });
  });
});
