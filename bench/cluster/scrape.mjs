/** The time and the CPU time of a scrape of crm_exporter, on three nodes with 1,000 resources. */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { inNamespace } from '../../dist/js/test/harness/namespace.js';
import { median, printRow, until } from './common.mjs';
import { BUILDS, NEEDED, withStack } from './stack.mjs';

const COUNT = 1000;
const GOAL_MS = 100;
const RUNS = 7;
const ADDRESS = '127.0.0.1:9665';
/** Longer than the exporter's pause between two reads. */
const PAUSE_MS = 300;
/** A usual scrape interval. The exporter then unpacks even an unchanged CIB again. */
const INTERVAL_MS = 15_000;

/** Of the main thread, which alone delays an answer. */
const cpuMs = (pid) => Number(readFileSync(`/proc/${pid}/schedstat`, 'utf8').split(' ')[0]) / 1e6;

async function measure(stack) {
  stack.configure(COUNT, '1h');
  await until('all resources run', () => stack.active() === COUNT, { interval: 500 });
  stack.idle();
  stack.machines.start('node1', stack.shell(`exec crm_exporter --listen ${ADDRESS}`));
  const roles = `curl -s http://${ADDRESS}/metrics | grep -c ^metronome_resource_role || true`;
  await until('the metrics show all resources', () => Number(stack.run(roles)) === COUNT, { interval: 500 });
  const pids = execFileSync('ip', ['netns', 'pids', 'node1'], { encoding: 'utf8' }).trim().split('\n');
  const exporter = pids.find((pid) => readFileSync(`/proc/${pid}/cmdline`, 'utf8').startsWith('crm_exporter'));
  const based = stack.daemons().find(({ node, name }) => node === 'node1' && name === 'pacemaker-based').pid;

  /** @returns the median of the elapsed time, of the exporter's CPU time and of the CIB manager's */
  async function request(path, expected, runs, prepare) {
    const samples = [];
    for (let run = 0; samples.length < runs; run++) {
      await prepare(run);
      await pause(PAUSE_MS);
      const before = [exporter, based].map(cpuMs);
      const seconds = stack.run(`curl -s -o /run/answer -w '%{time_total}' http://${ADDRESS}${path}`);
      const sample = [1000 * seconds, ...[exporter, based].map((pid, index) => cpuMs(pid) - before[index])];
      // On an overloaded machine the exporter gives up on the daemons, which is quicker than an answer.
      if (stack.run(`grep -cx '${expected}' /run/answer || true`) === '1\n') samples.push(sample);
      else console.error(`Discarding an incomplete answer to ${path}`);
    }
    return samples[0].map((_, column) => median(samples.map((sample) => sample[column])));
  }
  const [local] = readdirSync(join(stack.directory, 'node1', 'active'));
  const change = (run) => stack.run(`attrd_updater -n run -U ${run} --wait=cluster; crm_resource --wait`);
  return {
    'scrape, CIB unchanged': await request('/metrics', 'metronome_up 1', RUNS, () => {}),
    'scrape, CIB changed': await request('/metrics', 'metronome_up 1', RUNS, change),
    'scrape, CIB unchanged for 15 s': await request('/metrics', 'metronome_up 1', RUNS, () => pause(INTERVAL_MS)),
    'role check, CIB unchanged': await request(`/resources/${local}/started`, 'started', RUNS, () => {}),
  };
}

if (inNamespace([...NEEDED, 'curl'])) {
  for (const bin of BUILDS) {
    const figures = await withStack(bin, 3, measure);
    console.log(bin);
    printRow(`${COUNT} resources, ms (goal: ${GOAL_MS})`, ['elapsed', 'exporter', 'CIB manager']);
    for (const [name, cells] of Object.entries(figures)) printRow(name, cells);
  }
}
