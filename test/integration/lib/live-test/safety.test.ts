/** `crm test --live` refuses what is unsafe, and leaves nothing behind. */
import { existsSync, rmSync } from 'node:fs';
import t from 'tap';
import { eventually } from '../../../harness/eventually.js';
import { liveLab } from './lab.js';

const TEST = 'crm test --live f.test --cluster lab';
const DRAIN = 'scenario drain\nstandby node2\nexpect web started\n';

t.test('a live test', async (t) => {
  const { sh, path, write, read, actions, configuration } = await liveLab(t);
  const before = await configuration();
  write('f.test', DRAIN);

  await t.test('is refused', async (t) => {
    write('wrong.test', `${DRAIN}scenario wrong\nstandby node2\nexpect web started on node1\n`);
    const database =
      'crm configure primitive db ocf:metronome:Stateful; crm -w configure clone dbs db meta promotable=true';
    for (const [line, output] of [
      ['crm --force test --live f.test', /web moves from node2 to node3.*--cluster NAME/s],
      ['crm test --live f.test --cluster other', /This cluster is 'lab', not 'other'/],
      ['crm test f.test --cluster lab', /--cluster applies only to --live/],
      ['crm test --live wrong.test --cluster lab', /predicted to fail.*wrong.test:6/s],
      ['crm test f.test --allow-split', /--allow-split applies only to --live/],
      [`${TEST} --probe false`, /the probe fails already/],
      [`${TEST} --report missing/r.html`, /Cannot write the report/],
      [`${TEST} --report ./f.test`, /would overwrite the test file/],
      [`cibadmin -Q > c.xml; CIB_file=c.xml ${TEST}`, /not a shadow copy or a CIB file/],
      [
        `${database}; crm expect db promoted --timeout 120s; crm_resource --wait; ${TEST} --ready db=false`,
        /a replica is behind/,
      ],
      [`crm -F -w configure delete dbs db; crm -w configure property fencing-enabled=false; ${TEST}`, /not healthy/],
    ] as const)
      t.match(await sh(line), { status: 1, output }, line);
    await sh('crm -w configure property fencing-enabled=true');
    t.equal(actions(), '');
  });

  /** Sends a signal while the service starts on its new node. */
  async function interrupt(signal: NodeJS.Signals, meanwhile: () => Promise<unknown>) {
    write('slow');
    const running = sh(`echo $$ > pid; exec ${TEST} --allow-split --report r.html`);
    await eventually('the service starts', () => existsSync(path('starting')));
    await meanwhile();
    if (signal === 'SIGHUP') await sh('while kill -HUP $(cat pid); do sleep 0.02; done');
    else process.kill(Number(read('pid')), signal);
    const run = await running;
    rmSync(path('slow'));
    await sh('crm_resource --wait');
    rmSync(path('starting'));
    return run;
  }

  await t.test('holds the lock, and takes back its changes after Ctrl-C', async (t) => {
    const run = await interrupt('SIGINT', async () =>
      t.match(await sh(TEST, 'node3'), { status: 1, output: 'Another test is running on node1' }),
    );
    t.not(run.status, 0);
    t.equal(await configuration(), before);
    t.match(read('r.html'), /Incomplete\..*Interrupted/s);
  });

  await t.test('survives the repeated SIGHUP of a closed terminal, and switches the node on', async (t) => {
    write('f.test', 'scenario loss\nstandby node1\nfail node2\nexpect web started\n');
    await interrupt('SIGHUP', async () => t.match((await sh('crm_mon -1')).output, 'OFFLINE: [ node2 ]'));
    t.equal(await configuration(), before);
    t.has(await sh('crm expect web started on node2 --timeout 120s; crm_resource --wait'), { status: 0 });
    write('f.test', DRAIN);
  });

  await t.test('heals a split after Ctrl-C, and the next run does after a kill', async (t) => {
    const hasReturned = async () =>
      t.has(await sh('crm expect web started on node2 --timeout 120s; crm_resource --wait'), { status: 0 });
    write('f.test', 'scenario cut\nsplit node2\nexpect web started\n');
    await interrupt('SIGINT', async () => {});
    await hasReturned();
    await interrupt('SIGKILL', async () => {});
    t.match(await sh(TEST, 'node3'), { output: /left these changes:\n +split node2.*taken back/s });
    await hasReturned();
    write('f.test', DRAIN);
  });

  await t.test("does not take an operator's later standby for that of a killed run", async (t) => {
    await interrupt('SIGKILL', async () => {});
    t.match(await sh(`crm node online node2; crm -w node standby node2; ${TEST} --probe false`), {
      output: "Not taking back 'standby node2'",
    });
    t.match(await configuration(), 'name="standby" value="on"');
    await sh('crm_attribute --node node2 --name standby --delete; crm_resource --wait');
  });

  await t.test("after a kill, the next run takes back its changes, and nobody else's", async (t) => {
    await interrupt('SIGKILL', () => sh('crm node attribute node2 set rack 7'));
    t.match(await sh('crm test --live f.test', 'node3'), { status: 1, output: /left these changes:\n +standby node2/ });
    t.match(await configuration(), 'name="standby"');
    t.match(await sh(TEST, 'node3'), { status: 0, output: /taken back.*1 passed/s });
    t.notMatch(await configuration(), 'name="standby"');
    t.match(await configuration(), 'name="rack"');
  });

  await t.test('stops when a node needs an operator', async (t) => {
    write('f.test', `scenario loss\nfail node2\nexpect web started\n${DRAIN}`);
    const run = await sh(`crm -w configure property fencing-action=off; ${TEST}`);
    t.match(run, { status: 1, output: /PASS loss.*NEEDS AN OPERATOR: node2 stays off.*SKIP drain/s });
    t.notMatch(await configuration(), 'name="standby"');
  });
});
