/** Reading the change history, and undoing or redoing its changes. The CIB manager runs in this process. */
import t from 'tap';
import { updateNotices } from '../../../cib/document/notices.js';
import { HELD_SCORE, holdsIn, markHeld, releaseHolds } from '../../../cib/merge/holds.js';
import type { Origin, Request } from '../../../cib/operations/request.js';
import { CibError } from '../../../cib/result/error.js';
import { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { serialize } from '../../../cib/xml/serialize.js';
import type { JournalEntry, LiveClient, Reply } from '../../../lib/clients/cib/client.js';
import {
  blame,
  changeAsOf,
  changesSince,
  configurationAt,
  dismissNotices,
  droppedChanges,
  droppedConfiguration,
  failedRollbacks,
  journalFor,
  markFor,
  pastChanges,
  readJournal,
  renamesAcross,
  revisionOf,
} from '../../../lib/editing/journal.js';
import { changeCib } from '../../../lib/editing/workspace.js';
import { applyChange, plan } from '../../../web/change/plan.js';
import { Previews } from '../../../web/change/previews.js';
import { configured } from '../../../web/queries/configured.js';
import { historyOf } from '../../../web/queries/history.js';
import { Disk } from '../../daemon/cib/disk.js';
import { begin, DIRECTORY, randomFrom } from '../../daemon/cib/simulation.js';
import { cibWith, pairs } from '../../harness/cib.js';
import { bench } from '../../shell/harness.js';

const START = cibWith({
  crm_config: pairs('cluster_property_set', 'o', { 'stonith-enabled': 'false' }),
  nodes: '<node id="7" uname="n1"/>',
});

const PLANNER = { previews: new Previews(), now: () => 0, mayGrant: true };

async function liveClient(): Promise<LiveClient> {
  const disk = new Disk();
  disk.put(`${DIRECTORY}/cib.xml`, START);
  const { driver, scheduler } = await begin(disk, randomFrom(1), { checkpointBytes: 1e6, checkpointDelay: 1e6 });
  let clients = 0;
  const call = (request: Request) =>
    scheduler.until(
      new Promise<Reply>((resolve, reject) => {
        driver.attach(++clients, {
          done: (_, version, text) => resolve({ version, output: text?.length ? parseXml(text.join('')) : undefined }),
          failed: (_, error) => reject(error),
          event() {},
          flush() {},
        });
        const origin = { user: 'root', client: 'crm', ...request.note } as Origin;
        driver.submit(clients, 1, { ...request, origin });
      }),
    );
  return {
    backend: 'live',
    location: 'memory',
    call,
    onClosed() {},
    async close() {},
    queryText: async (request) => serialize((await call(request)).output as Element),
    subscribe: async () => () => {},
    history: (range = {}) => scheduler.until(driver.history(range)),
  };
}

/** The first of the changes leads to revision 0.2.0. */
async function after(directory: string, ...changes: string[]) {
  const client = await liveClient();
  const { run, output, stdout, session } = bench(directory, { env: { CIB_file: '' }, options: { force: true } });
  session.openCib = async () => client;
  for (const line of changes) if (!(await run(line))) throw new Error(`${line}: ${output()}`);
  const show = async (id: string) => {
    output();
    await run(`configure show ${id}`);
    return stdout()
      .replaceAll(/ \\\n\s*/g, ' ')
      .trim();
  };
  return { client, run, output, show };
}

const CHANGES = [
  'configure primitive a lsb:a meta priority=1 is-managed=true',
  'configure location l a rule 1: #uname eq n1',
  'configure set a.meta.priority 2',
  'configure primitive b lsb:b',
  'configure rename a z',
  'configure node n1 attributes rack=1',
];
const find = (cib: Element, id: string) => [...cib.walk()].find((each) => each.id === id) as Element;

t.test('the history', async (t) => {
  const { client } = await after(t.testdir(), ...CHANGES);
  const journal = await readJournal(client);
  const copy = (entries = journal.entries) => ({ cib: journal.cib.clone(), entries });

  const blamed = (id: string, entries?: readonly JournalEntry[]) => {
    const own = copy(entries);
    return blame([find(own.cib, id)], own).map(({ element, name, value, by }) =>
      [element, name, value, by?.revision].filter(Boolean).join(' '),
    );
  };
  t.same(blamed('z').slice(2), ['nvpair priority 2 0.4.0', 'nvpair is-managed true 0.2.0'], 'a rename changes no part');
  t.same(blamed('l'), ['rsc_location 0.3.0', 'rule 0.3.0', 'expression n1 0.3.0']);
  t.same(blamed('z', journal.entries.slice(1)).at(-1), 'nvpair is-managed true', 'older than the history');

  const changes = (id?: string, own = copy()) =>
    [...pastChanges(own, ...(id ? [id] : []))].map(
      ({ entry, objects }) => `${entry.to.epoch} ${objects?.map((each) => `${each.change} ${each.id}`) ?? 'unknown'}`,
    );
  t.same(changes('z'), ['6 update z', '4 update a', '2 create a']);
  t.same(changes('a'), changes('z'), 'the history of a former id ends with the rename');
  t.same(changes('n1'), ['7 update 7']);
  t.equal(changes().length, CHANGES.length);
  t.same(changes('b', { ...copy(), cib: configurationAt(journal, '0.4.0') }), [], 'later than the CIB that was read');
  const overwritten = copy();
  overwritten.cib.child('configuration')?.child('resources')?.remove();
  t.same(changes('a', overwritten), ['6 unknown', '4 unknown', '3 unknown', '2 unknown']);

  const resourcesAt = (revision: string, entries?: readonly JournalEntry[]) =>
    [...configurationAt(copy(entries), revision).walk()].flatMap(({ name, id }) => (name === 'primitive' ? id : []));
  t.same(
    ['0.1.0', '0.2.0', '0.5.0', '0.7.0'].map((revision) => resourcesAt(revision).join()),
    ['', 'a', 'a,b', 'z,b'],
  );
  t.same(resourcesAt('0.7.0', []), ['z', 'b']);
  t.throws(() => resourcesAt('0.1.0', journal.entries.slice(1)), {
    message: 'revision 0.1.0 not found in the history',
  });
  const withGap = journal.entries.map((entry, at) => (at === 1 ? { ...entry, resumesAt: entry.to } : entry));
  t.throws(
    () => resourcesAt('0.2.0', withGap),
    /^cannot rebuild revision 0\.2\.0: .* lacks the changes between 0\.3\.0/,
  );
  t.same(resourcesAt('0.4.0', withGap), ['a']);
  t.same([renamesAcross(journal, '0.5.0'), renamesAcross(journal, '0.6.0')], [[['a', 'z']], []]);

  const { time } = journal.entries[2] as JournalEntry;
  const asOf = (moment: number) => revisionOf((changeAsOf(journal, moment) as JournalEntry).to);
  t.same([asOf(time - 1), asOf(time)], ['0.3.0', '0.4.0']);
});

t.test('a history that cannot be read counts as empty', async (t) => {
  const client = await liveClient();
  const since = (code: CibError['code']) =>
    changesSince({ ...client, history: () => Promise.reject(new CibError(code)) } as LiveClient, '0.1.0');
  t.same([await since('EACCES'), await since('EIO')], [[], []]);
  await t.rejects(since('ENOTCONN'), { code: 'ENOTCONN' });
});

t.test('undo and redo follow a later rename', async (t) => {
  const { run, output, show } = await after(t.testdir(), ...CHANGES);
  t.ok(await run('cib undo 0.4.0'), output());
  t.match(await show('z'), 'priority=1');
  t.notOk(await run('cib undo 0.4.0'));
  t.match(output(), /ERROR: (?:cib\.undo: )?nothing to undo: later changes have already reverted 0\.4\.0/);
  t.ok(await run('cib redo 0.4.0'), output());
  t.match(await show('z'), 'priority=2');
  t.notOk(await run('cib redo 0.99.0'));
  t.match(output(), 'revision 0.99.0 not found in the history');
  t.notOk(await run('cib dismiss 0.4.0'));
  t.match(output(), "No dropped change or failed rollback has revision '0.4.0'");
  t.ok(await run('cib dismiss all'));
});

t.test('a change of the status can be redone, but not undone', async (t) => {
  const { client, run, output } = await after(t.testdir());
  await client.call({ operation: 'create', section: 'status', input: parseXml('<node_state id="1"/>') });
  t.notOk(await run('cib undo 0.1.1'));
  t.match(output(), 'the history has no undo data for 0.1.1');
  await client.call({ operation: 'delete', xpath: '//node_state' });
  t.ok(await run('cib redo 0.1.1'), output());
  t.match(await client.queryText({ operation: 'query', section: 'status' }), '<node_state id="1"/>');
});

t.test('dismissing a revision resolves its notices, and no others', async (t) => {
  const { client } = await after(t.testdir());
  for (const name of ['dropped_change', 'failed_rollback'])
    for (const revision of ['0.8.0', '0.9.0'])
      await client.call(updateNotices([new Element(name, { id: `${name}-${revision}`, revision })]));
  const open = async () =>
    [...(await droppedChanges(client)), ...(await failedRollbacks(client))].map(({ revision }) => revision);
  t.equal(
    await droppedConfiguration(client, await readJournal(client), '0.8.0'),
    undefined,
    'a single change is no configuration',
  );
  t.same([await dismissNotices(client, '0.8.0'), await open()], [{ dropped: 1, failed: 1 }, ['0.9.0', '0.9.0']]);
  t.same([await dismissNotices(client, 'all'), await open()], [{ dropped: 1, failed: 1 }, []]);
});

t.test('changes that are made while the history is read are left out, also if there are no others', async (t) => {
  for (const earlier of [0, 1]) {
    const { client, run } = await after(t.testdir(), ...CHANGES.slice(0, earlier));
    const history: LiveClient['history'] = async (range) => {
      await run('configure primitive late lsb:late');
      return client.history(range);
    };
    t.equal((await readJournal({ ...client, history } as LiveClient)).entries.length, earlier);
  }
});

t.test('they are also left out if the status has changed first', async (t) => {
  const { client, run } = await after(t.testdir(), ...CHANGES.slice(0, 1));
  const history: LiveClient['history'] = async (range) => {
    await client.call({ operation: 'create', section: 'status', input: new Element('node_state', { id: '7' }) });
    await run('configure primitive late lsb:late');
    return client.history(range);
  };
  const { entries } = await readJournal({ ...client, history } as LiveClient, { configuration: true });
  t.same(
    entries.map(({ to }) => revisionOf(to)),
    ['0.2.0'],
  );
});

t.test('the journal for a marked file begins at its export', async (t) => {
  const { client, run } = await after(t.testdir(), ...CHANGES.slice(0, 3));
  const mark = markFor((await readJournal(client)).cib, 'saved');
  await run('configure primitive late lsb:late');
  const epochs = async (file = {}) => (await journalFor(client, file))?.entries.map(({ to }) => to.epoch);
  t.same(await epochs({ mark }), [4, 5]);
  t.same(
    await epochs({ mark: { ...mark, id: 'foreign' } }),
    await epochs(),
    'without a base, the recent changes count',
  );
});

t.test('the page applies the undo of a rename as it has previewed it, after a later edit', async (t) => {
  const lines = ['configure primitive a lsb:a', 'configure rename a z', 'configure set z.meta.priority 2'];
  const { client, show } = await after(t.testdir(), ...lines);
  const request = { kind: 'undo', revision: '0.3.0' } as const;
  const { digest } = await plan(client, request, PLANNER);
  t.ok((await applyChange(client, request, { digest, force: true }, PLANNER)).revision);
  t.match(await show('a'), 'priority=2');
});

t.test("the page's undo of a rename is recorded as a rename, which an incident follows", async (t) => {
  const { client } = await after(t.testdir(), 'configure primitive a lsb:a', 'configure rename a z');
  const request = { kind: 'undo', revision: '0.3.0' } as const;
  await applyChange(client, request, { ...(await plan(client, request, PLANNER)), force: true }, PLANNER);
  t.equal((await readJournal(client)).entries.at(-1)?.renames, 'z>a');
});

t.test('the page offers no undo of a step that only sets or ends a hold', async (t) => {
  const { client } = await after(t.testdir(), 'configure primitive a lsb:a');
  await changeCib(client, (cib) => {
    const set = find(cib, 'a').append(new Element('meta_attributes', { id: 'held' }));
    markHeld(set.append(new Element('nvpair', { id: 'held-role', name: 'target-role' })), 'restart-2', true);
  });
  await changeCib(client, (cib) => releaseHolds(holdsIn(cib)));
  t.same(
    (await historyOf(client)).map(({ canUndo }) => canUndo),
    [false, false, true],
  );
});

for (const theirs of ['timeout=50s', 'interval=5s'])
  t.test(`the page names the author of another override of an operation: ${theirs}`, async (t) => {
    const inherited = [
      'configure rsc_template base lsb:a op monitor interval=15s timeout=30s',
      'configure primitive a @base',
    ];
    const { client, run } = await after(t.testdir(), ...inherited);
    const { version } = await configured(client, 'a');
    await changeCib(client, (cib) => {
      const attributes = {
        id: 'by-pcs',
        name: 'monitor',
        interval: '15s',
        ...Object.fromEntries(theirs.split(' ').map((pair) => pair.split('='))),
      };
      find(cib, 'a').append(new Element('operations', {}, [new Element('op', attributes)]));
    });
    await run('configure set a.meta.priority 1');
    const values = [{ object: 'a', scope: 'monitor', name: 'timeout', value: '45s' }];
    const { conflicts } = await plan(client, { kind: 'commands', lines: [], values, version }, PLANNER);
    t.match(conflicts, [{ author: /revision 0\.4\.0$/ }]);
  });

t.test('the history follows a recursive rename, and shows the pattern that it rewrote', async (t) => {
  const { run, output } = await after(
    t.testdir(),
    'configure',
    'primitive g-a lsb:a',
    'primitive g-b lsb:a',
    'group g g-a g-b',
    'location l /^g$/ 1: n1',
    'commit',
    'rename -r g h',
    'commit',
    'up',
    'configure primitive other lsb:b',
  );
  for (const [line, prints] of [
    ['cib diff 0.2.0', /h-a \(renamed from g-a\).*~ location l/s],
    ['cib diff 0.2.0 0.3.0', /h-a \(renamed from g-a\)/],
    ['cib diff 0.4.0 0.2.0', /g-a \(renamed from h-a\)/],
    ['cib log l', /^0\.3\.0 .*~l/m],
    ['configure blame l', /0\.3\.0/],
    ['cib restore 0.2.0', /g-a \(renamed from h-a\)/],
  ] as const) {
    output();
    await run(line);
    t.match(output(), prints, line);
  }
});

t.test('an undo without a revision skips a finished restart, and warns of a redo', async (t) => {
  const { client, run, output } = await after(t.testdir(), ...CHANGES.slice(0, 3));
  const offered = async () => {
    output();
    await run('cib undo');
    return output();
  };
  const patch = async (edit: (cib: Element) => void) => {
    const cib = (await client.call({ operation: 'query' })).output as Element;
    edit(cib);
    await client.call({ operation: 'replace', section: 'configuration', input: cib.child('configuration') as Element });
  };
  const ban = `<rsc_location id="cli-ban-a-on-n1" rsc="a" role="Started" node="n1" score="${HELD_SCORE}"/>`;
  const holds: [place: (cib: Element) => unknown, end: (cib: Element) => unknown][] = [
    [
      (cib) => {
        const pair = new Element('nvpair', { id: 'role', name: 'target-role' });
        markHeld(find(cib, 'a-meta_attributes').append(pair), 'restart-4', false);
      },
      (cib) => releaseHolds(holdsIn(cib)),
    ],
    [(cib) => find(cib, 'l').parent?.append(parseXml(ban)), (cib) => find(cib, 'cli-ban-a-on-n1').remove()],
  ];
  for (const [place, end] of holds) {
    await patch(place);
    t.match(await offered(), /last change is 0\.[57]\.0/, 'a stop that is still in place');
    await patch(end);
    t.match(await offered(), /^ERROR.*last change is 0\.4\.0, `.*` by root on /);
  }
  t.ok(await run('cib undo 0.4.0'));
  const history = client.history.bind(client);
  for (const [command, isRedo] of [
    ['crm --force cib undo 0.4.0', true],
    ['crm: cib undo', true],
    ['crm cib commit s comment instead of cib undo', false],
  ] as const) {
    client.history = async (range) => (await history(range)).map((entry) => ({ ...entry, command }));
    t.equal(/itself an undo, so this redoes/.test(await offered()), isRedo, command);
  }
});

t.test('the log takes selections, and has the moves and bans of a resource', async (t) => {
  const { run, output } = await after(
    t.testdir(),
    'configure',
    ...['g-a', 'g-b', 'g-old', 'h', 'gh'].map((id) => `primitive ${id} lsb:a`),
    'group g g-a',
    'tag both g h',
    'commit',
    'up',
    'configure set g-a.meta.priority 3',
    'configure set h.meta.priority 4',
    'configure delete g-old',
    'resource move g n1 P1D',
    'resource move g n1 P2D',
    'resource ban g-a n1',
    'resource ban gh n1',
    'resource clear g',
    'configure rename h k',
  );
  for (const [words, epochs] of [
    ['g', '2 3 6 7 8 10'],
    ['g-a', '2 3 8'],
    ['k', '2 4 11'],
    ['both', '2 3 4 6 7 8 10 11'],
    ['tag:both 2', '10 11'],
    ['k g-old', '2 4 5 11'],
    ["'g-*'", '2 3 5 8'],
    ["'*-old' k.meta.priority 3 user root", '4 5 11'],
  ] as const) {
    output();
    t.ok(await run(`cib log ${words}`), words);
    t.equal([...output().matchAll(/^0\.(\d+)\.0/gm)].map(([, epoch]) => epoch).join(' '), epochs, words);
  }
  for (const unknown of ['nosuch', 'no*', 'tag:nosuch']) {
    t.notOk(await run(`cib log g '${unknown}'`));
    t.match(output(), `object ${unknown} is neither configured nor in the history`);
  }
});
