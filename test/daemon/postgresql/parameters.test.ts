/** The server's configuration from the CIB and from Debian's environment file, and the plan for the copies of slots. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { type LocalSlot, planCopies, type SlotFacts } from '../../../daemon/postgresql/core/slots.js';
import { Comparison } from '../../../daemon/postgresql/keeper/comparison.js';
import { SlotCopies } from '../../../daemon/postgresql/keeper/slot-copies.js';
import { AccessRules } from '../../../daemon/postgresql/server/access.js';
import { environmentOf } from '../../../daemon/postgresql/server/environment.js';
import type { Query } from '../../../daemon/postgresql/server/session.js';
import { parseSettings } from '../../../daemon/postgresql/server/settings-parameter.js';

t.test('the parameter settings', async (t) => {
  t.same(parseSettings(" Work_Mem = 8MB;; archive_command='a; echo ''b'''\nsearch_path=a, b; fsync=on"), {
    values: { work_mem: '8MB', archive_command: "a; echo 'b'", search_path: 'a, b', fsync: 'on' },
  });
  for (const entry of ['fsync=off', 'INCLUDE=x', 'synchronous_commit=local', 'listen_addresses=', 'primary_conninfo=x'])
    t.strictSame(parseSettings(`a=1; ${entry}`), {
      values: { a: '1' },
      ignored: `the parameter settings cannot change ${entry.split('=')[0]?.toLowerCase()}, on which the agent depends`,
    });
  for (const entry of ['secret', "a='secret", "a='secret\nfsync=off'", "a=b'secret'"])
    t.match(parseSettings(`a=1; ${entry}`).error, /^invalid entry 2 (?!.*secret)/);
});

t.test(
  "the parameter pg_hba follows the agent's rules, precedes the node's, and keeps the last that loaded",
  async (t) => {
    const own = 'local all all peer\nhost all all all trust';
    const path = join(t.testdir({ hba: own }), 'hba');
    const lines = (): string[] => readFileSync(path, 'utf8').split('\n');
    const rules = (): string[] => lines().flatMap((line) => line.replace(/ ?#.*/, '') || []);
    const query = (async () =>
      lines().flatMap((text, at) =>
        text.includes('trsut') ? { line: at + 1, error: 'invalid method "trsut"' } : [],
      )) as Query;
    const access = new AccessRules('postgres');
    const apply = (parameter: string) => access.apply(path, parameter, 1, query);
    const replication = ['replication', 'postgres'].map(
      (name) => `host ${name} metronome_replication all scram-sha-256`,
    );
    const good = 'host all "a;b" all md5; local all all reject';
    const expected = [...replication, 'local postgres "postgres" peer', ...good.split('; '), ...own.split('\n')];
    t.same([await apply(good), await apply(good), rules()], [true, false, expected]);
    t.same([await apply('host a a all md5; host b b all trsut'), rules()], [false, expected]);
    t.match(access.warnings(), [/previous rules are in use: invalid method in rule 2$/]);
    writeFileSync(path, `${lines().join('\n')}\nhost c c all trsut`);
    t.same([await apply('host a a all md5'), access.warnings()], [true, []], "the node's own mistake is not the CIB's");
    t.notOk(rules().includes('local postgres "postgres" peer'), "rules for TCP leave the node's local ones in force");
    await apply('host a a all md5; local b b trsut');
    t.match(access.warnings(), [/in rule 2$/]);
    t.same([await apply(''), rules()], [true, [...replication, ...own.split('\n'), 'host c c all trsut']]);
  },
);

t.test("the node's own rule for replication may be continued on a second line", async (t) => {
  const path = join(t.testdir({ hba: 'host replication \\\n  metronome_replication 192.0.2.0/24 md5\n' }), 'hba');
  t.equal(await new AccessRules('postgres').apply(path, '', 1, (async () => []) as Query), false);
});

t.test('rules that cannot be put in place are a warning, and are tried again', async (t) => {
  const path = join(t.testdir({ hba: 'host replication metronome_replication all md5\n' }), 'hba');
  const access = new AccessRules('postgres');
  const apply = (query: (sql: string) => Promise<unknown>) => access.apply(path, 'host a a all md5', 1, query as Query);
  t.equal(await apply(() => Promise.reject(new Error('permission denied'))), false);
  t.match(access.warnings(), [/previous rules are in use: permission denied/]);
  t.same([await apply(async () => []), access.warnings()], [true, []]);
});

t.test(
  'a change of the parameters is no difference from the primary, unless the nodes keep different ones',
  async (t) => {
    const comparison = new Comparison();
    const version = (name: string) => ({ settings: { work_mem: name }, rules: name, parameters: name });
    const compare = (own: string, primary: object, seconds: number) => {
      comparison.update(version(own), primary, seconds * 1000);
      return [comparison.settings, comparison.hasOtherRules];
    };
    const none = [[], false];
    t.same(
      [compare('a', version('b'), 0), compare('b', version('b'), 5), compare('c', version('b'), 60)],
      [none, none, none],
    );
    t.same(compare('c', version('b'), 80), [['work_mem'], true]);
    t.same(compare('c', { ...version('c'), rules: 'own' }, 85), [[], true]);
    t.same(compare('d', version('c'), 90), [[], true], 'a known difference stays');
    t.same(compare('d', { settings: {} }, 95), [['work_mem'], false], 'a primary of the previous release');
  },
);

t.test("a server gets the variables of Debian's environment file", async (t) => {
  const root = t.testdir({ environment: "# A = 1\nB = simple # note\nc='it''s # here'\nPATH '/opt/bin'\n" });
  const layout = { datadir: '', bindir: '', config: join(root, 'postgresql.conf') };
  t.strictSame(environmentOf(layout), { PATH: '/opt/bin', B: 'simple', c: "it's # here" });
});

const slot = (name: string, from?: number, more = {}): LocalSlot => ({
  name,
  from,
  isActive: false,
  isLost: false,
  ...more,
});

const COPIES: Record<string, [Partial<SlotFacts>, string]> = {
  'a new original': [{}, 'create a'],
  'a consumer that has moved on': [{ present: [slot('a', 10)] }, 'advance a'],
  'a standby that has not replayed that far': [{ present: [slot('a', 10)], replayed: 15 }, ''],
  'a new primary whose copy is older': [{ present: [slot('a', 30)] }, ''],
  'a dropped original': [{ originals: [], present: [slot('a', 10), slot('own', 10)] }, 'drop a'],
  'a primary that never had it': [{ originals: [], present: [slot('a', 10)], inherited: ['a'] }, 'stranded a'],
  'an original whose consumer has not returned': [{ originals: [slot('a')], present: [slot('a', 10)] }, ''],
  'a copy that is in use': [{ originals: [], present: [slot('a', 10, { isActive: true })] }, ''],
  'a copy that has lost its WAL': [{ present: [slot('a', 10, { isLost: true })], room: 0 }, 'drop a, create a'],
  'an original that was first used': [{ present: [slot('a')] }, 'drop a, create a'],
  "a slot of the node's own": [{ present: [slot('a', 10)], recorded: [] }, 'taken a'],
  'no room': [{ room: 0 }, 'crowded a'],
  'a further node that needs the room': [{ present: [slot('a', 10)], room: -1 }, 'drop a, crowded a'],
};

for (const [name, [facts, expected]] of Object.entries(COPIES))
  t.test(`the copies of slots with ${name}`, async (t) => {
    const plan = planCopies({
      originals: [slot('a', 20)],
      present: [],
      recorded: ['a'],
      inherited: [],
      room: 1,
      replayed: 50,
      ...facts,
    });
    const steps = Object.entries(plan).flatMap(([kind, slots]) =>
      slots.map((each: string | LocalSlot) => `${kind} ${typeof each === 'string' ? each : each.name}`),
    );
    t.equal(steps.join(', '), expected);
  });

/** A server with these slots, and its keeper's record of them. */
function serverWith(t: Test, slots: LocalSlot[]) {
  const root = t.testdir({ 'data.metronome': {} });
  const copies = new SlotCopies({ datadir: join(root, 'data'), bindir: '', config: '' });
  const dropped: string[] = [];
  const query = (async (sql: string) => {
    dropped.push(...(/pg_drop_replication_slot\('(\w+)'/.exec(sql)?.slice(1) ?? []));
    return [{ size: 10, free: 8, present: slots.filter(({ name }) => !dropped.includes(name)) }];
  }) as Query;
  return {
    copies,
    dropped,
    lead: (term: string) => copies.originals(query, term),
    follow: (term: string, originals: LocalSlot[]) => copies.follow(query, { term, originals }, 2, 50),
  };
}

t.test('a slot that a consumer has used on a standby is never dropped there', async (t) => {
  const slots = [slot('copy', 10), slot('used', 30)];
  const { dropped, lead, follow } = serverWith(t, slots);
  await lead('first');
  slots[1] = slot('used', 30, { isActive: true });
  await follow('second', [slot('copy', 10), slot('used', 10)]);
  slots[1] = slot('used', 30);
  await follow('second', []);
  t.same(dropped, ['copy']);
});

t.test('a slot that the new primary never had is kept and named, until a primary has it and drops it', async (t) => {
  const { copies, dropped, lead, follow } = serverWith(t, [slot('backup', 10)]);
  await lead('first');
  for (const term of ['second', 'second', 'third']) await follow(term, []);
  t.same(dropped, []);
  t.match(copies.warnings(), [/^the primary lacks the physical slots backup/]);
  await follow('third', [slot('backup', 10)]);
  t.same([dropped, copies.warnings()], [[], []]);
  await follow('third', []);
  t.same(dropped, ['backup']);
});
