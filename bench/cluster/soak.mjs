/** Keeps three nodes busy, and compares the last third of the run with the second; the first is the warm-up. */
import { execFileSync } from 'node:child_process';
import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { inNamespace } from '../../dist/js/test/harness/namespace.js';
import { median, options, printRow, until } from './common.mjs';
import { NEEDED, OURS, withStack } from './stack.mjs';

const NODES = 3;
const RESOURCES = 20;
const SERIES_MAX = 50;
/** By how much a figure, summed over the nodes, may grow and count as flat. */
const TOLERANCE = { memory: (before) => 0.1 * before, descriptors: () => 6, threads: () => 6 };
/** What docs/node.md promises, as a command on a node and the highest number that it may print. */
const BOUNDS = {
  'journal, MiB': ['du -cm /var/lib/pacemaker/cib/journal-* | tail -1', 96],
  'files in the CIB directory but the journal': ['ls /var/lib/pacemaker/cib | grep -vc ^journal', 220],
  'scheduler inputs': ['ls /var/lib/pacemaker/pengine | wc -l', 3 * (SERIES_MAX + 2)],
  'pacemaker.log, MiB': ['du -m /var/log/pacemaker/pacemaker.log', 256],
  'events.jsonl, MiB': ['du -m /var/log/pacemaker/events.jsonl', 32],
};

/** Each round uses new names, so that whatever is kept by name shows as growth. */
const changes = (round) => `for value in 1 2 3; do attrd_updater -n load -U ${round}$value; done
attrd_updater -n a${round} -U 1 --wait=cluster
attrd_updater -n a${round} -D
cibadmin -C -o resources -X '<primitive id="t${round}" class="ocf" provider="bench" type="Null"/>'
crm_resource -r r${round % RESOURCES} --set-parameter round --parameter-value ${round}
crm_mon -1; crm_node -l; cibadmin -Q; stonith_admin --list-registered
crm_resource --wait
cibadmin -D -X '<primitive id="t${round}"/>'
crm_resource --wait
crm_resource --refresh -r t${round} || true`;

/** Without fencing, so that the daemons live through it. */
async function failOver(stack, node) {
  const others = stack.nodes.filter((other) => other !== node);
  stack.link(node, 'down');
  await until(`${node} is lost`, () => stack.run('crm_node -q', node).trim() === '0', { interval: 500 });
  await until('all resources have moved', () => stack.active(others) === RESOURCES && stack.active([node]) === 0);
  stack.link(node, 'up');
  await until(`${node} is back`, () => stack.run('crm_node -q', node).trim() === '1', { interval: 500 });
  await stack.online();
  stack.idle();
}

/** @returns the figures that have grown */
function reportDaemons(samples) {
  const third = Math.floor(samples.length / 3);
  const thirds = [0, 1, 2].map((index) => samples.slice(index * third, (index + 1) * third));
  const grown = [];
  printRow('median, summed over the nodes', ['first third', 'second', 'last', 'per node', 'growth, %']);
  for (const [figure, tolerance] of Object.entries(TOLERANCE))
    for (const name of new Set(samples[0].map((daemon) => daemon.name))) {
      const sum = (daemons) => daemons.reduce((all, daemon) => all + (daemon.name === name ? daemon[figure] : 0), 0);
      const [first, second, last] = thirds.map((part) => median(part.map(sum)));
      printRow(`${name} ${figure}`, [first, second, last, last / NODES, 100 * (last / second - 1)]);
      if (last > second + tolerance(second)) grown.push(`${name} ${figure}`);
    }
  return grown;
}

/** @returns the bounds that were exceeded */
function reportFiles(stack) {
  printRow('files', ['largest', 'bound']);
  return Object.entries(BOUNDS).flatMap(([name, [command, bound]]) => {
    const largest = Math.max(...stack.nodes.map((node) => Number.parseInt(stack.run(command, node), 10)));
    printRow(name, [largest, bound]);
    return largest <= bound ? [] : name;
  });
}

async function soak(stack) {
  for (const series of ['input', 'warn', 'error'])
    stack.run(`crm_attribute -n pe-${series}-series-max -v ${SERIES_MAX}`);
  stack.run('crm_attribute -t rsc_defaults -n resource-stickiness -v 0');
  stack.configure(RESOURCES, '1s');
  const samples = [];
  const end = performance.now() + 60_000 * Number(options.minutes);
  for (let round = 1; performance.now() < end; round++) {
    const node = stack.nodes[round % NODES];
    stack.run(changes(round), node);
    await pause(2000);
    samples.push(stack.daemons());
    if (round % 10 !== 0) continue;
    await failOver(stack, node);
    const sizes = stack
      .daemons()
      .filter((daemon) => daemon.node === 'node1')
      .map(({ name, memory }) => `${name.replace('pacemaker-', '')} ${memory.toFixed(1)}`);
    console.error(`Round ${round}, MB on node1: ${sizes.join(', ')}`);
  }
  const restarted = samples[0].filter(({ pid }) => !samples.at(-1).some((daemon) => daemon.pid === pid));
  const problems = [
    ...reportDaemons(samples),
    ...reportFiles(stack),
    ...restarted.map(({ name }) => `${name} restarted`),
  ];
  if (problems.length > 0) throw new Error(`soak failed: ${problems.join(', ')}`);
}

/** PSS divides a page among the processes that map it, so it would change with every other user of the executable. */
async function withOwnExecutable(work) {
  const copy = mkdtempSync('/var/tmp/metronome-soak-');
  try {
    chmodSync(copy, 0o755);
    execFileSync('cp', ['-a', `${dirname(OURS)}/.`, copy]);
    await work(join(copy, 'bin'));
  } finally {
    rmSync(copy, { recursive: true });
  }
}

if (inNamespace(NEEDED)) await withOwnExecutable((bin) => withStack(bin, NODES, soak));
