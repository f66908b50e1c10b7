import t from 'tap';
import { within } from '../../../../cib/cluster/model/relations.js';
import { serialize } from '../../../../cib/xml/serialize.js';
import { Hold } from '../../../../lib/editing/holds/hold.js';
import { currentState } from '../../../../lib/waiting/state.js';
import { bench } from '../../../shell/harness.js';

const STARTED = 'meta target-role=Started';
const A = 'primitive a lsb:a';
const B = 'primitive b lsb:b';

/** The statements, the resource to restart, and the primitives that are disabled meanwhile. */
const CASES: readonly (readonly [statements: readonly string[], id: string, held: string])[] = [
  [[A, B], 'a', 'a'],
  [[`${A} ${STARTED}`, `${B} meta target-role=Stopped`, `group g a b ${STARTED}`], 'g', 'a b'],
  [[A, B, `group g a b ${STARTED}`], 'b', 'b'],
  [[`${A} meta 10: target-role=Started`], 'a', 'a'],
  [[`${A} meta $id=shared target-role=Started`, `${B} meta $id-ref=shared`], 'a', 'a'],
  [[`rsc_template r lsb:a ${STARTED}`, 'primitive a @r', B, 'group g a b', 'clone c g'], 'c', 'a b'],
  [['primitive a ocf:t:A', 'clone c a meta promotable=true target-role=Promoted'], 'a', 'a'],
  [[`${A} ${STARTED}`, 'bundle u docker image=x network control-port=3121 primitive a'], 'u', 'a'],
];

for (const [statements, id, held] of CASES) {
  t.test(`${id} in ${statements.join('; ')}`, async (t) => {
    const { run, output, session } = bench(t.testdir(), { options: { force: true } });
    t.ok(await run(...statements.map((line) => `configure ${line}`)), output());
    const client = await session.cib();
    const read = () => currentState(client, new Date(0));
    const configuration = async () => (await read()).cib.elements('configuration').map((each) => serialize(each));
    const before = await configuration();
    const hold = new Hold(client, 'cycle');
    await hold.apply([id]);
    const disabled = (await read()).cluster.resources
      .flatMap((top) => [...within(top)])
      .filter(({ xml, meta }) => /^[ab]$/.test(xml.id ?? '') && meta.get('target-role')?.toLowerCase() === 'stopped');
    t.equal([...new Set(disabled.map(({ xml }) => xml.id))].join(' '), held);
    await hold.release();
    t.same(await configuration(), before);
  });
}

t.test('a release during the write waits for it, and keeps what was set meanwhile', async (t) => {
  const { run, saved, session } = bench(t.testdir());
  const early = new Hold(await session.cib(), 'cycle');
  await Promise.all([early.apply(['vip']), early.release()]);
  t.notMatch(saved(), 'target-role');
  const hold = new Hold(await session.cib(), 'cycle');
  await hold.apply(['vip']);
  t.ok(await run('resource meta vip set priority 5'));
  await hold.release();
  t.notMatch(saved(), 'target-role');
  t.match(saved(), 'name="priority" value="5"');
});

type Progress = (hold: Hold, run: (line: string) => Promise<boolean>) => Promise<unknown>;

const held: Progress = (hold) => hold.apply(['vip']);
const released: Progress = (hold) => hold.apply(['vip']).then(() => hold.release());
const deleted: Progress = (hold, run) => hold.apply(['vip']).then(() => run('configure delete vip'));

const INTERRUPTIONS: readonly (readonly ['cycle' | 'removal', Progress, ...warnings: string[]])[] = [
  ['removal', held, 'interrupted: nothing was deleted or renamed, and the temporary stop of vip is reverted'],
  ['removal', deleted],
  ['removal', async () => {}],
  ['cycle', held, 'interrupted: the restart is abandoned, and the temporary stop of vip is reverted'],
  ['cycle', released, 'interrupted: the cluster goes on to start vip'],
];

t.test('an interruption reports once what became of the command', async (t) => {
  for (const [purpose, progress, ...expected] of INTERRUPTIONS) {
    const { run, saved, session } = bench(t.testdir(), { options: { force: true } });
    const hold = new Hold(await session.cib(), purpose);
    const warnings: string[] = [];
    let interrupt = async (): Promise<void> => {};
    const onInterrupt = (cleanUp: () => Promise<void>): void => {
      interrupt = cleanUp;
    };
    await hold.during({ onInterrupt, warn: (text: string) => warnings.push(text) }, async () => {
      await progress(hold, run);
      await Promise.all([interrupt(), interrupt()]);
    });
    t.equal(warnings.join(''), expected.map((line) => `${line}\n`).join(''));
    t.notMatch(saved(), 'target-role');
  }
});

t.test('an interruption after the command has ended reports nothing', async (t) => {
  const hold = new Hold(await bench(t.testdir()).session.cib(), 'cycle');
  const cleanUps: (() => Promise<void>)[] = [];
  await hold.during({ onInterrupt: (cleanUp) => cleanUps.push(cleanUp), warn: t.fail }, () => hold.apply(['vip']));
  await t.resolves(Promise.all(cleanUps.map((cleanUp) => cleanUp())));
});
