/**
 * Random sequences of unforced crm and pcs commands on one cluster, with outages between them. No command makes an
 * outage worse, and without the outage the cluster can fence and survives a split.
 */
import t from 'tap';
import { fc } from '../../../../harness/property.js';
import { scaled } from '../../../../harness/scale.js';
import { FIRST_SEED, seedsOr } from '../../../../simulator/seeds.js';
import { Cluster, type Start } from './cluster.js';
import { canSkipNodes, DISKS, JOIN, OPERATIONS, type Pick, runsStopped } from './operations.js';
import { isCut, isUnreachable, OUTAGES } from './outages.js';

const USUAL_SEEDS = 24;
const STEPS = 20;
const MIN_SUCCESSES = 3;
const VOTES = ['111', '111', '1111', '122', '222', '311', '1121'].map((digits) => [...digits].map(Number));

/** The commands that seldom apply are drawn more often. */
const COMMANDS = Object.keys(OPERATIONS).flatMap((command) =>
  /device remove|--qdevice|disable|purge/.test(command) ? [command, command, command] : command,
);

const directory = t.testdir();
const counts = { healthy: 0, degraded: 0 };
const successes = new Map<string, number>();

function picker(seed: number): Pick {
  const draws = fc.sample(fc.nat(), { seed, numRuns: 100 * STEPS, unbiased: true });
  return <Value>(values: readonly Value[]) => values[(draws.pop() as number) % values.length] as Value;
}

const startOf = (pick: Pick): Start => ({
  votes: pick(VOTES),
  isLocalMember: pick([true, true, false]),
  disks: DISKS.slice(0, pick([0, 0, 0, 1, 1, 2, 3])),
  watchdog: pick([10, 35]),
  hasPowerFencing: pick([true, false]),
  hasExpectedVotes: pick([true, false]),
  namesSlots: pick([true, false]),
});

async function operate(cluster: Cluster, pick: Pick): Promise<void> {
  const command = cluster.members.includes('host') ? pick(COMMANDS) : JOIN;
  const words = OPERATIONS[command]?.(cluster, pick);
  if (words === false) return operate(cluster, pick);
  const skips = isUnreachable(cluster.outage) && canSkipNodes(command) && pick([true, true, false]);
  const line = `${command} ${words}${skips ? ' --skip-offline' : ''}`.replace('= ', '=').trim();
  // crm goes on without the nodes that it cannot reach.
  const client = skips ? 'crm' : 'pcs';
  const stops = runsStopped(command, line, pick);
  if (stops) await cluster.run(`${client} cluster stop --all`);
  if (await cluster.run(line)) successes.set(command, (successes.get(command) ?? 0) + 1);
  if (stops) await cluster.run(`${client} cluster start --all`);
}

async function changeOutage(cluster: Cluster, pick: Pick): Promise<void> {
  if (cluster.outage) return cluster.repair();
  const kind = pick([...OUTAGES, 'disk'] as const);
  const nodes = cluster.members.filter((name) => isCut(kind) || !isUnreachable(kind) || name !== 'host');
  const target = pick(kind === 'disk' ? cluster.disks : nodes);
  const second = kind !== 'disk' && nodes.length > 2 && pick([true, false, false]) ? [pick(nodes)] : [];
  if (target) cluster.fail(kind, ...new Set([target, ...second]));
}

const seeds = seedsOr(scaled(USUAL_SEEDS));
for (let seed = FIRST_SEED; seed < FIRST_SEED + seeds; seed++)
  t.test(`SEED=${seed}`, async (t) => {
    const pick = picker(seed);
    const start = startOf(pick);
    const cluster = new Cluster(directory, start);
    for (let step = 0; step < STEPS && cluster.unannouncedFaults().length === 0; step++) {
      if (pick([true, false, false, false])) await changeOutage(cluster, pick);
      counts[cluster.outage ? 'degraded' : 'healthy']++;
      await operate(cluster, pick);
    }
    const faults = cluster.unannouncedFaults();
    if (faults.length > 0 || process.env['SEED']) t.comment([JSON.stringify(start), ...cluster.transcript].join('\n'));
    t.equal(faults.length, 0, faults[0] ?? 'no faults');
  });

t.test('every command succeeds often enough', { skip: seeds < USUAL_SEEDS && 'too few seeds' }, async (t) => {
  t.ok(counts.degraded > counts.healthy / 3, `${counts.degraded} commands during an outage, ${counts.healthy} without`);
  for (const command of Object.keys(OPERATIONS)) {
    const count = successes.get(command) ?? 0;
    t.ok(count >= MIN_SUCCESSES, `${command}: ${count} times`);
  }
});
