/**
 * node bench/cliffs.mjs [--bin BIN_DIR] [--scale N] [--keep DIR] [PATTERN]
 *
 * Grows each construct of a configuration tenfold from a usual size, and divides the CPU times of some commands. A ratio
 * may be 20, or more by as much as the command's output has grown more than tenfold. `!` marks one that is higher, and
 * makes the exit status 1. `--scale` multiplies the usual sizes, and `--keep` saves the CIBs.
 */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { at } from '../build/bootstrap.mjs';
import { buildAll } from '../build/compile.mjs';
import { CONSTRUCTS, cibOf } from './cliffs/constructs.mjs';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { bin: { type: 'string' }, scale: { type: 'string', default: '1' }, keep: { type: 'string' } },
});
if (!values.bin) await buildAll();

const GROWTH = 10;
const MAX_RATIO = 20;
const MAX_CPU_SECONDS = 8;
const bin = values.bin ?? at('dist', 'bin');
const temporary = mkdtempSync(join(tmpdir(), 'metronome-bench-'));
const file = join(temporary, 'cib.xml');

const COMMANDS = {
  scheduler: ['crm_simulate', '--live-check', '--run', '--quiet', '--node-down=n1'],
  plan: ['crm', '--dry-run', 'node', 'standby', 'n1'],
  verify: ['crm', 'configure', 'verify'],
  why: ['crm', 'resource', 'why', 'waiting'],
  commit: ['crm', 'configure', 'set', 'r0.fake', 'changed'],
};

/** The CPU seconds and the output of a command. A command that meets the limit has no output. */
function run([name, ...args], variables, input) {
  const report = join(temporary, 'time');
  const limited = ['prlimit', `--cpu=${MAX_CPU_SECONDS}`, join(bin, name), ...args];
  const { stdout, stderr, status } = spawnSync('/usr/bin/time', ['-qf', '%U %S', '-o', report, ...limited], {
    env: { PATH: process.env.PATH, HOME: temporary, ...variables },
    input,
    maxBuffer: 1 << 30,
    encoding: 'utf8',
  });
  const [user, system] = readFileSync(report, 'utf8').split(' ').map(Number);
  return { cpu: Math.max(0.01, user + system), status, output: status > 128 ? undefined : stdout + stderr };
}

/** Writes the CIB of a cluster in which everything has started, and then failed as given. */
function settle({ failures = [], ...parts }) {
  writeFileSync(file, cibOf(parts));
  const simulate = (more = []) => run(['crm_simulate', '-x', file, '-QSO', file, ...more]);
  // Remote nodes take resources only in a later transition.
  if (simulate().status === 0) simulate();
  if (failures.length > 0) simulate(failures.map((each) => `--op-inject=${each}`));
}

/** Serves the CIB from a daemon whose journal has that many revisions. */
async function withRevisions(count, task) {
  const variables = { METRONOME_DIR: mkdtempSync(join(temporary, 'node-')) };
  const daemon = spawn(join(bin, 'pacemaker-based'), { env: variables, stdio: 'ignore' });
  while (run(['cibadmin', '--replace', '--force', '--xml-file', file], variables).status !== 0) await pause(50);
  const edits = Array.from({ length: count }, (_, at) => `configure set r${at % 30}.fake ${at}\n`);
  for (let at = 0; at < count; at += 100) run(['crm', '-f', '-'], variables, edits.slice(at, at + 100).join(''));
  const saved = join(variables.METRONOME_DIR, 'saved.crm');
  run(['crm', 'configure', 'save', saved], variables);
  writeFileSync(saved, readFileSync(saved, 'utf8').replace('fake=', 'fake=new'));
  const results = task(variables, { ...COMMANDS, commit: ['crm', 'configure', 'load', 'update', saved] });
  daemon.kill();
  await once(daemon, 'exit');
  return results;
}

function measure(name, size) {
  const parts = CONSTRUCTS[name].make(size);
  settle(parts);
  if (values.keep) copyFileSync(file, join(values.keep, `${name.replaceAll(/[ ,]+/g, '_')}_${size}.xml`));
  const all = (variables, commands) => Object.values(commands).map((command) => run(command, variables));
  if (parts.revisions) return withRevisions(parts.revisions, all);
  return all({ CIB_file: file, ...(parts.user && { CIB_user: parts.user }) }, COMMANDS);
}

function cellOf(usual, large) {
  if (large.output === undefined) return `over ${MAX_CPU_SECONDS} s!`;
  const ratio = large.cpu / usual.cpu;
  const allowed = MAX_RATIO * Math.max(1, large.output.length / (usual.output?.length || Infinity) / GROWTH);
  return `${large.cpu.toFixed(2)} s ${ratio.toFixed(1).padStart(5)}${ratio > allowed ? '!' : ' '}`;
}

const row = (title, cells) => console.log(title.padEnd(42) + cells.map((cell) => cell.padStart(16)).join(''));

if (!existsSync(join(bin, 'crm'))) throw new Error(`${bin} has no crm`);
row('time at the large size, and the ratio', Object.keys(COMMANDS));
for (const [name, { usual }] of Object.entries(CONSTRUCTS)) {
  if (!new RegExp(positionals[0] ?? '').test(name)) continue;
  const size = usual * Number(values.scale);
  const before = await measure(name, size);
  const cells = (await measure(name, size * GROWTH)).map((large, at) => cellOf(before[at], large));
  row(`${name}, ${size * GROWTH}`, cells);
  if (cells.some((cell) => cell.endsWith('!'))) process.exitCode = 1;
}
rmSync(temporary, { recursive: true });
