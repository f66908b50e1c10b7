import { mkdirSync, writeFileSync } from 'node:fs';
import type { LevelRows, Row } from './row.js';

const ABSENT = { METRONOME_LAB: '/nonexistent/lab' };

/** Where there is no lab, commands say how to make one. */
const refused = (line: string): Row => ({
  run: `lab ${line}`,
  fails: true,
  bench: { env: ABSENT },
  prints: `ERROR: lab.${line.split(' ')[0]}: there is no lab in /nonexistent/lab: 'crm lab up' creates one\n`,
});

/** A lab of two nodes, neither of which runs. */
export const LAB_ROWS: LevelRows = {
  level: 'lab',
  prepare(directory) {
    mkdirSync(`${directory}/lab`, { recursive: true });
    writeFileSync(`${directory}/lab/lab.json`, JSON.stringify({ nodes: ['node1', 'node2'], port: 20_000 }));
  },
  env: (directory) => ({ METRONOME_LAB: `${directory}/lab` }),
  rows: {
    status: [{ run: 'lab status', prints: 'node1: down\nnode2: down\n' }, refused('status')],
    actions: [{ run: 'lab actions', fails: true, prints: /this lab has no stand-ins/ }, refused('actions')],
    fail: [refused('fail start web')],
    repair: [refused('repair')],
    add: [refused('add')],
    back: [{ run: 'lab back', prints: '' }],
    cut: [{ run: 'lab cut node1 node3', fails: true, prints: /^ERROR: lab\.cut: .*node3/ }, refused('cut node1')],
    down: [
      { run: 'lab down', prints: 'INFO: The lab is down\n' },
      { run: ['lab down --delete', 'lab status'], fails: true, prints: /there is no lab in/ },
      refused('down'),
    ],
    'fence-demo': [{ run: 'lab fence-demo', fails: true, prints: /at least two running nodes/ }, refused('fence-demo')],
    freeze: [refused('freeze node1')],
    heal: [{ run: 'lab heal', prints: 'INFO: All network partitions healed\n' }, refused('heal')],
    kill: [{ run: 'lab kill node3', fails: true, prints: /^ERROR: lab\.kill: .*node3/ }, refused('kill node1')],
    logs: [refused('logs')],
    sh: [
      refused('sh node1'),
      refused('sh node1 df -h'),
      { run: 'lab sh client', fails: true, prints: /the lab has no node client/ },
    ],
    page: [refused('page')],
    start: [refused('start node1')],
    stop: [refused('stop node1')],
    thaw: [refused('thaw node1')],
    up: [
      { run: 'lab up 2 --from cluster.xml', fails: true, prints: /--from cannot be combined/ },
      { run: 'lab up --from /dev/null', fails: true, prints: /it has no cluster node/ },
      { run: 'lab up 33', fails: true, prints: /a lab has 1 to 32 nodes, not 33/ },
      { run: 'lab up --engine totem', fails: true, prints: /--engine must be one of embedded, corosync/ },
    ],
  },
};
