import { parseXml } from '../../../cib/xml/parse.js';
import { readGraph } from '../../../daemon/controller/transition/graph.js';
import { REMOTE } from './configuration.js';
import { calculate } from './machine.js';
import type { Site } from './site.js';

/** How long an idle DC may take to notice work: a slow notification, or a timer that counts whole seconds. */
const NOTICE_TIMEOUT_MS = 3000;
/**
 * The scheduler repeats the notifications of a blocked stop in every transition, and leaves an expired fail count
 * that has no history entry to `cluster-recheck-interval`.
 */
const NO_WORK = new Set(['notify', 'clear_failcount']);
const MAX_LOG_LINES = 20_000;

/** Judges a simulation run from outside, by what really runs and which hosts are really switched off. */
export class Oracle {
  violation: string | undefined;
  /** Once agents have failed or lied, a dependant may outlive what it depends on. */
  checksDependencies = true;
  /** By node, the faults for which it has not been fenced yet. */
  private readonly faults = new Map<string, number>();
  /** Fenced, and not known to have rejoined. */
  private readonly fenced = new Set<string>();
  /** Reports of fencing whose fencer was lost or has restarted; every node logs each. */
  private readonly orphaned = new Set<string>();
  private stateChanges = 0;

  constructor(private readonly site: Site) {
    site.onLogged = (line) => {
      if (line.includes('State transition')) this.stateChanges++;
      // The device may still switch, but nobody is left to learn the result.
      const [report = '', target = ''] =
        /Peer (\S+) was not terminated .*(?:Fencer of \S+ was lost|earlier fencer process)/.exec(line) ?? [];
      if (this.faults.has(target) && !this.orphaned.has(report)) this.blame(target);
      this.orphaned.add(report);
      if (site.log.length === MAX_LOG_LINES) this.fail('the cluster is in a busy loop');
      if (/Invariant violated|internal error|did not send .* result/.test(line)) this.fail(line);
    };
  }

  fail(what: string): void {
    this.violation ??= `after ${Math.round(this.site.timeline.now)} ms: ${what}`;
    this.site.log.push(`!!! ${what}`);
  }

  /** A fault allows one fencing of the node. */
  blame(name: string): void {
    this.faults.set(name, (this.faults.get(name) ?? 0) + 1);
  }

  /**
   * A host, the network or a daemon has failed, and may have taken the knowledge with it that some node is down.
   * It may also have carried the remote node's connection.
   */
  knowledgeLost(): void {
    const { hosts, machines } = this.site;
    this.blame(REMOTE);
    for (const { id, name } of hosts) {
      const machine = machines.get(id);
      const isEstablished = machine?.controller?.controller.operations.hasHistory && !machine.isShuttingDown;
      if (!isEstablished || this.faults.has(name)) this.blame(name);
    }
  }

  switchedOff(name: string): void {
    const faults = this.faults.get(name) ?? 0;
    // The scheduler fences a remote node again once its connection cannot start anywhere.
    if (faults === 0 && name === REMOTE && !this.site.remote.isUp) return;
    if (faults === 0)
      this.fail(this.fenced.has(name) ? `${name} was fenced twice for one fault` : `healthy ${name} was fenced`);
    if (name !== REMOTE) this.knowledgeLost();
    this.faults.set(name, faults - 1);
    this.fenced.add(name);
  }

  /** The cluster has recovered from all faults so far. */
  recovered(): void {
    this.faults.clear();
    this.fenced.clear();
    this.orphaned.clear();
  }

  private promoted(resource: string): string[] {
    const { reality } = this.site;
    return reality.places(resource).filter((node) => reality.of(node).get(resource) === 'promoted');
  }

  checkResources(): void {
    const { reality, configuration } = this.site;
    for (const resource of configuration.exclusive) {
      const places = reality.places(resource);
      if (places.length > 1) this.fail(`${resource} runs on ${places.join(' and ')}`);
    }
    for (const resource of configuration.promotable) {
      const places = this.promoted(resource);
      if (places.length > 1) this.fail(`${resource} is promoted on ${places.join(' and ')}`);
    }
    if (!this.checksDependencies) return;
    for (const [first, then] of configuration.dependencies)
      for (const place of reality.places(then))
        if (!reality.of(place).has(first)) this.fail(`${then} runs on ${place} without ${first}`);
  }

  get isAsConfigured(): boolean {
    const { reality, configuration, nodelist, isIdle } = this.site;
    return (
      isIdle &&
      configuration.exclusive.every((resource) => reality.places(resource).length === 1) &&
      configuration.dependencies.every(([first, then]) => reality.places(first)[0] === reality.places(then)[0]) &&
      configuration.cloned.every((resource) => nodelist.every(({ name }) => reality.of(name).has(resource))) &&
      configuration.promotable.every((resource) => this.promoted(resource).length === 1)
    );
  }

  /** If the DC is idle and stays so, the scheduler must have nothing to do. */
  async checkIdle(): Promise<void> {
    const { dc, timeline } = this.site;
    const isIdle = () => dc?.controller?.controller.state === 'S_IDLE' && dc.all.every(({ isRunning }) => isRunning);
    if (!dc || !isIdle()) return;
    const before = this.stateChanges;
    const now = dc.system.clock.now();
    let cib: string | undefined;
    dc.openCib(dc.system, 'crm_simulate')
      .then((client) => client.queryText({ operation: 'query' }))
      .then(
        (text) => (cib = text),
        () => {},
      );
    await timeline.play(NOTICE_TIMEOUT_MS);
    if (cib === undefined || this.stateChanges !== before || !isIdle()) return;
    const { synapses } = readGraph(parseXml(calculate({ cib, now, transition: 0 })));
    const hasJoined = (name: string) => dc.controller?.controller.nodes.byName(name)?.controller === 'joined';
    const work = synapses
      .map(({ action }) => action)
      .filter(({ kind, task }) => kind !== 'pseudo' && !NO_WORK.has(task))
      // In maintenance mode, it also cancels a monitor again of which only a failure is left.
      .filter(({ task, key }) => task !== 'cancel' || cib?.includes(`id="${key}"`))
      // And there a lost connection is not recovered, so the remote node's monitors cannot be cancelled.
      .filter(({ task, router }) => task !== 'cancel' || router === undefined || hasJoined(router));
    if (work.length === 0) return;
    // In maintenance mode, probes behind a failed remote connection wait for a restart that is not in the graph.
    const isBehindConnection = work.every(({ task, node }) => task === 'monitor' && node?.name === REMOTE);
    if (isBehindConnection && /"maintenance-mode" value="true"/.test(cib) && cib.includes(`${REMOTE}_last_failure_0`))
      return;
    // An instance whose promotion failed is preferred again once it has restarted. Acting on that at once would loop.
    if (cib.includes('fail-count-db#promote_0') && work.every(({ key }) => /^db_(?:monitor|demote|promote)/.test(key)))
      return;
    this.site.log.push(cib);
    this.fail(`the DC is idle, but the scheduler wants ${work.map(({ key }) => key).join(', ')}`);
  }
}
