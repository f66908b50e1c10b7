import type { Request } from '../../../cib/operations/request.js';
import type { Execution } from '../../../daemon/agents/execute.js';
import type { ResourceAction } from '../../../daemon/clients/executor/executor.js';
import type { FencingAction } from '../../../daemon/clients/fencer/fencer.js';
import type { Member } from '../../../daemon/clients/membership/membership.js';
import { readKey } from '../../../daemon/controller/transition/key.js';
import { REMOTE } from './configuration.js';
import { FencingRules } from './fencing-rules.js';
import { overlookedWork } from './idle.js';
import { InstanceRules } from './instances.js';
import type { Site } from './site.js';
import { TicketRules } from './ticket.js';

/** How long an idle DC may take to notice work: a slow notification, or a timer that counts whole seconds. */
const NOTICE_TIMEOUT_MS = 3000;
const MAX_LOG_LINES = 20_000;

/** Judges a simulation run from outside, by what really runs and which hosts are really switched off. */
export class Oracle {
  violation: string | undefined;
  /** Until the cluster has recovered from a failed or lying agent, a dependant may outlive what it depends on. */
  checksDependencies = true;
  /** The interlock is a second line of defence, so its action shows a fault in the first. */
  allowsRefusals = false;
  readonly fencing: FencingRules;
  readonly instances: InstanceRules;
  readonly ticket: TicketRules;
  /** A DC has reached `fencing-max-attempts` since the cluster last recovered. */
  hasGivenUp = false;
  /** By `NODE BOOT PEERS RESOURCE`, while restarts are forbidden. */
  private readonly stopped = new Set<string>();
  private isHealthy = (_node: string, _resource: string): boolean => false;
  /** By resource, both ends of a migration that has begun and not ended. */
  private readonly migrations = new Map<string, readonly string[]>();
  /** An action has failed under `on-fail=block` since the last cleanup. */
  mayBeBlocked = false;
  private isConnectingInVain = false;
  /** By node, the id of its fencing that was reported as failed, until another succeeds. */
  private readonly failedFencing = new Map<string, string>();
  /** By `NODE RESOURCE`, when its last recurring monitor began. */
  private readonly monitoredAt = new Map<string, number>();

  constructor(private readonly site: Site) {
    this.fencing = new FencingRules(site);
    this.instances = new InstanceRules(site);
    this.ticket = new TicketRules(site, this.fencing);
    site.onQuorumLost = (name) => this.quorumLost(name);
    site.onChange = (request) => this.operatorActs(request);
    site.reality.onConnection = ({ action }) => this.connectionChanges(action);
    site.onFencingResult = (action) => this.checkFencingResult(action);
    site.reality.onEnd((node, action, execution) => this.actionEnded(node, action, execution));
    site.reality.onBegin = (node, action) => this.checkAction(node, action);
    if (site.configuration.fencing !== 'none') site.reality.onChange(() => this.checkResources());
    site.onLogged = (line) => this.read(line);
  }

  /** The log only shows that the product has given up or has a bug. It never justifies anything else. */
  private read(line: string): void {
    this.hasGivenUp ||= line.includes('Too many failures');
    if (this.site.log.length === MAX_LOG_LINES) this.fail('the cluster is in a busy loop');
    if (/Invariant violated|internal error|did not send .* result/.test(line)) this.fail(line);
    if (line.includes('Interlock refused') && !this.allowsRefusals) this.fail(line);
  }

  private quorumLost(name: string): void {
    const { options } = this.site.configuration;
    this.fencing.lostQuorum();
    if (options['no-quorum-policy'] === 'fence') this.fencing.blame(name);
    if (options['fence-remote-without-quorum'] === 'true') this.fencing.blame(REMOTE);
  }

  private operatorActs({ input }: Request): void {
    const restricts = input?.some((pair) => /^(?:standby|stop-all-resources)$/.test(pair.get('name') ?? ''));
    if (restricts) this.fencing.isTakeoverInDoubt = true;
  }

  private connectionChanges(action: string): void {
    if (action === 'migrate_to') this.fencing.isTakeoverInDoubt = true;
    // Each attempt to connect to a remote node that is off plans a placement, and its failure another.
    if (action === 'start' && !this.site.remote.isUp) this.isConnectingInVain = true;
  }

  fail(what: string): void {
    this.violation ??= `after ${Math.round(this.site.timeline.now)} ms: ${what}`;
    this.site.log.push(`!!! ${what}`);
  }

  switchedOff(name: string): void {
    const violation = this.fencing.check(name);
    if (violation) this.fail(violation);
  }

  /** Whatever the devices and levels, a success means that the boot it names can do no more harm. */
  private checkFencingResult({ id, state, action, target, boot }: FencingAction): void {
    if (action !== 'on' && state !== 'success') this.failedFencing.set(target, id);
    else if (this.failedFencing.get(target) !== id) this.failedFencing.delete(target);
    const isUp = boot !== undefined && this.site.machineOf(target)?.bootId === boot;
    if (state === 'success' && action !== 'on' && isUp && !this.site.reality.revoked.has(target))
      this.fail(`${target} counts as fenced, but runs`);
  }

  private actionEnded(node: string, { action, interval, userData }: ResourceAction, end: Execution): void {
    const { configuration } = this.site;
    const isProbe = action === 'monitor' && interval === 0;
    const hasFailed = end.status !== 'cancelled' && end.exit !== readKey(userData)?.expected;
    // A demotion takes the `on-fail` of the promoted role's monitor.
    const onFail = configuration.operations[action === 'demote' ? 'monitor' : action]?.['on-fail'];
    if (!hasFailed || isProbe) return;
    if (onFail === 'fence') this.fencing.blame(node);
    if (onFail === 'standby') this.fencing.isTakeoverInDoubt = true;
    if (onFail === 'block') this.mayBeBlocked = true;
  }

  /** The cluster has recovered from all faults so far. */
  recovered(): void {
    this.fencing.recovered();
    this.isConnectingInVain = false;
    this.ticket.recovered();
    this.failedFencing.clear();
    this.hasGivenUp = false;
    this.checksDependencies = true;
  }

  /** From now on, a healthy resource may move, but not stop and start again on its node. */
  forbidRestarts(isHealthy: (node: string, resource: string) => boolean): void {
    this.isHealthy = isHealthy;
  }

  private checkAction(node: string, request: ResourceAction): void {
    const { reality, configuration } = this.site;
    const { resource, action, parameters } = request;
    // The loss of a further node can redirect a resource that has stopped for a move.
    const key = `${node} ${this.site.bootOf(node)} ${this.site.peersOf(node)} ${resource}`;
    const violation = this.ticket.checkAction(node, request);
    if (violation) this.fail(violation);
    if (request.interval > 0) this.monitoredAt.set(`${node} ${resource}`, this.site.timeline.now);
    this.fencing.agentRuns(node);
    const { migrations } = this;
    // An interrupted migration to or from a remote node is stopped on both ends.
    const isInterrupted = migrations.get(resource)?.some((end) => this.site.remotes.has(end));
    const stopsHealthy = action === 'stop' && reality.of(node).has(resource) && this.isHealthy(node, resource);
    if (stopsHealthy && !isInterrupted && !this.instances.mayRestart(resource)) this.stopped.add(key);
    if (action === 'migrate_to') migrations.set(resource, [node, parameters['CRM_meta_migrate_target'] ?? '']);
    if (action === 'migrate_from' || action === 'start') migrations.delete(resource);
    if (action !== 'start') return;
    const restarts = this.stopped.has(key) && !this.isConnectingInVain;
    if (restarts && this.isHealthy(node, resource)) this.fail(`healthy ${resource} restarts on ${node}`);
    if (!this.checksDependencies || configuration.fencing === 'none') return;
    for (const [first, then] of configuration.dependencies) {
      const other = reality.performing.get(`${node} ${first}`);
      if (then === resource && (other === 'start' || other === 'stop'))
        this.fail(`${then} starts on ${node} during the ${other} of ${first}`);
    }
  }

  /** `requires=unfencing` is the default, and is never drawn. */
  private needsDisk(resource: string): boolean {
    return resource !== 'c' || this.site.configuration.clone?.['requires'] === undefined;
  }

  /** Nodes where a resource runs, with access to the shared disk if it needs that. */
  private places(resource: string): string[] {
    const { reality } = this.site;
    return reality.places(resource).filter((node) => !reality.revoked.has(node) || !this.needsDisk(resource));
  }

  private promoted(resource: string): string[] {
    return this.places(resource).filter((node) => this.site.reality.of(node).get(resource) === 'promoted');
  }

  private checkResources(): void {
    const { reality, configuration } = this.site;
    for (const resource of configuration.exclusive) {
      const places = this.places(resource);
      if (places.length > 1) this.fail(`${resource} runs on ${places.join(' and ')}`);
    }
    for (const resource of configuration.promotable) {
      const places = this.promoted(resource);
      if (places.length > 1) this.fail(`${resource} is promoted on ${places.join(' and ')}`);
    }
    const violation = this.instances.check();
    if (violation) this.fail(violation);
    if (!this.checksDependencies) return;
    for (const [first, then] of configuration.dependencies)
      for (const place of this.places(then))
        if (!reality.of(place).has(first)) this.fail(`${then} runs on ${place} without ${first}`);
  }

  runsAsConfigured(nodes: readonly Member[]): boolean {
    const { exclusive, dependencies, cloned, promotable } = this.site.configuration;
    return (
      exclusive.every((resource) => this.ticket.isExpected(resource, this.places(resource).length)) &&
      dependencies.every(([first, then]) => this.places(first)[0] === this.places(then)[0]) &&
      cloned.every((resource) => nodes.every(({ name }) => this.places(resource).includes(name))) &&
      promotable.every((resource) => this.ticket.isExpected(resource, this.promoted(resource).length)) &&
      this.isBestPromoted &&
      this.instances.areAsConfigured(nodes.length)
    );
  }

  private get isBestPromoted(): boolean {
    const { scores, configuration } = this.site;
    const best = Math.max(...this.places('db').map((node) => scores.of(node)));
    return !configuration.agentSetsScores || this.promoted('db').every((node) => scores.of(node) === best);
  }

  get isAsConfigured(): boolean {
    const { reality, nodelist, isIdle } = this.site;
    // A node is unfenced only for an action that needs its disk.
    const isDiskless = ({ name }: Member) =>
      reality.revoked.has(name) && (reality.of(name).size > 0 || this.site.isInFencedBoot(name));
    return isIdle && !nodelist.some(isDiskless) && this.runsAsConfigured(nodelist);
  }

  /** The nodes that are still fenced from their disk and run nothing that needs it, while all services run. */
  get idleFencedNodes(): Member[] {
    const { site } = this;
    if (!this.runsAsConfigured(site.nodelist)) return [];
    const isIdle = (name: string) => ![...site.reality.of(name).keys()].some((resource) => this.needsDisk(resource));
    return site.nodelist.filter(({ name }) => site.isInFencedBoot(name) && isIdle(name));
  }

  /** The nodes whose disk a device has taken in an operation that was reported as failed. */
  get unknowinglyFencedNodes(): string[] {
    return [...this.failedFencing.keys()].filter((name) => this.site.isInFencedBoot(name));
  }

  /** A monitor that only the CIB knows of would miss a failure. @param since when the cluster has been settled */
  checkMonitors(since: number): void {
    const { exclusive, cloned } = this.site.configuration;
    // A resource that is blocked, by a failure or by an operation in flight, gets no new monitor.
    if (this.mayBeBlocked || [...this.site.reality.performing.values()].some((action) => action !== 'monitor')) return;
    for (const resource of [...exclusive, ...cloned])
      for (const node of this.places(resource))
        if ((this.monitoredAt.get(`${node} ${resource}`) ?? 0) < since)
          this.fail(`${resource} is not monitored on ${node}`);
  }

  /** If the DC is idle and stays so, the scheduler must have nothing to do. */
  async checkIdle(): Promise<void> {
    const { dc, timeline } = this.site;
    const isIdle = () => dc?.controller?.controller.state === 'S_IDLE' && dc.all.every(({ isRunning }) => isRunning);
    const isKeptOut = ({ name }: Member) =>
      dc?.controller?.controller.ledger.pendingFor(name).length && !this.site.isServing(name);
    if (!dc || !isIdle() || this.site.nodelist.some(isKeptOut)) return;
    const before = dc.controller?.controller.dc?.execution;
    const now = dc.system.clock.now();
    let cib: string | undefined;
    void this.site.query(dc).then((text) => (cib = text));
    await timeline.play(NOTICE_TIMEOUT_MS);
    if (cib === undefined || dc.controller?.controller.dc?.execution !== before || !isIdle()) return;
    const hasJoined = (name: string) => dc.controller?.controller.nodes.byName(name)?.controller === 'joined';
    const work = overlookedWork({ cib, now, hasJoined, hasGivenUp: this.hasGivenUp });
    if (work.length === 0) return;
    this.site.log.push(cib);
    this.fail(`the DC is idle, but the scheduler wants ${work.map(({ key }) => key).join(', ')}`);
  }
}
