/** Three nodes with many resources: ours, then Pacemaker or the build of --ref. */
import { setTimeout as pause } from 'node:timers/promises';
import { inNamespace } from '../../dist/js/test/harness/namespace.js';
import { median, options, printRow, until } from './common.mjs';
import { NEEDED, OURS, REFERENCE, withStack } from './stack.mjs';

const COUNT = Number(options.resources);
/** Pacemaker applies a new load-threshold only every 30 s. */
const SETTLING_MS = 31_000;

async function cpuOf(stack, work) {
  const before = stack.total('cpu');
  await work();
  return stack.total('cpu') - before;
}

function commandTime(stack, command) {
  const seconds = stack.run(`TIMEFORMAT=%R; for run in $(seq 9); do time ${command} >/dev/null 2>&1; done`);
  return 1000 * median(seconds.trim().split('\n').map(Number));
}

async function cut(stack, figures) {
  const survivors = ['node1', 'node2'];
  const before = stack.active(survivors);
  stack.link('node3', 'down');
  const cutAt = Date.now();
  const first = await until('a resource has recovered', () => stack.active(survivors) > before, { interval: 5 });
  const rest = await until('all have recovered', () => stack.active(survivors) === COUNT);
  const line = stack.run("grep 'Completed service synchronization' /var/log/corosync/corosync.log | tail -1");
  const reportedAt = Date.parse(`${new Date().getFullYear()} ${/^\w+ \d+ [\d:.]+/.exec(line)[0]}`);
  figures['cut to first recovery, s'] = first;
  figures['  after Corosync reported the loss, s'] = first - (reportedAt - cutAt) / 1000;
  figures['first to full recovery, s'] = rest;
  figures['cut to full recovery, s'] = first + rest;
}

/** @throws if nodes share a file, since PSS would count only a part of it for each */
function recordMemory(stack, figures, state) {
  const other = stack.mappedFiles('node2');
  const shared = [...stack.mappedFiles('node1')].filter(([inode]) => other.has(inode));
  if (shared.length > 0) throw new Error(`The nodes share ${shared.map(([, path]) => path).join(', ')}`);
  figures[`memory per node, ${state}, MB`] = stack.total('memory') / 3;
  figures[`  anonymous, ${state}, MB`] = stack.total('anonymous') / 3;
}

async function measure(stack) {
  const figures = {};
  await pause(SETTLING_MS);
  recordMemory(stack, figures, 'empty');
  figures["  daemons' CPU for that, s"] = await cpuOf(stack, async () => {
    figures['probe and start all, s'] = await stack.startAll(COUNT);
  });
  await pause(10_000);
  figures['CPU for 30 s of monitors, s'] = await cpuOf(stack, () => pause(30_000));
  recordMemory(stack, figures, 'at work');
  figures['crm_mon -1, ms'] = commandTime(stack, 'crm_mon -1');
  figures['evacuate a node, s'] = await stack.evacuate(COUNT);
  stack.run('crm_attribute -N node2 -n standby -v off');
  stack.idle();
  await cut(stack, figures);
  return figures;
}

/** A first cluster shows which programs and libraries the daemons load. Each measured node gets its own copies. */
async function measureStack(bin) {
  const programs = await withStack(bin, 1, async (stack) => {
    await stack.startAll(1);
    return [...stack.mappedFiles('node1').values()];
  });
  return withStack(bin, 3, measure, programs);
}

if (inNamespace(NEEDED)) {
  const ours = await measureStack(OURS);
  const theirs = await measureStack(REFERENCE.bin);
  printRow(`${COUNT} resources on Corosync`, ['ours', REFERENCE.title, 'ratio']);
  for (const [name, figure] of Object.entries(ours)) printRow(name, [figure, theirs[name], figure / theirs[name]]);
}
