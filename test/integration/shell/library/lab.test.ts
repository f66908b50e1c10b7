/** Each test is a program on a lab. It has to end by itself, and to print only what it means to. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { startLab } from '../../../harness/lab-shell.js';

const { directory, sh } = await startLab(t, 1);
const gate = join(directory, 'gate');

writeFileSync(
  join(directory, 'Server'),
  `#!/bin/sh
state=${directory}/$OCF_RESOURCE_INSTANCE.state
case $1/$OCF_RESKEY_config in
  meta-data/*) echo '<resource-agent name="Server"><version>1.0</version><parameters><parameter name="config"><content type="string"/></parameter></parameters><actions/></resource-agent>';;
  start/bad) echo 'unknown directive' >&2; exit 1;;
  start/*) touch "$state";;
  stop/lazy) cat ${gate}; rm -f "$state";;
  stop/*) rm -f "$state";;
  monitor/*) [ -e "$state" ] || exit 7;;
esac
`,
  { mode: 0o755 },
);
t.match(
  await sh(`mkfifo ${gate}; mkdir $OCF_ROOT/resource.d/own; cp $T/Server $OCF_ROOT/resource.d/own
    crm configure property fencing-enabled=false; crm configure op_defaults timeout=300s
    crm --follow configure primitive web ocf:own:Server params config=good`),
  { status: 0 },
);

async function program(body: string): Promise<string> {
  writeFileSync(
    join(directory, 'program.mjs'),
    `import * as fs from 'node:fs/promises';
    process.on('newListener', (name) => /^(SIG|exit)/.test(name) && console.log('listens to', name));
    const { open } = await import('${new URL('../../../../shell/library/index.js', import.meta.url)}');
    const cluster = await open();
    const transaction = await cluster.transaction();
    ${body}
    await cluster.close();`,
  );
  return (await sh(`${process.execPath} $T/program.mjs --token=Example42`)).output;
}

t.test('a commit has an outcome, and its events are not missed', async (t) => {
  const output = await program(`const events = cluster.events();
    await transaction.set('web.config', 'bad');
    const refused = await transaction.commit({ noInterrupt: true }).catch((error) => error);
    console.log(refused.code, refused.changed, refused.plan.impact.effects[0].what);
    const { code, changed, outcome } = await transaction.commit({ rollbackOnFailure: true }).catch((error) => error);
    console.log(code, changed, outcome.failures[0].output[0], outcome.trial.state);
    await transaction.set('web.config', 'lazy');
    console.log((await transaction.commit({ follow: true, comment: 'release 7' })).outcome.verdict);
    for await (const { event } of events) if (event?.failed) { console.log(event.action); break; }`);
  t.equal(output, 'refused false Restart\nfailed true unknown directive rolled-back\nas-planned\nstart\n');
  const { output: log } = await sh('crm -o json cib log');
  for (const text of [/release 7/, /from program.mjs/]) t.match(log, text);
  t.notMatch(log, /Example42/);
});

t.test('an aborted deletion lets the resource start again', async (t) => {
  const output = await program(`const aborting = new AbortController();
    await transaction.delete('web');
    const committing = transaction.commit({ signal: aborting.signal }).catch((error) => error.name);
    const stopping = await fs.open('${gate}', 'w');
    aborting.abort();
    console.log(await committing, await cluster.xpath("//nvpair[@name='target-role']"));
    await stopping.close();
    await cluster.run(['expect', 'web', 'started']);`);
  t.equal(output, 'AbortError []\n');
});

t.test('an aborted deletion that cannot let the resource start again says so', async (t) => {
  // If the connection ends before the hold is acknowledged, the release makes a new one.
  const output = await program(`const aborting = new AbortController();
    const sockets = [];
    let isCut = false;
    (await import('node:diagnostics_channel')).subscribe('net.client.socket', ({ socket }) => {
      sockets.push(socket);
      if (isCut) process.nextTick(() => socket.destroy(Object.assign(new Error('refused'), { code: 'ECONNREFUSED' })));
    });
    const own = await (await open()).transaction();
    await own.delete('web');
    const committing = own.commit({ signal: aborting.signal }).catch((error) => error);
    const stopping = await fs.open('${gate}', 'w');
    aborting.abort();
    isCut = true;
    for (const socket of sockets) socket.destroy();
    const { code, changed, message, cause } = await committing;
    isCut = false;
    console.log(code, changed, cause?.name, message);
    await stopping.close();
    await cluster.run(['resource', 'start', 'web'], { follow: true });`);
  t.match(output, /^failed true AbortError .*crm resource start web/);
});

t.test('close ends the waits of its own handle only', async (t) => {
  const output = await program(`const other = await open();
    await transaction.set('web.config', 'good');
    const waits = [
      transaction.commit({ follow: true }),
      cluster.run(['expect', 'no', 'quorum', '--timeout', '1h']),
      (async () => { for await (const event of cluster.events()); })(),
    ].map((wait) => wait.then(() => 'ended', (error) => error.code));
    const stopping = await fs.open('${gate}', 'w');
    const started = other.run(['expect', 'web', 'started']);
    await cluster.close();
    console.log(...(await Promise.all(waits)));
    await stopping.close();
    console.log((await started).result.holds);`);
  t.equal(output, 'not-connected not-connected ended\ntrue\n');
});

t.test('a call closes its connections, wherever it is aborted', async (t) => {
  const output = await program(`const sockets = [];
    let aborting, remaining;
    (await import('node:diagnostics_channel')).subscribe('net.client.socket', ({ socket }) => {
      sockets.push(socket);
      if (--remaining === 0) aborting.abort();
    });
    for (const line of ['configure set web.meta.priority N', 'resource meta web set priority 1N', 'resource cleanup web'])
      for (let count = 1; count === 1 || aborting.signal.aborted; count++) {
        [aborting, remaining] = [new AbortController(), count];
        await cluster.run(line.replace('N', count).split(' '), { follow: true, signal: aborting.signal })
          .catch((error) => error.name === 'AbortError' || console.log(error));
        for (const socket of sockets.splice(0)) {
          if (socket.writable) console.log('left open:', line, count);
          socket.destroy();
        }
      }`);
  t.equal(output, '');
});

t.test('many calls share a signal without a warning', async (t) => {
  const output = await program(`const { signal } = new AbortController();
    await Promise.all(Array.from({ length: 12 }, () => cluster.run(['expect', 'quorum'], { signal })));`);
  t.equal(output, '');
});

t.test('ten workers that each add one to a counter end with ten', async (t) => {
  const output = await program(`await transaction.create('property counter: count=0');
    await transaction.commit();
    async function increment() {
      const own = await cluster.transaction();
      await own.set('counter.count', Number(await own.read('counter.count')) + 1);
      await own.commit({ ifRevision: own.revision }).catch((error) => error.code === 'conflict' ? increment() : console.log(error));
    }
    await Promise.all(Array.from({ length: 10 }, increment));
    console.log(await (await cluster.transaction()).read('counter.count'));`);
  t.equal(output, '10\n');
});

t.test('one of ten workers creates an object', async (t) => {
  const output = await program(`const all = await Promise.all(Array.from({ length: 10 }, () => cluster.transaction()));
    for (const each of all) await each.create('primitive tenant ocf:own:Server');
    const ends = await Promise.all(all.map((each) => each.commit().then(() => 'created', (error) => error.code)));
    console.log(...ends.sort());`);
  t.equal(output, `${'conflict '.repeat(9)}created\n`);
});

t.test('create names a trial whose rollback may remove the existing object', async (t) => {
  const output = await program(`await fs.writeFile('${directory}/tried.crm', 'primitive tried ocf:own:Server');
    await cluster.run(['configure', 'apply', '${directory}/tried.crm', 'type:alert', '--confirm']);
    const create = async () => (await cluster.transaction()).create('primitive tried ocf:own:Server');
    console.log((await create().catch((error) => error)).message);
    await cluster.run(['configure', 'confirm']);
    console.log((await create().catch((error) => error)).message);`);
  t.match(output, /^another change is awaiting confirmation \(commit .*\n.*Found existing/);
});

t.test("ifRevision ignores the status, and a deletion's own stop", async (t) => {
  const output = await program(`await cluster.run(['expect', 'tenant', 'started']);
    await cluster.run(['node', 'status-attr', 'node1', 'set', 'load', '1']);
    await transaction.delete('tenant');
    console.log((await transaction.commit({ ifRevision: transaction.revision })).changed);`);
  t.equal(output, 'true\n');
});

t.test('a signal or a timeout ends every call to daemons that hang', async (t) => {
  const output = await program(`const { execFile } = await import('node:child_process');
    const ownLab = 'METRONOME_DIR=' + process.env.METRONOME_DIR;
    const daemons = [];
    for (const pid of await fs.readdir('/proc')) {
      const read = (name) => fs.readFile('/proc/' + pid + '/' + name, 'utf8').catch(() => '');
      const isOwn = (await read('environ')).split('\\0').includes(ownLab);
      if (isOwn && /pacemaker(d|-based|-controld|-attrd)/.test(await read('cmdline'))) daemons.push(Number(pid));
    }
    const [other, blocked] = [await open(), await cluster.transaction()];
    await transaction.set('web.meta.priority', 77);
    for (const pid of daemons) process.kill(pid, 'SIGSTOP');
    const resume = () => daemons.forEach((pid) => process.kill(pid, 'SIGCONT'));
    const watchdog = setTimeout(() => { console.log('hangs'); resume(); }, 40_000);
    const signal = AbortSignal.timeout(500);
    const unlimited = blocked.verify().catch((error) => error.code);
    const calls = [
      open({ signal }),
      cluster.get('nodes', 'node1', { signal }),
      cluster.xpath('/cib', { signal }),
      cluster.xml({ signal }),
      cluster.transaction({ signal }),
      cluster.run(['node', 'status-attr', 'node1', 'show', 'load'], { signal }),
      transaction.commit({ signal }),
      blocked.set('web.meta.priority', 1, { signal }),
    ].map((call) => call.then(() => 'returned', (error) => error.name));
    const others = [
      (async () => { for await (const event of cluster.events({ signal })); return 'ended'; })(),
      other.run(['expect', 'quorum', '--timeout', '1s']).catch((error) => error.code),
      new Promise((resolve) => execFile('crm', ['expect', 'quorum', '--timeout', '1s'], (_, out, err) => resolve(err))),
    ];
    console.log(...new Set(await Promise.all(calls)));
    console.log(...(await Promise.all(others)));
    await cluster.close();
    console.log(await unlimited);
    clearTimeout(watchdog);
    resume();`);
  t.equal(output, 'TimeoutError\nended timeout ERROR: expect: the CIB manager does not answer\n\nnot-connected\n');
});
