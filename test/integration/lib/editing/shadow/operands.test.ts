/** A shadow copy stands wherever a revision does. */
import t from 'tap';
import { startSite } from './site.js';

const { crm, refused, show } = await startSite(t);
const last = async () => /\d+\.\d+\.\d+/.exec(await crm('cib log 1'))?.[0] as string;
const inCopy = (name: string, line: string) => crm(line, { CIB_shadow: name });

await crm('configure property stonith-enabled=false');
await crm('configure primitive db lsb:db params password=first');
await crm('configure primitive web lsb:web');
await crm('configure group shop web');
const start = await last();
await crm('cib new same');
await crm('configure set db.meta.priority 1');

t.test('a copy and the revision that it was made from give the same results', async (t) => {
  for (const line of ['show %', 'show % db', 'show xml % shop', 'diff %', 'diff live %', 'diff xml %', 'diff % d*']) {
    const ofCopy = await crm(`cib ${line.replace('%', 'same')}`);
    const ofRevision = await crm(`cib ${line.replace('%', start)}`);
    t.not(ofCopy, '', line);
    t.equal(ofCopy, ofRevision, line);
    t.notMatch(ofCopy, 'first');
  }
  t.equal(await crm(`cib diff ${start} same`), '');
  t.equal(await crm('cib show live'), await show());
  t.match(await crm('cib restore same'), /shadow copy same restored; to revert that: crm cib undo/);
  t.equal(await show(), await crm(`cib show ${start}`));
});

t.test('two copies are compared, and single objects are taken', async (t) => {
  for (const name of ['a', 'b']) await crm(`cib new ${name}`);
  await inCopy('a', 'configure set db.meta.priority 7');
  await inCopy('a', 'configure set web.meta.priority 8');
  await inCopy('b', 'configure set db.meta.priority 9');
  t.match(await crm('cib diff a b'), /- meta priority=7\n +\+ meta priority=9.*priority=8/s);
  for (const form of ['', 'xml ']) t.match(await crm(`cib diff ${form}a b shop`), /^(?!.*db).*web/s);
  t.equal(await inCopy('b', 'cib diff a'), await crm('cib diff a b'), 'the copy in use is the default');
  t.equal(await inCopy('b', `cib diff ${start}`), await crm(`cib diff ${start} b`));
  await crm('cib restore a db');
  t.match(await show(), /^(?!.*priority=8).*priority=7/s);
  t.match(await inCopy('b', 'cib restore a w*'), 'restored in shadow copy b');
  t.match(await crm('cib show b'), /priority=9.*priority=8/s);
  t.notMatch(await show(), 'priority=8');
  await inCopy('b', `cib restore ${start} db`);
  t.notMatch(await crm('cib show b'), 'priority=9');
  t.match(await refused('cib diff a nothing'), /'nothing' is neither/);
  t.match(await refused('cib show a nothing'), 'object nothing does not exist');
});

t.test('an object that either side has renamed is not duplicated', async (t) => {
  await crm('cib new r');
  await inCopy('r', 'configure rename db pg');
  await crm('configure rename web www');
  await crm('cib restore r pg');
  await crm('cib restore r web');
  t.same((await show()).match(/(?<=^primitive )\S+/gm), ['pg', 'web']);
});

t.test('a revision or a time that is also the name of a copy is refused', async (t) => {
  const epoch = start.split('.')[1];
  for (const name of [epoch, 'friday']) {
    await crm(`cib new ${name}`);
    t.equal(await crm(`cib show shadow:${name}`), await show());
  }
  t.match(await refused(`cib show ${epoch}`), /ambiguous: write shadow:.*another form of the revision/);
  t.match(await crm(`cib show ${start}`), 'primitive db');
  t.match(await refused('cib restore friday'), /ambiguous: write shadow:friday/);
  t.match(await refused('cib restore Monday 2026-11-20'), 'that day is a Friday');
});

t.test('the log lists a change of the schema, and other commands see past it', async (t) => {
  const before = await last();
  await crm('configure schema pacemaker-3.9');
  t.match(await crm('cib log 1'), '(schema pacemaker-3.9)');
  t.equal(await crm('cib log -n 1'), await crm('cib log 1'));
  const skipped = `skipping ${await last()}, which selected the schema pacemaker-3.9`;
  t.match(await refused('cib undo'), new RegExp(`${skipped}.*the last change is ${before}`, 's'));
  t.match(await refused('cib undo --dry-run'), skipped);
  await crm('configure set pg.meta.priority 2');
  t.notMatch(await refused('cib undo'), 'skipping');
  t.match(await crm('cib log 3'), /~www->web.*\(schema.*~pg/s);
});

t.test('a word for both an object and a configuration is refused, with lines that work', async (t) => {
  await crm('cib new old');
  for (const id of ['mon', 'a']) await crm(`configure primitive ${id} lsb:x`);
  await crm('cib new work');
  await inCopy('work', 'configure set mon.meta.priority 4');
  const advised = (text: string): string[] => text.match(/(?<=`)cib diff [^`]+/g) ?? [];
  const [forObject = '', forCopy = ''] = advised(await refused('cib diff old a'));
  t.match(await crm(forObject), /^\+ primitive a lsb:x\n$/);
  t.equal(await crm(forCopy), await crm('cib diff old shadow:a'));
  const [inUse = '', ...others] = advised(await refused('cib diff old mon', { CIB_shadow: 'work' }));
  t.match(await inCopy('work', inUse), 'priority=4');
  t.same(others, [], 'mon is a weekday, and no copy');
});

t.test('two copies are compared without a cluster', async (t) => {
  const stopped = { METRONOME_DIR: t.testdir() };
  t.equal(await crm('cib diff old work', stopped), await crm('cib diff old work'));
  t.match(await refused('cib diff old pg', stopped), /connect/);
});

t.test('restoring a tag warns that its resources stay as they are', async (t) => {
  await crm('configure tag both mon pg');
  await crm('cib new tagged');
  await crm('configure set mon.meta.priority 5');
  t.match(await crm('cib restore tagged both'), 'restores the tag both itself; for its resources, write tag:both');
  t.match(await show('mon'), 'priority=5');
  t.notMatch(await crm('cib restore tagged tag:both'), 'itself');
  t.notMatch(await show('mon'), 'priority=5');
});
