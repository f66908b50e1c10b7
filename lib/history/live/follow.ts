/**
 * Follows the event logs of all nodes. Each node has at most one open request, which it answers when its log has grown.
 * The positions are kept here, so a slow reader costs the daemons nothing, and their restart loses nothing.
 */
import { outputMask, type TextMask } from '../../../cib/options/secret-text.js';
import { CibError, ignoreCibError } from '../../../cib/result/error.js';
import type { KnownNodes } from '../../clients/controller/controller.js';
import type { EventCursor, EventPage, EventSource } from '../../clients/controller/events.js';
import { type Clock, systemClock } from '../../os/time/clock.js';
import { Wakeup } from '../../os/time/wakeup.js';
import type { LoggedEvent } from '../timeline/clocks.js';
import { type DescribedEvent, describeEvent, maskedEvent } from '../timeline/describe.js';
import { isNoteworthy } from '../timeline/event-text.js';
import { MERGE_WINDOW_MS, mergeKey, QUORUM, SHARED, updateState } from '../timeline/timeline.js';
import { type EventAccess, type EventContext, openEventAccess, reasonOf, SOURCE_PROBLEMS } from './access.js';
import { printableEvent } from './quote.js';
import { inTime } from './search.js';

const MAX_REMEMBERED = 1000;

/** Recognises cluster-wide events that another node has reported. Unlike in a timeline, a node's events can come late. */
class Repeats {
  private readonly seen: { readonly key: string; readonly at: number; readonly nodes: Set<string> }[] = [];
  private readonly state: Map<string, boolean>;

  constructor({ nodes, isQuorate }: Omit<KnownNodes, 'self'>) {
    this.state = new Map(nodes.filter(({ isMember }) => isMember).map(({ name }) => [name, true]));
    this.state.set(QUORUM, isQuorate);
  }

  isNew({ node, at, event }: LoggedEvent): boolean {
    if (!SHARED.has(event.kind)) return true;
    const key = mergeKey(event);
    const known = this.seen.find(
      (each) =>
        each.key === key &&
        Math.abs(at - each.at) <= MERGE_WINDOW_MS &&
        (event.kind === 'problem' || !each.nodes.has(node)),
    );
    known?.nodes.add(node);
    if (known || !updateState(this.state, event)) return false;
    if (this.seen.push({ key, at, nodes: new Set([node]) }) > MAX_REMEMBERED) this.seen.shift();
    return true;
  }
}

export interface FollowOptions {
  /** Ends the iteration, without an error. */
  readonly signal?: AbortSignal | undefined;
  /** Includes routine events, as `crm history detail 1` does. */
  readonly isDetailed?: boolean | undefined;
  /** Masks the secrets of the present configuration. After a CibError, the previous mask stays in use. */
  readonly currentMask?: () => Promise<TextMask>;
  /** An earlier start than the first iteration, on the monotonic clock. */
  readonly since?: number;
  readonly clock?: Clock;
}

/** Replies that come within this time are sorted together. It also limits the rate of requests. */
const BATCH_MS = 100;
const RETRY_MS = 1000;
/** A smaller offset of a node's clock may be only the delay of its reply. */
const CLOCK_TOLERANCE_MS = 500;

/**
 * The events from now on, and two kinds of notices. After a `gap`, the events of its nodes are late until `resumed`,
 * or, with `event.lost`, some are missing for good.
 * @throws CibError as `openEventAccess`, but only at the start
 */
export async function* followEvents(
  context: Omit<EventContext, 'cib'>,
  options: FollowOptions = {},
): AsyncGenerator<DescribedEvent, void> {
  const { signal } = options;
  const follower = new Follower(context, options);
  const stop = (): void => follower.stop();
  signal?.addEventListener('abort', stop);
  try {
    while (!signal?.aborted) for (const event of await follower.next()) if (!signal?.aborted) yield event;
  } finally {
    signal?.removeEventListener('abort', stop);
    stop();
  }
}

interface NodeState {
  state: EventSource['state'];
  cursor?: EventCursor;
  /** Why its events are late, as last reported. */
  problem?: string | undefined;
  /** Our time minus the node's. */
  clockOffset?: number | undefined;
  isReading?: boolean;
}

class Follower {
  private readonly clock: Clock;
  private readonly began: number;
  private readonly nodes = new Map<string, NodeState>();
  private access: EventAccess | undefined;
  private repeats: Repeats | undefined;
  private revision: number | undefined;
  private mask: TextMask = outputMask([]);
  private isListing = false;
  private isStopped = false;
  private readonly stopping: Wakeup;
  /** Handlers of finished requests. They run when the reader asks for more, so that it gets their errors. */
  private readonly finished: (() => void)[] = [];
  private readonly arrivals: Wakeup;
  private readonly notices: DescribedEvent[] = [];
  private readonly logged: LoggedEvent[] = [];

  constructor(
    private readonly context: Omit<EventContext, 'cib'>,
    private readonly options: FollowOptions,
  ) {
    this.clock = options.clock ?? systemClock;
    this.began = options.since ?? this.clock.monotonic();
    this.stopping = new Wakeup(this.clock);
    this.arrivals = new Wakeup(this.clock);
  }

  /** Waits for replies. They may have no events. */
  async next(): Promise<DescribedEvent[]> {
    if (!this.access) await this.connect();
    if (!this.access || this.isStopped) return [];
    this.sendRequests(this.access);
    if (this.finished.length === 0) await this.arrivals.after(this.arrivals.revision);
    await this.pause(BATCH_MS);
    for (const handle of this.finished.splice(0)) handle();
    if (this.logged.some(({ event }) => 'output' in event || 'reason' in event)) await this.refreshMask();
    const events = this.logged
      .splice(0)
      .sort((a, b) => a.at - b.at)
      .filter((each) => (this.options.isDetailed || isNoteworthy(each.event)) && this.repeats?.isNew(each))
      .map(({ node, event }) => describeEvent([node], printableEvent(maskedEvent(event, this.mask))));
    return [...this.notices.splice(0), ...events];
  }

  stop(): void {
    this.isStopped = true;
    this.disconnect();
    this.stopping.notify();
    this.arrivals.notify();
  }

  private async refreshMask(): Promise<void> {
    const { currentMask } = this.options;
    if (currentMask) this.mask = (await inTime(currentMask()).catch(ignoreCibError)) ?? this.mask;
  }

  private pause(milliseconds: number): Promise<void> {
    return this.stopping.after(0, milliseconds);
  }

  /** Until the nodes are known, an error ends the iteration. */
  private get hasStarted(): boolean {
    return this.nodes.size > 0;
  }

  private async connect(): Promise<void> {
    if (this.hasStarted) await this.pause(RETRY_MS);
    else await this.refreshMask();
    if (this.isStopped) return;
    const opening = openEventAccess(this.context);
    this.access = await (this.hasStarted ? opening.catch(ignoreCibError) : opening);
  }

  private disconnect(): void {
    this.access?.close();
    this.access = undefined;
    this.revision = undefined;
    this.isListing = false;
    for (const node of this.nodes.values()) Object.assign(node, { state: 'offline', isReading: false });
  }

  /** @param work resolves with its handler, which is dropped if the connection has been replaced */
  private track(work: Promise<() => void>): void {
    const { access } = this;
    void work
      .catch((error: unknown) => () => this.fail(error))
      .then((handle) => {
        this.finished.push(() => this.access === access && handle());
        this.arrivals.notify();
      });
  }

  private fail(error: unknown): void {
    if (!this.hasStarted || !(error instanceof CibError)) throw error;
    this.disconnect();
    this.setProblem([...this.nodes.keys()], 'no connection to the local controller');
  }

  private sendRequests(access: EventAccess): void {
    if (!this.isListing) this.track(this.list(access));
    for (const [name, node] of this.nodes)
      if (node.state === 'ready' && !node.isReading) this.track(this.read(access, name, node));
  }

  private async list(access: EventAccess): Promise<() => void> {
    this.isListing = true;
    const { revision, sources } = await access.request({ kind: 'events-sources', revision: this.revision });
    this.repeats ??= new Repeats(await access.controller.nodes());
    return () => {
      this.isListing = false;
      this.revision = revision;
      // A removed node is no longer listed.
      for (const node of this.nodes.values()) node.state = 'offline';
      for (const { node: name, state } of sources) {
        const node = Object.assign(this.nodes.get(name) ?? {}, { state }) as NodeState;
        this.nodes.set(name, node);
        if (state !== 'ready' && node.problem === undefined) this.setProblem([name], SOURCE_PROBLEMS[state]);
      }
    };
  }

  private async read(access: EventAccess, name: string, node: NodeState): Promise<() => void> {
    node.isReading = true;
    const ageMs = this.clock.monotonic() - this.began;
    const page = await access
      .request({ kind: 'events-read', node: name, cursor: node.cursor, ageMs, waits: node.problem === undefined })
      .catch(reasonOf);
    const receivedAt = this.clock.now();
    if (typeof page === 'string') await this.pause(RETRY_MS);
    return () => {
      node.isReading = false;
      this.setProblem([name], typeof page === 'string' ? (node.problem ?? page) : undefined);
      if (typeof page === 'string') return;
      node.cursor = page.cursor;
      // A reply that waited for a slow reader overstates the offset.
      node.clockOffset = Math.min(node.clockOffset ?? Infinity, receivedAt - page.now);
      this.accept(name, page, node.clockOffset);
    };
  }

  private accept(node: string, { events, hasGap }: EventPage, clockOffset: number): void {
    if (hasGap) this.reportGap([node], 'the event log was rotated, truncated or damaged', true);
    const correction = Math.abs(clockOffset) < CLOCK_TOLERANCE_MS ? 0 : clockOffset;
    let at = 0;
    for (const event of events) {
      // Sorting must keep a node's own order, also if its clock was set back.
      at = Math.max(at, Date.parse(event.time) + correction);
      this.logged.push({ node, at, event });
    }
  }

  private setProblem(names: readonly string[], problem: string | undefined): void {
    const changed = [...this.nodes].filter(([name, node]) => names.includes(name) && node.problem !== problem);
    if (changed.length === 0) return;
    for (const [, node] of changed) Object.assign(node, { problem, clockOffset: undefined });
    const nodes = changed.map(([name]) => name);
    if (problem === undefined) this.notify({ nodes, text: 'events resume', kind: 'resumed' });
    else this.reportGap(nodes, problem, false);
  }

  private reportGap(nodes: readonly string[], reason: string, lost: boolean): void {
    this.notify({
      nodes,
      text: `events are ${lost ? 'missing' : 'delayed'}: ${reason}`,
      kind: 'gap',
      event: { reason, lost },
    });
  }

  private notify(notice: Omit<DescribedEvent, 'time'>): void {
    this.notices.push({ time: new Date(this.clock.now()).toISOString(), ...notice });
  }
}
