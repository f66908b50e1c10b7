import t from 'tap';
import { revertChange } from '../../../cib/merge/revert.js';
import { edited, shown } from './versions.js';

const directory = t.testdir();

const NEW = 'primitive new lsb:new';

const CASES: readonly (readonly [
  before: string,
  trial: string,
  later: string,
  result: string,
  removed?: string,
  kept?: string,
])[] = [
  ['', `${NEW}; location l a -inf: n1`, 'resource stop b', 'primitive b lsb:b meta target-role=Stopped'],
  ['', `${NEW}; group g new`, 'modgroup g add a', '', 'primitive a (moved into group g)'],
  ['', 'group g a', `${NEW}; modgroup g add new`, NEW, 'primitive new (moved into group g)'],
  ['', 'group g a', 'resource stop a', 'primitive a lsb:a meta target-role=Stopped'],
  [
    '',
    'clone k a',
    'resource stop k',
    'primitive a lsb:a meta target-role=Stopped',
    'clone k: meta attribute target-role (created)',
  ],
  ['', `${NEW}; location l a -inf: n1`, 'location later new 1: n1', '', 'location later (created)'],
  ['', NEW, 'order o a new b', 'order o a b', 'order o (changed)'],
  ['', NEW, 'tag t new a', 'tag t a', 'tag t: member new (created)'],
  [
    '',
    NEW,
    'resource stop new; rename new newer',
    '',
    'primitive newer (renamed from new); primitive newer: meta attribute target-role (created)',
  ],
  ['', NEW, 'delete new; primitive other lsb:new', 'primitive other lsb:new'],
  [
    '',
    'property x=1 y=1',
    'property x=2',
    'property cib-bootstrap-options: x=2',
    '',
    'property cib-bootstrap-options: property x',
  ],
  [
    '',
    'location cli-prefer-a a inf: n1',
    'location cli-prefer-a a inf: n2',
    'location cli-prefer-a a inf: n2',
    '',
    'location cli-prefer-a',
  ],
  ['', 'location ban c -inf: n1', 'rename c z', 'no c; primitive z lsb:c'],
  [
    '',
    'rename c z',
    'resource stop z; location l z 1: n1',
    'primitive c lsb:c meta target-role=Stopped; location l c 1: n1',
  ],
  ['', 'primitive a lsb:other', 'resource stop a', 'primitive a lsb:a meta target-role=Stopped'],
  ['group g a', 'rename g h; modgroup h add b', 'location l h 1: n1', 'group g a; location l g 1: n1'],
  ['order o a b', 'rename o p', 'delete p', '', '', 'order o'],
  ['order o a b', 'delete o', 'delete b', 'no b', '', 'order o'],
  [
    'primitive p stonith:p; primitive q stonith:q; fencing_topology n1: p',
    'fencing_topology n1: q',
    'xpath delete //fencing-level; delete q',
    'primitive p stonith:p; fencing_topology n1: p',
    'fencing-level n1 1 (deleted)',
  ],
  ['group g a; clone k g', 'modgroup g add b; rename g h', 'rename h i', 'group i a; clone k i', '', 'group g'],
  [
    'role r read ref:a deny ref:b; acl_target u r',
    'xpath delete //role; delete r',
    'delete b',
    'no b; role r read ref:a; acl_target u r',
    '',
    'role r: permission b',
  ],
  // A lock-out is reverted, even if a role has been widened since.
  [
    'role r read ref:a; role s read ref:b; acl_target u r s',
    'xpath delete //acl_target',
    'role r write ref:a',
    'role r write ref:a; role s read ref:b; acl_target u r s',
  ],
  // Somebody has tried to end the lock-out with a grant, which the trial's denial overrides.
  [
    'role r read ref:a',
    'role r read ref:a deny ref:b',
    'role r read ref:a read ref:b deny ref:b',
    'role r read ref:a read ref:b',
  ],
  ['tag t a', 'tag t a b', 'tag t a b b', 'tag t a b'],
  ['group g a b', 'delete b', 'delete g', '', '', 'primitive b'],
  ['role r read ref:a', 'role r write ref:b read ref:a', 'role r write ref:b deny ref:a', 'role r deny ref:a'],
];

for (const [start, trial, later, result, removed = '', kept = ''] of CASES) {
  t.test(`reverting '${trial}' after '${later}'`, async (t) => {
    const before = await edited(directory, start);
    const after = await edited(directory, trial, before);
    const reverted = revertChange(before, after, await edited(directory, later, after));
    t.equal(await shown(directory, reverted.cib), result);
    t.same([reverted.removed.join('; '), reverted.kept.join('; ')], [removed, kept]);
  });
}
