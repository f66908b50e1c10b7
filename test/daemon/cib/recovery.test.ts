import t from 'tap';
import { diskDigest } from '../../../cib/digest/digest.js';
import type { Version } from '../../../cib/operations/request.js';
import { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { changePayload, encodeSegmentHeader, RecordEncoder, signature } from '../../../lib/store/record.js';
import type { Disk } from './disk.js';
import {
  begin,
  Counter,
  DIRECTORY,
  documentOf,
  freshDisk,
  type LifeOptions,
  randomFrom,
  tick,
  valuesIn,
} from './simulation.js';

const at = (name: string): string => `${DIRECTORY}/${name}`;

const named = (disk: Disk, start: string): string[] => disk.paths.filter((path) => path.startsWith(at(start)));

const status = new Counter(0);

/** Run a daemon on the disk, make some changes, and stop it in order, or just leave it. */
async function live(disk: Disk, changes: number, inOrder: boolean, options: LifeOptions = {}): Promise<string> {
  const daemon = await begin(disk, randomFrom(7), options);
  const counters = [status, new Counter(1)];
  for (const [i, counter] of counters.entries()) daemon.driver.attach(i + 1, counter);
  for (let i = 0; i < changes; i++) {
    for (const [n, counter] of counters.entries()) daemon.driver.submit(n + 1, counter.lastId + 1, counter.next());
    while (await daemon.scheduler.run());
  }
  const document = await documentOf(daemon);
  if (inOrder) await daemon.scheduler.until(daemon.driver.stop());
  daemon.scheduler.stop();
  return document;
}

async function look(disk: Disk, options: LifeOptions = {}): Promise<{ document: string; logged: string[] }> {
  const daemon = await begin(disk, randomFrom(8), options);
  const document = await documentOf(daemon);
  daemon.scheduler.stop();
  return { document, logged: daemon.logged };
}

const NO_CHECKPOINTS = { checkpointBytes: 1e9, checkpointDelay: 1e9 };

t.test('an empty directory', async (t) => {
  const disk = freshDisk().cut(() => 0);
  for (const path of disk.paths) disk.put(path, '');
  const { document, logged } = await look(disk);
  t.match(document, /<cib .*epoch="0"/);
  t.match(logged.join('\n'), /error: .*cib.xml cannot be used: [\s\S]*Archived the unusable CIB as/);
  t.same(named(disk, 'cib.auto'), [at('cib.auto.1/cib.xml')], 'what was there is kept');
});

t.test('a restart keeps everything within one boot', async (t) => {
  const disk = freshDisk();
  const before = await live(disk, 3, true);
  t.equal((await look(disk)).document, before);
});

t.test('a new boot drops the status and nothing else', async (t) => {
  const disk = freshDisk();
  const before = await live(disk, 3, false, NO_CHECKPOINTS);
  const { document } = await look(disk, { boot: 'boot-2' });
  t.equal(document, before.replace(/ {2}<status>[\s\S]*<\/status>/, '  <status/>'));
  t.equal((await look(disk, { boot: 'boot-2' })).document, document);
});

t.test('the CIB file is as Pacemaker writes it', async (t) => {
  const disk = freshDisk();
  await live(disk, 3, true);
  const text = String(disk.get(at('cib.xml')));
  t.notMatch(text, /<status/);
  t.match(text, /num_updates="0"/);
  t.equal(String(disk.get(at('cib.xml.sig'))), diskDigest(parseXml(text)));
  t.ok(disk.get(at('cib-0.raw')), 'a backup');
  t.ok(Number(disk.get(at('cib.last'))) > 0);
});

t.test('an edited file without a signature is accepted', async (t) => {
  const disk = freshDisk();
  await live(disk, 2, true);
  disk.put(
    at('cib.xml'),
    String(disk.get(at('cib.xml'))).replace('<nodes/>', '<nodes><node id="1" uname="n"/></nodes>'),
  );
  const damaged = disk.cut(() => 0);
  const { logged } = await look(damaged);
  t.match(logged.join('\n'), /error: .*cib.xml cannot be used: .*digest/, 'not if the old digest is beside it');
  const without = disk.cut(() => 0);
  await without.files({ turn: async () => {}, failure: () => undefined }).remove(at('cib.xml.sig'));
  const { document } = await look(without);
  t.match(document, /<node id="1" uname="n"\/>/);
});

t.test('a damaged file is replaced by a backup and the journal after it', async (t) => {
  for (const damage of ['', '<cib', '<other/>']) {
    const disk = freshDisk();
    const before = await live(disk, 4, true, { checkpointBytes: 1000 });
    disk.put(at('cib.xml'), damage);
    const { document, logged } = await look(disk);
    t.equal(document, before, `nothing is lost (${damage})`);
    t.match(logged.join('\n'), /warning: using the backup/);
    t.equal((await look(disk)).document, before, 'nor at the next start');
  }
});

t.test('no data is lost if any one file except the journal is corrupt or missing', async (t) => {
  const disk = freshDisk();
  await live(disk, 5, true, { checkpointBytes: 1000 });
  const before = await live(disk, 9, false, { checkpointBytes: 1000 });
  const files = disk.paths.filter((path) => !path.startsWith(at('journal-')));
  t.ok(named(disk, 'base-').length > 2);
  for (const path of files) {
    const damaged = disk.cut(() => 1);
    const data = Buffer.from(disk.get(path) as Buffer);
    data[data.length >> 1]! ^= 1;
    damaged.put(path, data);
    t.equal((await look(damaged)).document, before, path);
    t.equal((await look(damaged)).document, before, `${path}, at the start after it`);
    const without = disk.cut(() => 1);
    await without.files({ turn: async () => {}, failure: () => undefined }).remove(path);
    t.equal((await look(without)).document, before, `without ${path}`);
  }
});

t.test('the configuration is recovered from the journal if all base files are corrupt', async (t) => {
  const disk = freshDisk();
  await live(disk, 1, true);
  const before = await live(disk, 3, false, NO_CHECKPOINTS);
  for (const path of named(disk, 'base-')) disk.put(path, 'damaged');
  const { document, logged } = await look(disk);
  t.equal(document, before.replace(/ {2}<status>[\s\S]*<\/status>/, '  <status/>'));
  t.match(logged.join('\n'), /error: Status section lost/);
  t.equal((await look(disk)).document, document, 'and at the next start');
});

t.test('changed whitespace is reported and repaired', async (t) => {
  const disk = freshDisk();
  const before = await live(disk, 2, true);
  const text = String(disk.get(at('cib.xml')));
  disk.put(at('cib.xml'), text.replace('  <configuration>', '\t\t<configuration>'));
  const { document, logged } = await look(disk);
  t.equal(document, before);
  t.match(logged.join('\n'), /warning: Whitespace in .* has changed/);
  t.equal(String(disk.get(at('cib.xml'))), text);
});

t.test('a torn tail of the journal is cut off', async (t) => {
  const disk = freshDisk();
  const before = await live(disk, 3, false, NO_CHECKPOINTS);
  const [segment] = named(disk, 'journal-').slice(-1) as [string];
  disk.put(segment, Buffer.concat([disk.get(segment) as Buffer, Buffer.from('MRJ1 torn')]));
  const { document, logged } = await look(disk);
  t.equal(document, before);
  t.match(logged.join('\n'), /notice: .*incomplete write/);
});

t.test('corruption in the middle of the journal is reported, and stops the replay', async (t) => {
  const disk = freshDisk();
  await live(disk, 6, false, NO_CHECKPOINTS);
  const [segment] = named(disk, 'journal-').slice(-1) as [string];
  const data = Buffer.from(disk.get(segment) as Buffer);
  data[data.length >> 1]! ^= 1;
  disk.put(segment, data);
  const { document, logged } = await look(disk);
  t.match(logged.join('\n'), /error: .*corrupt at byte \d+: acknowledged changes are lost/);
  t.ok(disk.get(`${segment}.damaged`), 'kept for inspection');
  t.ok(valuesIn(document).size > 0, 'what came before is there');
  t.equal((await look(disk)).document, document, 'and stays so');
});

t.test('records after a gap in the journal are not replayed', async (t) => {
  const disk = freshDisk();
  const before = await live(disk, 3, true);
  const { sequence, version } = await placeOf(disk);
  const next = { ...version, numUpdates: version.numUpdates + 1 };
  const patch = `<diff format="2"><change operation="create" path="/cib/status" position="0"><node_state id="x"/></change></diff>`;
  const payload = changePayload(signature({ user: 'root', client: 'test' }), 0, version, next, patch);
  for (const [missing, isApplied] of [
    [0, true],
    [1, false],
  ] as const) {
    const after = sequence + missing;
    const copy = disk.cut(() => 1);
    const records = new RecordEncoder().encode([{ sequence: after + 1, payload }], after);
    copy.put(
      at(`journal-${String(after).padStart(16, '0')}`),
      Buffer.concat([encodeSegmentHeader({ after, boot: 'boot-1' }), records]),
    );
    const { document } = await look(copy);
    t.equal(document.includes('<node_state id="x"/>'), isApplied, `${missing} changes are missing`);
    if (!isApplied) t.equal(document, before);
    t.equal((await look(copy)).document, document, 'the same at the next start');
  }
});

/** Where the journal of a daemon that was stopped in order ends. */
async function placeOf(disk: Disk): Promise<{ sequence: number; version: Version }> {
  const sequence = Math.max(...named(disk, 'base-').map((path) => Number(path.slice(at('base-').length).slice(0, 16))));
  const daemon = await begin(
    disk.cut(() => 1),
    randomFrom(8),
  );
  daemon.scheduler.stop();
  return { sequence, version: daemon.driver.version };
}

t.test('history survives restarts, within its bound', async (t) => {
  const disk = freshDisk();
  for (let i = 0; i < 6; i++) await live(disk, 4, true);
  const daemon = await begin(disk, randomFrom(1));
  const all = await daemon.driver.history({});
  t.ok(all.length >= 12 && all.length < 48, `${all.length} entries`);
  t.same(
    all.slice(1).map(({ from }) => from),
    all.slice(0, -1).map(({ to }) => to),
    'an unbroken chain',
  );
  t.same(await daemon.driver.history({ last: 3 }), all.slice(-3));
  const since = all.at(-5)?.to ?? { adminEpoch: 0, epoch: 0, numUpdates: 0 };
  t.same(await daemon.driver.history({ since: Object.values(since).join('.') }), all.slice(-4));
  daemon.scheduler.stop();
});

t.test('on a full disk no change is acknowledged, until space is freed', async (t) => {
  const disk = freshDisk();
  let full = false;
  const daemon = await begin(disk, randomFrom(3), {
    failure: (operation) => (full && operation !== 'name' ? 'ENOSPC' : undefined),
  });
  const counter = new Counter(1);
  daemon.driver.attach(1, counter);
  const ask = async () => {
    daemon.driver.submit(1, counter.lastId + 1, counter.next());
    while (counter.waiting > 0) await tick(daemon);
  };
  await ask();
  t.equal(counter.acknowledged, 1);
  full = true;
  await ask();
  await ask();
  t.same(counter.failures, ['cib_save', 'cib_save']);
  t.equal(counter.acknowledged, 1);
  full = false;
  await tick(daemon);
  await ask();
  t.equal(counter.acknowledged, 4);
  const after = await documentOf(daemon);
  daemon.scheduler.stop();
  t.equal((await look(disk.cut(() => 0))).document, after);
});

t.test('the daemon starts on an unwritable disk, and resumes writing when it can', async (t) => {
  const disk = freshDisk();
  const before = await live(disk, 3, false, NO_CHECKPOINTS);
  let failing = true;
  const daemon = await begin(disk, randomFrom(8), { failure: () => (failing ? 'EROFS' : undefined) });
  t.equal(await documentOf(daemon), before);
  const counter = new Counter(1);
  daemon.driver.attach(5, counter);
  const change = async () => {
    daemon.driver.submit(5, counter.lastId + 1, counter.next());
    while (counter.waiting > 0) await tick(daemon);
  };
  await change();
  t.same(counter.failures, ['cib_save']);
  failing = false;
  daemon.driver.tick();
  while (await daemon.scheduler.run());
  await change();
  t.equal(counter.acknowledged, 2);
  daemon.scheduler.stop();
});

t.test('invalid XML characters in the journal lose no change', async (t) => {
  const disk = freshDisk();
  const daemon = await begin(disk, randomFrom(7), NO_CHECKPOINTS);
  const ask = async (value: string) => {
    const input = new Element('node_state', { id: value.length === 1 ? 'a' : 'b', value });
    const request = { operation: 'modify', section: 'status', input, options: { canCreate: true } } as const;
    daemon.driver.submit(1, 1, request);
    while (await daemon.scheduler.run());
  };
  // No client can send it: the parser would refuse it.
  await ask('x\u0001');
  await ask('y');
  daemon.scheduler.stop();
  const { document, logged } = await look(disk.cut(() => 0));
  t.match(document, '<node_state id="b" value="x"/>');
  t.match(document, '<node_state id="a" value="y"/>');
  t.notMatch(logged.join('\n'), /error/);
});

t.test('a truncated journal is reported, once', async (t) => {
  for (const share of [0, 0.5, 0.99]) {
    const disk = freshDisk();
    await live(disk, 6, false, NO_CHECKPOINTS);
    const segment = named(disk, 'journal-').at(-1)!;
    const data = Buffer.from(disk.get(segment)!);
    disk.put(segment, data.subarray(0, Math.floor(data.length * share)));
    t.match((await look(disk)).logged.join('\n'), /error: The journal .* is truncated: .* instead of 14;/);
    t.notMatch((await look(disk)).logged.join('\n'), 'truncated');
  }
});
