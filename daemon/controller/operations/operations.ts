import { Exit } from '../../../cib/cluster/history/operation.js';
import { int } from '../../../cib/number/int.js';
import { Element } from '../../../cib/xml/element.js';
import {
  type ActionResult,
  type AgentReference,
  isRemoteNode,
  type ResourceAction,
} from '../../clients/executor/executor.js';
import { isSameName } from '../../clients/membership/registry.js';
import { invariant } from '../../host/invariant.js';
import type { LogLevel } from '../../host/logging/log.js';
import type { GraphAction, GraphNode } from '../transition/graph.js';
import { readKey } from '../transition/key.js';
import { historyPath, migrationTargetsPath, pendingMigrationsPath } from './cib-requests.js';
import type { Answer, Cancellation, OperationEffect, OperationEvent } from './effects.js';
import { hasFailed, historyEntries, type OperationResult } from './entry.js';
import {
  callOf,
  dateAfterEarlierResults,
  outdatesFailure,
  type ResourceHistory,
  resourceElement,
  settle,
} from './resource-history.js';
import { logResult, readable } from './result-log.js';
import { type AgentTraits, NO_TRAITS, readTraits } from './traits.js';
import { activates } from './write-ahead.js';

interface Asked {
  readonly action: GraphAction;
  readonly key: string;
}

/** Operations for which a reload, or a secret, could matter later. */
const DIGESTED = new Set([
  ...['start', 'monitor', 'promote', 'demote', 'reload', 'reload-agent', 'migrate_to', 'migrate_from', 'notify'],
]);
/** Standards whose agents take parameters. */
const WITH_PARAMETERS = new Set(['ocf', 'stonith']);
const CONTAINER_AGENTS = new Set(['ocf:heartbeat:docker', 'ocf:heartbeat:podman']);
const UNRECORDED = new Set(['notify', 'cancel', 'delete', 'meta-data']);
const RELEASING = new Set(['stop', 'demote', 'migrate_to']);
/** After a change of agent, these still concern the service that the old agent started. */
const FOR_RUNNING_AGENT = new Set(['stop', 'demote', 'notify']);
/** Longer delays are not waited for, in milliseconds. */
const LONGEST_DELAY = 5 * 60 * 1000;

const nameOf = ({ standard, provider, type }: AgentReference): string =>
  [standard, ...(provider === undefined ? [] : [provider]), type].join(':');

function transitionOf(key: string): string {
  const parts = readKey(key);
  return parts ? `${parts.transition}:${parts.coordinator}` : key;
}

const withMeta = (parameters: Readonly<Record<string, string>>, meta: boolean): [string, string][] =>
  Object.entries(parameters).filter(([name]) => name.startsWith('CRM_meta_') === meta);

/**
 * Carries out actions on the resources of one node, and keeps their history, in the CIB and here.
 * Actions go to an executor; their results come back as events.
 */
export class NodeOperations {
  private readonly resources = new Map<string, ResourceHistory>();
  private readonly traits = new Map<string, AgentTraits>();
  /** Actions that wait for an agent's description, by its name. */
  private readonly waiting = new Map<string, Asked[]>();
  /** Calls that have had no result yet, by their keys. */
  private readonly pending = new Map<string, ResourceAction>();
  private effects: OperationEffect[] = [];
  /** The transition in which each agent's metadata was last requested. */
  private readonly describedIn = new Map<string, string>();
  /** Nothing is started any more. */
  isStopping = false;
  /** The CIB also has entries that an earlier host of this remote node wrote. */
  isHistoryPartial = false;

  /**
   * @param isRemote behind this node, not itself: its history has another form
   * @param time seconds since 1970-01-01 UTC
   */
  constructor(
    readonly node: GraphNode,
    private readonly isRemote: boolean,
    private readonly time: () => number,
  ) {}

  /** What the executor is told of where. */
  private get place(): string | undefined {
    return this.isRemote ? this.node.name : undefined;
  }

  step(event: OperationEvent): readonly OperationEffect[] {
    this.effects = [];
    switch (event.kind) {
      case 'asked':
        this.ask(event);
        break;
      case 'described': {
        const name = nameOf(event.agent);
        this.traits.set(name, event.metadata === undefined ? NO_TRAITS : readTraits(event.metadata));
        const waiting = this.waiting.get(name) ?? [];
        this.waiting.delete(name);
        for (const asked of waiting) this.begin(asked);
        break;
      }
      case 'refused':
        this.end(this.synthesize(event.action, 'notConnected', event.reason));
        break;
      case 'withdrawn':
        this.withdraw(event.action, event.reason);
        break;
      case 'ended':
        this.end(event.result);
        break;
      case 'term-ended':
        this.waiting.clear();
        break;
      case 'migration-obsolete':
        this.dropMigration(event.resource, event.target);
        if (event.source !== undefined && isSameName(event.target, this.node.name))
          this.expectMigration(event.resource, event.source);
        break;
      case 'disconnected':
        this.abandon();
        break;
      case 'forget':
        this.forget(event.resource, { key: event.key, exitStatus: Exit.ok });
        break;
      case 'clear-failure':
        this.clearFailure(event.resource);
        this.erase(event.resource, `${event.resource}_last_failure_0`, { key: event.key, exitStatus: Exit.ok });
        break;
      case 'fail':
        this.fail(event.resource, event.agent, 'Simulated failure');
        break;
      case 'guest-exited':
        this.failContainer(event.launcher);
        break;
      case 'cancelled':
        if (!event.found) this.forgetOperation(event.request);
    }
    return this.effects;
  }

  /** Nothing that was begun here is still to end, but for what recurs. */
  get isQuiet(): boolean {
    return [...this.pending.values()].every(({ interval }) => interval > 0) && this.waiting.size === 0;
  }

  /** Transition keys of the running actions that change a resource's state. */
  get inFlight(): string[] {
    return [...this.pending].filter(([, request]) => changesState(request)).map(([key]) => key);
  }

  isAwaiting(key: string): boolean {
    return this.pending.has(key);
  }

  /** Whether an action of another term is running that takes a resource away from this node. */
  isBusyForOtherTerm(term: string): boolean {
    return [...this.pending].some(([key, { action }]) => RELEASING.has(action) && readKey(key)?.coordinator !== term);
  }

  /** All that is under way fails now: the transition, and so recovery, would wait until its time is over. */
  private abandon(): void {
    const unbegun = [...this.waiting.values()].flat().map(({ action, key }) => this.requestOf(action, key));
    this.waiting.clear();
    for (const request of [...this.pending.values(), ...unbegun])
      this.end(this.synthesize(request, 'notConnected', 'Lost connection to remote executor'));
    for (const request of this.cancelling.values()) this.forgetOperation(request);
  }

  private log(level: LogLevel, text: string): void {
    this.effects.push({ kind: 'log', level, text });
  }

  private ask(asked: Asked): void {
    const { task, resource } = asked.action;
    invariant(resource, 'an action for the executor has a resource');
    if (task === 'cancel') this.cancel(asked);
    else if (task === 'clear_failcount') this.clearFailure(resource.id);
    else if (task === 'delete') this.forget(resource.id, { key: asked.key, exitStatus: Exit.ok });
    else if (this.isStopping && task === 'start') {
      const refused = 'Not attempting start due to shutdown in progress';
      this.log('notice', `Not requesting local execution of start operation for ${resource.id}: ${refused}`);
      this.effects.push({ kind: 'answer', answer: { key: asked.key, exitStatus: Exit.error, refused } });
    } else {
      const name = nameOf(resource.agent);
      const waiting = this.waiting.get(name);
      // A stop must not overtake the start that was asked for before it.
      const hasToWait = waiting?.some(({ action }) => action.resource?.id === resource.id);
      if (!hasToWait && this.isDescribed(resource.agent, task, asked.key)) {
        this.begin(asked);
        return;
      }
      this.waiting.set(name, [...(waiting ?? []), asked]);
      if (waiting) return;
      this.describedIn.set(name, transitionOf(asked.key));
      this.effects.push({ kind: 'describe', agent: resource.agent, node: this.place });
    }
  }

  /**
   * The executor reports only changes, so a monitor that still fails would look healthy from now on. Without its
   * entry the scheduler starts it again, and it reports anew.
   */
  private clearFailure(resource: string): void {
    const entries = this.resources.get(resource)?.entries;
    const failure = entries?.get(`${resource}_last_failure_0`);
    if (!entries || !failure) return;
    entries.delete(failure.id as string);
    const id = failure.get('operation_key') ?? '';
    if (entries.get(id)?.get('transition-key') !== failure.get('transition-key')) return;
    this.erase(resource, id);
  }

  /** An agent may have been updated: its metadata is read again in each transition that starts it. */
  private isDescribed(agent: AgentReference, task: string, key: string): boolean {
    if (!WITH_PARAMETERS.has(agent.standard) || !DIGESTED.has(task)) return true;
    const name = nameOf(agent);
    if (task !== 'start') return this.traits.has(name);
    return !this.waiting.has(name) && this.describedIn.get(name) === transitionOf(key);
  }

  private begin({ action, key }: Asked): void {
    const request = this.requestOf(action, key);
    const history = this.historyOf(request, action);
    const what = readable(request.action, request.interval);
    this.log('notice', `Requesting local execution of ${what} operation for ${request.resource} on ${this.node.name}`);
    if (action.lockedAt > 0 || history.lockedAt) history.lockedAt = action.lockedAt;
    if (outdatesFailure(request, history)) this.erase(request.resource, `${request.resource}_last_failure_0`);
    // A probe may come before the migration has ended.
    if (changesState(request) || request.interval > 0) history.migrationSource &&= '';
    // It means that the CIB has lost these entries, and a resync must not bring them back.
    else if (request.action === 'monitor' && history.migrationSource) history.entries.clear();
    if (changesState(request)) this.endRecurring(request.resource, history);
    if (!UNRECORDED.has(request.action)) {
      const pending = {
        ...this.synthesize(request, 'done', ''),
        status: 'pending',
        exitStatus: Exit.unknown,
        call: -1,
      } as const;
      // Safety depends on the pending entry of whatever changes a resource's state.
      this.record(pending, changesState(request) || action.parameters['CRM_meta_record_pending'] !== 'false');
    }
    if (!isPostponed(request)) this.pending.set(key, request);
    this.effects.push({ kind: 'execute', action: request, ...(action.limit !== undefined && { limit: action.limit }) });
    if (isPostponed(request)) {
      const exitStatus = action.expected;
      this.effects.push({ kind: 'answer', answer: { key, exitStatus } });
    }
  }

  /** A monitor expects a state that is about to change. */
  private endRecurring(resource: string, { entries }: ResourceHistory): void {
    for (const [id, entry] of entries) {
      const interval = int(entry.get('interval'), 0);
      const action = entry.get('operation') ?? '';
      if (interval === 0 || id.endsWith('_last_failure_0')) continue;
      this.effects.push({ kind: 'cancel', request: { resource, action, interval, key: '' }, node: this.place });
    }
  }

  private requestOf(action: GraphAction, key: string): ResourceAction {
    const { parameters, task, interval } = action;
    const { id: resource, agent: configured } = action.resource as NonNullable<GraphAction['resource']>;
    const history = this.resources.get(resource);
    const agent = history && FOR_RUNNING_AGENT.has(task) ? history.agent : configured;
    const known = history?.parameters;
    const own = task === 'stop' && known ? Object.fromEntries(withMeta(known, false)) : undefined;
    const { CRM_meta_op_target_rc: _, ...given } = parameters;
    const reload = task === 'reload' || task === 'reload-agent' ? this.traits.get(nameOf(agent))?.reload : undefined;
    const startDelay = Math.max(0, int(parameters['CRM_meta_start_delay'], 0));
    return {
      resource,
      agent,
      ...(this.isRemote && { node: this.place }),
      action: reload ?? task,
      interval,
      timeout: Math.max(0, action.timeout - startDelay) || interval,
      startDelay,
      parameters: own ? { ...Object.fromEntries(withMeta(given, true)), ...own } : given,
      userData: key,
    };
  }

  private historyOf({ resource, agent }: ResourceAction, action?: GraphAction): ResourceHistory {
    const known = this.resources.get(resource);
    if (known && nameOf(known.agent) === nameOf(agent)) return known;
    const container = action?.parameters['CRM_meta_container'];
    const made = { agent, entries: new Map(), parameters: undefined, lastCall: 0, container, lockedAt: undefined };
    this.resources.set(resource, made);
    return made;
  }

  /** A result that the controller synthesises. */
  private synthesize(request: ResourceAction, status: ActionResult['status'], exitReason: string): ActionResult {
    const now = this.time();
    // It must count as later than what came before
    const call = (this.resources.get(request.resource)?.lastCall ?? 0) + 1;
    const times = { ranAt: now, changedAt: now, executionTime: 0, queueTime: 0 };
    return { request, call, status, exitStatus: Exit.error, exitReason, output: '', ...times };
  }

  private end(told: ActionResult): void {
    const { request, exitStatus } = told;
    const { resource, action, interval, userData } = request;
    // An exit status that says what state a resource is in is no error of the execution
    const isState = [Exit.notRunning, Exit.runningPromoted, Exit.degraded, Exit.degradedPromoted].some(
      (state) => state === exitStatus,
    );
    const result: ActionResult = told.status === 'error' && isState ? { ...told, status: 'done' } : told;
    const isAwaited = this.pending.delete(userData);
    this.effects.push(...logResult(result, this.node.name));
    if (result.status === 'cancelled') {
      if (interval > 0) this.forgetOperation({ resource, action, interval, key: userData });
      if (interval === 0 || isAwaited)
        this.effects.push({ kind: 'answer', answer: { key: userData, exitStatus: Exit.error, refused: 'cancelled' } });
    } else if (UNRECORDED.has(action)) {
      this.effects.push({ kind: 'answer', answer: { key: userData, exitStatus: Exit.ok } });
    } else this.record(result);
  }

  /** Add a result to the history, here and in the CIB. */
  private record(result: OperationResult, writesCib = true): void {
    const { request, call, status } = result;
    const { resource, action, interval, parameters } = request;
    const history = this.historyOf(request);
    const needsTraits = WITH_PARAMETERS.has(request.agent.standard) && DIGESTED.has(action);
    const traits = needsTraits ? this.traits.get(nameOf(request.agent)) : undefined;
    const entries = historyEntries(result, this.node.name, traits, 'controld_update_resource_history');
    if (status !== 'pending') {
      history.lastCall = Math.max(history.lastCall, call);
      const expected = readKey(request.userData)?.expected ?? Exit.ok;
      if (!hasFailed(result, expected) && interval === 0) settle(history, action, parameters);
      if (interval > 0) for (const entry of entries) dateAfterEarlierResults(entry, history);
      if (!keepsLock(result)) history.lockedAt &&= 0;
    }
    for (const entry of entries) history.entries.set(entry.id as string, entry);
    // Fencing this node makes up for a lost record, unless the operation concerns another node.
    const isUrgent = this.isRemote || action.startsWith('migrate_') || isRemoteNode(request.agent);
    const isAwaited = this.isRemote && status === 'pending' && activates(request);
    if (writesCib)
      this.effects.push({ kind: 'record', resource: resourceElement(resource, history, entries), isUrgent, isAwaited });
    // Its result may have been lost with that host, and a pending entry would count as the newest for ever.
    if (this.isHistoryPartial && (action === 'start' || action === 'stop') && status !== 'pending')
      this.effects.push({ kind: 'erase', xpath: pendingMigrationsPath(this.node.name, resource) });
    if (action === 'stop' && status === 'done' && result.exitStatus === Exit.ok) this.endMigrations(resource, history);
  }

  /** The `node_state` that holds these `lrm_resource` elements. */
  stateOf(resources: readonly Element[]): Element {
    const { id, name } = this.node;
    const lrm = new Element('lrm', { id }, [new Element('lrm_resources', {}, resources)]);
    const remote = this.isRemote ? { remote_node: 'true' } : {};
    return new Element('node_state', { ...remote, id, uname: name }, [lrm]);
  }

  /** Has anything been done with resources here? */
  get hasHistory(): boolean {
    return this.resources.size > 0;
  }

  /** All that is known of the node's resources. */
  history(): Element {
    // A migration may have started a resource here, and its source may have lost its history since.
    const known = [...this.resources].filter(([, { migrationSource }]) => !migrationSource);
    const resources = known.map(([id, history]) => {
      const entries = [...history.entries.values()].map((entry) => {
        return entry.clone().set('crm-debug-origin', 'build_active_RAs');
      });
      return resourceElement(id, history, entries);
    });
    return this.stateOf(resources);
  }

  private cancel({ action, key }: Asked): void {
    const { parameters, resource } = action;
    const request: Cancellation = {
      resource: resource?.id ?? '',
      action: parameters['CRM_meta_operation'] ?? '',
      interval: Math.max(0, int(parameters['CRM_meta_interval'], 0)),
      key,
    };
    this.cancelling.set(`${request.resource}_${request.action}_${request.interval}`, request);
    this.effects.push({ kind: 'cancel', request, node: this.place });
  }

  /** Cancellations that were asked for, by the operation's key. */
  private readonly cancelling = new Map<string, Cancellation>();

  /** An operation recurs no more. Its entry is erased if the DC cancelled it; a stop leaves it. */
  private forgetOperation({ resource, action, interval }: Cancellation): void {
    const id = `${resource}_${action}_${interval}`;
    const request = this.cancelling.get(id);
    if (!request) return;
    this.cancelling.delete(id);
    this.resources.get(resource)?.entries.delete(id);
    const xpath = historyPath(this.node.name, resource, id);
    this.effects.push({ kind: 'erase', xpath, answer: { key: request.key, exitStatus: Exit.ok } });
  }

  private expectMigration(resource: string, source: string): void {
    const history = this.resources.get(resource);
    if (!history) return;
    history.migrationSource = source;
    this.effects.push({ kind: 'record', resource: resourceElement(resource, history, []), isUrgent: true });
  }

  /** The scheduler pairs the two halves of a migration by node names alone, so neither may outlive the other. */
  private dropMigration(resource: string, target: string): void {
    const isTarget = isSameName(target, this.node.name);
    const id = `${resource}_${isTarget ? 'migrate_from' : 'migrate_to'}_0`;
    const history = this.resources.get(resource);
    const half = history?.entries.get(id);
    if (isTarget && history) history.wasMigrationTarget = true;
    // What was recorded through an earlier connection is only in the CIB.
    if (!half && isTarget && this.isRemote) this.erase(resource, id);
    if (!history || !half || callOf(half) < 0 || !isSameName(half.get('migrate_target') ?? '', target)) return;
    // Until a later result has superseded it, the entry is what says that the resource is active here.
    if (callOf(history.entries.get(`${resource}_last_0`)) > callOf(half)) this.erase(resource, id);
    else history.obsoleteMigration = half;
  }

  /**
   * A migration is over once both ends have stopped. Its entries would mislead the scheduler, which compares them
   * with a stop on the other node by whole seconds of two clocks.
   */
  private endMigrations(resource: string, { entries, obsoleteMigration, wasMigrationTarget }: ResourceHistory): void {
    if (wasMigrationTarget) this.effects.push({ kind: 'migration-obsolete', resource, target: this.node.name });
    const id = obsoleteMigration?.id;
    if (id !== undefined && entries.get(id) === obsoleteMigration) this.erase(resource, id);
  }

  /** Remove a history entry, here and in the CIB. */
  private erase(resource: string, id: string, answer?: Answer): void {
    this.resources.get(resource)?.entries.delete(id);
    this.effects.push({ kind: 'erase', xpath: historyPath(this.node.name, resource, id), ...(answer && { answer }) });
  }

  /** Record a failure that no monitor has seen. */
  private fail(resource: string, agent: AgentReference, reason: string): void {
    const times = { interval: 0, timeout: 0, startDelay: 0 };
    const request = { resource, agent, action: 'asyncmon', ...times, parameters: {}, userData: '' };
    this.end(this.synthesize(request, 'done', reason));
  }

  /**
   * Unlike a virtual machine, a container ends with its remote daemon. Until its next monitor the scheduler would
   * only restart the connection, which then blocks all recovery for its whole start timeout.
   */
  private failContainer(resource: string): void {
    const agent = this.resources.get(resource)?.agent;
    if (agent && CONTAINER_AGENTS.has(nameOf(agent)))
      this.fail(resource, agent, 'Container was stopped outside the cluster');
  }

  /** The pending entry has replaced the resource's last result, so it has to be probed again. */
  private withdraw({ resource, action, userData: key }: ResourceAction, reason: string): void {
    this.log('notice', `Cancelling ${action} of ${resource} on ${this.node.name}: ${reason}`);
    this.pending.delete(key);
    this.forget(resource, { key, exitStatus: Exit.error, refused: reason });
  }

  /** Forget a resource altogether, so that it is probed again. */
  private forget(resource: string, answer: Answer): void {
    if (this.resources.has(resource))
      this.effects.push({ kind: 'migration-obsolete', resource, target: this.node.name });
    if (this.resources.get(resource)?.entries.has(`${resource}_migrate_to_0`))
      this.effects.push({ kind: 'erase', xpath: migrationTargetsPath(this.node.id, resource) });
    this.resources.delete(resource);
    this.effects.push(
      { kind: 'forget', resource, node: this.place },
      { kind: 'erase', xpath: historyPath(this.node.name, resource), answer },
    );
  }
}

const isPostponed = ({ interval, startDelay }: ResourceAction): boolean => interval > 0 && startDelay > LONGEST_DELAY;

const changesState = ({ action, interval }: ResourceAction): boolean =>
  interval === 0 && action !== 'monitor' && action !== 'notify';

/** Only a resource that is not running stays locked to its node. */
const keepsLock = ({ request: { action }, exitStatus }: OperationResult): boolean =>
  (action === 'stop' && exitStatus === Exit.ok) || (action === 'monitor' && exitStatus === Exit.notRunning);
