/** Upstream's ldirectord and ours must have the same table after the same events. */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import t, { type Test } from 'tap';
import { Recorder } from '../../daemon/director/recorder.js';
import { inNamespace } from '../../harness/namespace.js';

const PEER = process.env['METRONOME_LDIRECTORD'];
const MAIN = fileURLToPath(new URL('../../../main.js', import.meta.url));
const SERVERS = ['127.0.0.11', '127.0.0.12', '127.0.0.13'];
/** The time for both to detect a change, in milliseconds. */
const SEEN = 2500;
/** The number of further polls in which they may differ. */
const LOOKS = 1200;
/** Pairs that run at a time. */
const GROUP = 7;

const reals = (rest: string): string => SERVERS.map((address) => `  real=${address}:${rest}\n`).join('');
const web = `virtual=10.0.0.1:80\n${reals('80 gate')}`;

const CONFIGURATIONS: readonly string[] = [
  web,
  `quiescent=yes\n${web}`,
  `quiescent=yes\nfallback=127.0.0.1:80\n${web}`,
  `${web}  fallback=127.0.0.1:81 masq\n  quiescent=no\n`,
  `${web}  fallback=127.0.0.1\n  scheduler=wlc\n  persistent=600\n  netmask=255.255.255.0\n`,
  `virtual=10.0.0.1:8080\n${reals('80 masq 5')}  service=http\n  request="page"\n  receive="wor"\n`,
  `virtual=10.0.0.1:8080\n${reals('80 masq 5 "page", "nothing like it"')}  service=http\n  fallback=127.0.0.1:80\n`,
  `${web}  checktype=connect\n  failurecount=2\n`,
  `${web}  checktype=2\n`,
  `${web}  checktype=on\n`,
  `${web}  checktype=off\n  fallback=127.0.0.1:80\n`,
  `${web}  checktype=off\n  quiescent=yes\n`,
  `virtual=7\n${reals('80 gate')}  service=http\n  fallback=127.0.0.1:80\n`,
  `virtual=7\n${reals('80 masq')}  checktype=connect\n  protocol=fwm\n  scheduler=lc\n`,
  `virtual=10.0.0.1:53\n${reals('53 gate 3')}  service=none\n`,
  `virtual=10.0.0.1:80\n  real=127.0.0.11->127.0.0.13:80 ipip 2\n  httpmethod=HEAD\n  virtualhost=www\n`,
  `virtual=10.0.0.1:81\n${reals('81 gate')}  checkport=80\n  service=simpletcp\n  request="GET / HTTP/1.0\\n\\n"\n  receive="wor"\n`,
  `${web}  checktype=external\n  checkcommand="/bin/false"\n  fallback=127.0.0.1:80\n`,
  `cleanstop=no\nquiescent=yes\n${web}`,
  `${web}virtual=10.0.0.2:80\n${reals('80 gate 4')}  quiescent=yes\n`,
  `${web}  service=nntp\n  quiescent=yes\n`,
];

/** A web server on each address, which can be switched off. */
class Web {
  private readonly servers = new Map<string, Server>();

  async turn(address: string, on: boolean): Promise<void> {
    const old = this.servers.get(address);
    if (on && !old) {
      const server = createServer((request, answer) => {
        answer.statusCode = request.url === '/broken' ? 500 : 200;
        answer.end('it works');
      });
      await new Promise<void>((resolve) => server.listen(80, address, resolve));
      this.servers.set(address, server);
    }
    if (!on && old) {
      this.servers.delete(address);
      old.closeAllConnections();
      await new Promise((resolve) => old.close(resolve));
    }
  }
}

/** Two directors with the same configuration, each with a table of its own. */
class Pair {
  readonly ours = new Recorder();
  readonly theirs = new Recorder();
  private readonly directors: ChildProcess[] = [];

  async start(folder: string, text: string): Promise<void> {
    for (const [name, recorder] of [
      ['theirs', this.theirs],
      ['ours', this.ours],
    ] as const) {
      const place = `${folder}/${name}`;
      await recorder.install(place);
      writeFileSync(`${place}/${name}.cf`, `checkinterval=1\nchecktimeout=2\n${text.replaceAll('  ', '    ')}`);
      const words = name === 'ours' ? [process.execPath, MAIN, 'ldirectord'] : [PEER as string];
      const env = { ...process.env, PATH: `${place}:${process.env['PATH']}` };
      const [file = '', ...rest] = [...words, '-d', `${place}/${name}.cf`, 'start'];
      this.directors.push(spawn(file, rest, { cwd: place, env, stdio: 'ignore' }));
    }
  }

  async stop(): Promise<void> {
    const ends = this.directors.map((one) => new Promise((resolve) => one.once('exit', resolve)));
    for (const one of this.directors) one.kill('SIGTERM');
    await Promise.all(ends);
  }

  /** Both tables, once they agree or the attempts run out. */
  async agreed(): Promise<string | readonly [ours: string, theirs: string]> {
    // Count attempts instead of time, because a busy machine delays the directors
    for (let looks = 0; looks < LOOKS; looks++, await sleep(100))
      if (this.ours.text === this.theirs.text && this.ours.commands.length > 0) return this.ours.text;
    return [this.ours.text, this.theirs.text];
  }
}

if (PEER === undefined) t.test('beside the peer', { skip: 'METRONOME_LDIRECTORD names no program' }, async () => {});
else if (inNamespace(['bash'])) {
  t.test('the same table after the same events', async (t) => {
    t.setTimeout(600_000);
    mkdirSync('/run/pairs');
    execFileSync('ip', ['addr', 'add', '10.0.0.1/32', 'dev', 'lo']);
    const web = new Web();
    for (const address of SERVERS) await web.turn(address, true);
    for (let first = 0; first < CONFIGURATIONS.length; first += GROUP)
      await compare(t, CONFIGURATIONS.slice(first, first + GROUP), first, web);
    for (const address of SERVERS) await web.turn(address, false);
  });
}

/** Apply the same events to several pairs. */
async function compare(t: Test, texts: readonly string[], first: number, web: Web): Promise<void> {
  const pairs = texts.map(() => new Pair());
  await Promise.all(pairs.map((pair, index) => pair.start(`/run/pairs/${first + index}`, texts[index] as string)));
  const after = async (event: string) => {
    await sleep(SEEN);
    for (const [index, seen] of (await Promise.all(pairs.map((pair) => pair.agreed()))).entries()) {
      if (typeof seen === 'string') t.pass(`${event}: ${first + index}`);
      else t.equal(seen[0], seen[1], `${event}: ${texts[index]}`);
    }
  };
  await after('all work');
  await web.turn(SERVERS[0] as string, false);
  await after('one has failed');
  for (const address of SERVERS) await web.turn(address, false);
  await after('all have failed');
  for (const address of SERVERS) await web.turn(address, true);
  await after('all are back');
  await Promise.all(pairs.map((pair) => pair.stop()));
  await after('both have ended');
}
