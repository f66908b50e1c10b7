/** `measure.js quick|year`: runs all workloads, and prints the live heap after the warm-up and at the end. */
import { writeAll } from '../../../lib/os/stdio.js';
import { Cluster } from './cluster.js';
import { liveHeap } from './live-heap.js';
import { type Round, WORKLOADS, type Workload } from './workloads.js';

/** For checkpoints and delayed writes. */
const REST_MS = 60_000;

const LENGTH = process.argv[2] === 'year' ? 'year' : 'quick';

const cluster = await Cluster.start();
const rounds = new Map<Workload, Round>();
for (const workload of Object.values(WORKLOADS))
  if (workload[LENGTH] > 0) rounds.set(workload, await workload.start(cluster));

async function runAndPrint(length: 'warmUp' | 'quick' | 'year'): Promise<void> {
  for (const [workload, round] of rounds) {
    const first = length === 'warmUp' ? 1 : workload.warmUp + 1;
    for (let number = first; number < first + workload[length]; number++) await round(number);
  }
  await cluster.timeline.play(REST_MS);
  cluster.timeline.dropCancelled();
  writeAll(1, `${JSON.stringify(await liveHeap())}\n`);
}

await runAndPrint('warmUp');
await runAndPrint(LENGTH);
