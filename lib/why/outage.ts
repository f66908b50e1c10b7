/** When the present outage of a resource began, and its trigger. The analysis is that of `history why`. */

import { withoutInstance } from '../../cib/cluster/find.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { ignoreCibError } from '../../cib/result/error.js';
import type { Analysis } from '../history/incidents/analysis.js';
import { timeText } from '../history/incidents/incident.js';
import { recordedOperations } from '../history/incidents/read/cib-history.js';
import type { EventAccess } from '../history/live/access.js';
import type { Explanation } from '../services/explain/explanation.js';

export type Onset = Pick<Explanation, 'since' | 'trigger'>;

const HOUR_MS = 3_600_000;
/** Most outages are recent, so the logs are read further back only if they must. */
const PERIODS_MS = [HOUR_MS, 24 * HOUR_MS, 10_000 * HOUR_MS];

/** The primitives whose absence is in question. */
const absentIn = ({ state, missing, standings }: Explanation): readonly string[] =>
  state === 'stopped' ? standings.map(({ resource }) => withoutInstance(resource)) : missing;

/** The analysis of the last period, or undefined if the logs of all nodes cannot be read. */
export type OutageLog = (periodMs: number) => Promise<Analysis | undefined>;

/** Reads each period once, for any number of questions. */
export function outageLog(access: EventAccess, { cib, run }: Cluster, secret: RegExp | undefined): OutageLog {
  const read = async (period: number): Promise<Analysis | undefined> => {
    const [{ Analysis }, { recentEvidence }] = await Promise.all([
      import('../history/incidents/analysis.js'),
      import('../history/incidents/read/cluster.js'),
    ]);
    const { evidence, isComplete } = await recentEvidence(access, { cib, now: run.now }, period);
    return isComplete ? new Analysis(evidence, secret) : undefined;
  };
  const analyses = new Map<number, Analysis | undefined>();
  return async (period) => {
    if (!analyses.has(period)) analyses.set(period, await read(period).catch(ignoreCibError));
    return analyses.get(period);
  };
}

async function loggedOnset(log: OutageLog, cluster: Cluster, explanation: Explanation): Promise<Onset | undefined> {
  let onset: Onset | undefined;
  for (const period of PERIODS_MS) {
    const analysis = await log(period);
    if (!analysis) break;
    // A service is down with its first member, and stopped with its last.
    const outage = analysis.ongoing(absentIn(explanation)).at(explanation.state === 'stopped' ? -1 : 0);
    if (!outage || (outage.onset.isCoarse === true && outage.start < cluster.run.now - period)) continue;
    // Unless the logs show it running, they may begin in the middle of its outage.
    const isExact = outage.lastSeen !== undefined;
    const { cause, chain } = await analysis.traceOf(outage);
    const { kind, time, text, node, resource, operation, revision } = cause;
    const isKnown = isExact && kind !== 'unknown';
    const trigger = isKnown && { kind, time, text, node, resource, operation, revision, chain };
    onset = { since: { time: timeText(outage.start), isExact }, ...(trigger && { trigger }) };
    if (trigger) break;
  }
  return onset;
}

/** It was down by its last recorded operation, unless it has run on a node whose history is missing or outdated. */
function boundInCib({ cib, nodes }: Cluster, explanation: Explanation): Onset | undefined {
  if (nodes.some(({ online, expectedUp }) => !online && expectedUp)) return undefined;
  const absent = absentIn(explanation);
  const operations = recordedOperations(cib, () => true).filter((each) =>
    absent.includes(withoutInstance(each.resource)),
  );
  const hasHistory = (name: string): boolean => operations.some(({ target }) => target === name);
  if (operations.length === 0 || nodes.some(({ online, name }) => !online && !hasHistory(name))) return undefined;
  return { since: { time: timeText(Math.max(...operations.map(({ at }) => at))), isExact: false } };
}

/** Without a log, there is only a bound. */
export async function onsetOf(cluster: Cluster, explanation: Explanation, log?: OutageLog): Promise<Onset | undefined> {
  if (absentIn(explanation).length === 0) return undefined;
  const logged = log && (await loggedOnset(log, cluster, explanation).catch(ignoreCibError));
  return logged ?? boundInCib(cluster, explanation);
}
