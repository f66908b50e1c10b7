/** The answer of `why`: an explanation, with what only a running cluster knows. All of it comes through the local daemons. */

import type { PresentCluster } from '../../cib/cluster/model/tense.js';
import { ignoreCibError } from '../../cib/result/error.js';
import { readJournal } from '../editing/journal.js';
import { type LogContext, withIgnoredFailures } from '../health/ignored-failures.js';
import { openEventAccess } from '../history/live/access.js';
import { withOutputs } from '../history/live/explanation-outputs.js';
import type { Explanation } from '../services/explain/explanation.js';
import { withChanges } from './change.js';
import { type ExplainOptions, explain } from './explain.js';
import { onsetOf, outageLog } from './outage.js';
import { withPlacement } from './placement.js';

export interface Question extends Pick<ExplainOptions, 'commandOf' | 'argumentsOf' | 'program'> {
  readonly resources: readonly string[];
  readonly node?: string | undefined;
  /** The names to mask; undefined masks nothing. */
  readonly secret: RegExp | undefined;
  /** The cluster has staged edits, which the journal knows nothing of. */
  readonly isStaged?: boolean;
  /** The status is a prediction, so its times mean nothing. */
  readonly isSimulated?: boolean;
}

const isFine = ({ runs, missing, failures }: Explanation): boolean => runs && missing.length + failures.length === 0;

/**
 * One explanation for each resource. They share the logs and the journal.
 * @param cluster scheduled with `RunOptions.explain`
 * @throws CibError `ENXIO` if there is no such resource or node
 */
export async function answerWhy(
  context: LogContext,
  cluster: PresentCluster,
  question: Question,
): Promise<Explanation[]> {
  const { resources, node, secret, isStaged, isSimulated } = question;
  const client = await context.cib();
  const isLive = client.backend === 'live';
  const found: Explanation[] = [];
  for (const resource of resources) {
    const bare = await withIgnoredFailures(context, cluster, explain(cluster, resource, node, { ...question, isLive }));
    found.push(withPlacement(cluster, await withOutputs(context, cluster, bare, secret)));
  }
  if (isStaged) return found.map((each) => ({ ...each, staged: true }));
  const hasPast = isLive && !found.every(isFine);
  const journal = hasPast && (await readJournal(client, { configuration: true }, secret).catch(ignoreCibError));
  const access = hasPast && !isSimulated ? await openEventAccess(context).catch(ignoreCibError) : undefined;
  const log = access && outageLog(access, cluster, secret);
  try {
    const answers: Explanation[] = [];
    for (const each of found) {
      const dated = isSimulated ? each : { ...each, ...(await onsetOf(cluster, each, log)) };
      answers.push(journal && !isFine(each) ? await withChanges(cluster, dated, journal, secret) : dated);
    }
    return answers;
  } finally {
    access?.close();
  }
}
