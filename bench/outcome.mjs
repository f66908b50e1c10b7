// @ts-check
/**
 * Time from the last result of a change to the verdict of `crm --follow`, in a lab of three nodes.
 *
 *   node bench/outcome.mjs [--runs N] [--resources N]
 */
import { execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { parseArgs } from 'node:util';
import { at } from '../build/bootstrap.mjs';
import { buildAll } from '../build/compile.mjs';

await buildAll();

const { values } = parseArgs({
  options: { runs: { type: 'string', default: '5' }, resources: { type: 'string', default: '300' } },
});
const home = mkdtempSync(join(tmpdir(), 'bench-outcome-'));
const env = { PATH: process.env['PATH'], HOME: home, METRONOME_LAB: join(home, 'lab') };

/** @param {string[]} words */
const lab = (...words) => execFileSync(at('dist/bin/crm'), ['lab', ...words], { env, cwd: home, stdio: 'pipe' });

/** By the nodes' own logs. */
function lastResultTime() {
  const logs = readdirSync(env.METRONOME_LAB, { recursive: true, encoding: 'utf8' }).filter((name) =>
    name.endsWith('events.jsonl'),
  );
  const lines = logs.flatMap((name) => readFileSync(join(env.METRONOME_LAB, name), 'utf8').split('\n'));
  return Math.max(
    ...lines.filter((line) => line.includes('"kind":"action"')).map((line) => Date.parse(JSON.parse(line).time)),
  );
}

/**
 * @param {string} command
 * @param {string} verdict
 */
async function secondsToVerdict(command, verdict) {
  const words = ['lab', 'sh', 'node1', 'crm', '--follow', ...command.split(' ')];
  const { stdout } = spawn(at('dist/bin/crm'), words, { env, stdio: ['ignore', 'pipe', 'inherit'] });
  let time;
  for await (const line of createInterface(stdout)) if (line.endsWith(`${verdict}.`)) time = Date.now();
  if (time === undefined) throw new Error(`${command}: the verdict is not "${verdict}"`);
  return (time - lastResultTime()) / 1000;
}

const CHANGES = [
  ['resource stop r1', 'as planned'],
  ['resource start r1', 'as planned'],
  ['configure set r2.params.state /missing/state', 'failed'],
  ['configure unset r2.params.state', 'as planned'],
  ['node standby node2', 'as planned'],
  ['node online node2', 'as planned'],
];

try {
  const ids = Array.from({ length: Number(values.resources) }, (_, i) => `r${i}`);
  const lines = ids.map((id) => `primitive ${id} ocf:metronome:Dummy op monitor interval=60s`);
  writeFileSync(join(home, 'cluster.crm'), ['primitive power stonith:fence_lab', ...lines, ''].join('\n'));
  lab('up', '3');
  lab('sh', 'node1', 'crm', '-w', 'configure', 'load', 'update', 'cluster.crm');
  const times = CHANGES.map(() => /** @type {number[]} */ ([]));
  for (let run = 0; run < Number(values.runs); run++)
    for (const [i, [command = '', verdict = '']] of CHANGES.entries())
      times[i]?.push(await secondsToVerdict(command, verdict));
  console.log(`median and longest seconds of ${values.runs} runs, with ${values.resources} resources (goal: 0.5)`);
  for (const [i, seconds] of times.entries()) {
    seconds.sort((a, b) => a - b);
    console.log(`${seconds[seconds.length >> 1]?.toFixed(2)}  ${seconds.at(-1)?.toFixed(2)}  ${CHANGES[i]?.[0]}`);
  }
} finally {
  lab('down', '--delete');
  rmSync(home, { recursive: true, force: true });
}
