/**
 * Labs of real processes are started, lose nodes in every way, and are restarted node by
 * node, while another lab runs beside them. Where the service runs is read from its agent's files, not from the cluster.
 * The labs have `token: 1000` and no fencing. It fails if the service does not come back, or stays on two nodes.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { at } from '../../build/bootstrap.mjs';
import { Lab } from '../../dist/js/lib/lab/lab.js';
import { processesOf } from '../../dist/js/lib/lab/processes.js';
import { options, until as waitUntil } from './common.mjs';

/** Milliseconds until what has to come is given up, and until daemons have given back the memory of their start. */
const WAIT_TIMEOUT_MS = 60_000;
const REST = 15_000;
const SERVICE = `property stonith-enabled=false
primitive service ocf:metronome:Dummy meta resource-stickiness=100 op monitor interval=5s
commit
`;

/** How a node is lost, and what brings it back. */
const FAULTS = {
  'kill -9': [(lab, node) => lab.kill(node), () => {}],
  SIGSTOP: [(lab, node) => lab.freeze(node), (lab, node) => lab.thaw(node)],
  'a cut': [(lab, node) => lab.cut([node]), (lab) => lab.heal()],
};

/** By the executable, so that the nodes run what is shipped. */
const crm = ({ layout }, words, input) =>
  execFileSync(at('dist', 'bin', 'crm'), ['lab', ...words.split(' ')], {
    input,
    stdio: ['pipe', 'ignore', 'pipe'],
    encoding: 'utf8',
    env: { ...process.env, METRONOME_LAB: layout.directory },
  });

const places = ({ nodes, layout }) =>
  nodes.filter((node) => existsSync(join(layout.nodeDirectory(node), 'run', 'resource-agents', 'Dummy-service.state')));

const until = (what, holds) => waitUntil(what, holds, { interval: 2, timeout: WAIT_TIMEOUT_MS });

/** @returns the node of the service, when all nodes are there and it runs on one */
async function whole(lab) {
  crm(lab, 'up');
  await until('the service runs once', () => places(lab).length === 1);
  await lab.waitForIdle(WAIT_TIMEOUT_MS);
  return places(lab)[0];
}

async function failover(lab, [lose, regain]) {
  const node = await whole(lab);
  const begun = performance.now();
  await lose(lab, node);
  await until(`the service has left ${node}`, () => places(lab).some((other) => other !== node));
  const seconds = (performance.now() - begun) / 1000;
  await regain(lab, node);
  await until(`${node} is alone with the service, or without it`, () => places(lab).length === 1);
  return seconds;
}

/** @returns the seconds for which the service ran nowhere while each node stopped */
async function rollingRestart(lab) {
  const gaps = [];
  for (const node of lab.nodes) {
    await whole(lab);
    const stopped = lab.stop(node);
    await until(`the service has left ${node}`, () => !places(lab).includes(node));
    gaps.push(await until('the service runs', () => places(lab).length === 1));
    await stopped;
  }
  await whole(lab);
  return gaps;
}

/** Proportional set size of all processes of a node, in MB. */
const memoryOf = (lab, node) =>
  processesOf(lab.layout.nodeDirectory(node))
    .map((pid) => Number(/^Pss:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/smaps_rollup`, 'utf8'))[1]) / 1024)
    .reduce((sum, size) => sum + size);

const show = (title, figures, unit) =>
  console.log(`  ${title.padEnd(36)} ${figures.map((figure) => figure.toFixed(2)).join(' ')} ${unit}`);

/** The files of a lab that has failed stay, for its logs. */
async function withLab(work) {
  const lab = new Lab(mkdtempSync(join(tmpdir(), 'metronome-bench-')), process.env);
  try {
    await work(lab);
  } finally {
    lab.down();
  }
  rmSync(lab.layout.directory, { recursive: true });
}

async function loseNodes(lab) {
  for (const [name, fault] of Object.entries(FAULTS)) {
    const times = [];
    for (let run = 0; run < Number(options.runs); run++) times.push(await failover(lab, fault));
    show(`failover after ${name}`, times, 's');
  }
  show('downtime in a rolling restart', await rollingRestart(lab), 's');
}

for (const count of options.nodes.split(','))
  await withLab(async (lab) => {
    console.log(`${count} nodes, in ${lab.layout.directory}`);
    const begun = performance.now();
    crm(lab, `up ${count}`);
    show('start to all online and idle', [(performance.now() - begun) / 1000], 's');
    await pause(REST);
    show(
      'memory of each node',
      lab.nodes.map((node) => memoryOf(lab, node)),
      'MB',
    );
    await withLab(async (beside) => {
      crm(beside, 'up 3');
      for (const each of [lab, beside]) crm(each, 'sh node1 crm configure', SERVICE);
      await loseNodes(lab);
      const isDisturbed = readFileSync(beside.layout.logFile('node1'), 'utf8').includes('is now lost');
      if (isDisturbed || places(beside).length !== 1) throw new Error('the neighbouring lab was affected');
    });
  });
