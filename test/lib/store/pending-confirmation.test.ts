import t from 'tap';
import { dismissFailuresRequest, failedRollbacksIn } from '../../../cib/document/trial.js';
import type { Request } from '../../../cib/operations/request.js';
import type { CibError } from '../../../cib/result/error.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { loadEngine } from '../../../cib/xpath/select.js';
import type { Disk } from '../../daemon/cib/disk.js';
import {
  begin,
  DIRECTORY,
  documentOf,
  freshDisk,
  type Life,
  type LifeOptions,
  randomFrom,
  tick as tickOnce,
} from '../../daemon/cib/simulation.js';

const MINUTE = 60_000;

/** A daemon whose clock is set by hand. */
async function start(disk: Disk, clock: { now: number }, options: LifeOptions = {}): Promise<Life> {
  return begin(disk, randomFrom(1), { ...options, now: () => clock.now });
}

let lastClient = 0;

/** Perform a request as a client of its own; its output, 'done', or the code of the error. */
function ask({ driver, scheduler }: Life, request: Request, user = 'root'): Promise<string> {
  const client = ++lastClient;
  const answer = new Promise<string>((resolve) => {
    driver.attach(client, {
      done: (_id, _version, output) => resolve(output?.join('') ?? 'done'),
      failed: (_id: number, error: CibError) => resolve(error.code),
      event: () => {},
      flush: () => {},
    });
  });
  driver.submit(client, 1, { ...request, origin: { user, client: 'test' } });
  return scheduler.until(answer);
}

const option = (name: string, value: string, confirmWithin?: number): Request => ({
  operation: 'modify',
  section: 'crm_config',
  options: { canCreate: true },
  input: parseXml(
    `<cluster_property_set id="o"><nvpair id="o-${name}" name="${name}" value="${value}"/></cluster_property_set>`,
  ),
  ...(confirmWithin === undefined ? {} : { confirmWithin }),
});

/** Long enough for all attempts at a rollback. */
async function tick(life: Life): Promise<void> {
  for (let i = 0; i < 40; i++) await tickOnce(life);
}

t.test('an unconfirmed change is rolled back, and later changes are kept', async (t) => {
  const clock = { now: 1_700_000_000_000 };
  const life = await start(freshDisk(), clock);
  t.equal(await ask(life, option('a', '1')), 'done');
  t.equal(await ask(life, option('a', '2', 5 * MINUTE)), 'done');
  t.equal(await ask(life, option('b', '1')), 'done');
  clock.now += 5 * MINUTE - 1;
  await tick(life);
  t.match(await documentOf(life), 'name="a" value="2"', 'not before its time');
  clock.now += 1;
  await tick(life);
  const document = await documentOf(life);
  t.match(document, 'name="a" value="1"');
  t.match(document, 'name="b" value="1"');
  t.match(life.logged.join('\n'), 'notice: Rolled back the unconfirmed change to 0.3.0');
  t.equal(await ask(life, { operation: 'confirm' }), 'ENXIO', 'there is nothing left to confirm');
  const last = (await life.scheduler.until(life.driver.history({ last: 1 }))).at(-1);
  t.equal(last?.client, 'rollback');
});

t.test('a change that is confirmed stays', async (t) => {
  const clock = { now: 1_700_000_000_000 };
  const life = await start(freshDisk(), clock);
  t.equal(await ask(life, option('a', '1', MINUTE)), 'done');
  t.equal(await ask(life, option('a', '2', MINUTE)), 'EBUSY', 'one at a time');
  t.equal(await ask(life, { operation: 'confirm' }, 'somebody'), 'EACCES');
  t.equal(await ask(life, { operation: 'confirm' }), 'done');
  clock.now += 2 * MINUTE;
  await tick(life);
  t.match(await documentOf(life), 'name="a" value="1"');
});

/** Its owner is a connection to an earlier daemon, so the next tick finds it lost. */
const leased = (name: string): Request => ({ ...option(name, '1'), lease: { owner: '1-1@gone' } });

t.test('a lease is no trial, and only its author or an administrator ends it', async (t) => {
  const life = await start(freshDisk(), { now: 1_700_000_000_000 });
  for (const name of ['a', 'b']) t.equal(await ask(life, leased(name), 'alice'), 'done');
  t.equal(await ask(life, { operation: 'trial' }), 'done', 'the reply is empty');
  t.equal(await ask(life, { operation: 'confirm' }), 'ENXIO');
  t.equal(await ask(life, option('c', '1', MINUTE)), 'done');
  const end: Request = { operation: 'confirm', lease: { revision: '0.2.0' } };
  t.equal(await ask(life, end, 'bob'), 'EACCES');
  t.equal(await ask(life, end, 'alice'), 'done');
  await tick(life);
  t.same((await documentOf(life)).match(/(?<=name=")[abc](?=")/g), ['a', 'c']);
});

t.test('an unprivileged user has at most 16 leases', async (t) => {
  const life = await start(freshDisk(), { now: 1_700_000_000_000 });
  for (let count = 0; count < 16; count++) await ask(life, leased(`n${count}`), 'alice');
  t.equal(await ask(life, leased('more'), 'alice'), 'EBUSY');
  t.notMatch(await documentOf(life), 'more');
  t.equal(await ask(life, leased('more'), 'bob'), 'done');
});

t.test('a trial survives a crash of the daemon', async (t) => {
  const clock = { now: 1_700_000_000_000 };
  const disk = freshDisk();
  const first = await start(disk, clock);
  t.equal(await ask(first, option('a', '1', MINUTE)), 'done');
  first.scheduler.stop();
  clock.now += 2 * MINUTE;
  const second = await start(disk.cut(randomFrom(2)), clock);
  t.match(await documentOf(second), 'name="a" value="1"');
  await tick(second);
  t.notMatch(await documentOf(second), 'name="a"');
});

t.test('a trial that a full disk has not stored is still rolled back', async (t) => {
  const clock = { now: 1_700_000_000_000 };
  let failing = false;
  const life = await start(freshDisk(), clock, { failure: () => (failing ? 'ENOSPC' : undefined) });
  failing = true;
  const asking = ask(life, option('a', '1', MINUTE));
  await tick(life);
  t.equal(await asking, 'cib_save');
  failing = false;
  clock.now += MINUTE;
  await tick(life);
  t.notMatch(await documentOf(life), 'name="a"');
});

t.test('a trial that a crash kept out of the journal does not return at a later start', async (t) => {
  const clock = { now: 1_700_000_000_000 };
  const disk = freshDisk();
  const first = await start(disk, clock);
  const crashed = disk.cut(() => 0);
  await ask(first, option('a', '1', MINUTE));
  crashed.put(`${DIRECTORY}/unconfirmed`, String(disk.get(`${DIRECTORY}/unconfirmed`)));
  const second = await start(crashed, clock);
  await ask(second, option('a', '2'));
  second.scheduler.stop();
  clock.now += MINUTE;
  const saved = crashed.cut(() => 0);
  const third = await start(saved, clock);
  await tick(third);
  t.match(await documentOf(third), 'name="a" value="2"');
});

t.test('a user can neither block a trial by root nor pose as the rollback', async (t) => {
  const clock = { now: 1_700_000_000_000 };
  const disk = freshDisk();
  const life = await start(disk, clock);
  t.equal(await ask(life, option('a', '1', 1000 * MINUTE), 'ann'), 'done');
  t.equal(await ask(life, option('b', '1', MINUTE), 'bob'), 'EBUSY');
  t.equal(await ask(life, option('b', '1', MINUTE)), 'EBUSY', 'at first');
  await tick(life);
  t.notMatch(await documentOf(life), 'name="a"');
  t.equal(await ask(life, option('b', '1', MINUTE), 'bob'), 'EBUSY', 'the slot is reserved for root');
  clock.now += MINUTE;
  t.equal(await ask(life, option('b', '1', MINUTE), 'bob'), 'done');
  const named = { ...option('c', '1'), origin: { user: 'bob', client: 'rollback' } };
  life.driver.submit(77, 1, named);
  await tickOnce(life);
  t.match(await documentOf(life), 'name="c"');
  life.scheduler.stop();
  clock.now += 2 * MINUTE;
  const second = await start(
    disk.cut(() => 0),
    clock,
  );
  await tick(second);
  t.notMatch(await documentOf(second), 'name="b"', 'it is still rolled back');
});

const primitive = (id: string): string => `<primitive id="${id}" class="ocf" provider="metronome" type="Dummy"/>`;
const ban = (id: string, rsc: string): string => `<rsc_location id="${id}" rsc="${rsc}" node="n" score="-INFINITY"/>`;

/** Replaces all resources and constraints. */
const configure = (resources: string, constraints = '', confirmWithin?: number): Request => ({
  operation: 'transaction',
  requests: [
    { operation: 'replace', section: 'resources', input: parseXml(`<resources>${resources}</resources>`) },
    { operation: 'replace', section: 'constraints', input: parseXml(`<constraints>${constraints}</constraints>`) },
  ],
  confirmWithin,
});

async function configuredIds(life: Life): Promise<string[]> {
  const configuration = parseXml(await documentOf(life)).child('configuration');
  const sections = ['resources', 'constraints'].flatMap((name) => configuration?.child(name) ?? []);
  return sections.flatMap((section) => [...section.walk()].flatMap(({ id }) => id ?? []));
}

const lastCommand = async (life: Life): Promise<string | undefined> =>
  (await life.scheduler.until(life.driver.history({ last: 1, configuration: true }))).at(-1)?.command;

/** A daemon whose trial has created `new`, `g` and `ban`, and that was killed after a later change. */
async function overlapped(later: Request, rewrite = (pending: string) => pending) {
  const clock = { now: 1_700_000_000_000 };
  const disk = freshDisk();
  const first = await start(disk, clock);
  await ask(first, configure(primitive('old')));
  await ask(
    first,
    configure(`${primitive('old')}<group id="g">${primitive('new')}</group>`, ban('ban', 'old'), MINUTE),
  );
  await ask(first, later);
  first.scheduler.stop();
  const saved = disk.cut(() => 0);
  saved.put(`${DIRECTORY}/unconfirmed`, rewrite(String(saved.get(`${DIRECTORY}/unconfirmed`))));
  clock.now += MINUTE;
  const life = await start(saved, clock);
  await tick(life);
  return { life, disk: saved, clock };
}

const REFERS: Request = { operation: 'create', section: 'constraints', input: parseXml(ban('later', 'new')) };
/** As protocol version 1 stored it. */
const withoutAfter = (text: string): string => JSON.stringify({ ...JSON.parse(text), after: undefined });

t.test('a resource that was moved into a group of the trial outlives it', async (t) => {
  const { life } = await overlapped(configure(`<group id="g">${primitive('new')}${primitive('old')}</group>`));
  t.same(
    (await configuredIds(life)).filter((id) => id !== 'g'),
    ['old'],
  );
});

t.test('a rollback removes and reports later references to objects of the trial', async (t) => {
  const { life } = await overlapped(REFERS);
  t.same(await configuredIds(life), ['old']);
  t.match(await lastCommand(life), /^roll back 0\.7\.0 of root: not confirmed; removed .*later/);
  t.match(life.logged.join('\n'), /Rolled back the unconfirmed change to 0\.7\.0; removed .*later/);
});

t.test('a rollback that has nothing left to do is in the history', async (t) => {
  const clock = { now: 1_700_000_000_000 };
  const life = await start(freshDisk(), clock);
  await ask(life, option('a', '1'));
  await ask(life, option('a', '2', MINUTE));
  await ask(life, option('a', '3'));
  clock.now += MINUTE;
  await tick(life);
  t.match(await documentOf(life), 'name="a" value="3"');
  t.match(await lastCommand(life), /^roll back 0\.3\.0 of root: not confirmed; kept /);
  t.equal(await ask(life, { operation: 'trial' }), 'done');
});

t.test('a trial of protocol version 1 is rolled back by its inverse patch', async (t) => {
  const { life } = await overlapped(option('a', '1'), withoutAfter);
  t.same(await configuredIds(life), ['old']);
  t.match(await documentOf(life), 'name="a"');
});

t.test('a failed rollback is announced, also after a reboot, until it is dismissed', async (t) => {
  const damaged = (text: string): string => JSON.stringify({ ...JSON.parse(text), after: '<cib' });
  const failures = async (life: Life) => failedRollbacksIn(parseXml(await documentOf(life)));
  const { life, disk, clock } = await overlapped(REFERS, damaged);
  t.match(life.logged.join('\n'), 'error: Could not roll back the unconfirmed change to 0.7.0');
  t.equal(await ask(life, { operation: 'trial' }), 'done', 'the slot is free');
  life.scheduler.stop();
  const saved = disk.cut(() => 0);
  const rebooted = await start(saved, clock, { boot: 'boot-2' });
  await tick(rebooted);
  const found = await failures(rebooted);
  t.match(found, [{ revision: '0.7.0', user: 'root' }]);
  await ask(rebooted, dismissFailuresRequest(found.map(({ id }) => id)));
  await tick(rebooted);
  t.same(await failures(rebooted), []);
  t.equal(saved.get(`${DIRECTORY}/failed-rollbacks`), undefined);
});

t.test('ACLs limit what a user learns of a trial', async (t) => {
  await loadEngine();
  const life = await start(freshDisk(), { now: 1_700_000_000_000 });
  const acls = `<acls>
    <acl_role id="most"><acl_permission id="p1" kind="read" xpath="/cib"/>
      <acl_permission id="p2" kind="deny" xpath="//primitive[@id='secret']"/></acl_role>
    <acl_role id="little"><acl_permission id="p3" kind="read" xpath="//nodes"/></acl_role>
    <acl_target id="ann"><role id="most"/></acl_target><acl_target id="bob"><role id="little"/></acl_target>
  </acls>`;
  t.equal(await ask(life, { operation: 'create', section: 'configuration', input: parseXml(acls) }), 'done');
  await ask(life, option('enable-acl', 'true'));
  await ask(life, configure(primitive('deleted')));
  await ask(life, configure(primitive('secret') + primitive('open'), '', MINUTE));
  t.match(await ask(life, { operation: 'trial' }), /secret.*deleted/s);
  t.match(await ask(life, { operation: 'trial' }, 'ann'), /^<trial [^>]*><changed id="open"\/><\/trial>$/);
  t.equal(await ask(life, { operation: 'trial' }, 'bob'), 'done');
});
