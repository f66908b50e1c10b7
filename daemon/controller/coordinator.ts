import { INFINITY_SCORE } from '../../cib/number/score.js';
import type { Request } from '../../cib/operations/request.js';
import type { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import type { FencingAction } from '../clients/fencer/fencer.js';
import type { ClusterEvent } from '../host/logging/events.js';
import type { LogLevel } from '../host/logging/log.js';
import { clusterEffects, maintenanceEffects } from './cluster-action.js';
import { FencingOutcomes } from './fencing.js';
import type { CoordinatorHost } from './host.js';
import { InheritedStops } from './inherited.js';
import { Integration } from './integration.js';
import { absence, clusterConfiguration, type NodeRecord, nodeStates, partState } from './nodes.js';
import { CibObserver } from './observer.js';
import type { Answer } from './operations/effects.js';
import { recordLost } from './operations/lost.js';
import { Rechecks } from './rechecks.js';
import { type Sequel, TransitionExecution } from './transition/execution.js';
import type { GraphAction, TransitionGraph } from './transition/graph.js';
import { readKey, writeKey } from './transition/key.js';
import { observe } from './transition/observation.js';
import { describeLateness } from './transition/result.js';
import { TransitionStory } from './transition/story.js';

/** Milliseconds in which nodes that start together arrive. */
const ARRIVAL = 5000;
/** Numbers the writes whose end matters. */
const JOINED = 1;

/**
 * The part of a controller that coordinates the cluster, while it does: it takes nodes in, lets the
 * scheduler decide, and has the nodes do what was decided.
 */
export class Coordinator {
  private readonly integration: Integration;
  private readonly observer: CibObserver;
  /** The transition that is under way, or else the last one. */
  execution: TransitionExecution | undefined;
  private isAdvancing = false;
  /** Number of the last question to the scheduler, while its answer counts. */
  private asked: number | undefined;
  private questions = 0;
  /** Something has changed since the scheduler was asked. */
  private isStale = false;
  /** What the configuration has to tell may be missing: there was no quorum to write it, or it was replaced. */
  private owesConfiguration = false;
  private readonly fencing: FencingOutcomes;
  private readonly story: TransitionStory;
  private readonly inherited = new InheritedStops();
  private readonly rechecks = new Rechecks();

  constructor(
    readonly name: string,
    private readonly host: CoordinatorHost,
  ) {
    this.integration = new Integration(host.nodes);
    this.fencing = new FencingOutcomes(host);
    this.observer = new CibObserver(this, host);
    this.story = new TransitionStory(name);
  }

  readonly log = (level: LogLevel, text: string, event?: ClusterEvent): void =>
    this.host.emit({ kind: 'log', level, text, event });

  private write(request: Request, id?: number): void {
    this.host.emit({ kind: 'write', request, id });
  }

  /** Say in the CIB who coordinates, and who is there. */
  takeOver(): void {
    this.log('info', 'Taking over DC status for this partition', { kind: 'coordinator', target: this.host.self.name });
    this.writePresence();
    this.hear(this.host.self.id, this.host.history());
  }

  /** The status in the CIB is from elsewhere now, or all nodes have added to that what they know (`Recall`). */
  cibReplaced(): void {
    this.asked = undefined;
    this.owesConfiguration = true;
    this.writePresence();
    if (this.host.isRecalling()) this.host.enter('S_INTEGRATION', 'I_NODE_JOIN');
    this.abort('CIB replaced');
    this.advance();
  }

  private writePresence(): void {
    this.writeQuorum();
    this.writeStates(this.host.nodes.all());
    for (const { id } of this.host.unseen()) this.host.emit({ kind: 'write', request: absence(id), isOptional: true });
  }

  writeQuorum(): void {
    this.write(partState(this.host.self.id, this.host.isQuorate()));
  }

  /** Without quorum the configuration cannot be changed: then it has to wait. */
  private writeConfiguration(): void {
    const request = clusterConfiguration(this.host.about, this.host.nodes.all(), this.host.unseen());
    this.host.emit({ kind: 'write', request, isOptional: true });
  }

  private writeStates(nodes: readonly NodeRecord[]): void {
    if (nodes.length > 0) this.write(nodeStates(nodes));
  }

  /** The group is settled: these nodes are still to be taken in. */
  await(nodes: readonly number[]): void {
    this.integration.await(nodes);
    if (!this.integration.isUnderWay) return;
    // With who comes, a CIB may come that knows less of this node than its own did
    this.hear(this.host.self.id, this.host.history());
    this.abort('Node join');
    this.host.enter('S_INTEGRATION', 'I_NODE_JOIN');
    this.integrate();
  }

  /** A node tells what it knows of its resources. */
  join(node: number, history: string): void {
    if (!this.integration.accepts(node)) return;
    this.hear(node, parseXml(history));
    this.integrate();
  }

  private hear(node: number, history: Element): void {
    this.integration.tell(node, history);
    this.inherited.note(node, history, this.host.now());
  }

  private integrate(): void {
    const request = this.integration.admit(this.host.options.keepsLocks);
    if (!request) return;
    this.host.enter('S_FINALIZE_JOIN', 'I_INTEGRATED');
    // Who coordinated another part of the cluster may have written until now how it saw the nodes, and itself.
    this.writeQuorum();
    this.writeStates(this.host.nodes.all());
    this.writeConfiguration();
    this.write(request, JOINED);
  }

  written(id: number, error: CibError | undefined): void {
    if (id !== JOINED) return;
    const nodes = this.integration.finish();
    if (error) {
      this.log('error', `Could not take nodes into the cluster: ${error.message}`);
      this.host.emit({ kind: 'exit', status: 1 });
      return;
    }
    this.host.emit({ kind: 'send', message: { kind: 'welcome', coordinator: this.name, nodes } });
    if (this.integration.isUnderWay) this.integrate();
    else this.decide('I_FINALIZED');
  }

  /** Nodes came or went, in the cluster layer or the group. The CIB hears of it before the scheduler is asked. */
  nodesChanged(changed: readonly NodeRecord[], left: readonly NodeRecord[], come: readonly NodeRecord[] = []): void {
    this.writeStates(changed);
    for (const node of left) {
      this.integration.leave(node.id);
      this.inherited.leave(node.id);
      this.lose(node);
    }
    for (const { id } of come) this.integration.expect(id);
    this.rechecks.awaitControllers(changed, this.host.options.pendingPatience, this.host.now());
    this.integrate();
    this.advance();
  }

  private lose(node: NodeRecord): void {
    const { execution } = this;
    const reason = execution?.takesDown(String(node.id));
    if (node.expected === 'down') this.log('notice', `do_shutdown of peer ${node.name} is complete`);
    else if (reason?.kind !== 'fencing') {
      this.log('warning', `Fencing/shutdown of node ${node.name} was not expected`);
      this.abort('Node failure');
    }
    const lost = execution?.loseNode({ id: String(node.id), name: node.name }) ?? [];
    for (const { id, key } of lost) this.log('notice', `Action ${id} (${key}) was pending on ${node.name} (offline)`);
    if (lost.length > 0) this.abort('Node failure');
  }

  quorumChanged(): void {
    this.writeQuorum();
    if (!this.host.isQuorate()) {
      this.abort('Quorum lost');
      return;
    }
    this.owesConfiguration = true;
    // The node that brought quorum joins soon, and others with it: those must not be fenced for being later
    if (this.execution?.isComplete === false || this.asked !== undefined) this.isStale = true;
    else this.rechecks.plan('time', this.host.now() + ARRIVAL);
  }

  /** Let the scheduler look at the CIB, unless nodes are still being taken in. */
  private decide(input: string): void {
    this.rechecks.cancel('time', 'delay');
    this.isStale = true;
    // What still runs is waited for: its end, or that it will never come, leads back here
    if (this.integration.isUnderWay || this.host.isRecalling() || this.execution?.isComplete === false) return;
    // At the start of a cluster nobody shall be fenced, or left without resources, for being a little late
    const patience = Math.max(this.host.startEnds() ?? 0, this.inherited.until);
    if (patience > this.host.now()) {
      this.rechecks.plan('time', patience);
      return;
    }
    if (this.owesConfiguration) this.writeConfiguration();
    this.owesConfiguration = false;
    this.host.enter('S_POLICY_ENGINE', input);
    this.isStale = false;
    this.asked = ++this.questions;
    this.host.emit({ kind: 'schedule', id: this.asked });
  }

  private decideSoon(): void {
    const { transitionDelay } = this.host.options;
    if (transitionDelay > 0) this.rechecks.plan('delay', this.host.now() + transitionDelay);
    else this.decide('I_PE_CALC');
  }

  /** The scheduler is being asked about the CIB as it is now: what was told of it until now is in there. */
  queried(id: number): void {
    if (id === this.asked) this.isStale = false;
  }

  scheduled(id: number, graph: TransitionGraph, inputFile: string | undefined): void {
    if (id !== this.asked) return;
    this.asked = undefined;
    if (this.isStale || this.integration.isUnderWay) {
      this.decide('I_PE_CALC');
      return;
    }
    this.execution = new TransitionExecution(graph, this.host.options.limits);
    this.host.emit(this.story.begin(this.execution, inputFile));
    this.host.enter('S_TRANSITION_ENGINE', 'I_PE_SUCCESS');
    this.advance();
  }

  /** Without a scheduler nothing can be decided: it is asked again when something changes, or after a while. */
  unscheduled(id: number, error: CibError): void {
    if (id !== this.asked) return;
    this.asked = undefined;
    this.log('error', `The scheduler did not decide: ${error.message}`);
    this.rest('I_TE_SUCCESS');
  }

  private rest(input: string): void {
    const { recheckInterval } = this.host.options;
    const recheckBy = this.execution?.graph.recheckBy ?? 0;
    const left = recheckBy > 0 ? Math.max(1, recheckBy - this.host.time()) * 1000 : 0;
    for (const wait of [recheckInterval, left]) if (wait > 0) this.rechecks.plan('time', this.host.now() + wait);
    if (this.isStale) this.decide('I_PE_CALC');
    else this.host.enter('S_IDLE', input);
  }

  /**
   * The transition does not fit any more, or there is none: the scheduler is to look again.
   * @param priority what has at least this goes on
   */
  abort(reason: string, { priority = INFINITY_SCORE, sequel = 'restart' as Sequel, path = '' } = {}): void {
    const { execution } = this;
    this.story.because(reason, path);
    if (execution && !execution.isComplete) {
      const isNews = execution.abort(priority, sequel, reason);
      const where = path === '' ? '' : ` | path=${path}`;
      if (priority > 0)
        this.log(isNews ? 'notice' : 'info', `Transition ${execution.graph.id} aborted: ${reason}${where}`);
    } else if (this.asked !== undefined || this.integration.isUnderWay) this.isStale = true;
    else if (sequel === 'restart') {
      this.log('info', `Something to decide: ${reason}`);
      this.decideSoon();
    }
  }

  /** Begin what can begin; if all is done, go on to what follows. */
  private advance(): void {
    const { execution } = this;
    // An action may end, and make others possible, while it begins
    if (!execution || execution.isComplete || this.isAdvancing) return;
    this.isAdvancing = true;
    for (let begun = execution.advance(this.host.now()); begun.length > 0; begun = execution.advance(this.host.now()))
      for (const action of begun) this.begin(action);
    this.isAdvancing = false;
    if (execution.isComplete) this.conclude(execution);
  }

  private conclude(execution: TransitionExecution): void {
    this.host.emit(this.story.end(execution));
    if (execution.sequel === 'restart') this.decideSoon();
    else if (execution.sequel === 'shutdown') this.host.stop();
    else this.rest('I_TE_SUCCESS');
  }

  private begin(action: GraphAction): void {
    const { kind, task, node, router } = action;
    if (kind === 'pseudo') {
      // A guest node is fenced by the end of its machine, or of its host.
      if (task === 'stonith' && node) this.fencing.markDown(node.name);
      for (const effect of maintenanceEffects(action)) this.host.emit(effect);
      return;
    }
    if (kind === 'fencing') {
      this.fencing.request(action, this.execution?.graph.fencingTimeout ?? 60_000);
      return;
    }
    if (kind === 'cluster') this.log('info', `Handling controller request '${action.id}' (${task} on ${node?.name})`);
    const effects = clusterEffects(action);
    const target = this.host.nodes.byName(router ?? node?.name ?? '');
    if (effects.length > 0) {
      for (const effect of effects) this.host.emit(effect);
      // The node would tell the next coordinator of the failure again.
      if (task === 'clear_failcount' && target?.online) this.host.ask(target, action, this.keyOf(action));
      this.end(action, true);
    } else if (!target || target.online === 0) {
      this.log('warning', `Action ${action.id} (${action.key}) fails: ${router ?? node?.name} is not there`);
      this.end(action, false);
    } else if (task === 'do_shutdown') {
      if (target === this.host.self) this.execution?.abort(0, 'shutdown', 'local shutdown');
      else this.host.emit({ kind: 'send', message: { kind: 'stop', node: target.id } });
    } else this.host.ask(target, task === 'lrm_delete' ? { ...action, task: 'delete' } : action, this.keyOf(action));
  }

  private keyOf({ id, expected }: GraphAction): string {
    const transition = this.execution?.graph.id ?? -1;
    return writeKey({ action: id, transition, expected, coordinator: this.name });
  }

  /** The end of an action, by its own word; what it makes possible begins. */
  private end({ id }: GraphAction, succeeded: boolean): void {
    this.execution?.confirm(id, succeeded);
    if (!succeeded) this.abort('Action failed');
  }

  answer({ key, exitStatus, refused }: Answer): void {
    const parts = readKey(key);
    const { execution } = this;
    if (!parts || parts.coordinator !== this.name || parts.transition !== execution?.graph.id) return;
    const succeeded = refused === undefined && exitStatus === parts.expected;
    if (execution.confirm(parts.action, succeeded) && !succeeded) this.abort('Event failed', { priority: 1 });
    this.advance();
  }

  observe(patch: Element): void {
    for (const observation of observe(patch)) {
      this.inherited.observe(observation);
      this.observer.take(observation);
    }
    this.advance();
  }

  /** The fencer's answer to a request of the transition. */
  fenced(id: number, result: FencingAction | CibError): void {
    const action = this.execution?.action(id);
    if (action?.kind !== 'fencing' || this.execution?.isConfirmed(id)) return;
    const sequel = this.fencing.judge(action, result);
    this.execution?.confirm(id, sequel === 'done');
    if (sequel !== 'done') this.abort('Stonith failed', { sequel });
    this.advance();
  }

  /** Somebody had a node fenced, be it this coordinator. */
  fencingTold({ target, state, action, client }: FencingAction): void {
    if (state !== 'success' || action === 'on') return;
    // What a person confirms counts whatever becomes of the transition's own attempt.
    const isOwn = client.startsWith('pacemaker-controld');
    if (isOwn && this.execution?.takesDown(this.fencing.idOf(target))?.kind === 'fencing') return;
    this.fencing.markDown(target);
    this.abort('External Fencing Operation');
    this.advance();
  }

  fencerLost(): void {
    const lost = this.execution?.loseFencer() ?? [];
    for (const { id, key } of lost) this.log('notice', `Failing action ${id} (${key}): fencer terminated`);
    if (lost.length > 0) this.abort('Stonith failed');
    this.advance();
  }

  get deadline(): number | undefined {
    const due = [this.rechecks.deadline, this.execution?.deadline].filter((at) => at !== undefined);
    return due.length > 0 ? Math.min(...due) : undefined;
  }

  tick(): void {
    const now = this.host.now();
    for (const action of this.execution?.overdue(now) ?? []) {
      this.log('error', describeLateness(action, this.execution?.graph.networkDelay ?? 0));
      this.execution?.confirm(action.id, false);
      for (const record of recordLost(action, this.keyOf(action), this.host.time())) this.write(record);
      this.abort('Action lost');
    }
    if (this.rechecks.take(now)) this.decide('I_PE_CALC');
    this.advance();
  }
}
