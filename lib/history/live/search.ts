/** Searches the event logs of the cluster's nodes for failures. */
import { CibError } from '../../../cib/result/error.js';
import type { EventSource } from '../../clients/controller/events.js';
import type { Runner } from '../../hosts/runner.js';
import {
  FAILURE_MARKERS,
  type FailureRecord,
  type FailureSearch,
  selectFailures,
} from '../../os/logging/event-search.js';
import { EVENTS_FILE, readEvents } from '../../os/logging/events.js';
import { withTimeout } from '../../os/time/timeout.js';
import { type EventAccess, reasonOf, SOURCE_PROBLEMS } from './access.js';

export const SEARCH_TIMEOUT_MS = 5000;
/** The status and the explanation matter more than a quote from a node that hangs. */
export const QUOTE_TIMEOUT_MS = 2000;

export interface NodeFailures {
  readonly node: string;
  /** They can include failures on other nodes, and copies with less output. */
  readonly events: readonly FailureRecord[];
  /** Why the node's log could not be read. */
  readonly problem?: string;
}

export const inTime = <Reply>(request: Promise<Reply>, timeoutMs: number = SEARCH_TIMEOUT_MS): Promise<Reply> =>
  withTimeout(timeoutMs, request, `the controller did not reply within ${timeoutMs / 1000} s`);

export async function searchNode(
  access: EventAccess,
  { node, state }: EventSource,
  search: FailureSearch,
  timeoutMs?: number,
): Promise<NodeFailures> {
  if (state !== 'ready') return { node, events: [], problem: SOURCE_PROBLEMS[state] };
  try {
    return { node, events: await inTime(access.request({ kind: 'events-search', node, search }), timeoutMs) };
  } catch (error) {
    return { node, events: [], problem: reasonOf(error) };
  }
}

/** The node's own environment decides where its log is. */
const GREP_EVENTS = `directory=/var/log/pacemaker
[ -z "$METRONOME_DIR" ] || directory=\${METRONOME_DIR%%:*}/log
grep -aF "$1" "$directory/${EVENTS_FILE}" || [ $? = 1 ]`;

/** For logs that no controller serves: those of remote nodes, and of nodes that are still starting. */
export async function searchByLogin(
  context: { runner(): Promise<Runner> },
  node: string,
  search: FailureSearch,
): Promise<NodeFailures> {
  try {
    const command = ['sh', '-c', GREP_EVENTS, 'sh', FAILURE_MARKERS[search.of]];
    const { status, stdout, stderr } = await (await context.runner()).run(node, command);
    if (status !== 0) throw new CibError('EIO', stderr.trim());
    return { node, events: selectFailures(readEvents(stdout), search) };
  } catch (error) {
    return { node, events: [], problem: reasonOf(error) };
  }
}

export const problemText = ({ node, problem }: NodeFailures): string =>
  `cannot read the event log of ${node}: ${problem}`;
