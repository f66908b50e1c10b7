/**
 * Runs test files: those of a folder together in one process, and each that starts processes itself in
 * one of its own.
 *
 * Tap's own runner would give each a process; but to start one and to load modules takes longer than
 * most tests do. It would load modules for coverage and mocks, too, which nobody here asks for.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { relative } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { at, root } from '../bootstrap.mjs';

/** Seconds that a file may take. */
const PATIENCE = 600;
/** One more than processors: some tests wait for others more than they work. */
const JOBS = availableParallelism() + 1;

/** @returns whether all went well, after telling what did not */
export async function runTests(files) {
  const waiting = processesFor(files);
  const results = [];
  const work = async (_, number) => {
    // What waits is at the end: one job begins there, so that there is work for the processors meanwhile.
    const next = () => (number === 0 ? waiting.pop() : waiting.shift());
    for (let process = next(); process !== undefined; process = next()) {
      for (const result of await runProcess(process)) {
        results.push(result);
        if (!result.ok) console.log(`\nFAILED ${result.name}${result.ended}\n${failuresIn(result.output)}`);
      }
    }
  };
  await Promise.all(Array.from({ length: JOBS }, work));
  summarize(results);
  return results.every(({ ok }) => ok);
}

/** A file that starts processes, or works before its tests begin. */
const IS_ALONE = /from '(?:node:child_process|.*\/(?:namespace|process|pty)\.js)'|^const .* = await /m;

/** The files of each process: first those that are many, then those that are alone. */
function processesFor(files) {
  const [together, alone] = [new Map(), []];
  for (const file of files) {
    const [folder] = relative(at('dist', 'js', 'test'), file).split('/');
    if (IS_ALONE.test(readFileSync(file, 'utf8'))) alone.push([file]);
    else if (together.has(folder)) together.get(folder).push(file);
    else together.set(folder, [file]);
  }
  return [...together.values(), ...alone];
}

/** How a process of many files tells the end of one, and where it began it if that was not well. */
const FILE_ENDS = /^((not )?ok \d+ - (\S+\.test\.js) # time=([\d.]+)ms)$(?:\n {2}---\n[\s\S]*?\n {2}\.\.\.$)?/gm;

/** @returns what came of each of these files */
async function runProcess(files) {
  if (files.length === 1) {
    const { output, ended, seconds } = await runNode(files, PATIENCE);
    // Who ends before the plan is told has not run all tests.
    const isWhole = /^1\.\.\d+/m.test(output);
    const reason = ended || (isWhole ? '' : ' (ended early)');
    return [{ name: relative(root, files[0]), ok: reason === '', ended: reason, output, seconds }];
  }
  const { output, ended } = await runNode([at('build', 'test', 'process.mjs'), ...files], files.length * PATIENCE);
  const results = [];
  let begin = 0;
  for (const { 0: whole, 1: line, 2: not, 3: name, 4: time, index } of output.matchAll(FILE_ENDS)) {
    const text = output.slice(begin, index) + line;
    results.push({ name, ok: !not, ended: '', output: text, seconds: time / 1000 });
    begin = index + whole.length;
  }
  const rest = files.slice(results.length);
  if (results.length === 0) {
    results.push({
      name: relative(root, rest.shift()),
      ok: false,
      ended: ended || ' (ended early)',
      output,
      seconds: 0,
    });
  } else {
    results.at(-1).output += output.slice(begin);
    // What was left open by one of them, or such
    if (ended && rest.length === 0 && results.every(({ ok }) => ok))
      Object.assign(results.at(-1), { ok: false, ended });
  }
  // One has taken others with it, who are still to come.
  if (rest.length > 0) results.push(...(await runProcess(rest)));
  return results;
}

/** Run a script, for so many seconds at most. @returns what it printed, and how it ended if that was not well */
function runNode(args, patience) {
  const begun = performance.now();
  const env = { ...process.env, TAP_TIMEOUT: String(PATIENCE) };
  const child = spawn(process.execPath, ['--enable-source-maps', ...args], {
    ...{ cwd: root, env, stdio: ['ignore', 'pipe', 'pipe'], killSignal: 'SIGKILL' },
    timeout: (patience + 30) * 1000,
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding('utf8').on('data', (text) => {
      output += text;
    });
  }
  return new Promise((resolve, reject) => {
    child.on('error', reject);
    child.on('exit', async (status, signal) => {
      // What it has left running may keep its output open for ever.
      await Promise.race([once(child, 'close'), setTimeout(1000, undefined, { ref: false })]);
      const ended = signal ? ` (ended by ${signal})` : status === 0 ? '' : ` (status ${status})`;
      resolve({ output, ended, seconds: (performance.now() - begun) / 1000 });
    });
  });
}

/** What a file printed, without what went well. */
const failuresIn = (output) =>
  output
    .split('\n')
    .filter((line) => !/^\s*(?:ok \d|\d+\.\.\d|# Subtest|TAP version|$)/.test(line))
    .join('\n');

function summarize(results) {
  const count = (what) =>
    results.reduce((sum, { output }) => {
      const [, number = 0] = new RegExp(`^# \\{.*\\b${what}: (\\d+)`, 'm').exec(output) ?? [];
      return sum + Number(number);
    }, 0);
  const skipped = new Map();
  for (const { output } of results) {
    for (const [, reason] of output.matchAll(/^\s*ok .*# SKIP ?(.*)$/gm)) {
      skipped.set(reason, (skipped.get(reason) ?? 0) + 1);
    }
  }
  for (const [reason, times] of skipped) console.log(`skipped ${times}: ${reason || 'no reason given'}`);
  const told = results.flatMap(({ output }) => [...output.matchAll(/(\d+) stories of a cluster from (SEED=\d+)/g)]);
  const stories = told.reduce((sum, [, number]) => sum + Number(number), 0);
  if (stories > 0) console.log(`simulated: ${stories} stories of a cluster, from ${told[0][2]}`);
  const slowest = [...results].sort((a, b) => b.seconds - a.seconds).slice(0, 5);
  console.log(`slowest: ${slowest.map(({ name, seconds }) => `${name} ${seconds.toFixed(0)} s`).join(', ')}`);
  const failed = results.filter(({ ok }) => !ok);
  console.log(`${results.length} files, ${count('pass')} assertions pass, ${count('fail')} fail`);
  if (failed.length > 0) console.log(`failed: ${failed.map(({ name }) => name).join(', ')}`);
}
