import { invariant } from '../../../lib/os/invariant.js';
import { earliest } from '../../../lib/os/machine.js';
import type { GraphAction, Synapse, TransitionGraph } from './graph.js';
import { Interlock } from './interlock.js';
import { OwedNotifications, type Progress } from './owed-notifications.js';
import { ReadyQueue } from './ready-queue.js';
import { isMigration, isOfConnection, nodesOf, type RunningAction, RunningActions } from './running.js';

/**
 * A transition's completion action; of several requests, the last in this list wins. Both `recheck` and `restart` ask
 * for another transition, but only `restart` ends a valid one early.
 */
const COMPLETION_ACTIONS = ['done', 'wait', 'recheck', 'restart', 'shutdown'] as const;
export type CompletionAction = (typeof COMPLETION_ACTIONS)[number];

/** Limits on concurrent actions. */
export interface LoadLimits {
  /** The limit for the named node. */
  perNode(node: string): number;
  /** The cluster-wide limit, given the transition's `batch-limit`; 0 for no limit. */
  total(wanted: number): number;
}

export const NO_LIMITS: LoadLimits = { perNode: () => Number.POSITIVE_INFINITY, total: (wanted) => wanted };

/** How long a transition's recurring monitors may wait for the queued actions of other nodes. */
const MAX_MONITOR_HOLD_MS = 1000;

/** Numbers of synapses, by outcome. */
export interface TransitionCounts {
  readonly complete: number;
  readonly pending: number;
  readonly skipped: number;
  readonly incomplete: number;
}

type State = 'waiting' | 'running' | 'confirmed' | 'lost';

interface Job {
  readonly index: number;
  synapse: Synapse;
  /** Names of the nodes whose action limits apply to this job. */
  readonly nodes: readonly string[];
  state: State;
  hasFailed: boolean;
  /** The number of unconfirmed inputs. */
  missing: number;
  running: RunningAction | undefined;
}

const disconnects = (action: GraphAction): boolean => action.task === 'stop' && isOfConnection(action);

/** Milliseconds; 0 unless the action starts a recurring monitor. */
const recurrenceOf = ({ task, interval }: GraphAction): number => (task === 'monitor' ? interval : 0);

/** Jobs with the same key are subject to the same limits. */
function laneOf({ synapse: { action, isUnconditional, inputs }, nodes }: Job): string {
  const traits = [isUnconditional, inputs.length > 0, isMigration(action), recurrenceOf(action)];
  return [action.kind, ...traits, disconnects(action) && action.id, ...nodes].join(' ');
}

/**
 * A running transition: it decides which actions may begin, and receives their results. After an abort, begun actions
 * finish, and only pseudo-actions and post-notifications still begin.
 */
export class TransitionExecution {
  abortReason: string | undefined;
  isComplete = false;
  /** The number of its actions that have ended. */
  ended = 0;
  interlock: Interlock;
  /** Names of the nodes that were fenced or have shut down since this transition began, unless it fences them. */
  readonly downNodes = new Set<string>();
  private readonly completions = new Set<CompletionAction>();
  private readonly jobs: Job[];
  private readonly byId: Map<number, Job>;
  private readonly dependents = new Map<number, Job[]>();
  private readonly ready = new ReadyQueue<Job>();
  /** Jobs that take nodes down. */
  private readonly downing: readonly Job[];
  /** By node id and operation key. */
  private readonly cancellations = new Map<string, GraphAction>();
  private pending = 0;
  private loadLimit = 0;
  /** When a recurring monitor first yielded to other actions, on the monotonic clock. */
  private yieldingSince: number | undefined;
  /** Set while monitors wait although their nodes have free slots. */
  private holdsMonitorsUntil: number | undefined;
  /** Set by the abort. */
  private owed: OwedNotifications | undefined;

  constructor(
    public graph: TransitionGraph,
    private readonly limits: LoadLimits = NO_LIMITS,
    readonly running = new RunningActions(),
  ) {
    this.interlock = new Interlock(graph.holdings);
    running.inherit(graph.inherited);
    this.jobs = graph.synapses.map((synapse, index) => {
      return {
        index,
        synapse,
        nodes: nodesOf(synapse.action),
        state: 'waiting',
        hasFailed: false,
        missing: synapse.inputs.length,
        running: undefined,
      };
    });
    this.byId = new Map(this.jobs.map((job) => [job.synapse.action.id, job]));
    for (const job of this.jobs) {
      for (const input of job.synapse.inputs) {
        const known = this.dependents.get(input);
        if (known) known.push(job);
        else this.dependents.set(input, [job]);
      }
      const { action } = job.synapse;
      if (action.task === 'cancel') this.cancellations.set(`${action.node?.id} ${action.key}`, action);
      if (job.missing === 0) this.ready.add(laneOf(job), job);
    }
    this.downing = this.jobs.filter(({ synapse }) => synapse.action.downed.length > 0);
  }

  /**
   * Begins all actions that can begin now, including pseudo-actions, and returns them in order. If there are none, and
   * none is running or waits for a slot, the transition is complete.
   */
  advance(now: number): GraphAction[] {
    const begun: GraphAction[] = [];
    if (this.isComplete) return begun;
    this.holdsMonitorsUntil = undefined;
    this.loadLimit = this.limits.total(this.graph.batchLimit);
    for (;;) {
      const job = this.ready.take((next) => this.mayBegin(next) && !this.yields(next, now)) ?? this.takeMonitor(now);
      if (!job && !this.queueOwed()) break;
      if (job?.state !== 'waiting') continue;
      this.begin(job, now);
      begun.push(job.synapse.action);
    }
    this.isComplete = begun.length === 0 && this.pending === 0 && !this.ready.hasNext(this.isWanted);
    return begun;
  }

  /** @returns whether a post-notification that the abort has cut off is now ready */
  private queueOwed(): boolean {
    if (!this.owed || this.owed.isEmpty) return false;
    const abandoned = this.abandoned;
    const due = this.owed.take((id): Progress => {
      const job = this.byId.get(id);
      if (!job || job.hasFailed) return 'failed';
      if (job.state === 'confirmed') return 'succeeded';
      if (abandoned.has(job)) return 'abandoned';
      return job.missing === 0 ? 'running' : 'waiting';
    });
    for (const action of due) {
      const job = this.byId.get(action.id) as Job;
      job.synapse = { ...job.synapse, action };
      job.missing = 0;
      this.ready.add(laneOf(job), job);
      // The clone's action is still incomplete, so nothing may follow.
      this.dependents.delete(action.id);
    }
    return due.length > 0;
  }

  /** The jobs that cannot begin any more. */
  private get abandoned(): Set<Job> {
    const isBlocked = ({ isUnconditional, inputs }: Synapse): boolean =>
      !isUnconditional && inputs.some((id) => this.byId.get(id)?.hasFailed);
    const jobs = new Set(
      this.jobs.filter((job) => job.state === 'waiting' && (!this.isWanted(job) || isBlocked(job.synapse))),
    );
    for (const { synapse } of jobs)
      for (const next of this.dependents.get(synapse.action.id) ?? [])
        if (next.missing > 0 && next.state === 'waiting') jobs.add(next);
    return jobs;
  }

  private readonly isWanted = ({ synapse: { action, isUnconditional } }: Job): boolean =>
    action.kind === 'pseudo' || this.abortReason === undefined || isUnconditional;

  private readonly mayBegin = (job: Job): boolean => {
    const { action } = job.synapse;
    if (!this.isWanted(job)) return false;
    if (action.kind === 'pseudo' || action.kind === 'fencing') return true;
    if (this.isFull) return false;
    // The scheduler does not order notifications before the stop of their connection.
    if (disconnects(action) && this.running.useConnection(action)) return false;
    return job.nodes.every((node) => this.hasCapacity(node, action));
  };

  /** One slow action would use up the limit that a high load sets, so carried actions count only against the option. */
  private get isFull(): boolean {
    const { graph, loadLimit, running } = this;
    if (graph.batchLimit > 0 && running.slotsUsed() >= graph.batchLimit) return true;
    return loadLimit > 0 && running.slotsUsed(graph.id) >= loadLimit;
  }

  /**
   * A recurring monitor restores no service, so other actions get the free slots first. A monitor yields for at most
   * its own interval, counted from `yieldingSince`. This bounds the extra time that a resource goes unmonitored.
   */
  private yields({ synapse: { action } }: Job, now: number): boolean {
    const interval = recurrenceOf(action);
    if (interval === 0) return false;
    this.yieldingSince ??= now;
    return now < this.yieldingSince + interval;
  }

  /**
   * Gives a free slot to a monitor that has yielded. While other nodes have actions queued, it briefly waits for those
   * too: every node applies its result, and the start that follows a queued stop needs the slot. A monitor that is left
   * over from an aborted transition has no inputs, and does not wait again.
   */
  private takeMonitor(now: number): Job | undefined {
    const areOthersQueued = this.pending > 0 && this.ready.hasNext(({ synapse }) => recurrenceOf(synapse.action) === 0);
    return this.ready.take((job) => {
      const { action, inputs } = job.synapse;
      if (!this.mayBegin(job)) return false;
      const until = (this.yieldingSince ?? now) + Math.min(recurrenceOf(action), MAX_MONITOR_HOLD_MS);
      if (!areOthersQueued || inputs.length === 0 || now >= until) return true;
      this.holdsMonitorsUntil = earliest(this.holdsMonitorsUntil, until);
      return false;
    });
  }

  private hasCapacity(node: string, action: GraphAction): boolean {
    const { jobs, migrations } = this.running.loadOn(node);
    const { migrationLimit } = this.graph;
    if (jobs >= this.limits.perNode(node)) return false;
    return !(isMigration(action) && migrationLimit > 0 && migrations >= migrationLimit);
  }

  private begin(job: Job, now: number): void {
    const { action } = job.synapse;
    invariant(job.state === 'waiting' && job.missing === 0, 'an action begins once, after all its inputs');
    if (action.kind === 'pseudo' || action.noWait) {
      this.end(job, true);
      return;
    }
    job.state = 'running';
    job.running = { action, transition: this.graph.id, beganAt: now, deadline: this.deadlineOf(action, now) };
    this.pending++;
    this.running.add(job.running);
  }

  private deadlineOf({ kind, task, timeout, resource, node }: GraphAction, now: number): number | undefined {
    if (kind === 'fencing') return undefined;
    const { networkDelay } = this.graph;
    // The notification of a fencing does not wait for an operation in flight, so the executor queues it.
    const ahead = task === 'notify' ? this.running.of(resource?.id, node?.id) : [];
    return Math.max(now, ...ahead.map(({ deadline = now }) => deadline)) + (timeout || networkDelay) + networkDelay;
  }

  private end(job: Job, succeeded: boolean): void {
    const { action } = job.synapse;
    if (job.running) {
      this.pending--;
      this.running.delete(job.running);
    }
    job.state = 'confirmed';
    job.hasFailed = !succeeded;
    job.running = undefined;
    this.ended++;
    for (const next of this.dependents.get(action.id) ?? []) {
      if (next.state !== 'waiting' || next.missing === 0 || (!succeeded && !next.synapse.isUnconditional)) continue;
      next.missing--;
      if (next.missing === 0) this.ready.add(laneOf(next), next);
    }
  }

  action(id: number): GraphAction | undefined {
    return this.byId.get(id)?.synapse.action;
  }

  /** Whether an action has all its inputs, but no free slot: on this node, or else on any. */
  hasQueued(node?: string): boolean {
    if (this.abortReason !== undefined) return false;
    return this.ready.hasNext(({ nodes }) => node === undefined || nodes.includes(node));
  }

  /** The post-notifications that have all their inputs, but no free slot. */
  get queued(): GraphAction[] {
    const ready = this.jobs.filter(({ state, missing }) => state === 'waiting' && missing === 0);
    return ready.flatMap(({ synapse: { action, isUnconditional } }) =>
      isUnconditional && action.kind !== 'pseudo' ? action : [],
    );
  }

  isRunning(id: number): boolean {
    return this.byId.get(id)?.state === 'running';
  }

  isConfirmed(id: number): boolean {
    return this.byId.get(id)?.state === 'confirmed';
  }

  /**
   * Records an action's result.
   * @returns false if it had ended before
   */
  confirm(id: number, succeeded: boolean): boolean {
    const job = this.byId.get(id);
    if (!job || job.state === 'confirmed' || job.state === 'lost') return false;
    this.end(job, succeeded);
    return true;
  }

  /**
   * No further action begins.
   * @returns whether this is the first abort
   */
  abort(reason: string): boolean {
    if (this.isComplete || this.abortReason !== undefined) return false;
    this.abortReason = reason;
    this.owed = new OwedNotifications(this.graph.synapses);
    this.holdsMonitorsUntil = undefined;
    return true;
  }

  requestCompletion(completion: CompletionAction): void {
    if (!this.isComplete) this.completions.add(completion);
  }

  /** The next transition decides again whether the DC can shut down. */
  cancelShutdown(): void {
    this.completions.delete('shutdown');
  }

  get completion(): CompletionAction {
    return COMPLETION_ACTIONS.findLast((each) => this.completions.has(each)) ?? 'done';
  }

  /** Whether the next transition must not wait for the slow actions of this one. */
  get isOutdated(): boolean {
    return this.completions.has('restart') || (this.completions.has('recheck') && this.abortReason !== undefined);
  }

  /**
   * A node is lost, so its running and waiting actions will never end. Fencing continues.
   * @returns those actions
   */
  loseNode({ id, name }: { readonly id: string; readonly name: string }): GraphAction[] {
    const isOnNode = ({ kind, node, router }: GraphAction): boolean =>
      (kind === 'resource' || kind === 'cluster') && (node?.id === id || router === name);
    return this.drop(({ synapse }) => isOnNode(synapse.action));
  }

  /**
   * The node with this id was fenced, so its running actions are over. The transition may go on to start it again.
   * @returns those actions
   */
  endActionsOn(node: string): GraphAction[] {
    return this.drop(({ running }) => running?.action.kind === 'resource' && running.action.node?.id === node);
  }

  private drop(isLost: (job: Job) => boolean): GraphAction[] {
    const lost = this.jobs.filter((job) => (job.state === 'waiting' || job.state === 'running') && isLost(job));
    for (const job of lost) {
      this.end(job, false);
      job.state = 'lost';
    }
    return lost.map(({ synapse }) => synapse.action);
  }

  /** Extend the deadline of an action that is queued on its node. */
  postpone(id: number, waitMs: number): void {
    const running = this.byId.get(id)?.running;
    if (running?.deadline === undefined) return;
    running.deadline += waitMs;
    running.extension = (running.extension ?? 0) + waitMs;
  }

  get deadline(): number | undefined {
    return earliest(this.holdsMonitorsUntil, this.running.deadline);
  }

  /**
   * The action that takes this node down, if it has begun and not failed. Fencing is preferred if there are several.
   */
  takesDown(node: string): GraphAction | undefined {
    const begun = this.downing
      .filter(({ state, hasFailed }) => state !== 'waiting' && !hasFailed)
      .map(({ synapse }) => synapse.action);
    const actions = begun.filter(({ downed }) => downed.includes(node));
    return actions.find(({ kind }) => kind === 'fencing') ?? actions[0];
  }

  /** This transition's action that cancels a recurring operation, if any. */
  cancellation(key: string, node: string): GraphAction | undefined {
    return this.cancellations.get(`${node} ${key}`);
  }

  get counts(): TransitionCounts {
    const counts = { complete: 0, pending: 0, skipped: 0, incomplete: 0 };
    for (const { state, missing } of this.jobs) {
      if (state === 'confirmed') counts.complete++;
      else if (state === 'running') counts.pending++;
      else if (state === 'lost' || missing === 0) counts.skipped++;
      else counts.incomplete++;
    }
    return counts;
  }

  /** An action waits for an input that cannot end, although nothing failed: the graph has a loop. */
  get isStuck(): boolean {
    const { incomplete } = this.counts;
    return this.isComplete && incomplete > 0 && this.abortReason === undefined;
  }

  /** Whether the transition has changed the resource history, so that the next transition will differ. */
  get hasProgressed(): boolean {
    return this.jobs.some(
      ({ state, hasFailed, synapse: { action } }) =>
        state === 'confirmed' &&
        !hasFailed &&
        action.kind === 'resource' &&
        action.task !== 'notify' &&
        action.task !== 'cancel',
    );
  }

  /** Free a completed transition's actions, except those needed to recognise late CIB changes. */
  release(): void {
    invariant(this.isComplete, 'only a complete transition is released');
    this.graph = { ...this.graph, synapses: [], holdings: [], destinations: undefined };
    this.interlock = new Interlock([]);
    this.owed = undefined;
    this.jobs.length = 0;
    this.byId.clear();
    this.dependents.clear();
  }

  /**
   * The transition's summary for the log.
   * @param source where its input is saved
   */
  describe(source: string): string {
    const { complete, pending, skipped, incomplete } = this.counts;
    const counts = `Complete=${complete}, Pending=${pending}, Fired=0, Skipped=${skipped}, Incomplete=${incomplete}`;
    const outcome = this.isStuck ? 'Terminated' : skipped + pending > 0 ? 'Stopped' : 'Complete';
    return `Transition ${this.graph.id} (${counts}, Source=${source}): ${outcome}`;
  }
}
