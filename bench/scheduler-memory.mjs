/**
 * node bench/scheduler-memory.mjs [--bin BIN_DIR] [--resources N] [--seconds N]
 *
 * Asks a scheduler daemon for up to ten transitions a second, each for another CIB, as a DC does under steady commits.
 * Prints its peak resident size, its CPU time, and how many of the inputs it has saved.
 */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { at } from '../build/bootstrap.mjs';
import { buildAll } from '../build/compile.mjs';
import { CONSTRUCTS, cibOf } from './cliffs/constructs.mjs';

const { values } = parseArgs({
  options: {
    bin: { type: 'string' },
    resources: { type: 'string', default: '300' },
    seconds: { type: 'string', default: '30' },
  },
});
if (!values.bin) await buildAll();
const { connectScheduler } = await import('../dist/js/lib/clients/scheduler/live.js');

const INTERVAL_MS = 100;
const bin = values.bin ?? at('dist', 'bin');
const env = { METRONOME_DIR: mkdtempSync(join(tmpdir(), 'metronome-bench-')), PATH: process.env.PATH };
const file = join(env.METRONOME_DIR, 'input.xml');
writeFileSync(file, cibOf(CONSTRUCTS.primitives.make(Number(values.resources))));
execFileSync(join(bin, 'crm_simulate'), ['-x', file, '-QSO', file]);
const cib = readFileSync(file, 'utf8').replaceAll(/>\s+</g, '><');

const daemon = spawn(join(bin, 'pacemaker-schedulerd'), { env, stdio: 'ignore' });
let scheduler;
while (!scheduler) scheduler = await connectScheduler(env, 'bench').catch(() => pause(50));
let transition = 0;
for (const end = Date.now() + 1000 * Number(values.seconds); Date.now() < end; transition++) {
  const request = { cib: cib.replace(/ epoch="\d+"/, ` epoch="${transition}"`), now: Date.now(), transition };
  await Promise.all([scheduler.schedule(request), pause(INTERVAL_MS)]);
}
const proc = (name) => readFileSync(`/proc/${daemon.pid}/${name}`, 'utf8');
const peak = Number(/VmHWM:\s*(\d+)/.exec(proc('status'))[1]) / 1024;
const [user, system] = proc('stat').split(' ').slice(13, 15).map(Number);
scheduler.close();
daemon.kill();
await once(daemon, 'exit');
const saved = readdirSync(env.METRONOME_DIR, { recursive: true }).filter((name) => name.endsWith('.bz2')).length;
console.log(
  `${transition} transitions for a CIB of ${Math.round(cib.length / 1024)} kB: peak ${Math.round(peak)} MB, ` +
    `${((user + system) / 100).toFixed(1)} s of CPU, ${saved} inputs saved`,
);
rmSync(env.METRONOME_DIR, { recursive: true });
