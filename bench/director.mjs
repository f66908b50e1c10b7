/**
 * Our ldirectord beside another one, such as Debian's, in a network of their own (needs root):
 * the processor time that a round of checks takes, with 200 web servers that are asked for a page every 2 seconds.
 * It is counted by rounds and by time: the peer rests between two rounds, and so makes fewer of them. Children
 * count, the start does not. Ours works on the kernel's table. The peer has an `ipvsadm` that does nothing, so
 * that any kernel will do: it calls that only when a server comes or goes.
 *
 *   [RUNS=N] [ROUNDS=N] [METRONOME_LDIRECTORD=PATH] node bench/director.mjs
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { at } from '../build/bootstrap.mjs';
import { buildAll } from '../build/compile.mjs';

await buildAll();

const { inNamespace } = await import('../dist/js/test/harness/namespace.js');

const PEER = process.env.METRONOME_LDIRECTORD ?? '/usr/sbin/ldirectord';
const RUNS = Number(process.env.RUNS ?? 3);
const ROUNDS = Number(process.env.ROUNDS ?? 20);
const FIRST_ROUNDS = 5;
const SERVERS = 200;
/** Milliseconds in which /proc counts. */
const TICK = 10;

const FILE = '/run/bench.cf';
const CONFIGURATION = `checkinterval=2
supervised=yes
virtual=10.0.0.1:80
    real=127.0.1.1->127.0.1.${SERVERS}:80 gate
    request="index.html"
    receive="it works"
`;

const WITHOUT_IPVS = ['unshare', '-m', 'sh', '-c', 'mount --bind /bin/true /sbin/ipvsadm && exec "$@"', 'sh'];

/** Milliseconds of a process and its children: `utime` to `cstime` of proc(5). */
function processorTime(pid) {
  const ticks = readFileSync(`/proc/${pid}/stat`, 'utf8').split(' ').slice(13, 17);
  return ticks.reduce((sum, part) => sum + part * TICK, 0);
}

/** Milliseconds for a round, and in a second. */
async function measure([program, ...words], web) {
  const director = spawn(program, [...words, FILE, 'start'], { stdio: ['ignore', 'pipe', 'ignore'] });
  const log = text(director.stdout);
  const ended = once(director, 'exit');
  const after = async (rounds) => {
    for (let round = 0; round < rounds; round++) await Promise.race([once(web, 'round'), ended]);
    return processorTime(director.pid);
  };
  const before = await after(FIRST_ROUNDS);
  const begun = performance.now();
  const taken = (await after(ROUNDS)) - before;
  const seconds = (performance.now() - begun) / 1000;
  director.kill();
  await ended;
  const working = new Set((await log).match(/Added real server: \S+/g)).size;
  if (working !== SERVERS) throw new Error(`${working} of ${SERVERS} servers were healthy`);
  return { round: taken / ROUNDS, second: taken / seconds };
}

if (inNamespace(['ipvsadm', 'nft'])) {
  writeFileSync(FILE, CONFIGURATION);
  const web = createServer(({ socket }, answer) => {
    answer.end('it works');
    if (socket.localAddress === '127.0.1.1') web.emit('round');
  }).listen(80, '0.0.0.0');
  console.log(`CPU ms for ${SERVERS} servers, metronome/upstream; goal 0.5`);
  for (let run = 0; run < RUNS; run++) {
    const ours = await measure([at('dist', 'bin', 'ldirectord')], web);
    const theirs = await measure([...WITHOUT_IPVS, PEER], web);
    const ratio = (per) =>
      `${(ours[per] / theirs[per]).toFixed(2)} per ${per} (${ours[per].toFixed(0)} / ${theirs[per].toFixed(0)})`;
    console.log(`${ratio('round')}, ${ratio('second')}`);
  }
  web.close();
}
