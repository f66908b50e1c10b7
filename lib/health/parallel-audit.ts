/** Runs the audit of a large cluster on all cores. Each worker derives the same baseline and tasks from the CIB. */

import { primitivesOf } from '../../cib/cluster/model/relations.js';
import { parseXml } from '../../cib/xml/parse.js';
import { serialize } from '../../cib/xml/serialize.js';
import { affordableWorkers, runWorker, Workers } from '../os/processes/workers.js';
import { type AuditOptions, auditSize, auditTasks, type Consequence, inAuditOrder } from '../prediction/audit.js';
import { survey } from './survey.js';
import { type TimedBaseline, timedBaselineOf } from './timed-baseline.js';

const WORKER = 'metronome-audit';
/** A worker pays for its start only with this much to do, in primitives multiplied by nodes. */
const WORK_PER_PROCESS = 700;
/** A worker's peak size, as a multiple of this process's size with the baseline. */
const MEMORY_FACTOR = 4;

type Selection = Pick<AuditOptions, 'nodes' | 'isolation' | 'resources'>;

interface WorkerInput extends Pick<TimedBaseline, 'facts' | 'votes'> {
  readonly cib: string;
  readonly now: number;
  readonly selection: Selection;
}

function workersFor({ present }: TimedBaseline): number {
  const useful = Math.floor((primitivesOf(present).length * present.nodes.length) / WORK_PER_PROCESS) - 1;
  return useful > 0 ? Math.min(useful, affordableWorkers(MEMORY_FACTOR * process.memoryUsage.rss())) : 0;
}

/** Returns the same as `audit`. */
export function auditInParallel(
  baseline: TimedBaseline,
  selection: Selection,
  onProgress?: (done: number, total: number) => void,
  workerCount = workersFor(baseline),
): Consequence[] {
  const { present, start, timing, facts, votes } = baseline;
  const input = (): WorkerInput => ({ cib: serialize(present.cib), now: present.run.now, facts, votes, selection });
  const workers = new Workers(WORKER, workerCount, input);
  try {
    const total = auditSize(start, selection);
    let done = 0;
    onProgress?.(done, total);
    const results = workers.run(auditTasks(start, { ...selection, timing }), ({ length }) => {
      done += length;
      onProgress?.(done, total);
    });
    return inAuditOrder(results);
  } finally {
    workers.stop();
  }
}

export const runAuditWorker = (args: readonly string[]): number =>
  runWorker(args, ({ cib, now, facts, votes, selection }: WorkerInput) => {
    const { start, timing } = timedBaselineOf(survey(parseXml(cib), facts, now), votes);
    return auditTasks(start, { ...selection, timing });
  });
