/** Constraints that cannot both hold are refused, however they name their resources. Near misses get a warning. */
import t from 'tap';
import { bench } from '../../../shell/harness.js';
import { cibOf, NOW } from '../../scheduler/placed.js';

const RESOURCES = [...'abcdefx'].map((id) => `primitive ${id} Dummy`);
const BASE = ['configure', ...RESOURCES, 'group g c d', 'tag both: a b', 'clone xs x', 'commit'];

t.test('colocations', async (t) => {
  for (const [first, second, isRefused] of [
    ['inf: a e', '-inf: e a', true],
    ['inf: both e', '-inf: a e', true],
    ['inf: g e', '-inf: d e', true],
    ['inf: c e', '-inf: e d', true],
    ['inf: a e f', '-inf: a f', true],
    ['inf: a f', '-inf: a e f', true],
    ['inf: ( a b ) g', '-inf: both c', true],
    ['inf: ( a b ) e', '-inf: a b', false],
    ['inf: a xs f', '-inf: a f', false],
    ['inf: both e', '-100: a e', false],
    ['inf: g e', '-inf: g f', false],
  ] as const)
    for (const [one, other] of [
      [first, second],
      [second, first],
    ]) {
      const { run, output } = bench(t.testdir());
      t.ok(await run(...BASE, `colocation one ${one}`, 'commit'), String(one));
      await run(`colocation other ${other}`, 'commit');
      t.equal(/must run (?:together|apart), but by one/.test(output()), isRefused, `${one}, then ${other}`);
    }
});

t.test("a member's move is refused if its group cannot follow", async (t) => {
  const cib = cibOf({ nodes: ['alpha', 'beta'], resources: '', options: { 'stonith-enabled': 'false' } });
  const { run, output } = bench(t.testdir(), { cib, now: NOW });
  await run(...BASE, 'location never c -inf: beta', 'commit', 'location cli-prefer-d d inf: beta', 'commit');
  t.match(output(), 'd cannot move to beta, because it is banned from that node by never');
});

t.test('a later member that is not critical does not hold the move back', async (t) => {
  const cib = cibOf({ nodes: ['alpha', 'beta'], resources: '', options: { 'stonith-enabled': 'false' } });
  for (const [optional, moved, isRefused] of [
    ['e', 'c', false],
    ['d', 'c', false],
    ['c', 'c', true],
    ['d', 'd', true],
    ['e', 'f', true],
  ] as const) {
    const { run, output } = bench(t.testdir(), { cib, now: NOW });
    await run('configure', ...RESOURCES, 'group g c d e f', `set ${optional}.meta.critical false`);
    t.ok(await run('location never e -inf: beta', 'commit'), output());
    await run(`location cli-prefer-${moved} ${moved} inf: beta`, 'commit');
    t.equal(output().includes('cannot move to beta'), isRefused, `${moved}, if ${optional} is not critical`);
  }
});

t.test('near misses', async (t) => {
  const { run, output } = bench(t.testdir());
  t.ok(await run('node attribute beta set standy on'));
  t.match(output(), /WARNING: .*'standy'.*standby/);
  t.ok(await run('node attribute beta set standby-site on', 'node attribute beta set rack 1'));
  t.notMatch(output(), 'WARNING');
  t.ok(await run(...BASE, 'location l a rule 1: date spec hours=9-26', 'commit'));
  t.match(output(), /WARNING: .*hours=9-26 ends at 23/);
});

t.test("a partner's temporary ban only defers a move", async (t) => {
  const cib = cibOf({ nodes: ['alpha', 'beta'], resources: '', options: { 'stonith-enabled': 'false' } });
  const { run, output } = bench(t.testdir(), { cib, now: NOW });
  await run(...BASE, 'colocation with inf: a b', 'location cli-ban-b-on-beta b -inf: beta', 'commit');
  await run('location cli-prefer-a a inf: beta', 'commit');
  t.match(output(), /WARNING: .*a cannot move to beta, because it must run with b, .* by cli-ban-b-on-beta/);
  t.notMatch(output(), 'ERROR');
});
