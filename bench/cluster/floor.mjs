/** The agents of `load` without a cluster: a plain loop for each node runs as many at once as a node may. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { median, options, printRow } from './common.mjs';
import { AGENT } from './stack.mjs';

const COUNT = Number(options.resources);
const SLOTS = 2 * availableParallelism();
const RUNS = 7;

const directory = mkdtempSync('/var/tmp/metronome-bench-');
writeFileSync(`${directory}/agent`, AGENT.replace('/run/active', directory), { mode: 0o755 });

/**
 * @param nodes the action of each node, and how often it runs
 * @returns elapsed seconds
 */
function timeOf(nodes) {
  const loops = nodes.flatMap(([action, count], node) =>
    Array.from({ length: SLOTS }, (_, slot) => {
      const ids = Array.from({ length: count }, (_, id) => id).filter((id) => id % SLOTS === slot);
      return `for id in ${ids.join(' ')}; do OCF_RESOURCE_INSTANCE=${node}-$id ./agent ${action}; done &`;
    }),
  );
  for (const [node, [action, count]] of nodes.entries())
    for (let id = 0; id < count; id++) {
      if (action === 'stop') writeFileSync(`${directory}/${node}-${id}`, '');
      else rmSync(`${directory}/${node}-${id}`, { force: true });
    }
  const begun = performance.now();
  execFileSync('sh', ['-c', `${loops.join(' ')} wait`], { cwd: directory, env: { PATH: '/usr/bin:/bin' } });
  return (performance.now() - begun) / 1000;
}

/** One node stops these resources, and two others start them. */
const move = (count) => [['stop', count], ...Array(2).fill(['start', count / 2])];

printRow(`${COUNT} resources without a cluster`, ['agents only']);
for (const [title, nodes] of Object.entries({
  'evacuate a node, s': move(COUNT / 3),
  'first to full recovery, s': move(COUNT / 2),
}))
  printRow(title, [median(Array.from({ length: RUNS }, () => timeOf(nodes)))]);
rmSync(directory, { recursive: true });
