import t from 'tap';
import type { Side } from '../../../../cib/merge/conflict.js';
import { mergeThreeWay } from '../../../../cib/merge/merge.js';
import { parseRenames } from '../../../../cib/merge/recorded.js';
import { Element, equal } from '../../../../cib/xml/element.js';
import { parseXml } from '../../../../cib/xml/parse.js';
import { edited, shown } from '../../../cib/merge/versions.js';
import { fc } from '../../../harness/property.js';

const directory = t.testdir();

async function versionsOf(start: string, mine: string, theirs: string) {
  const base = await edited(directory, start);
  return { base, mine: await edited(directory, mine, base), theirs: await edited(directory, theirs, base) };
}

const A = 'primitive a lsb:a params x=1 op monitor interval=10s';
const DEVICES = 'primitive p stonith:p; primitive q stonith:q';

const ROLES = 'op monitor interval=10s role=Promoted op monitor interval=20s role=Unpromoted';
const FIVE = 'primitive d lsb:d; primitive e lsb:e';
const STOPPED = 'primitive a lsb:a meta target-role=Stopped';

/** The last column has my record and theirs, separated by a bar. */
const CLEAN: readonly (readonly [base: string, mine: string, theirs: string, result: string, recorded?: string])[] = [
  // Edits that agree
  ['', 'delete a', 'resource stop a', 'no a'],
  ['clone k a', 'resource stop k', 'delete a', 'no a'],
  [
    '',
    'property maintenance-mode=on',
    'property maintenance-mode=true',
    'property cib-bootstrap-options: maintenance-mode=true',
  ],
  [
    '',
    'property stonith-timeout=60s',
    'property fencing-timeout=1min',
    'property cib-bootstrap-options: fencing-timeout=1min',
  ],
  ['', 'rsc_defaults priority=INFINITY', 'rsc_defaults priority=inf', 'rsc_defaults rsc-options: priority=INFINITY'],
  [A, 'set a.monitor.timeout 60s', 'set a.monitor.timeout 60', `${A} timeout=60`],
  [STOPPED, 'resource start a', 'xpath delete //meta_attributes', ''],
  [STOPPED, 'xpath delete //meta_attributes', 'resource start a', 'primitive a lsb:a meta target-role=Started'],
  ['', 'delete a; primitive x lsb:a', 'delete a', 'no a; primitive x lsb:a', 'a>|'],
  // Operations
  [
    A,
    'set a.monitor.interval 5s',
    'set a.monitor.timeout 9s',
    'primitive a lsb:a params x=1 op monitor interval=5s timeout=9s',
  ],
  [
    `primitive a lsb:a ${ROLES}`,
    'set a.monitor.10.interval 5s; set a.monitor.20.interval 10s',
    'set a.monitor.10.timeout 90s',
    'primitive a lsb:a op monitor interval=5s role=Promoted timeout=90s op monitor interval=10s role=Unpromoted',
  ],
  // Constraints
  [`${FIVE}; order o ( a b c d ) e`, 'delete a', 'delete b', `no a; no b; ${FIVE}; order o ( c d ) e`],
  ['order o a b c', 'delete a', 'delete b', 'no a; no b'],
  ['order o Mandatory: a b c', 'delete a', 'order o Optional: a b c', 'no a; order o Optional: b c'],
  [`${FIVE}; order o ( a b ) c`, 'order o ( a b d ) c', 'order o ( a b e ) c', `${FIVE}; order o ( a b e d ) c`],
  ['location l a 1: n1', 'group g a', 'location l a 2: n1', 'group g a; location l g 2: n1'],
  ['location l a 1: n1', 'rename l m', 'location l a 2: n1', 'location m a 2: n1', 'l>m|'],
  // Different settings and members
  [A, 'set a.x 2', 'resource param a set y 3', 'primitive a lsb:a params x=2 y=3 op monitor interval=10s'],
  [A, 'set a.x 2', 'set a.x 2', 'primitive a lsb:a params x=2 op monitor interval=10s'],
  [A, 'resource param a delete x', 'resource param a set y 3', 'primitive a lsb:a params y=3 op monitor interval=10s'],
  ['', 'property one: x=1', 'property two: x=1', 'property two: x=1'],
  ['', 'group g a b', 'resource param a set x 1', 'primitive a lsb:a params x=1; group g a b'],
  ['group g a b', 'delete g', 'resource param a set x 1', 'primitive a lsb:a params x=1'],
  ['group g a', 'modgroup g add b', 'modgroup g add c', 'group g a c b'],
  ['group g a b', 'group g b a', 'modgroup g add c', 'group g b a c'],
  ['tag t a', 'tag t a b', 'tag t a c', 'tag t a c b'],
  // An insertion shifts the generated ids of its neighbours.
  ['role r read ref:a', 'role r read ref:b read ref:a', 'role r write ref:a', 'role r read ref:b write ref:a'],
  [
    'role r read ref:a',
    'role r read ref:a read ref:b',
    'role r read ref:a read ref:c',
    'role r read ref:a read ref:c read ref:b',
  ],
  [
    'alert al /bin/true to /one',
    'alert al /bin/true to /zero to /one',
    'alert al /bin/true to { /one meta timeout=5s }',
    'alert al "/bin/true" to "/zero" to "/one" meta timeout=5s',
  ],
  [
    'primitive a lsb:a params rule 1: k eq 1 x=1',
    'primitive a lsb:a params rule 1: k eq 0 x=0 params rule 1: k eq 1 x=1',
    'primitive a lsb:a params rule 1: k eq 1 x=2',
    'primitive a lsb:a params rule 1: k eq 0 x=0 params rule 1: k eq 1 x=2',
  ],
  [
    `${DEVICES}; fencing_topology n2: p`,
    'fencing_topology n1: p n2: p',
    'fencing_topology n2: q',
    'primitive p stonith:p; primitive q stonith:q; fencing_topology n1: p n2: q',
  ],
  [
    'primitive a lsb:a op monitor interval=10s params x=1',
    'primitive a lsb:a params x=1 op monitor interval=10s',
    'primitive a lsb:a op monitor interval=10s params rule k eq 1 x=2 params x=1',
    'primitive a lsb:a params rule k eq 1 x=2 op monitor interval=10s params x=1',
  ],
  // Renames, recognised by inner ids or recorded
  [
    A,
    'rename a z',
    'resource stop a',
    'no a; primitive z lsb:a params x=1 op monitor interval=10s meta target-role=Stopped',
  ],
  ['', 'rename a z', 'location l a -inf: n1', 'no a; primitive z lsb:a; location l z -inf: n1', 'a>z|'],
  ['location l c 1: n1', 'rename c z', 'location l c 2: n2', 'no c; primitive z lsb:c; location l z 2: n2', 'c>z|'],
  [
    'order o a b',
    'rename a y',
    'rename b z',
    'no a; no b; primitive y lsb:a; primitive z lsb:b; order o y z',
    'a>y|b>z',
  ],
  ['group g a b', 'rename a z', 'modgroup g add c after a', 'no a; primitive z lsb:a; group g z c b', 'a>z|'],
  [
    'location l a 1: n1',
    'location l a 2: n1',
    'rename a t; rename b a; rename t b',
    'primitive a lsb:b; primitive b lsb:a; location l b 2: n1',
    '|a>b b>a',
  ],
  // Schema upgrades
  ['ms m a', 'location l m 10: n1', 'upgrade force', 'clone m a meta INFINITY: promotable=true; location l m 10: n1'],
];

for (const [base, mine, theirs, result, records = ''] of CLEAN) {
  t.test(`'${mine}' merges with '${theirs}'`, async (t) => {
    const [ofMine, ofTheirs] = records.split('|').map(parseRenames);
    const recorded = { mine: ofMine, theirs: ofTheirs };
    const merged = mergeThreeWay(await versionsOf(base, mine, theirs), { resolve: () => 'mine', recorded });
    t.same(
      merged.conflicts.map(({ path }) => path),
      [],
    );
    t.same(merged.discarded, { mine: [], theirs: [] });
    t.equal(await shown(directory, merged.cib), result);
  });
}

/** Each resolution gives that side's configuration. The last column is what `mine` discards. */
const CONFLICTS: readonly (readonly [base: string, mine: string, theirs: string, kind: string, discarded: string])[] = [
  [A, 'set a.x 2', 'set a.x 3', 'value', 'primitive a: attribute x (changed)'],
  ['location l a 100: n1', 'location l a 100: n2', 'location l a -inf: n1', 'value', 'location l (changed)'],
  [
    'property one: x=1 y=1',
    'xpath delete //nvpair[@name="x"]; property two: x=2',
    'xpath delete //nvpair[@name="x"]',
    'value',
    'property one: property x (deleted)',
  ],
  [
    'primitive a lsb:a params 10: x=1',
    'primitive a lsb:a params 10: x=1 params y=1',
    'primitive a lsb:a params 10: x=1 y=2',
    'value',
    'primitive a: instance_attributes with score 10: attribute y (created)',
  ],
  [
    '',
    'property stonith-timeout=90s',
    'property fencing-timeout=30s',
    'value',
    'property cib-bootstrap-options: property fencing-timeout (created)',
  ],
  // Only an agent knows how it reads its parameters.
  [A, 'set a.x true', 'set a.x on', 'value', 'primitive a: attribute x (changed)'],
  // Without the setting, the resource would stay stopped, and the members of the group would start.
  [
    `${STOPPED}; rsc_defaults target-role=Stopped`,
    'resource start a',
    'xpath delete //primitive/meta_attributes',
    'deletion',
    'primitive a: meta attribute target-role (deleted)',
  ],
  ['group g a b', 'delete g', 'resource stop g', 'deletion', 'group g: meta attribute target-role (created)'],
  [
    'location l { a b } 1: n1',
    'location l { a b c } 1: n1',
    'location l { a b } -inf: n1',
    'value',
    'location l (changed)',
  ],
  ['order o a b', 'order o c b', 'order o a c', 'value', 'order o (changed)'],
  [
    'location l a rule -inf: x eq 1 or y eq 1',
    'location l a rule -inf: y eq 1',
    'location l a rule -inf: x eq 1 or y eq 1 or z eq 1',
    'value',
    'location l (changed)',
  ],
  ['order o [ a b ] c', 'order o c [ a b ]', 'order o ( a b ) c', 'value', 'order o (changed)'],
  [
    'location location-a-n1-1 a 1: n1',
    'delete location-a-n1-1; location location-a-n1-2 a 2: n1',
    'delete location-a-n1-1; location location-a-n1-3 a 3: n1',
    'replacement',
    'location location-a-n1-3 (renamed from location-a-n1-1, changed)',
  ],
  [
    '',
    'location cli-prefer-a a inf: n1',
    'location cli-ban-a-on-n1 a -inf: n1',
    'creation',
    'location cli-ban-a-on-n1 (created)',
  ],
  [
    A,
    'primitive a lsb:a params x=1 op monitor interval=20s',
    'primitive a lsb:a params x=1 op monitor interval=30s',
    'value',
    'primitive a: op monitor 30s (interval changed)',
  ],
  [A, 'primitive a lsb:other', 'set a.x 2', 'replacement', 'primitive a: attribute x (changed)'],
  [
    'alert al /bin/true to /one',
    'alert al /bin/true to /two',
    'alert al /bin/true to { /one meta timeout=5s }',
    'replacement',
    'alert al: recipient al-recipient-1: meta attribute timeout (created)',
  ],
  [
    'location ban a -inf: n1',
    'resource param a set x 1',
    'delete a',
    'deletion',
    'primitive a (deleted); location ban (deleted)',
  ],
  ['', 'delete a', 'location l a 1: n1', 'deletion', 'location l (created)'],
  ['', 'delete a', 'group g a', 'deletion', 'primitive a (moved into group g); group g (created)'],
  // Without a record, a bare resource that was renamed may as well be a new one.
  ['', 'rename a z', 'rename a y', 'replacement', 'primitive y (renamed from a)'],
  ['', 'rename c z', 'rename c y', 'replacement', 'primitive y (renamed from c)'],
  ['location l a 1: n1', 'rename l m; location m a 2: n1', 'location l a 3: n1', 'replacement', 'location l (changed)'],
  ['', 'rename a z', 'primitive z lsb:z', 'creation', 'primitive z (created)'],
  // A similar new resource does not inherit what the cluster did to a deleted one.
  [
    '',
    'delete a; primitive x lsb:a',
    'resource stop a',
    'replacement',
    'primitive a: meta attribute target-role (created)',
  ],
  [
    `${A}; rename a z`,
    'delete z; primitive a lsb:a params x=2',
    'resource stop z',
    'replacement',
    'primitive z: meta attribute target-role (created)',
  ],
  ['', 'primitive x lsb:x', 'group x a', 'creation', 'primitive a (moved into group x); group x (created)'],
  ['', 'group g a', 'clone k a', 'value', 'primitive a (moved into clone k); clone k (created)'],
  ['', 'clone k a', 'location l a -inf: n1', 'containment', 'location l (created)'],
  [
    '',
    'order o a b',
    'group g b a',
    'containment',
    'primitive a (moved into group g); primitive b (moved into group g); group g (created)',
  ],
  ['group g a b c', 'group g b a c', 'group g a c b', 'members', 'group g (reordered)'],
  ['tag t a b', 'tag t b a b', 'tag t a', 'value', 'tag t: member b (deleted)'],
  ['group g a b', 'delete a', 'delete b', 'members', 'primitive b (deleted)'],
  ['clone k a', 'clone k b', 'clone k c', 'members', 'primitive c (moved into clone k)'],
  // Neither side lets the group y write.
  [
    'role r read ref:a; acl_group x r; acl_group z r',
    'rename x y; delete z',
    'role r write ref:a; delete z',
    'access',
    'role r: permission a (changed)',
  ],
  // Neither side lets u write to b.
  [
    'role r read ref:a; role s read ref:c; acl_target u s',
    'acl_target u s r',
    'role r read ref:a write ref:b',
    'access',
    'role r: permission b (created)',
  ],
  [
    'role r read cib deny ref:b; acl_target u r',
    'role r read cib',
    'role r write cib deny ref:b',
    'access',
    'role r: permission /cib (changed)',
  ],
];

for (const [base, mine, theirs, kind, discarded] of CONFLICTS) {
  t.test(`'${mine}' conflicts with '${theirs}'`, async (t) => {
    const versions = await versionsOf(base, mine, theirs);
    for (const winner of ['mine', 'theirs'] as const) {
      const merged = mergeThreeWay(versions, { resolve: () => winner });
      t.equal(merged.conflicts[0]?.kind, kind);
      t.same(merged.discarded[winner], []);
      if (winner === 'mine') t.equal(merged.discarded.theirs.map(({ text }) => text).join('; '), discarded);
      t.equal(await shown(directory, merged.cib), await shown(directory, versions[winner]), winner);
    }
  });
}

t.test('a value that both sides wrote conflicts with another that one side put before it', async (t) => {
  const versions = await versionsOf('', 'property two: x=2', 'property one: x=1; property two: x=2');
  const results = [];
  for (const winner of ['mine', 'theirs'] as const) {
    const { cib, conflicts } = mergeThreeWay(versions, { resolve: () => winner });
    results.push([conflicts.length, await shown(directory, cib)]);
  }
  t.same(results, [
    [1, 'property two: x=2'],
    [1, 'property one: x=1; property two: x=2'],
  ]);
});

t.test('an ambiguously matched monitor does not receive concurrent edits', async (t) => {
  const versions = await versionsOf(
    'primitive a lsb:a op monitor interval=10s op monitor interval=20s timeout=40s',
    'primitive a lsb:a op monitor interval=5s op monitor interval=10s timeout=40s',
    'set a.monitor.10.on-fail stop',
  );
  t.match(mergeThreeWay(versions, { resolve: () => 'mine' }).conflicts, [{ kind: 'replacement' }]);
});

t.test('an undo conflicts where it restores a member in the place of a later one', async (t) => {
  const conflictsOf = async (later: string) => {
    const versions = await versionsOf('group g b', 'modgroup g add a before b', later);
    return mergeThreeWay(versions, { resolve: () => 'mine', purpose: 'undo' }).conflicts.map(({ kind }) => kind);
  };
  t.same(await conflictsOf('modgroup g add c before b'), ['members']);
  t.same(await conflictsOf('modgroup g add c'), []);
});

t.test('an undo of a reordering conflicts with a member that was inserted later, unless at the end', async (t) => {
  const conflictsOf = async (later: string) => {
    const versions = await versionsOf('group g b a', 'modgroup g remove b; modgroup g add b', later);
    return mergeThreeWay(versions, { resolve: () => 'mine', purpose: 'undo' }).conflicts.map(({ kind }) => kind);
  };
  t.same(await conflictsOf('modgroup g add c before b'), ['members']);
  t.same(await conflictsOf('modgroup g add c'), []);
});

t.test('a ban of a deleted object does not transfer to an unrelated object of the same type', async (t) => {
  const versions = await versionsOf('', 'location ban a -inf: n1', 'delete a; primitive x lsb:x');
  const { cib, conflicts, discarded } = mergeThreeWay(versions, { resolve: () => 'theirs' });
  t.match(conflicts, [{ kind: 'replacement' }]);
  t.notOk(cib.some(({ id }) => id === 'ban'));
  t.match(discarded.mine, [{ text: 'location ban (created)' }]);
});

t.test('clearing a ban agrees with renaming its resource, which changes the id of the ban', async (t) => {
  const versions = await versionsOf('location cli-ban-a-on-n1 a -inf: n1', 'delete cli-ban-a-on-n1', 'rename a z');
  const recorded = { mine: [], theirs: parseRenames('a>z cli-ban-a-on-n1>cli-ban-z-on-n1') };
  const { cib, conflicts } = mergeThreeWay(versions, { resolve: () => 'theirs', recorded });
  t.same(conflicts, []);
  t.notOk(cib.some(({ name }) => name === 'rsc_location'));
});

t.test('renaming a constraint does not conflict with an inferred rename of its resource', async (t) => {
  const versions = await versionsOf('order o a b', 'rename o p', 'rename a z');
  const recorded = { mine: parseRenames('o>p'), theirs: [] };
  const { cib, conflicts } = mergeThreeWay(versions, { resolve: () => 'mine', recorded });
  t.same(conflicts, []);
  t.ok(cib.some((element) => element.id === 'p' && element.get('first') === 'z'));
});

/** Small configurations in which ids are unique. */
const configuration = fc
  .array(
    fc.tuple(fc.constantFrom(...'abcd'), fc.constantFrom('', ' description="1"', ' description="2"'), fc.boolean()),
    {
      maxLength: 4,
    },
  )
  .map((items) => {
    const unique = [...new Map(items.map((item) => [item[0], item])).values()];
    const primitives = (isGrouped: boolean): string =>
      unique.flatMap(([id, more, grouped]) => (grouped === isGrouped ? `<primitive id="${id}"${more}/>` : [])).join('');
    const group = primitives(true) && `<group id="g">${primitives(true)}</group>`;
    const cib = parseXml(
      `<cib><configuration><resources>${primitives(false)}${group}</resources></configuration></cib>`,
    );
    cib.append(new Element('status'));
    return cib;
  });

t.test('laws', async () => {
  const merge = (base: Element, mine: Element, theirs: Element, winner: Side = 'mine') =>
    mergeThreeWay({ base, mine, theirs }, { resolve: () => winner });
  fc.assert(
    fc.property(configuration, configuration, configuration, (base, mine, theirs) => {
      // If only one side changed, or both alike, that side is the result.
      for (const [merged, expected] of [
        [merge(base, mine, base), mine],
        [merge(base, base, theirs), theirs],
        [merge(base, mine, mine), mine],
      ] as const) {
        if (merged.conflicts.length > 0 || !equal(merged.cib, expected)) return false;
      }
      // Swapping the sides makes no difference to whether they conflict. No id occurs twice, and no group is empty.
      const there = merge(base, mine, theirs);
      const back = merge(base, theirs, mine);
      const ids = [...there.cib.walk()].flatMap(({ id }) => id ?? []);
      const hasEmptyGroup = there.cib.some(({ name, children }) => name === 'group' && children.length === 0);
      return (
        there.conflicts.length > 0 === back.conflicts.length > 0 && new Set(ids).size === ids.length && !hasEmptyGroup
      );
    }),
    { numRuns: 3000 },
  );
});
