import type { Execution } from '../../../daemon/agents/execute.js';
import type { ResourceAction } from '../../../daemon/clients/executor/executor.js';
import type { FencingAction } from '../../../daemon/clients/fencer/fencer.js';
import type { Member } from '../../../daemon/clients/membership/membership.js';
import { readKey } from '../../../daemon/controller/transition/key.js';
import { Allowances } from './allowances.js';
import { REMOTE } from './configuration.js';
import { overlookedWork } from './idle.js';
import type { Site } from './site.js';
import { TicketRules } from './ticket.js';

/** How long an idle DC may take to notice work: a slow notification, or a timer that counts whole seconds. */
const NOTICE_TIMEOUT_MS = 3000;
/** How long a result may take to reach the CIB. */
const RECORDING_MS = 1000;
const MAX_LOG_LINES = 20_000;

/** Judges a simulation run from outside, by what really runs and which hosts are really switched off. */
export class Oracle {
  violation: string | undefined;
  /** Until the cluster has recovered from a failed or lying agent, a dependant may outlive what it depends on. */
  checksDependencies = true;
  /** The interlock is a second line of defence, so its action shows a fault in the first. */
  allowsRefusals = false;
  readonly allowances: Allowances;
  readonly ticket: TicketRules;
  /** A DC has reached `fencing-max-attempts` since the cluster last recovered. */
  hasGivenUp = false;
  /** Fenced since the cluster last recovered. */
  private readonly fenced = new Set<string>();
  /** Reports of fencing whose fencer was lost or has restarted; every node logs each. */
  private readonly orphaned = new Set<string>();
  /** By `NODE BOOT RESOURCE`, while restarts are forbidden. */
  private readonly stopped = new Set<string>();
  private isHealthy = (_node: string, _resource: string): boolean => false;
  /** By node, when its last action ended. */
  private readonly resultAt = new Map<string, number>();
  /** By `NODE RESOURCE`, when its last recurring monitor began. */
  private readonly monitoredAt = new Map<string, number>();
  private stateChanges = 0;

  constructor(private readonly site: Site) {
    this.allowances = new Allowances(site);
    this.ticket = new TicketRules(site, this.allowances);
    site.onStopped = (name) => this.allowances.fencerLost(name);
    site.onFencingResult = (action) => this.checkFencingResult(action);
    site.reality.onEnd((node, action, execution) => this.actionEnded(node, action, execution));
    site.reality.onBegin = (node, action) => this.checkAction(node, action);
    if (site.configuration.fencing !== 'none') site.reality.onChange(() => this.checkResources());
    site.onLogged = (line) => this.read(line);
  }

  private read(line: string): void {
    const node = line.slice(0, line.indexOf(' '));
    if (line.includes('State transition')) this.stateChanged(line);
    if (line.includes('Quorum lost')) this.quorumLost(node);
    if (line.includes('Shutdown complete')) this.allowances.witnesses.noteDown(node);
    if (line.includes(' fencer ')) this.followFencer(line);
    if (line.includes('was not terminated')) this.fencingFailed(line);
    // The loss of a node can redirect a resource that has stopped for a move.
    if (line.includes('is no longer a peer')) this.stopped.clear();
    if (line.includes(`operation for ${REMOTE} on`)) this.followConnection(node, line);
    if (line.includes(`(${REMOTE}_migrate_from_0) was pending`)) this.allowances.grantOnce(REMOTE);
    this.hasGivenUp ||= line.includes('Too many failures');
    if (this.site.log.length === MAX_LOG_LINES) this.fail('the cluster is in a busy loop');
    if (/Invariant violated|internal error|did not send .* result/.test(line)) this.fail(line);
    if (line.includes('Interlock refused') && !this.allowsRefusals) this.fail(line);
  }

  private stateChanged(line: string): void {
    const [, joined] = /^(\S+) .*-> S_(?:NOT_DC|POLICY_ENGINE)/.exec(line) ?? [];
    this.stateChanges++;
    if (!joined) return;
    this.allowances.witnesses.join(joined);
    // It was fenced from its disk, and has joined without having heard of that.
    if (this.site.reality.revoked.has(joined) && this.fenced.has(joined)) this.allowances.grantOnce(joined);
  }

  private quorumLost(name: string): void {
    const { options } = this.site.configuration;
    this.allowances.witnesses.lose(name);
    if (options['no-quorum-policy'] === 'fence') this.allowances.grant(name);
    if (options['fence-remote-without-quorum'] === 'true') this.allowances.grant(REMOTE);
  }

  private followConnection(source: string, line: string): void {
    if (line.includes('execution of migrate_to')) this.allowances.migrations.set(REMOTE, { source });
    // Each attempt to connect to a remote node that is off plans a placement, and its failure another.
    if (line.includes('error: Result of start')) this.stopped.clear();
    if (/Result of (?:migrate_from|stop)/.test(line)) this.allowances.migrations.delete(REMOTE);
  }

  private followFencer(line: string): void {
    const order = /^(\S+) .*Requesting that (\S+) perform '(?:off|reboot)' action targeting (\S+) .*id=(\w+)/.exec(
      line,
    );
    const [, owner = '', delegate = '', target = '', id] = order ?? [];
    if (id) this.allowances.ordered(id, target, owner, delegate);
    const [, reported] = /Operation '\w+' targeting \S+ (?:by|for) .*id=(\w+)/.exec(line) ?? [];
    if (reported) this.allowances.reported(reported);
    if (line.includes('was in another partition')) this.allowances.fencersLost();
  }

  /** The device may have switched, but nobody is left to learn the result. */
  private fencingFailed(line: string): void {
    const [report = '', target = ''] =
      /Peer (\S+) was not terminated .*(?:Fencer of \S+ was lost|earlier fencer process)/.exec(line) ?? [];
    const mayHaveSwitched = this.fenced.has(target) || this.site.power.isSwitching(target);
    if (mayHaveSwitched && !this.orphaned.has(report)) this.allowances.grant(target);
    this.orphaned.add(report);
  }

  fail(what: string): void {
    this.violation ??= `after ${Math.round(this.site.timeline.now)} ms: ${what}`;
    this.site.log.push(`!!! ${what}`);
  }

  switchedOff(name: string): void {
    if (!this.allowances.take(name))
      this.fail(this.fenced.has(name) ? `${name} was fenced twice for one fault` : `healthy ${name} was fenced`);
    if (name !== REMOTE && this.site.isServing(name)) this.allowances.nodeLost(name);
    else this.allowances.fencerLost(name);
    const isRecording = this.site.timeline.now < (this.resultAt.get(name) ?? -Infinity) + RECORDING_MS;
    if (isRecording && this.site.configuration.fencing === 'disk') this.allowances.grantOnce(name);
    this.allowances.witnesses.noteDown(name);
    this.fenced.add(name);
  }

  /** Whatever the devices and levels, a success means that the boot it names can do no more harm. */
  private checkFencingResult({ state, action, target, boot }: FencingAction): void {
    const isUp = boot !== undefined && this.site.machineOf(target)?.bootId === boot;
    if (state === 'success' && action !== 'on' && isUp && !this.site.reality.revoked.has(target))
      this.fail(`${target} counts as fenced, but runs`);
  }

  private actionEnded(node: string, { action, interval, userData }: ResourceAction, end: Execution): void {
    const { configuration, reality } = this.site;
    this.resultAt.set(node, this.site.timeline.now);
    // A result that is recorded after the fencing makes the node look active again.
    if (reality.revoked.has(node) && this.fenced.has(node)) this.allowances.grantOnce(node);
    const isProbe = action === 'monitor' && interval === 0;
    const hasFailed = end.status !== 'cancelled' && end.exit !== readKey(userData)?.expected;
    // A demotion takes the `on-fail` of the promoted role's monitor.
    const onFail = configuration.operations[action === 'demote' ? 'monitor' : action]?.['on-fail'];
    if (hasFailed && !isProbe && onFail === 'fence') this.allowances.grantWithRemote(node);
  }

  /** The cluster has recovered from all faults so far. */
  recovered(): void {
    this.allowances.clear();
    this.fenced.clear();
    this.orphaned.clear();
    this.ticket.recovered();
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
    const key = `${node} ${this.site.bootOf(node)} ${resource}`;
    const violation = this.ticket.checkAction(node, request);
    if (violation) this.fail(violation);
    if (request.interval > 0) this.monitoredAt.set(`${node} ${resource}`, this.site.timeline.now);
    if (action === 'start' && this.site.isInMajority(node)) this.allowances.joined(node);
    const { migrations } = this.allowances;
    const { source, target } = migrations.get(resource) ?? {};
    // An interrupted migration to or from a remote node is stopped on both ends.
    const isInterrupted = [source, target].some((end) => end !== undefined && this.site.remotes.has(end));
    const stopsHealthy = action === 'stop' && reality.of(node).has(resource) && this.isHealthy(node, resource);
    if (stopsHealthy && !isInterrupted) this.stopped.add(key);
    if (action === 'migrate_to')
      migrations.set(resource, { source: node, target: parameters['CRM_meta_migrate_target'] });
    if (action === 'migrate_from' || action === 'start') migrations.delete(resource);
    if (action !== 'start') return;
    if (this.stopped.has(key) && this.isHealthy(node, resource)) this.fail(`healthy ${resource} restarts on ${node}`);
    if (!this.checksDependencies || configuration.fencing === 'none') return;
    for (const [first, then] of configuration.dependencies) {
      const other = reality.performing.get(`${node} ${first}`);
      if (then === resource && (other === 'start' || other === 'stop'))
        this.fail(`${then} starts on ${node} during the ${other} of ${first}`);
    }
  }

  /** Nodes where a resource runs with access to the shared disk. */
  private places(resource: string): string[] {
    const { reality } = this.site;
    return reality.places(resource).filter((node) => !reality.revoked.has(node));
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
      this.isBestPromoted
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
    const isDiskless = ({ name }: Member) => reality.revoked.has(name) && reality.of(name).size > 0;
    return isIdle && !nodelist.some(isDiskless) && this.runsAsConfigured(nodelist);
  }

  /** A monitor that only the CIB knows of would miss a failure. @param since when the cluster has been settled */
  checkMonitors(since: number): void {
    const { exclusive, cloned, operations } = this.site.configuration;
    // A resource that is blocked, by a failure or by an operation in flight, gets no new monitor.
    const mayBlock = Object.values(operations).some((attributes) => attributes['on-fail'] === 'block');
    if (mayBlock || [...this.site.reality.performing.values()].some((action) => action !== 'monitor')) return;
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
    const before = this.stateChanges;
    const now = dc.system.clock.now();
    let cib: string | undefined;
    void this.site.query(dc).then((text) => (cib = text));
    await timeline.play(NOTICE_TIMEOUT_MS);
    if (cib === undefined || this.stateChanges !== before || !isIdle()) return;
    const hasJoined = (name: string) => dc.controller?.controller.nodes.byName(name)?.controller === 'joined';
    const work = overlookedWork({ cib, now, hasJoined, hasGivenUp: this.hasGivenUp });
    if (work.length === 0) return;
    this.site.log.push(cib);
    this.fail(`the DC is idle, but the scheduler wants ${work.map(({ key }) => key).join(', ')}`);
  }
}
