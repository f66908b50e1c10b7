/** The driver of a CIB manager, with its clients and its disk. */
import t from 'tap';
import type { Request } from '../../../cib/operations/request.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { Core } from '../../../daemon/cib/core.js';
import { storageNotices } from '../../../daemon/cib/storage-notices.js';
import { begin, DIRECTORY, freshDisk, type LifeOptions, randomFrom, START, tick } from './simulation.js';

const SETTINGS = { checkpointBytes: 1e6, checkpointDelay: 1e6 };
const origin = (client: string) => ({ user: 'root', client });
const addNode = (id: number, client = 'crm'): Request => ({
  operation: 'create',
  section: 'nodes',
  origin: origin(client),
  input: parseXml(`<node id="${id}" uname="n${id}"/>`),
});

async function started(options: LifeOptions = {}, disk = freshDisk()) {
  const life = await begin(disk, randomFrom(1), { ...SETTINGS, ...options });
  const calls: string[] = [];
  for (const id of [1, 2])
    life.driver.attach(id, {
      done: () => calls.push(`${id} done`),
      failed: (_, { code }) => calls.push(`${id} ${code}`),
      event: () => calls.push(`${id} event`),
      flush: () => calls.push(`${id} flush`),
    });
  const submit = async (request: Request) => {
    life.driver.submit(1, 1, request);
    while (calls.length === 0 || (await life.scheduler.run())) await life.scheduler.run();
    return calls.splice(0);
  };
  return { ...life, calls, submit };
}

t.test('a reply that waits for no disk precedes the notifications, which end with the connection', async (t) => {
  const { driver, submit, logged } = await started();
  driver.subscribe(2);
  const status = { ...addNode(1), section: 'status', input: parseXml('<node_state id="1"/>') } as const;
  t.same(await submit(status), ['1 done', '1 flush', '2 event', '2 flush']);
  t.same(await submit(addNode(1)), ['2 event', '2 flush', '1 done', '1 flush']);
  driver.gone(2);
  t.same(await submit(addNode(2, 'pacemaker-controld')), ['1 done', '1 flush']);
  t.same(
    logged.filter((line) => line.includes('Configuration changed')),
    ['debug: Configuration changed by client crm (user root)'],
  );
});

t.test("a disconnected client's queries and subscription are dropped", async (t) => {
  const core = new Core(SETTINGS, 0);
  const job = (client: number) => ({ client, id: 1, request: { operation: 'query' } as const, now: 0 });
  for (const client of [1, 2, 3])
    core.step({ kind: 'entry', entry: { kind: 'request', job: job(client), quorate: true, established: true } });
  core.step({ kind: 'subscribe', client: 2 });
  core.step({ kind: 'gone', client: 2 });
  const change = { payload: '', configuration: false, inverse: undefined };
  const version = { adminEpoch: 0, epoch: 1, numUpdates: 1 };
  const effects = core.step({ kind: 'performed', result: { kind: 'ok', version, output: undefined, change }, now: 0 });
  t.notOk(effects.some(({ kind }) => kind === 'notify'));
  t.match(effects.at(-1), { kind: 'perform', entry: { job: { client: 3 } } });
});

t.test('the server is told to hold other requests during an asynchronous one', async (t) => {
  const { driver, submit } = await started();
  const states: boolean[] = [];
  driver.onBusy = (isBusy) => states.push(isBusy);
  await submit({ operation: 'upgrade', origin: origin('cibadmin') });
  t.same(states, [true, false]);
});

t.test("after an administrator has ended a user's trial, users start none for a minute", async (t) => {
  let now = 1_700_000_000_000;
  const { submit, ...life } = await started({ now: () => now });
  const trial = async (id: number, user: string) =>
    (await submit({ ...addNode(id), confirmWithin: 600_000, origin: { user, client: 'crm' } }))[0];
  t.same([await trial(1, 'alice'), await trial(2, 'root')], ['1 done', '1 EBUSY']);
  await tick(life);
  now += 59_999;
  t.equal(await trial(3, 'alice'), '1 EBUSY');
  now += 1;
  t.equal(await trial(3, 'alice'), '1 done');
});

t.test('a damaged file of notices is reported, and does not prevent the start', async (t) => {
  const disk = freshDisk();
  disk.put(`${DIRECTORY}/failed-rollbacks`, '[');
  t.match((await started({}, disk)).logged.join('\n'), 'error: Ignoring damaged file /cib/failed-rollbacks');
});

t.test('the leader reports silent nodes, and withdraws the notices of absent ones', async (t) => {
  const peers = { self: 'n1', present: ['n1', 'n2'], silent: ['n2'] };
  const cib = parseXml(START);
  const requests = storageNotices(cib, peers, true, 'full');
  t.equal(requests.length, 2);
  t.equal(storageNotices(cib, peers, false, 'full').length, 1);
  for (const { input } of requests)
    for (const notice of input?.elements() ?? []) cib.child('status')?.append(notice.clone());
  t.same(storageNotices(cib, peers, true, 'full'), []);
  const withdrawn = storageNotices(cib, { ...peers, present: ['n1'], silent: [] }, true, 'full');
  t.match(withdrawn, { length: 1, 0: { operation: 'delete', input: { id: /n2/ } } });
});
