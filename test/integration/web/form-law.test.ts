/** A form's edits have the result of the same `set` commands in the shell, whatever a colleague commits meanwhile. */
import t from 'tap';
import type { LiveClient } from '../../../lib/clients/cib/client.js';
import { openCib } from '../../../lib/clients/cib/open.js';
import { withClient } from '../../../lib/clients/with-client.js';
import { applyChange, plan, stage } from '../../../web/change/plan.js';
import { Previews } from '../../../web/change/previews.js';
import type { EditRequest, ValueEdit } from '../../../web/change/request.js';
import { discardShadow, UserShadow } from '../../../web/change/shadow.js';
import { configured } from '../../../web/queries/configured.js';
import { draftSummary } from '../../../web/queries/draft.js';
import { cibWith } from '../../harness/cib.js';
import { NOW } from '../../harness/histories.js';
import { fc } from '../../harness/property.js';
import { bench } from '../../shell/harness.js';

const CONFIGURATION = [
  'property stonith-enabled=false batch-limit=1',
  'rsc_template base ocf:test:A op monitor interval=15s timeout=30s',
  'primitive heir @base meta priority=1',
  'primitive own ocf:test:A params x=1 passwd=old op monitor interval=10s timeout=20s',
  'primitive twin ocf:test:A op monitor interval=10s op monitor interval=60s timeout=20s OCF_CHECK_LEVEL=10',
];
const TIMES = ['40s', '50s', undefined];
type Field = readonly [object: string, scope: string, name: string, values: readonly (string | undefined)[]];
const FIELDS: readonly Field[] = [
  ['property', '', 'batch-limit', ['2', '3', undefined]],
  ['own', 'params', 'x', ['2', 'a b="c"', '-1', undefined]],
  ['own', 'params', 'passwd', ['new', 'other', undefined]],
  ['own', 'meta', 'priority', ['2', '3']],
  ['own', 'monitor', 'timeout', TIMES],
  ['own', 'monitor', 'on-fail', ['block', 'restart']],
  ['own', 'monitor', 'interval', ['11s', '12s']],
  ['heir', 'meta', 'priority', ['2', undefined]],
  ['heir', 'monitor', 'timeout', ['40s', '50s']],
  ['heir', 'monitor', 'on-fail', ['block', 'restart']],
  ['heir', 'monitor', 'interval', ['16s', '17s']],
  ['twin', 'monitor.60s', 'timeout', TIMES],
  ['twin', 'monitor.10s', 'timeout', ['40s', '50s']],
];
const TEMPLATE_FIELDS: readonly Field[] = [
  ['base', 'monitor', 'timeout', ['35s', undefined]],
  ['base', 'monitor', 'on-fail', ['stop']],
  ['base', 'monitor', 'interval', ['18s']],
  ['base', 'start', 'timeout', ['90s']],
  ['base', 'meta', 'priority', ['4']],
];

const pathOf = ({ object, scope, name }: ValueEdit): string => `${object}.${scope && `${scope}.`}${name}`;
const lineOf = (edit: ValueEdit): string =>
  edit.value === undefined ? `unset ${pathOf(edit)}` : `set ${pathOf(edit)} '${edit.value}'`;
const editsOf = (fields: readonly Field[]) =>
  fc.uniqueArray(
    fc.constantFrom(
      ...fields.flatMap(([object, scope, name, all]) => all.map((value) => ({ object, scope, name, value }))),
    ),
    { minLength: 1, maxLength: 4, selector: pathOf },
  );
const EDITS = editsOf(FIELDS);

const planner = { previews: new Previews(), now: () => NOW, mayGrant: true };
const DRAFT = { kind: 'draft', lines: [] } as const;
const directory = t.testdir();
t.intercept(process, 'env', { value: { ...process.env, CIB_shadow_dir: directory } });
const onPage = <T>(use: (client: LiveClient) => Promise<T>): Promise<T> =>
  withClient(openCib({ CIB_file: `${directory}/cib.xml` }, 'test') as Promise<LiveClient>, use);

const setup = bench(directory, { cib: cibWith({}), now: NOW });
await setup.run('cd /configure', ...CONFIGURATION.map((line) => `--force ${line}`), 'commit force');
const START = setup.saved();

/** A shell on the CIB as it is now. */
async function shell(cib = setup.saved()) {
  const session = bench(directory, { cib, now: NOW, options: { settings: [['core.ignore_missing_metadata', 'yes']] } });
  await session.run('cd /configure');
  return session;
}

async function commitInShell(edits: readonly ValueEdit[]): Promise<void> {
  const session = await shell();
  for (const line of [...edits.map(lineOf), 'commit force']) await session.run(line);
}

/** The values, without ids and without an order. */
const stored = (): string[] =>
  setup
    .saved()
    .split(/<(?:primitive|template) /)
    .map((part) =>
      (part.match(/<(?:op|nvpair) [^>]*>/g) ?? [])
        .map((tag) =>
          tag
            .match(/(?<= )(?!id=)[\w-]+="[^"]*"/g)
            ?.sort()
            .join(' '),
        )
        .sort()
        .join('\n'),
    );

async function commitOnPage(request: EditRequest, meanwhile = async (): Promise<void> => {}): Promise<void> {
  const { digest } = await onPage((client) => plan(client, request, planner));
  await meanwhile();
  const apply = (approved: string) =>
    onPage((client) => applyChange(client, request, { digest: approved, force: true }, planner));
  const { plan: updated } = await apply(digest);
  if (updated) await apply(updated.digest);
}

async function openForm(values: readonly ValueEdit[]): Promise<EditRequest> {
  await shell(START);
  await discardShadow(undefined);
  const { version } = await onPage((client) => configured(client, 'own'));
  return { kind: 'commands', lines: [], values, version };
}

/** When the colleague commits. */
const FLOWS: Readonly<Record<string, (request: EditRequest, colleague: () => Promise<void>) => Promise<void>>> = {
  'before the preview': (request, colleague) => colleague().then(() => commitOnPage(request)),
  'after the preview': commitOnPage,
  async 'before staging'(request, colleague) {
    await colleague();
    await onPage((client) => stage(client, request, planner));
    await commitOnPage(DRAFT);
  },
  async 'after staging'(request, colleague) {
    await onPage((client) => stage(client, request, planner));
    await colleague();
    await commitOnPage(DRAFT);
  },
};

t.test('a form is `set`', async (t) => {
  const seen = new Set<boolean>();
  await fc.assert(
    fc.asyncProperty(EDITS, EDITS, fc.constantFrom(...Object.keys(FLOWS)), async (mine, theirs, flow) => {
      const session = await shell(START);
      for (const edit of mine) await session.run(lineOf(edit));
      await commitInShell(theirs);
      const isCommitted = await session.run('commit force');
      const expected = stored();
      const isApplied = await FLOWS[flow]?.(await openForm(mine), () => commitInShell(theirs)).then(
        () => true,
        (error: Error) => (/conflict/.test(error.message) ? false : Promise.reject(error)),
      );
      seen.add(isCommitted);
      const isRival = mine.some((a) => theirs.some((b) => pathOf(a) === pathOf(b) && a.value !== b.value));
      const found = JSON.stringify([isApplied, isApplied, stored()]);
      const wanted = JSON.stringify([isCommitted, !isRival, expected]);
      if (found !== wanted) throw new Error(`page:  ${found}\nshell: ${wanted}`);
    }),
    { numRuns: 80 },
  );
  t.same([...seen].sort(), [false, true], 'some cases conflict, and some merge');
});

t.test("an edit never reverts a colleague's change of a template", async (t) => {
  const seen = new Set<boolean>();
  const fields = FIELDS.filter(([object]) => object === 'heir');
  const flows = fc.constantFrom('staged in the shell', ...Object.keys(FLOWS));
  const isMonitor = ({ scope }: ValueEdit): boolean => scope === 'monitor';
  const commit = async (mine: ValueEdit[], theirs: ValueEdit[], flow: string): Promise<boolean> => {
    if (flow in FLOWS)
      return (FLOWS[flow] as (typeof FLOWS)[string])(await openForm(mine), () => commitInShell(theirs)).then(
        () => true,
        (error: Error) => (/conflict/.test(error.message) ? false : Promise.reject(error)),
      );
    const session = await shell(START);
    for (const edit of mine) await session.run(lineOf(edit));
    await commitInShell(theirs);
    return session.run('commit force');
  };
  await fc.assert(
    fc.asyncProperty(editsOf(fields), editsOf(TEMPLATE_FIELDS), flows, async (mine, theirs, flow) => {
      const isRival = mine.some((a) => theirs.some((b) => isMonitor(a) && isMonitor(b) && a.name === b.name));
      await shell(START);
      await commitInShell(isRival ? theirs : [...theirs, ...mine]);
      const wanted = JSON.stringify([!isRival, stored()]);
      const found = JSON.stringify([await commit(mine, theirs, flow), stored()]);
      seen.add(isRival);
      if (found !== wanted) throw new Error(`found:  ${found}\nwanted: ${wanted}`);
    }),
    { numRuns: 30 },
  );
  t.same([...seen].sort(), [false, true], 'some cases conflict, and some merge');
});

t.test('a draft without a dropped change is that of the other changes', async (t) => {
  await fc.assert(
    fc.asyncProperty(EDITS, EDITS, fc.nat(), async (mine, others, pick) => {
      const theirs = others.filter((a) => mine.every((b) => pathOf(a) !== pathOf(b)));
      const at = pick % mine.length;
      await shell(START);
      await commitInShell([...mine.toSpliced(at, 1), ...theirs]);
      const expected = JSON.stringify(stored());
      const request = await openForm(mine);
      await onPage((client) => stage(client, request, planner));
      await commitInShell(theirs);
      await onPage(async (client) => {
        const { steps = [] } = await draftSummary(client, undefined, NOW);
        if (steps.length !== mine.length) throw new Error(JSON.stringify(steps));
        await (await UserShadow.open(client, undefined)).drop(steps[at]?.id ?? '', planner);
      });
      await commitOnPage(DRAFT);
      if (JSON.stringify(stored()) !== expected) throw new Error(`page:  ${stored()}\nshell: ${expected}`);
    }),
    { numRuns: 40 },
  );
  t.pass();
});
