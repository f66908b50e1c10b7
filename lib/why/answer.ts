/** The answer of `why`: an explanation, with what only a running cluster knows. All of it comes through the local daemons. */

import type { PresentCluster } from '../../cib/cluster/model/tense.js';
import { ignoreCibError } from '../../cib/result/error.js';
import { readJournal } from '../editing/journal.js';
import { withIgnoredFailures } from '../health/ignored-failures.js';
import type { EventContext } from '../history/live/access.js';
import { withOutputs } from '../history/live/explanation-outputs.js';
import type { Explanation } from '../services/explain/explanation.js';
import { withChanges } from './change.js';
import { explain } from './explain.js';
import { onsetOf } from './outage.js';
import { withPlacement } from './placement.js';

export interface Question {
  readonly resource: string;
  readonly node?: string | undefined;
  readonly secret?: RegExp | undefined;
  /** The cluster has staged edits, which the journal knows nothing of. */
  readonly isStaged?: boolean;
  /** The status is a prediction, so its times mean nothing. */
  readonly isSimulated?: boolean;
}

type Context = EventContext & Parameters<typeof withIgnoredFailures>[0];

/**
 * @param cluster scheduled with `RunOptions.explain`
 * @throws CibError `ENXIO` if there is no such resource or node
 */
export async function answerWhy(context: Context, cluster: PresentCluster, question: Question): Promise<Explanation> {
  const { resource, node, secret, isStaged } = question;
  const client = await context.cib();
  const isLive = client.backend === 'live';
  const found = await withIgnoredFailures(context, cluster, explain(cluster, resource, node, { isLive }));
  const explanation = withPlacement(cluster, await withOutputs(context, cluster, found, secret));
  if (isStaged) return { ...explanation, staged: true };
  const onset = question.isSimulated
    ? undefined
    : await onsetOf(context, cluster, explanation, { hasLog: isLive, secret });
  const dated = { ...explanation, ...onset };
  const isFine = explanation.runs && explanation.missing.length + explanation.failures.length === 0;
  const journal =
    isLive && !isFine && (await readJournal(client, { configuration: true }, secret).catch(ignoreCibError));
  return journal ? withChanges(cluster, dated, journal, secret) : dated;
}
