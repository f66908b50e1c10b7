/** The answer of `why`: an explanation, with what only a running cluster knows. All of it comes from the local daemons. */

import type { PresentCluster } from '../../cib/cluster/model/tense.js';
import { ignoreCibError } from '../../cib/result/error.js';
import { withClient } from '../clients/with-client.js';
import { readJournal } from '../editing/journal.js';
import { withIgnoredFailures } from '../health/ignored-failures.js';
import { type EventContext, openEventAccess } from '../history/live/access.js';
import { withOutputs } from '../history/live/explanation-outputs.js';
import { fencingHistory } from '../history/live/failed-fencing.js';
import { QUOTE_TIMEOUT_MS, searchNode } from '../history/live/search.js';
import type { ActionRecord } from '../os/logging/event-search.js';
import type { Explanation } from '../services/explain/explanation.js';
import { isLimitedByDefault } from '../services/explain/obstacles.js';
import { type Subject, subjectNamed } from '../services/explain/subject.js';
import { changeBehind } from './change.js';
import { explain } from './explain.js';
import { downSince, follows } from './since.js';

/** Bounds the cost on a cluster with a long history. */
const MAX_CHANGES = 100;
const MAX_LOGGED_FAILURES = 20;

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
  const explanation = await withOutputs(context, cluster, found, secret);
  if (isStaged) return { ...explanation, staged: true };
  const subject = subjectNamed(cluster, resource) as Subject;
  const hasOfflineNode = cluster.nodes.some(({ online }) => !online);
  const onset = question.isSimulated
    ? undefined
    : downSince(subject, isLive && hasOfflineNode ? await fencingTimes(context) : undefined);
  const since = onset && { since: { time: new Date(onset.time).toISOString(), isExact: onset.isExact } };
  const isFine =
    node !== undefined || (explanation.runs && explanation.missing.length + explanation.failures.length === 0);
  const range = { configuration: true, last: MAX_CHANGES };
  const journal = isLive && !isFine && (await readJournal(client, range, secret).catch(ignoreCibError));
  if (!journal) return { ...explanation, ...since };
  const logged = await loggedFailures(context, explanation);
  const { change, undo } = await changeBehind({ cluster, explanation, journal, onset: onset?.time, logged, secret });
  // A start or the end of a standby says more than an undo. After a cleanup alone, the resource would fail again.
  // A default has stopped the other resources too.
  const isUndoBetter =
    !explanation.remedy?.isRoutine ||
    explanation.failures.some(({ isCause }) => isCause) ||
    subject.primitives.some(isLimitedByDefault);
  // It ran until that change, whose restart has overwritten the record of its stop.
  if (since && change?.isCause && follows(Date.parse(change.time), onset.time)) since.since.isExact = true;
  return { ...explanation, ...since, ...(change && { change }), ...(undo && isUndoBetter && { remedy: undo }) };
}

async function fencingTimes(context: EventContext): Promise<Map<string, number> | undefined> {
  const history = await fencingHistory(context).catch(ignoreCibError);
  const done = history?.filter(({ action, state }) => action !== 'on' && state === 'success');
  return done && new Map(done.toReversed().map(({ target, completedAt = 0 }) => [target, completedAt]));
}

/** The failures of the operation that keeps the resource down. A cleanup erases the earlier ones only from the CIB. */
async function loggedFailures(context: EventContext, { failures }: Explanation): Promise<ActionRecord[]> {
  const failure = failures.find(({ isCause }) => isCause);
  if (!failure) return [];
  const { resource, operation: action, nodes } = failure;
  const search = { of: 'action', count: MAX_LOGGED_FAILURES, maxLines: 1, selectors: [{ resource, action }] } as const;
  const found = await withClient(openEventAccess(context), (access) =>
    Promise.all(nodes.map((node) => searchNode(access, { node, state: 'ready' }, search, QUOTE_TIMEOUT_MS))),
  ).catch(ignoreCibError);
  return (found ?? []).flatMap(({ events }) => events).filter((event) => event.kind === 'action');
}
