/** The whole outcome of merges that the random ones rarely draw: the result, the conflicts and what each side loses. */
import t from 'tap';
import { mergeThreeWay } from '../../../../cib/merge/merge.js';
import type { Renames } from '../../../../cib/merge/recorded.js';
import { revertChange } from '../../../../cib/merge/revert.js';
import { edited, shown } from '../../../cib/merge/versions.js';
import { matchGolden } from '../../../harness/golden.js';

type Case = readonly [base: string, mine: string, theirs: string];

const MORE = 'primitive d lsb:d; primitive e lsb:e';
const PARAMS = 'primitive a lsb:a params x=1 y=1';
const ROLE = 'role r read cib';
const STOPPED = 'meta target-role=Stopped';

const MERGES: readonly Case[] = [
  // Members of a constraint's sets
  [`${MORE}; order o a b c`, 'order o a b c d', 'order o e a b c'],
  [`${MORE}; order o a b c d`, 'order o a b c', 'order o b c d'],
  [`${MORE}; order o a b c`, 'order o a b d', 'order o a b c e'],
  [`${MORE}; order o [ a b ] [ c e ]`, 'order o [ a b d ] [ c e ]', 'order o [ a b ] [ c e d ]'],
  ['order o a b c', 'order o [ a b ]', 'order o [ b c ]'],
  ['rsc_ticket k T: a b c', 'rsc_ticket k T: a b', 'rsc_ticket k T: b c'],
  [`${MORE}; order o a b c`, 'order o a b c d; delete e', 'order o e a b c'],
  [`${MORE}; order o a b c`, 'order o a b c d; resource stop a', 'order o e a b c; resource start a'],
  // A constraint loses a resource
  ['order o a b c', 'delete a', 'order o Optional: a b c'],
  ['order o a b c', 'delete a', 'delete b'],
  [`${MORE}; order o a b c`, 'delete d', 'order o a b c d'],
  // A constraint follows its resource into a container
  ['location l a 1: n1', 'group g a b', 'location l a 2: n1'],
  ['location l a 1: n1', 'location l a 2: n2', 'group g a b; clone k g'],
  ['location l a 1: n1', 'location l b 1: n1', 'location l a 2: n1'],
  ['', 'clone k a', 'location l a 1: n1'],
  ['', 'group g a b', 'colocation l 1: a b'],
  ['', 'group g a b', 'colocation l 1: a c'],
  // Containers
  ['group g a b', 'modgroup g remove a', 'modgroup g remove b'],
  ['group g a b', 'delete a', 'delete b'],
  ['clone k a', 'clone k b', 'clone k c'],
  ['group g a b c', 'group g b a c', 'group g a c b'],
  ['', 'group g a', 'group h a'],
  ['', 'group g a', 'group g b'],
  ['tag t a b', 'tag t a', 'tag t b'],
  // Names
  ['', 'primitive d lsb:one', 'primitive d lsb:two'],
  ['', 'rename a z', 'primitive z lsb:z'],
  ['', 'rename a z', 'rename b z'],
  ['', 'rename a y', 'rename a z'],
  // Renames that are not recorded
  [PARAMS, 'rename a z; primitive a lsb:a', 'set a.params.x 2'],
  [PARAMS, 'rename a z; set z.params.y 2', 'location l a 1: n1'],
  [PARAMS, 'delete a; primitive z lsb:a params x=1 y=1', 'set a.params.x 2'],
  [PARAMS, 'delete a; primitive z lsb:a params x=1 y=1 w=1', 'location l a 1: n1'],
  ['', 'delete a; primitive z lsb:other', 'location l a -inf: n1'],
  ['group g a b', 'rename g h', 'modgroup g add c'],
  // Access
  [ROLE, 'role r write cib', 'acl_target v r'],
  [`${ROLE}; role s deny type:primitive; acl_target v s`, 'acl_target v s r', 'role s deny type:node'],
  [`${ROLE}; role s deny type:primitive; acl_target v r s`, 'acl_target v r', 'role r write cib'],
  [ROLE, 'role r read cib deny type:node', 'acl_target v r'],
  // Operations
  [
    'primitive a lsb:a op monitor interval=10 timeout=1 op monitor interval=20 timeout=2',
    'primitive a lsb:a op monitor interval=5 timeout=1 op monitor interval=10 timeout=2',
    'primitive a lsb:a op monitor interval=10 timeout=1 on-fail=stop op monitor interval=20 timeout=2',
  ],
  // A deletion against a change
  ['', 'delete a', 'resource stop a'],
  ['', 'delete a', 'resource start a'],
  ['primitive a lsb:a meta target-role=Started; group g a', 'delete g a', 'resource stop g'],
  ['group g a', 'delete g', 'resource stop g'],
  ['tag t a; location l a -inf: n1', 'delete a', 'primitive a lsb:a meta priority=1'],
  ['', 'delete a', 'order o a b'],
  // A default against a deletion
  ['primitive a lsb:a meta is-managed=false', 'primitive a lsb:a', 'resource manage a'],
  ['rsc_defaults is-managed=false; primitive a lsb:a meta is-managed=false', 'primitive a lsb:a', 'resource manage a'],
  ['rsc_defaults priority=1; primitive a lsb:a meta is-managed=false', 'primitive a lsb:a', 'resource manage a'],
  // Settings
  ['', 'primitive a lsb:a meta priority=1', 'primitive a lsb:a meta 5: priority=2'],
  ['', 'primitive a lsb:a op monitor interval=5 timeout=1', 'primitive a lsb:a op monitor interval=5 timeout=2'],
  [
    'primitive a lsb:a meta rule #uname eq n1 priority=1',
    'primitive a lsb:a meta rule #uname eq n1 priority=2',
    'primitive a lsb:a meta rule #uname eq n1 priority=3',
  ],
];

/** `mine` is reverted after `theirs` has followed it. */
const REVERTS: readonly Case[] = [
  ['', 'group g a b', 'resource stop g'],
  ['', 'group g a b', 'resource start g'],
  ['', 'group g a b; clone k g', 'resource meta k set is-managed false'],
  ['', 'group g a b', 'resource meta g set is-managed true'],
  ['primitive a lsb:a meta maintenance=false priority=1', 'group g a b', 'resource meta g set maintenance true'],
  ['', `group g a b ${STOPPED}`, 'resource meta g set priority 1'],
  ['', 'primitive d lsb:d', 'order o a d; tag t d b'],
  ['order o a b', 'primitive d lsb:d', 'order o a d'],
  ['primitive a lsb:a meta priority=1', 'primitive a lsb:a meta priority=2', 'primitive a lsb:a'],
];

async function describeMerge(directory: string, [start, mine, theirs]: Case): Promise<string[]> {
  const base = await edited(directory, start);
  const versions = { base, mine: await edited(directory, mine, base), theirs: await edited(directory, theirs, base) };
  const lines = [`base: ${start} | mine: ${mine} | theirs: ${theirs}`];
  for (const winner of ['mine', 'theirs'] as const) {
    const { cib, conflicts, discarded } = mergeThreeWay(versions, { resolve: () => winner });
    const kinds = conflicts.map(({ kind, element }) => `${kind} of ${element.id}`).join(', ');
    lines.push(`${kinds ? `${winner} wins ${kinds}` : 'merged'}: ${await shown(directory, cib)}`);
    for (const [side, lost] of Object.entries(discarded))
      lines.push(...lost.map(({ text }) => `  ${side} loses ${text}`));
    if (conflicts.length === 0) break;
  }
  return lines;
}

async function describeRevert(directory: string, [start, change, later]: Case): Promise<string[]> {
  const before = await edited(directory, start);
  const after = await edited(directory, change, before);
  const { cib, removed, kept } = revertChange(before, after, await edited(directory, later, after));
  return [
    `base: ${start} | change: ${change} | later: ${later}`,
    `reverted: ${await shown(directory, cib)}`,
    ...removed.map((text) => `  removes ${text}`),
    ...kept.map((text) => `  keeps ${text}`),
  ];
}

t.test('merges and reverts', async (t) => {
  const directory = t.testdir();
  const sections: string[][] = [];
  for (const each of MERGES) sections.push(await describeMerge(directory, each));
  for (const each of REVERTS) sections.push(await describeRevert(directory, each));
  matchGolden(t, 'merges.txt', sections.map((lines) => `${lines.join('\n  ')}\n`).join(''));
});

t.test('an object that is recorded as deleted is not its successor of the same name', async (t) => {
  const directory = t.testdir();
  const base = await edited(directory, PARAMS);
  const mine = await edited(directory, 'delete a; primitive a lsb:a params x=1 y=2', base);
  const theirs = await edited(directory, 'set a.params.x 2', base);
  const merge = (recorded: Renames) =>
    mergeThreeWay({ base, mine, theirs }, { resolve: () => 'mine', recorded: { mine: recorded, theirs: [] } });
  t.match(merge([]), { conflicts: { length: 0 } });
  t.match(merge([[undefined, 'a']]), { conflicts: [{ kind: 'replacement' }] }, 'nor is one that is recorded as new');
  const { conflicts, renames } = merge([['a', undefined]]);
  t.same([conflicts.map(({ kind }) => kind), renames], [['replacement'], [['a', undefined]]]);
});

t.test('of two parts with one id, theirs keeps it, and mine gets a free one', async (t) => {
  const directory = t.testdir();
  const base = await edited(directory, 'primitive c lsb:c meta $id=set-0 priority=3');
  const mine = await edited(directory, 'primitive a lsb:a meta $id=set priority=1', base);
  const theirs = await edited(directory, 'primitive b lsb:b meta $id=set priority=2', base);
  const { cib } = mergeThreeWay({ base, mine, theirs }, { resolve: () => 'mine' });
  const sets = [...cib.walk()].filter(({ name }) => name === 'meta_attributes');
  t.same(
    sets.map(({ id, parent }) => `${parent?.id} ${id}`),
    ['a set-1', 'b set', 'c set-0'],
  );
});

t.test("one side's upgrade of the schema is no edit", async (t) => {
  const directory = t.testdir();
  const base = await edited(directory, 'ms m a; location l b rule 1: #uname eq n1 rule 2: #uname eq n2');
  const upgraded = await edited(directory, 'upgrade force', base);
  const changed = await edited(
    directory,
    'resource stop m; location l b rule 1: #uname eq n1 rule 3: #uname eq n2',
    base,
  );
  t.not(upgraded.get('validate-with'), base.get('validate-with'));
  for (const [mine, theirs] of [
    [upgraded, changed],
    [changed, upgraded],
  ] as const) {
    const { cib, conflicts } = mergeThreeWay({ base, mine, theirs }, { resolve: () => 'mine' });
    t.same([conflicts, cib.get('validate-with')], [[], upgraded.get('validate-with')]);
    t.match(
      await shown(directory, cib),
      /^clone m a (?=.*promotable=true)(?=.*target-role=Stopped).*; location \S*l-2 b rule 3: #uname eq n2$/,
    );
  }
});

t.test('a recorded rename applies to the parts of a location that an upgrade splits', async (t) => {
  const directory = t.testdir();
  const base = await edited(directory, 'location l a rule 100: rack eq 1 rule -inf: site eq 2');
  const renamed = await edited(directory, 'location l b rule -inf: rack eq 1 rule -inf: site eq 2; rename l m', base);
  const changed = base.clone();
  [...changed.walk()].find((element) => element.get('attribute') === 'site')?.set('value', '3');
  const theirs = await edited(directory, 'upgrade force', changed);
  const recorded = { mine: [['l', 'm']] } as const;
  const { cib } = mergeThreeWay({ base, mine: renamed, theirs }, { resolve: () => 'theirs', recorded });
  t.same((await shown(directory, cib)).match(/(?:rack|site) eq \d/g), ['rack eq 1', 'site eq 3']);
});
