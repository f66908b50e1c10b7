import { Element } from '../../../cib/xml/element.js';
import { loadEngine } from '../../../cib/xpath/select.js';
import { fencerOver } from '../../../lib/clients/fencer/live.js';
import type { Member } from '../../../lib/clients/membership/membership.js';
import { Random } from '../random.js';
import { choresOf } from './chores.js';
import { Faults } from './faults.js';
import { drawFeatures, type Features } from './features.js';
import { failDuringLongAction, injectLongAction } from './long-faults.js';
import type { Machine } from './machine.js';
import { cleanUp, clearFailCounts, clusterOption, metaAttributes, replaceExtra, standby, ticket } from './operator.js';
import { Oracle } from './oracle.js';
import { Outage } from './outage.js';
import { loseExecutors } from './races.js';
import { Remedies } from './remedies.js';
import { Site } from './site.js';
import { readStatus } from './status.js';
import { recoveryDelayOf, stallOf } from './timings.js';

const RECOVERY_TIMEOUT_MS = 400_000;
/** A burst of faults can need this many recoveries in a row, each with a boot. */
const MAX_RECOVERIES = 4;
/** Longer than any injected fault lasts by itself, and than a monitor interval. */
const QUIET_PERIOD_MS = 15_000;
const CLEANUP_INTERVAL_MS = 45_000;
/** Longer than the slowest boot. */
const REMOTE_POWER_ON_DELAY_MS = 300_000;
const POLL_INTERVAL_MS = 500;
const RELEASE_INTERVAL_MS = 2000;
const STEP_TIMEOUT_MS = 8000;
/** Log lines that begin or end a step of the cluster's reaction to a fault. */
const STEP = /Request|Result of|Asking|State transition|terminated|is fenced|state is now/;

const MANAGED = { 'target-role': 'Started', 'is-managed': 'true', maintenance: 'false' };

/** One simulation run of the whole stack. */
export class Run {
  readonly site: Site;
  readonly oracle: Oracle;
  readonly faults: Faults;
  /** Whether the operator puts a node online that has started in standby. */
  releasesNodes = true;
  private releaseAt = 0;
  private readonly remedies: Remedies;

  /** @param features of the cluster; a seed draws them, with or without fencing */
  constructor(
    private readonly seed: number,
    features: Features | boolean = true,
  ) {
    const random = new Random(seed);
    this.site = new Site(random, typeof features === 'boolean' ? drawFeatures(random, features) : features);
    this.oracle = new Oracle(this.site);
    this.faults = new Faults(this.site, this.oracle);
    this.remedies = new Remedies(this.site, this.faults);
  }

  /**
   * @param script runs on the started cluster, instead of random faults
   * @throws at the first violation, with the seed and the end of the log
   */
  async play(script?: (run: Run) => Promise<void>): Promise<void> {
    this.oracle.toleratesLimits = script === undefined;
    try {
      await this.start();
      if (script) await script(this);
      else await (this.site.configuration.fencing === 'none' ? this.splitAndMerge() : this.injectFaults());
      await this.pass(0);
    } catch (error) {
      const log = this.site.log.slice(-80).join('\n');
      throw new Error(`SEED=${this.seed} ${(error as Error).message}\n${log}`, { cause: error });
    }
  }

  async pass(duration: number, isOver?: () => boolean): Promise<void> {
    await this.site.timeline.play(duration, isOver);
    if (this.oracle.violation) throw new Error(this.oracle.violation);
  }

  private get recoveryTimeout(): number {
    const { timings } = this.site.configuration;
    return RECOVERY_TIMEOUT_MS + MAX_RECOVERIES * (recoveryDelayOf(timings) + timings.boot + (timings.longAction ?? 0));
  }

  async until(what: string, holds: () => boolean, timeout = this.recoveryTimeout): Promise<void> {
    const { timeline } = this.site;
    for (const end = timeline.now + timeout; !holds(); await this.pass(POLL_INTERVAL_MS)) {
      if (timeline.now > end) this.oracle.fail(`timed out waiting until ${what}`);
      if (this.releasesNodes) this.releaseStartedNodes();
    }
  }

  /** The operator puts the nodes online that have started in standby, once the cluster is idle. */
  private releaseStartedNodes(): void {
    const { site, oracle } = this;
    for (const machine of site.machines.values()) {
      if (!machine.startsInStandby || machine.isReleased || site.timeline.now < this.releaseAt || !site.isIdle)
        continue;
      this.releaseAt = site.timeline.now + RELEASE_INTERVAL_MS;
      void site.change(site.dc, standby(machine.node, false)).then((isMade) => {
        machine.isReleased ||= isMade;
        if (isMade) oracle.startStates.nodeReleased(machine);
      });
    }
  }

  private async start(): Promise<void> {
    const { site } = this;
    await loadEngine();
    site.remote.boot();
    // Start-up fencing can leave the remote node off, and the DC is never idle while it tries to connect.
    const cancelPowerOn = site.timeline.after(REMOTE_POWER_ON_DELAY_MS, () => site.bootAll());
    for (const node of site.nodelist) {
      site.boot(node);
      await this.pass(site.random.between(0, 500));
    }
    if (site.configuration.lossPolicy) {
      await this.until('there is a DC', () => site.isIdle);
      void site.change(site.dc, ticket(true));
    }
    await this.until('the cluster has started', () => this.oracle.isAsConfigured);
    cancelPowerOn();
  }

  /** Two bursts of faults that are repaired, then one that is not. The cluster must recover from each. */
  private async injectFaults(): Promise<void> {
    const { site, oracle, faults } = this;
    const { random } = site;
    const hasLongActions = site.configuration.timings.longAction !== undefined;
    faults.resetsRevokedNodes = random.chance(0.5) ? 'soon' : 'never';
    for (let burst = 0; burst < 2; burst++) {
      if (site.nodelist.length > 2 && !site.qdevice && random.chance(0.15)) await this.changeNodelist();
      if (choresOf(this).length > 0 && random.chance(0.3)) await this.doChore(random.pick(choresOf(this)));
      if (hasLongActions) await this.doChore(failDuringLongAction);
      if (site.configuration.agentsSurvive && random.chance(0.15)) await this.loseExecutors();
      // Without a pause, each fault follows some step of the reaction to the last one.
      const pause = random.pick([0, 0, 0, 1000, 5000, 25_000]);
      for (let count = 1 + random.below(7); count > 0; count--) {
        if (hasLongActions && random.chance(0.4)) await this.beginLongAction();
        faults.inject();
        if (random.chance(0.5)) await this.passStall();
        if (pause === 0) await this.passSteps(1 + random.below(random.pick([4, 12, 40])));
        else await this.pass(random.between(0, pause));
        if (pause > 5000) await oracle.checkIdle();
      }
      await this.pass(random.between(0, QUIET_PERIOD_MS));
      if (random.chance(0.7)) await this.passStall();
      await oracle.checkIdle();
      faults.repair();
      await this.recover();
    }
    await this.sufferOutage();
  }

  private async beginLongAction(): Promise<void> {
    injectLongAction(this.site);
    await this.pass(this.site.random.between(0, STEP_TIMEOUT_MS));
  }

  /** Amid other faults, the busy node is nearly always fenced before it can rejoin. */
  private async loseExecutors(): Promise<void> {
    const { site } = this;
    site.note('*** executors die during a slow operation');
    loseExecutors(site, this.faults, site.random.pick(site.configuration.exclusive), site.random.pick(site.nodelist));
    await this.pass(QUIET_PERIOD_MS);
  }

  async doChore(chore: (run: Run) => Promise<void>): Promise<void> {
    await this.clearFailures();
    this.site.note(`*** ${chore.name}`);
    await chore(this);
    await this.recover();
  }

  private async sufferOutage(): Promise<void> {
    const { site, oracle } = this;
    const outage = new Outage(site, oracle, this.faults);
    site.diskFaults.maybeDamageForGood();
    await this.clearFailures();
    outage.begin();
    if (site.random.chance(0.7)) await this.passStall();
    await this.passSteps(1 + site.random.below(12));
    if (site.random.chance(0.5)) outage.worsen();
    const goal = 'the remaining nodes run all resources';
    await this.until(goal, () => outage.isOver || outage.isRemoteOff, outage.deadline);
    await this.until(goal, () => outage.isOver);
    await oracle.checkIdle();
  }

  /** A fail count may ban its resource from the last node, and a blocked resource holds up a shutdown. */
  private async clearFailures(): Promise<void> {
    const { site, oracle } = this;
    let read: number;
    do {
      read = site.log.length;
      if (site.configuration.needsCleanup) void cleanUp(site);
      else clearFailCounts(site);
      await this.pass(QUIET_PERIOD_MS);
      await this.until('the cluster has settled', () => oracle.isAsConfigured);
      // A cleanup cannot help a remote node that start-up fencing has left off.
      site.outlets.restore(site.remote.name);
      site.remote.boot();
      // The restart of a guest node after its cleanup can itself leave a failure.
    } while (site.log.slice(read).some((line) => line.includes('error: Result of')));
    oracle.mayBeBlocked = false;
  }

  /** Otherwise most faults would be repaired before a long token has expired. */
  private async passStall(): Promise<void> {
    const { membership, configuration } = this.site;
    if (membership.isStalled) await this.pass(stallOf(configuration.timings), () => !membership.isStalled);
  }

  private async passSteps(count: number): Promise<void> {
    const { log, random } = this.site;
    let read = log.length;
    let steps = 0;
    await this.pass(STEP_TIMEOUT_MS, () => {
      for (; read < log.length; read++) if (STEP.test(log[read] as string)) steps++;
      return steps >= count;
    });
    await this.pass(random.between(0, random.pick([0, 10])));
  }

  async recover(): Promise<void> {
    const { site, oracle } = this;
    const requests = [
      clusterOption('maintenance-mode', false),
      clusterOption('stop-all-resources', false),
      ...site.nodelist.map((node) => standby(node, false)),
      ...site.configuration.exclusive.map((resource) => metaAttributes(resource, MANAGED)),
      ...(site.configuration.lossPolicy ? [ticket(true)] : []),
      ...(site.configuration.hasExtra ? (replaceExtra(site.configuration, 'x').requests ?? []) : []),
    ];
    let isReleased = false;
    let unsettledAt = site.timeline.now;
    // An operator's change may still be in flight, and must not overtake the release.
    const releaseAt = site.timeline.now + QUIET_PERIOD_MS;
    let cleanupAt = releaseAt + QUIET_PERIOD_MS;
    site.note('*** repair');
    await this.until('all nodes are online and all resources run', () => {
      site.bootAll();
      if (!isReleased && site.isIdle && site.timeline.now > releaseAt)
        void site.change(site.dc, { operation: 'transaction', requests }).then((isMade) => (isReleased ||= isMade));
      const ledger = site.dc?.controller?.controller.ledger;
      const isFencing = site.nodelist.some(({ name }) => ledger?.pendingFor(name).length);
      const isBusy = isFencing || site.membership.isStalled || !site.longActions.areOver;
      if (!isReleased || isBusy || !oracle.isAsConfigured) unsettledAt = site.timeline.now;
      if (site.timeline.now > cleanupAt && unsettledAt === site.timeline.now) {
        cleanupAt = site.timeline.now + CLEANUP_INTERVAL_MS;
        void this.remedies.apply();
      }
      return site.timeline.now - unsettledAt > QUIET_PERIOD_MS;
    });
    if (await this.rebootBlockedSpares()) return this.recover();
    oracle.checkMonitors(unsettledAt);
    await oracle.checkIdle();
    await this.pass(0);
    oracle.recovered();
  }

  /**
   * `crm status` can advise the reboot of a node that no service needs now.
   * @returns whether it did
   */
  private async rebootBlockedSpares(): Promise<boolean> {
    if (this.site.configuration.fencing !== 'disk') return false;
    let status: string | undefined;
    void readStatus(this.site).then((text) => (status = text));
    await this.pass(STEP_TIMEOUT_MS, () => status !== undefined);
    return this.remedies.rebootDisklessNodes(status ?? '');
  }

  /** Add a node, remove one, or remove one and add it again. */
  private async changeNodelist(): Promise<void> {
    const { site } = this;
    const { random, nodelist } = site;
    const node = random.pick(site.hosts);
    if (nodelist.includes(node)) await this.remove(node);
    if (nodelist.length > 2 && random.chance(0.3)) return;
    await this.until('there is a DC', () => site.isIdle);
    const dc = site.dc as Machine;
    const name = random.pick([node.name, node.name.toUpperCase()]);
    site.note(`*** stonith_admin --confirm ${name}, then add it`);
    void dc.connect(dc.system, 'fencer', 'stonith_admin').then((connection) => fencerOver(connection).confirm(name));
    await this.pass(QUIET_PERIOD_MS);
    nodelist.push(node);
    site.boot(node);
    await this.until(`${node.name} has joined`, () => this.oracle.isAsConfigured);
  }

  private async remove(node: Member): Promise<void> {
    const { site } = this;
    if (site.configuration.needsCleanup) await this.clearFailures();
    site.note(`*** remove ${node.name}`);
    // Its watchdog resets it if it leaves a resource running. The operator's confirmation must still be true.
    this.faults.rebootsFencedNodes = false;
    site.machines.get(node.id)?.shutDown();
    await this.until(`${node.name} has shut down`, () => !site.machines.has(node.id));
    await this.pass(QUIET_PERIOD_MS);
    this.faults.rebootsFencedNodes = true;
    site.nodelist.splice(site.nodelist.indexOf(node), 1);
    for (const { controller } of site.machines.values())
      void controller?.request({ kind: 'purge', removed: node.name });
    const paths = ['/cib/configuration/nodes/node', '/cib/status/node_state'];
    const requests = paths.map((path) => ({ operation: 'delete', xpath: `${path}[@id='${node.id}']` }) as const);
    void site.change(site.dc, { operation: 'transaction', requests });
    await this.pass(QUIET_PERIOD_MS);
  }

  /** Without fencing, partitions diverge. Whichever CIB wins the merge, each resource must end up running once. */
  private async splitAndMerge(): Promise<void> {
    const { site } = this;
    const { random } = site;
    for (let round = 1; round <= 3; round++) {
      const node = random.pick(site.nodelist);
      const { id } = node;
      site.cutOff = [id];
      site.rewire();
      if (random.chance(0.5)) {
        site.note(`*** ${node.name}: reboots behind the cut`);
        site.powerOff(node.name);
        site.boot(node);
      }
      await this.pass(random.between(0, 10_000) + stallOf(site.configuration.timings));
      const input = new Element('cib', { admin_epoch: String(round) });
      if (random.chance(0.5))
        void site.change(site.machines.get(id), { operation: 'modify', input, options: { withoutQuorum: true } });
      await this.pass(random.between(0, 1000));
      site.cutOff = [];
      site.rewire();
      await this.recover();
    }
  }
}
