/** The last lines of failed operations, from whichever node ran them. */

import { withClient } from '../../clients/with-client.js';
import { configuredSecrets } from '../../command/crm-conf.js';
import {
  type ActionRecord,
  type FailureRecord,
  type FailureSearch,
  isSelected,
} from '../../os/logging/event-search.js';
import { type EventAccess, type EventContext, openEventAccess, reasonOf, requireLive } from './access.js';
import { quoting } from './quote.js';
import { inTime, problemText, searchNode } from './search.js';

export interface FailedOperation {
  /** The configured id, without an instance number. */
  readonly resource: string;
  readonly node: string;
  readonly action: string;
  readonly intervalMs: number;
  /** The CIB's `last-rc-change` in milliseconds. Without it, the latest such failure is meant. */
  readonly time?: number | undefined;
}

export interface FailureOutput {
  /** Masked and printable. Empty without `unavailable` if the operation printed nothing. */
  readonly lines: string[];
  readonly unavailable?: string;
}

/** Callers have more important things to show, so they do not wait long for a node that hangs. */
const TIMEOUT_MS = 2000;

/** @returns one entry for each failure; expected errors become `unavailable` */
export async function failureOutputs(
  context: EventContext,
  failures: readonly FailedOperation[],
  maxLines = 5,
  secretNames: RegExp = configuredSecrets(context.env),
): Promise<FailureOutput[]> {
  if (failures.length === 0) return [];
  try {
    await requireLive(context);
    const found = await withClient(openEventAccess(context), (access) => findEvents(access, failures, maxLines));
    const { output: resources } = await (await context.cib()).call({ operation: 'query', section: 'resources' });
    const quote = quoting(resources, secretNames);
    return found.map((each) =>
      typeof each === 'string' ? { lines: [], unavailable: each } : { lines: quote(each.output, maxLines) },
    );
  } catch (error) {
    return failures.map(() => ({ lines: [], unavailable: reasonOf(error) }));
  }
}

const searchFor = (failures: readonly FailedOperation[], maxLines: number): FailureSearch => ({
  of: 'action',
  count: 1,
  maxLines,
  selectors: failures.map(({ resource, node, action, intervalMs, time }) => ({
    resource,
    node,
    action,
    intervalMs,
    time,
  })),
});

const latestOf = (events: readonly FailureRecord[], failure: FailedOperation): ActionRecord | undefined =>
  events
    .filter((event): event is ActionRecord => event.kind === 'action' && isSelected(event, failure))
    .sort((a, b) => Date.parse(b.time) - Date.parse(a.time))[0];

/** @returns each failure's event, or why there is none */
async function findEvents(
  access: EventAccess,
  failures: readonly FailedOperation[],
  maxLines: number,
): Promise<(ActionRecord | string)[]> {
  const [recent, { sources }] = await inTime(
    Promise.all([
      access.request({ kind: 'events-recent', search: searchFor(failures, maxLines) }),
      access.request({ kind: 'events-sources' }),
    ]),
    TIMEOUT_MS,
  );
  // Only a node's own log shows which of its failures is the latest.
  const missing = failures.filter((failure) => failure.time === undefined || !latestOf(recent, failure));
  const ready = new Set(sources.filter(({ state }) => state === 'ready').map(({ node }) => node));
  const results = await Promise.all(
    sources.flatMap((source) => {
      // Any node may have hosted a remote node's connection, or remember the failure of a node that is down.
      const wanted = missing.filter(({ node }) => node === source.node || !ready.has(node));
      return wanted.length > 0 ? [searchNode(access, source, searchFor(wanted, maxLines), TIMEOUT_MS)] : [];
    }),
  );
  const events = [...recent, ...results.flatMap((result) => result.events)];
  const whyMissing = ({ node }: FailedOperation): string => {
    const result = results.find((each) => each.node === node) ?? results.find(({ problem }) => problem !== undefined);
    return result?.problem === undefined ? 'the failure is not in the event log' : problemText(result);
  };
  return failures.map((failure) => latestOf(events, failure) ?? whyMissing(failure));
}
