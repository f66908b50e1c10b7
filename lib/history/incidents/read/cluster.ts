/** Collects the evidence of a running cluster through its controllers, without SSH. */

import { ignoreCibError } from '../../../../cib/result/error.js';
import type { EventCursor } from '../../../clients/controller/events.js';
import { decodeContent } from '../../../os/fs/text.js';
import type { EventRecord } from '../../../os/logging/events.js';
import type { Input } from '../../../simulation/causes/difference.js';
import type { EventAccess } from '../../live/access.js';
import { inTime, QUOTE_TIMEOUT_MS } from '../../live/search.js';
import type { Evidence, Transition } from '../evidence.js';
import { loggedInputs, parseInput } from './inputs.js';
import { evidenceFrom } from './sources.js';

/** Of 128 KiB each. A longer log counts as missing. */
const MAX_PAGES = 32;
const MAX_HISTORIES = 5;

/** @returns undefined if the log cannot be read to its end */
async function eventsOf({ request }: EventAccess, node: string, ageMs: number): Promise<EventRecord[] | undefined> {
  const events: EventRecord[] = [];
  let cursor: EventCursor | undefined;
  for (let pages = 0; pages < MAX_PAGES; pages++) {
    const page = await inTime(request({ kind: 'events-read', node, cursor, ageMs, waits: false }), QUOTE_TIMEOUT_MS);
    if (page.events.length === 0) return events;
    events.push(...page.events);
    cursor = page.cursor;
  }
  return undefined;
}

async function inputText({ request }: EventAccess, { node, input }: Transition): Promise<string> {
  let content = Buffer.alloc(0);
  for (;;) {
    const asking = request({ kind: 'events-input', node, input, offset: content.length });
    const { bytes, size } = await inTime(asking, QUOTE_TIMEOUT_MS);
    content = Buffer.concat([content, Buffer.from(bytes, 'base64')]);
    if (bytes === '' || content.length >= size) return decodeContent(content, input);
  }
}

export interface ClusterEvidence {
  readonly evidence: Evidence;
  /** Every node that is online has supplied its log. */
  readonly isComplete: boolean;
}

/**
 * The evidence of a period that ends now.
 * @throws CibError if the local controller does not answer
 */
export async function recentEvidence(access: EventAccess, current: Input, ageMs: number): Promise<ClusterEvidence> {
  const { sources } = await inTime(access.request({ kind: 'events-sources' }), QUOTE_TIMEOUT_MS);
  const ready = sources.filter(({ state }) => state === 'ready');
  const events = new Map<string, EventRecord[]>();
  await Promise.all(
    ready.map(async ({ node }) => {
      const logged = await eventsOf(access, node, ageMs).catch(ignoreCibError);
      if (logged) events.set(node, logged);
    }),
  );
  // A node that hangs would cost a timeout for each of its inputs.
  const read = async (transition: Transition) =>
    events.has(transition.node) ? parseInput(inputText(access, transition), transition.at) : undefined;
  const { evidence } = await evidenceFrom({
    events: new Map([...events].sort(([a], [b]) => a.localeCompare(b))),
    logs: [...events.keys()].map((node) => ({ node, lines: [] })),
    collected: new Date(current.now),
    current,
    detectionMs: undefined,
    maxHistories: MAX_HISTORIES,
    openInputs: (transitions) => ({ of: loggedInputs(transitions, read), beforeLogs: async () => undefined }),
  });
  return { evidence, isComplete: events.size === ready.length };
}
