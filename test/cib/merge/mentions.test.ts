import t from 'tap';
import { mergeThreeWay } from '../../../cib/merge/merge.js';
import { revertChange } from '../../../cib/merge/revert.js';
import { edited, shown } from './versions.js';

const directory = t.testdir();

const REMOTE = 'primitive old ocf:pacemaker:remote params server=host';
const PLAIN = 'primitive old lsb:x params x=1';
const resolve = (): 'mine' => 'mine';

/** In each edit, % stands for the current name of the renamed resource. */
const CASES: readonly (readonly [start: string, edit: string])[] = [
  [PLAIN, 'role r deny params:% deny location:% read cib'],
  [`${PLAIN}; role r deny meta:old`, 'role r deny meta:old deny params:%'],
  [PLAIN, `role r deny xpath:"//acl_target[@id='old']"`],
  [PLAIN, 'location l a -inf: old'],
  [REMOTE, 'location cli-ban-a-on-% a -inf: %'],
  [REMOTE, 'location l a rule -inf: #uname eq %'],
  [REMOTE, 'node %:remote attributes standby=on; role r deny node:%'],
  [REMOTE, 'fencing_topology %: a'],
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
  ['', 'delete a; primitive z lsb:z', 'role r write meta:a', 'replacement'],
  [REMOTE, 'rename old new; fencing_topology new: a', 'fencing_topology old: b', 'creation'],
] as const) {
  t.test(`'${mine}' without a record conflicts with '${theirs}'`, async (t) => {
    const base = await edited(directory, start);
    const sides = { mine: await edited(directory, mine, base), theirs: await edited(directory, theirs, base) };
    t.match(mergeThreeWay({ base, ...sides }, { resolve }).conflicts, [{ kind }]);
  });
}
