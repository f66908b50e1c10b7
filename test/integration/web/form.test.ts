/** The forms of the web UI, on a CIB file. */
import t, { type Test } from 'tap';
import type { LiveClient } from '../../../lib/clients/cib/client.js';
import { openCib } from '../../../lib/clients/cib/open.js';
import { withClient } from '../../../lib/clients/with-client.js';
import { appliedCommands, applyChange, plan, stage } from '../../../web/change/plan.js';
import { Previews } from '../../../web/change/previews.js';
import type { EditRequest, ValueEdit } from '../../../web/change/request.js';
import { discardShadow, UserShadow } from '../../../web/change/shadow.js';
import { configured } from '../../../web/queries/configured.js';
import { draftSummary } from '../../../web/queries/draft.js';
import { cibWith } from '../../harness/cib.js';
import { NOW } from '../../harness/histories.js';
import { bench } from '../../shell/harness.js';

const CONFIGURATION = [
  'property stonith-enabled=false',
  'rsc_template base ocf:test:A meta priority=1 op monitor interval=15s timeout=30s',
  'primitive heir @base',
  'primitive own ocf:test:A params x=1 passwd="lrm://" password=plain op monitor interval=10s op start timeout=20s',
];
const planner = { previews: new Previews(), now: () => NOW, mayGrant: true };

function edit(path: string, value?: string): ValueEdit {
  const [object = '', scope = '', name = ''] = path.split('.');
  return { object, scope, name, value };
}

async function setUp(t: Test) {
  const directory = t.testdir();
  t.intercept(process, 'env', { value: { ...process.env, CIB_shadow_dir: directory } });
  const options = { force: true, settings: [['core.ignore_missing_metadata', 'yes'] as const] };
  const shell = bench(directory, { cib: cibWith({}), now: NOW, options });
  await shell.run('cd /configure', ...CONFIGURATION, 'commit');
  const onPage = <T>(use: (client: LiveClient) => Promise<T>): Promise<T> =>
    withClient(openCib({ CIB_file: `${directory}/cib.xml` }, 'test') as Promise<LiveClient>, use);
  const { version } = await onPage((client) => configured(client, 'own'));
  const preview = (request: Partial<EditRequest>) =>
    onPage((client) => plan(client, { kind: 'commands', lines: [], version, ...request }, planner));
  return { shell, onPage, version, preview };
}

const TIMEOUT = edit('heir.monitor.timeout', '45s');
const PRIORITY = edit('own.meta.priority', '2');

for (const [theirs, mine, kept] of [
  ['own.x 3', { values: [edit('own.params.x', '2'), PRIORITY] }, ['crm configure set own.meta.priority 2']],
  ['own.x 3', { lines: ['resource update own x=2 --force'] }, []],
  ['own.x 3', { lines: ['resource update own x=2 y=2 --force'] }, []],
  [
    'base.monitor.timeout 50s',
    { values: [PRIORITY, TIMEOUT, edit('heir.monitor.on-fail', 'block')] },
    ['crm configure set own.meta.priority 2', 'crm configure set heir.monitor.on-fail block'],
  ],
] as const)
  t.test(`a preview omits the commands that would overwrite ${theirs}`, async (t) => {
    const { shell, onPage, version, preview } = await setUp(t);
    await shell.run(`set ${theirs}`, 'commit');
    const { conflicts = [], commands } = await preview(mine);
    t.equal(conflicts.length, 1);
    const choose = (side: string) => ({
      ...mine,
      choices: Object.fromEntries(conflicts.map(({ key }) => [key, side])),
    });
    t.same((await preview(choose('mine'))).commands, commands);
    const taken = await preview(choose('theirs'));
    t.same([taken.problem, taken.commands], [undefined, kept]);
    const request = { kind: 'commands', lines: [], version, ...choose('theirs') } as const;
    for (const previews of [planner.previews, new Previews()]) {
      const connect = () => openCib({ CIB_file: `${t.testdirName}/cib.xml` }, 'test') as Promise<LiveClient>;
      t.same(await appliedCommands(request, taken, { ...planner, previews }, connect), kept, 'for the history');
    }
    await shell.run('property batch-limit=7', 'commit');
    const applied = await onPage((client) => applyChange(client, request, { ...taken, force: true }, planner));
    t.type(applied.revision, 'string');
  });

t.test('dropping a step leaves no empty list of operations', async (t) => {
  const { onPage } = await setUp(t);
  const drafts = [
    [edit('own.stop.timeout', '9s'), edit('own.monitor'), edit('own.start')],
    [TIMEOUT, edit('heir.start.timeout', '9s'), edit('heir.monitor')],
    [TIMEOUT, edit('heir.monitor'), edit('heir.start.timeout', '9s'), edit('heir.start')],
    [TIMEOUT, edit('heir.start.timeout', '9s'), edit('heir.monitor.on-fail', 'block')],
  ];
  for (const values of drafts)
    for (const at of values.keys()) {
      await discardShadow(undefined);
      await onPage(async (client) => {
        await stage(client, { lines: [], values }, planner);
        const { steps = [] } = await draftSummary(client, undefined, NOW);
        await (await UserShadow.open(client, undefined)).drop(steps[at]?.id ?? '', planner);
        const { edits } = await (await UserShadow.open(client, undefined)).merged();
        t.notOk(
          edits.cib.some(({ name, children }) => name === 'operations' && children.length === 0),
          `${JSON.stringify(values)} without ${at}`,
        );
      }).catch((error: Error) => t.match(error.message, /depends on it/));
    }
});

t.test("a written override outlasts the drop of a change of the template's operation", async (t) => {
  const { onPage } = await setUp(t);
  await onPage(async (client) => {
    await stage(client, { lines: [], values: [edit('base.monitor.timeout', '40s')] }, planner);
    await stage(client, { lines: ['resource op add heir monitor interval=5s'] }, planner);
    const { steps = [] } = await draftSummary(client, undefined, NOW);
    await (await UserShadow.open(client, undefined)).drop(steps[0]?.id ?? '', planner);
    const { cib } = (await (await UserShadow.open(client, undefined)).merged()).edits;
    const monitors = [...cib.walk()].filter((op) => op.get('name') === 'monitor');
    t.same(
      monitors.map((op) => `${op.get('interval')} ${op.get('timeout')}`),
      ['15s 30s', '5s undefined', '10s undefined'],
    );
  });
});

t.test("a secret's placeholder is not masked like a password", async (t) => {
  const { onPage } = await setUp(t);
  const { parameters } = await onPage((client) => configured(client, 'own'));
  t.same(parameters, { x: '1', passwd: 'lrm://', password: '******' });
});

t.test('the diff of fencing levels names their type once', async (t) => {
  const { shell, preview } = await setUp(t);
  await shell.run('primitive power stonith:fence_x', 'fencing_topology n1: power', 'commit');
  const { changes } = await preview({ lines: ['stonith level add 2 n1 power --force'], version: undefined });
  t.equal(changes[0], '~ fencing_topology');
});

t.test('emptying an inherited value is refused with advice that fits a form', async (t) => {
  const { preview } = await setUp(t);
  const { problem } = await preview({ values: [edit('heir.meta.priority')] });
  t.equal(problem, 'heir.meta.priority comes from base: remove it there, or set another value to override it');
});

for (const ending of ['committed', 'discarded'])
  t.test(`a form that has shown a draft still works after that is ${ending}`, async (t) => {
    const { onPage, preview } = await setUp(t);
    const lines = ['resource create fresh ocf:test:A x=1 --force --no-default-ops'];
    await onPage((client) => stage(client, { lines, values: [edit('own.params.x', '2')] }, planner));
    const { version } = await onPage((client) => configured(client, 'fresh'));
    const draft = { kind: 'draft', lines: [] } as const;
    if (ending === 'discarded') await discardShadow(undefined);
    else
      await onPage(async (client) =>
        applyChange(client, draft, { ...(await plan(client, draft, planner)), force: true }, planner),
      );
    const own = await preview({ version, values: [edit('own.params.x', '3')] });
    t.same([own.problem, own.changes[0]], [undefined, '~ primitive own']);
    const fresh = await preview({ version, values: [edit('fresh.params.x', '3')] });
    t.equal(fresh.changes[0], ending === 'committed' ? '~ primitive fresh' : undefined);
  });

t.test('a URL keeps its masked password, also an inherited one, and a new password may have asterisks', async (t) => {
  const { shell, onPage } = await setUp(t);
  await shell.run('set base.params.url pg://me:secret@old/db', 'set own.params.url pg://me:secret@old/db', 'commit');
  for (const [id, value, stored] of [
    ['heir', 'pg://me:******@new/db', 'pg://me:secret@new/db'],
    ['own', 'pg://me:ab***cd@old/db', 'pg://me:ab***cd@old/db'],
  ] as const) {
    await onPage((client) => stage(client, { lines: [], values: [edit(`${id}.params.url`, value)] }, planner));
    const { edits } = await onPage(async (client) => (await UserShadow.open(client, undefined)).merged());
    t.ok(
      edits.cib.some((pair) => pair.parent?.parent?.id === id && pair.get('value') === stored),
      id,
    );
  }
});

t.test('a resource named property does not receive the properties of the cluster', async (t) => {
  const { shell, preview } = await setUp(t);
  await shell.run('primitive property ocf:test:A', 'commit');
  const values = [{ object: 'property', scope: '', name: 'batch-limit', value: '7' }];
  const { problem, changes } = await preview({ values, version: undefined });
  t.same([problem, changes[0]], [undefined, '~ property cib-bootstrap-options']);
});

t.test('a form names the values that a rule sets', async (t) => {
  const { shell, onPage } = await setUp(t);
  await shell.run('primitive timed ocf:test:A params x=1 meta rule date gt 2020-01-01 priority=3', 'commit');
  t.same((await onPage((client) => configured(client, 'timed'))).conditional, { parameters: [], meta: ['priority'] });
});
