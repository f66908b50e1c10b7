import t from 'tap';
import { mergeThreeWay } from '../../../../cib/merge/merge.js';
import { revertChange } from '../../../../cib/merge/revert.js';
import { edited, shown } from '../../../cib/merge/versions.js';

const directory = t.testdir();

const REMOTE = 'primitive old ocf:pacemaker:remote params server=host';
const PLAIN = 'primitive old lsb:x params x=1';
const resolve = (): 'mine' => 'mine';

/** In each edit, % stands for the current name of the renamed resource. */
const CASES: readonly (readonly [start: string, edit: string])[] = [
  [PLAIN, 'role r deny params:% deny location:% read cib'],
  [`${PLAIN}; role r deny meta:old`, 'role r deny meta:% deny params:%'],
  [PLAIN, `role r deny xpath:"//acl_target[@id='old']"`],
  [PLAIN, 'location l a -inf: old'],
  [REMOTE, 'location cli-ban-a-on-% a -inf: %'],
  [REMOTE, 'location l a rule -inf: #uname eq %'],
  [REMOTE, 'node %:remote attributes standby=on; role r deny node:%'],
  [REMOTE, 'fencing_topology %: a'],
  [REMOTE, 'fencing_topology attr:#uname=% a'],
  [REMOTE, 'fencing_topology pattern:^%$ a'],
  [REMOTE, 'primitive f stonith:x params pcmk_host_list="n1 %" pcmk_host_map="n1:old;%:2" pcmk_delay_base=%:5'],
  [`${REMOTE}; primitive f stonith:x params pcmk_host_list=old`, 'set f.pcmk_host_list %,n1'],
  [`${REMOTE}; location l a 5: old`, 'location l a 7: %'],
  [PLAIN, 'primitive p lsb:p meta container=%'],
  [PLAIN, 'location l /^(a|%)$/ -inf: n1'],
  [PLAIN, 'resource ban % n1'],
  [PLAIN, 'resource move % n1 P100Y'],
  [`${PLAIN}; clone c1 old meta promotable=true`, 'location l a rule master-%: defined master-%'],
  ['rsc_template t ocf:pacemaker:remote; primitive old @t params server=host', 'location l a -inf: %'],
];

for (const [start, edit] of CASES) {
  t.test(`a rename merges with '${edit}' as if it came first`, async (t) => {
    const base = await edited(directory, start);
    const renamed = await edited(directory, 'rename old new', base);
    const other = await edited(directory, edit.replaceAll('%', 'old'), base);
    const both = await edited(directory, edit.replaceAll('%', 'new'), renamed);
    for (const sides of [
      { mine: renamed, theirs: other },
      { mine: other, theirs: renamed },
    ]) {
      const { cib, conflicts } = mergeThreeWay({ base, ...sides }, { resolve });
      t.same([await shown(directory, cib), conflicts.length], [await shown(directory, both), 0]);
    }
    t.equal(await shown(directory, revertChange(base, renamed, both).cib), await shown(directory, other), 'rollback');
  });
}

for (const [start, mine, theirs, kind] of [
  ['', 'rename a z', 'role r write meta:a', 'replacement'],
  [PLAIN, 'rename old new', 'location l /^ol/ -inf: n1', 'pattern'],
  [PLAIN, 'location l /w$/ -inf: n1', 'rename old new', 'pattern'],
  [REMOTE, 'rename old new', 'fencing_topology pattern:^ol a', 'pattern'],
  ['', 'delete a; primitive z lsb:z', 'role r write meta:a', 'replacement'],
  [REMOTE, 'rename old new; fencing_topology new: a', 'fencing_topology old: b', 'creation'],
] as const) {
  t.test(`'${mine}' without a record conflicts with '${theirs}'`, async (t) => {
    const base = await edited(directory, start);
    const sides = { mine: await edited(directory, mine, base), theirs: await edited(directory, theirs, base) };
    t.match(mergeThreeWay({ base, ...sides }, { resolve }).conflicts, [{ kind }]);
  });
}

for (const start of [`${PLAIN}; group g old`, 'rsc_template old lsb:x params x=1', 'location old a 1: n1']) {
  t.test(`a pattern matches only top-level resources, so it merges with a rename after '${start}'`, async (t) => {
    const base = await edited(directory, start);
    const mine = await edited(directory, 'rename old new', base);
    const theirs = await edited(directory, 'location l /^ol/ -inf: n1', base);
    t.same(mergeThreeWay({ base, mine, theirs }, { resolve }).conflicts, []);
  });
}

t.test('a name that the renaming side kept stays', async (t) => {
  const base = await edited(directory, `${PLAIN}; role r deny meta:old`);
  const mine = await edited(directory, 'rename old new; role r deny meta:old', base);
  const theirs = await edited(directory, 'delete c', base);
  const { cib } = mergeThreeWay({ base, mine, theirs }, { resolve });
  t.equal(await shown(directory, cib), 'no c; primitive new lsb:x params x=1; role r deny meta:old');
});

t.test('the winner of a conflict with a pattern decides the name', async (t) => {
  const base = await edited(directory, PLAIN);
  const mine = await edited(directory, 'rename old new', base);
  const theirs = await edited(directory, 'location l /^ol/ -inf: n1', base);
  for (const [winner, id] of [
    ['mine', 'new'],
    ['theirs', 'old'],
  ] as const) {
    const { cib } = mergeThreeWay({ base, mine, theirs }, { resolve: () => winner });
    t.equal(await shown(directory, cib), `primitive ${id} lsb:x params x=1; location l /^ol/ -inf: n1`);
  }
});

for (const [start, mine, theirs] of [
  ['primitive d lsb:d; tag t a b; order o Mandatory: c t d', 'delete c', 'delete d'],
  ['clone p c meta promotable=true; order o Mandatory: p:promote a b', 'order o Optional: p:promote a b', 'delete b'],
  ['primitive d lsb:d; colocation o inf: a b c d', 'delete a', 'delete d'],
] as const) {
  t.test(`'${theirs}' merges with '${mine}' as if it came second`, async (t) => {
    const base = await edited(directory, start);
    const sides = { mine: await edited(directory, mine, base), theirs: await edited(directory, theirs, base) };
    const { cib, conflicts } = mergeThreeWay({ base, ...sides }, { resolve });
    t.same(conflicts, []);
    t.equal(await shown(directory, cib), await shown(directory, await edited(directory, theirs, sides.mine)));
  });
}
