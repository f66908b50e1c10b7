/**
 * Compares the downtime that `crm cluster health` predicts with a real failover, in three labs with slow agents and
 * delayed fencing. The prediction precedes the lab's first failure; the agent's state file shows the recovery.
 *
 *   node bench/downtime.mjs
 *
 * It fails if a prediction is off by more than 25 %.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { at } from '../build/bootstrap.mjs';
import { buildAll } from '../build/compile.mjs';

await buildAll();
const { Lab } = await import('../dist/js/lib/lab/lab.js');

const TOLERANCE = 0.25;
const RECOVERY_TIMEOUT_MS = 45_000;

const slow = (id, seconds) => `primitive ${id} ocf:metronome:Dummy params delay=${seconds}`;

/** Each has a resource `service` on node1, which fails. */
const SETUPS = [
  {
    name: 'group, fixed delay, crash',
    nodes: 3,
    token: 3000,
    fault: 'kill',
    configuration: [
      'primitive power stonith:fence_lab pcmk_delay_base=3s',
      slow('disk', 2),
      slow('service', 3),
      'group site disk service',
    ],
  },
  {
    name: 'parallel starts, priority delay, hang',
    nodes: 2,
    token: 2000,
    fault: 'freeze',
    configuration: [
      'primitive power stonith:fence_lab',
      'property priority-fencing-delay=6s',
      slow('disk', 4),
      slow('address', 3),
      `${slow('service', 2)} meta priority=10`,
      'order storage-first Mandatory: ( disk address ) service',
    ],
  },
  {
    name: 'promotion, topology, crash',
    nodes: 3,
    token: 5000,
    fault: 'kill',
    configuration: [
      'primitive left stonith:fence_lab pcmk_delay_base=2s',
      'primitive right stonith:fence_lab pcmk_delay_base="node1:3s"',
      'fencing_topology left,right',
      'primitive database ocf:metronome:Stateful',
      'clone databases database meta promotable=true',
      slow('service', 5),
      'colocation with-database inf: service databases:Promoted',
      'order database-first Mandatory: databases:promote service:start',
    ],
  },
];

async function measure(lab, { nodes, token, fault, configuration }) {
  const env = { ...process.env, METRONOME_LAB: lab.layout.directory };
  const crm = (words, input) =>
    execFileSync(at('dist', 'bin', 'crm'), words, { env, input, stdio: 'pipe', encoding: 'utf8' });
  const sh = (script, input) => crm(['lab', 'sh', 'node2', 'sh', '-ec', script], input);
  const runsOn = (node) =>
    existsSync(join(lab.layout.nodeDirectory(node), 'run', 'resource-agents', 'Dummy-service.state'));

  crm(['lab', 'up', String(nodes)]);
  sh(`crm corosync set totem.token ${token}; crm corosync reload`);
  const common = [
    'property stonith-enabled=true stonith-action=off',
    'location home /site|disk|address|service/ 100: node1',
    'commit\n',
  ];
  sh('crm configure; crm_resource --wait', [...configuration, ...common].join('\n'));
  if (!runsOn('node1')) throw new Error('the service is not on node1');
  const { result } = JSON.parse(sh('crm -o json cluster health'));
  const { downtime } = result.find((each) => each.node === 'node1' && each.downtime?.resource === 'service');

  await lab[fault]('node1');
  const began = performance.now();
  while (!lab.nodes.slice(1).some(runsOn)) {
    if (performance.now() - began > RECOVERY_TIMEOUT_MS) throw new Error('the service was not recovered');
    await pause(10);
  }
  return { predicted: downtime.seconds, measured: (performance.now() - began) / 1000 };
}

for (const setup of SETUPS) {
  const lab = new Lab(mkdtempSync(join(tmpdir(), 'metronome-bench-')), process.env);
  const { predicted, measured } = await measure(lab, setup).finally(() => lab.down());
  rmSync(lab.layout.directory, { recursive: true });
  const error = predicted / measured - 1;
  console.log(
    `${setup.name.padEnd(40)} predicted ${predicted.toFixed(1)} s, measured ${measured.toFixed(1)} s, error ${(100 * error).toFixed(0)} %`,
  );
  if (Math.abs(error) > TOLERANCE) process.exitCode = 1;
}
