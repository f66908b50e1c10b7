import { Exit } from '../../../cib/cluster/history/operation.js';
import { int } from '../../../cib/number/int.js';
import { Element } from '../../../cib/xml/element.js';
import type { ActionResult, AgentReference, ResourceAction } from '../../clients/executor/executor.js';
import type { LogLevel } from '../../host/logging/log.js';
import type { GraphAction, GraphNode } from '../transition/graph.js';
import { readKey } from '../transition/key.js';
import type { Answer, Cancellation, OperationEffect, OperationEvent } from './effects.js';
import { hasFailed, historyEntries, type OperationResult } from './entry.js';
import { readable, tellResult } from './told.js';
import { type AgentTraits, NO_TRAITS, readTraits } from './traits.js';

/** What is known of a resource on this node: the same entries as in the CIB. */
interface ResourceHistory {
  readonly agent: AgentReference;
  readonly entries: Map<string, Element>;
  /** A resource is stopped with the parameters that it was started with. */
  parameters: Readonly<Record<string, string>> | undefined;
  lastCall: number;
  /** Attributes of the history itself. */
  container: string | undefined;
  /** Seconds since 1970-01-01 UTC; 0 once the lock is lifted, which the CIB has to be told. */
  lockedAt: number | undefined;
}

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
const UNRECORDED = new Set(['notify', 'cancel', 'delete', 'meta-data']);
/** Longer delays are not waited for, in milliseconds. */
const LONGEST_DELAY = 5 * 60 * 1000;

const nameOf = ({ standard, provider, type }: AgentReference): string =>
  [standard, ...(provider === undefined ? [] : [provider]), type].join(':');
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
  /** Results have come since the history was told: the coordinator may write over them. */
  private hasUntold = false;
  /** Nothing is started any more. */
  isStopping = false;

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
        this.end(this.madeUp(event.action, 'notConnected', event.reason));
        break;
      case 'ended':
        this.end(event.result);
        break;
      case 'admitted':
        if (this.hasUntold) this.effects.push({ kind: 'record', state: this.tell() });
        break;
      case 'disconnected':
        this.abandon();
        break;
      case 'forget':
        this.forget(event.resource, { key: event.key, exitStatus: Exit.ok });
        break;
      case 'fail':
        this.fail(event);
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

  /** All that is under way fails now: the transition, and so recovery, would wait until its time is over. */
  private abandon(): void {
    const unbegun = [...this.waiting.values()].flat().map(({ action, key }) => this.requestOf(action, key));
    this.waiting.clear();
    for (const request of [...this.pending.values(), ...unbegun])
      this.end(this.madeUp(request, 'notConnected', 'Lost connection to remote executor'));
    for (const request of this.cancelling.values()) this.forgetOperation(request);
  }

  private log(level: LogLevel, text: string): void {
    this.effects.push({ kind: 'log', level, text });
  }

  private ask(asked: Asked): void {
    const { task, resource } = asked.action;
    if (!resource) throw new Error(`action ${asked.action.id} has no resource`);
    if (task === 'cancel') this.cancel(asked);
    else if (task === 'clear_failcount')
      this.resources.get(resource.id)?.entries.delete(`${resource.id}_last_failure_0`);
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
      if (!hasToWait && this.isDescribed(resource.agent, task)) {
        this.begin(asked);
        return;
      }
      this.waiting.set(name, [...(waiting ?? []), asked]);
      if (!waiting) this.effects.push({ kind: 'describe', agent: resource.agent, node: this.place });
    }
  }

  /** An agent may have been replaced since it was last asked: a start looks again. */
  private isDescribed(agent: AgentReference, task: string): boolean {
    if (!WITH_PARAMETERS.has(agent.standard) || !DIGESTED.has(task)) return true;
    return task !== 'start' && this.traits.has(nameOf(agent));
  }

  private begin({ action, key }: Asked): void {
    const request = this.requestOf(action, key);
    const history = this.historyOf(request, action);
    const what = readable(request.action, request.interval);
    this.log('notice', `Requesting local execution of ${what} operation for ${request.resource} on ${this.node.name}`);
    if (action.lockedAt > 0 || history.lockedAt) history.lockedAt = action.lockedAt;
    if (changesState(request)) this.endRecurring(request.resource, history);
    if (!UNRECORDED.has(request.action) && action.parameters['CRM_meta_record_pending'] !== 'false')
      this.record({ ...this.madeUp(request, 'done', ''), status: 'pending', exitStatus: Exit.unknown, call: -1 });
    if (!isPostponed(request)) this.pending.set(key, request);
    this.effects.push({ kind: 'execute', action: request });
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
    const { id: resource, agent } = action.resource as NonNullable<GraphAction['resource']>;
    const known = this.resources.get(resource)?.parameters;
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

  /** A result that no executor told. */
  private madeUp(request: ResourceAction, status: ActionResult['status'], exitReason: string): ActionResult {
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
    this.pending.delete(userData);
    this.effects.push(...tellResult(result, this.node.name));
    if (result.status === 'cancelled') {
      if (interval > 0) this.forgetOperation({ resource, action, interval, key: userData });
      else
        this.effects.push({ kind: 'answer', answer: { key: userData, exitStatus: Exit.error, refused: 'cancelled' } });
    } else if (UNRECORDED.has(action)) {
      this.effects.push({ kind: 'answer', answer: { key: userData, exitStatus: Exit.ok } });
    } else this.record(result);
  }

  /** Add a result to the history, here and in the CIB. */
  private record(result: OperationResult): void {
    const { request, call, status } = result;
    const { resource, action, interval, parameters } = request;
    const history = this.historyOf(request);
    const needsTraits = WITH_PARAMETERS.has(request.agent.standard) && DIGESTED.has(action);
    const traits = needsTraits ? this.traits.get(nameOf(request.agent)) : undefined;
    const entries = historyEntries(result, this.node.name, traits, 'controld_update_resource_history');
    if (status !== 'pending') {
      history.lastCall = Math.max(history.lastCall, call);
      const expected = readKey(request.userData)?.expected ?? Exit.ok;
      if (!hasFailed(result, expected) && interval === 0) this.settle(history, action, parameters);
      if (!keepsLock(result)) history.lockedAt &&= 0;
    }
    this.hasUntold = true;
    for (const entry of entries) history.entries.set(entry.id as string, entry);
    this.effects.push({ kind: 'record', state: this.stateOf([this.resourceElement(resource, history, entries)]) });
  }

  /** What an operation that worked means to what was there before. */
  private settle(history: ResourceHistory, action: string, parameters: ResourceAction['parameters']): void {
    if (/^(?:start|reload|reload-agent|monitor)$/.test(action)) history.parameters = parameters;
    if (action === 'monitor') return;
    // Whatever recurred ended with the state in which it did
    for (const [id, entry] of history.entries) if (entry.get('interval') !== '0') history.entries.delete(id);
  }

  private resourceElement(id: string, history: ResourceHistory, entries: readonly Element[]): Element {
    const { agent, container, lockedAt } = history;
    const element = new Element('lrm_resource', { id, class: agent.standard });
    if (agent.provider !== undefined) element.set('provider', agent.provider);
    element.set('type', agent.type);
    if (lockedAt !== undefined) element.set('shutdown-lock', String(lockedAt));
    if (container !== undefined) element.set('container', container);
    for (const entry of entries) element.append(entry.clone());
    return element;
  }

  private stateOf(resources: readonly Element[]): Element {
    const { id, name } = this.node;
    const lrm = new Element('lrm', { id }, [new Element('lrm_resources', {}, resources)]);
    const remote = this.isRemote ? { remote_node: 'true' } : {};
    return new Element('node_state', { ...remote, id, uname: name }, [lrm]);
  }

  /** Has anything been done with resources here? */
  get hasHistory(): boolean {
    return this.resources.size > 0;
  }

  /** The history, for a coordinator that takes this node in. */
  tell(): Element {
    this.hasUntold = false;
    return this.history();
  }

  /** All that is known of the node's resources. */
  history(): Element {
    const resources = [...this.resources].map(([id, history]) => {
      const entries = [...history.entries.values()].map((entry) => {
        return entry.clone().set('crm-debug-origin', 'build_active_RAs');
      });
      return this.resourceElement(id, history, entries);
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

  /** An operation recurs no more. Its entry goes if the coordinator wanted that; a stop leaves it. */
  private forgetOperation({ resource, action, interval }: Cancellation): void {
    const id = `${resource}_${action}_${interval}`;
    const request = this.cancelling.get(id);
    if (!request) return;
    this.cancelling.delete(id);
    this.resources.get(resource)?.entries.delete(id);
    const xpath = `${this.resourcePath(resource)}/lrm_rsc_op[@id='${id}']`;
    this.effects.push({ kind: 'erase', xpath, answer: { key: request.key, exitStatus: Exit.ok } });
  }

  private resourcePath(resource: string): string {
    const state = `/cib/status/node_state[@uname='${this.node.name}']`;
    return `${state}/lrm/lrm_resources/lrm_resource[@id='${resource}']`;
  }

  /** Nobody has seen the failure: it is told as if a monitor had. */
  private fail({ resource, agent }: Extract<OperationEvent, { kind: 'fail' }>): void {
    const times = { interval: 0, timeout: 0, startDelay: 0 };
    const request = { resource, agent, action: 'asyncmon', ...times, parameters: {}, userData: '' };
    this.end(this.madeUp(request, 'done', 'Simulated failure'));
  }

  /** Forget a resource altogether, so that it is probed again. */
  private forget(resource: string, answer: Answer): void {
    this.resources.delete(resource);
    this.effects.push(
      { kind: 'forget', resource, node: this.place },
      { kind: 'erase', xpath: this.resourcePath(resource), answer },
    );
  }
}

const isPostponed = ({ interval, startDelay }: ResourceAction): boolean => interval > 0 && startDelay > LONGEST_DELAY;

const changesState = ({ action, interval }: ResourceAction): boolean =>
  interval === 0 && action !== 'monitor' && action !== 'notify';

/** Only a resource that is not running stays locked to its node. */
const keepsLock = ({ request: { action }, exitStatus }: OperationResult): boolean =>
  (action === 'stop' && exitStatus === Exit.ok) || (action === 'monitor' && exitStatus === Exit.notRunning);
