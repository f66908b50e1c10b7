/**
 * Our engine of membership beside Corosync, three nodes each, in networks of their own (needs root):
 * how long until a node that is cut off is lost, ordered messages by one and by all nodes, the way of
 * one message, memory. Both are used through our clients. Ratios are ours to theirs, of runs in turn.
 *
 *   [RUNS=N] node bench/membership.mjs
 */
import { readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { setTimeout as pause } from 'node:timers/promises';
import { at } from '../build/bootstrap.mjs';
import { buildAll } from '../build/compile.mjs';

await buildAll();

const { inNamespace } = await import('../dist/js/test/harness/namespace.js');
const { CorosyncNodes } = await import('../dist/js/test/harness/corosync-nodes.js');
const { Processes } = await import('../dist/js/test/integration/daemon/membership/processes.js');

const RUNS = Number(process.env.RUNS ?? 7);
const NODES = [1, 2, 3];
const TOKEN = 1000;
const MESSAGE = Buffer.alloc(200, 'x');
/** Messages that a client has under way. */
const DEPTH = 200;
const SECOND = 1000;

/** A process of each node in one group; `heard` counts what the first is told. */
async function join(cluster) {
  const members = [];
  const state = { heard: 0, onHeard: () => {} };
  for (const node of NODES) {
    const membership = await cluster.connect(node);
    const own = { waiting: 0, proceed: () => {} };
    const group = await membership.join('bench', {
      changed() {},
      received(_, from) {
        if (node === 1) {
          state.heard++;
          state.onHeard();
        }
        if (from.node !== node) return;
        own.waiting--;
        own.proceed();
      },
    });
    members.push({ membership, group, own });
  }
  return { members, state };
}

/** Ordered messages a second while these members send as much as they can. */
async function rate({ members, state }, senders) {
  for (const { group, own } of members.slice(0, senders)) {
    own.proceed = () => {
      for (; own.waiting < DEPTH; own.waiting++) group.send(MESSAGE);
    };
    own.proceed();
  }
  await pause(SECOND / 4);
  const before = state.heard;
  const begun = performance.now();
  await pause(SECOND);
  const result = ((state.heard - before) / (performance.now() - begun)) * SECOND;
  for (const { own } of members) own.proceed = () => {};
  while (members.some(({ own }) => own.waiting > 0)) await pause(1);
  return result;
}

/** Milliseconds until a message has come back to its sender. */
async function latency({ members: [{ group, own }] }) {
  const times = [];
  for (let sent = 0; sent < 200; sent++) {
    const begun = performance.now();
    await new Promise((resolve) => {
      own.proceed = resolve;
      own.waiting++;
      group.send(MESSAGE);
    });
    times.push(performance.now() - begun);
  }
  own.proceed = () => {};
  return median(times);
}

/** Milliseconds until the others have lost a node that is cut off. */
async function detection(cluster, { members: [{ membership }] }) {
  const begun = performance.now();
  cluster.cut(3, true);
  await cluster.until('the node is lost', () => membership.view.members.length === 2);
  const took = performance.now() - begun;
  cluster.cut(3, false);
  await cluster.until('the node is back', () => membership.view.members.length === 3);
  await pause(SECOND / 2);
  return took;
}

/** Resident megabytes; of its own, which no other program shares. */
function memory(pid) {
  const text = readFileSync(`/proc/${pid}/smaps_rollup`, 'utf8');
  const value = (name) => Number(new RegExp(`^${name}:\\s*(\\d+)`, 'm').exec(text)?.[1]) / 1024;
  return { resident: value('Rss'), own: value('Private_Dirty') };
}

const median = (values) => [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)];

async function compare(title, ours, theirs, measure, digits = 1) {
  const mine = [];
  const others = [];
  const ratios = [];
  for (let run = 0; run < RUNS; run++) {
    mine.push(await measure(...ours));
    others.push(await measure(...theirs));
    ratios.push(mine.at(-1) / others.at(-1));
  }
  const values = `${median(mine).toFixed(digits)} / ${median(others).toFixed(digits)}`;
  console.log(`${title.padEnd(44)} ${median(ratios).toFixed(2)}   ${values}`);
}

if (inNamespace(['corosync'])) {
  const command = [at('dist', 'bin', 'corosync')];
  const embedded = await Processes.start({ nodes: 3, token: TOKEN, command });
  const corosync = await CorosyncNodes.start(3, process.env.TMPDIR ?? tmpdir(), TOKEN);
  const ours = [embedded, await join(embedded)];
  const theirs = [corosync, await join(corosync)];
  console.log(`embedded engine vs Corosync, medians of ${RUNS} alternating runs`);
  await compare('ms to detect an isolated node', ours, theirs, detection, 0);
  await compare('messages/s, one sender', ours, theirs, (_, group) => rate(group, 1), 0);
  await compare('messages/s, all nodes sending', ours, theirs, (_, group) => rate(group, 3), 0);
  await compare('ms message latency', ours, theirs, (_, group) => latency(group), 2);
  const mine = memory(embedded.processOf(1));
  const other = memory(corosync.processOf(1));
  for (const [title, name] of [
    ['MB resident', 'resident'],
    ['MB private', 'own'],
  ])
    console.log(
      `${title.padEnd(44)} ${(mine[name] / other[name]).toFixed(2)}   ${mine[name].toFixed(0)} / ${other[name].toFixed(0)}`,
    );
  for (const [, { members }] of [ours, theirs]) for (const { membership } of members) membership.close();
  await embedded.close();
  await corosync.close();
  process.exit(0);
}
