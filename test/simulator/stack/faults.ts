import type { ResourceAction } from '../../../lib/clients/executor/executor.js';
import { fencerOver } from '../../../lib/clients/fencer/live.js';
import type { Member } from '../../../lib/clients/membership/membership.js';
import type { Fault } from '../agents.js';
import { GUEST } from './configuration.js';
import { featureFaults } from './feature-faults.js';
import type { FencingRules } from './fencing-rules.js';
import { DAEMONS, type Daemon } from './machine.js';
import {
  clusterOption,
  eraseHistory,
  metaAttributes,
  move,
  parameter,
  refresh,
  standby,
  targetRole,
} from './operator.js';
import type { Oracle } from './oracle.js';
import { races } from './races.js';
import type { Site } from './site.js';
import { LAB_TIMINGS, stallOf } from './timings.js';

/** The loss of these takes the controller with it, for which a node may be fenced. */
const VITAL: readonly Daemon[] = ['cib', 'executor', 'controller'];

/** Injects faults and operator actions, and tells the oracle which nodes they make unhealthy. */
export class Faults {
  /** Most fenced nodes boot again by themselves. */
  rebootsFencedNodes = true;
  /** When a watchdog script such as `fence_scsi_check` resets a node that was fenced from its disk. */
  resetsRevokedNodes: 'soon' | 'never' = 'soon';
  private agentFault: ReturnType<Fault> = false;
  private onSlowOperation: ((node: string) => void) | undefined;
  /** By `RESOURCE ACTION`, what happens when that slow operation begins. */
  private readonly awaitedOperations = new Map<string, (node: string) => void>();
  private readonly awaitedBoots = new Map<string, () => void>();
  private lastVictim: Member | undefined;
  private readonly lingering = new Set<string>();
  private readonly failingStops = new Set<string>();
  /** Never with shutdowns: a node that shuts down in maintenance mode leaves its resources running by design. */
  private readonly usesMaintenance: boolean;
  private readonly rules: FencingRules;

  constructor(
    private readonly site: Site,
    private readonly oracle: Oracle,
  ) {
    this.rules = oracle.fencing;
    this.usesMaintenance = site.random.chance(0.2);
    site.fault = (node, action) => this.faultOf(node, action);
    site.onFenced = (name) => this.fenced(name);
    site.onReset = (name) => this.reset(name);
    site.power.onSwitchedOn = (name) => {
      if (site.configuration.fencing === 'disk') site.reality.unfence(name);
      else if (this.rebootsFencedNodes && !site.powered.has(name)) this.bootSoon(name);
    };
    site.power.onLateSwitch = (name) => this.reset(name);
    if (site.qdevice)
      site.qdevice.onOutvoted = (names) => {
        for (const name of names) this.rules.blame(name);
      };
  }

  private fenced(name: string): void {
    const { site } = this;
    site.note(`*** ${name} is fenced`);
    this.oracle.switchedOff(name);
    if (site.configuration.fencing === 'disk') {
      this.revoke(name);
      return;
    }
    site.powerOff(name);
    const lingering = site.hosts.find((node) => node.name === name && this.lingering.has(name));
    if (lingering) this.bootCorosync(lingering);
    else if (this.rebootsFencedNodes && site.random.chance(0.7)) this.bootSoon(name);
  }

  /** The host runs on without its disk. */
  private revoke(name: string): void {
    this.site.revoke(name);
    if (this.resetsRevokedNodes === 'soon') this.resetIfRevoked(name);
  }

  private resetIfRevoked(name: string): void {
    const { site } = this;
    const boot = site.bootOf(name);
    site.timeline.after(site.random.between(3000, 10_000), () => {
      if (site.bootOf(name) === boot && site.reality.revoked.has(name)) this.reset(name);
    });
  }

  /** By a watchdog, or by a device whose request has timed out. To the cluster it is a crash. */
  private reset(name: string): void {
    this.site.note(`*** ${name} is reset`);
    this.crash(name);
    if (this.rebootsFencedNodes) this.bootSoon(name);
  }

  private bootCorosync(node: Member): void {
    this.site.boot(node, false);
    if (this.site.configuration.options['node-pending-timeout']) this.rules.blame(node.name);
  }

  /** Often sooner than the token timeout. */
  bootSoon(name: string): void {
    const { site } = this;
    const node = site.hosts.find((host) => host.name === name);
    const longest = name === GUEST ? LAB_TIMINGS.boot : site.configuration.timings.boot;
    const boot = site.bootOf(name);
    const isSlow = longest > LAB_TIMINGS.boot;
    if (isSlow) site.booting.add(name);
    site.timeline.after(site.random.between(100, longest), () => {
      site.booting.delete(name);
      if (isSlow && site.bootOf(name) !== boot) return;
      if (node) site.boot(node);
      else site.remotes.get(name)?.boot();
      this.awaitedBoots.get(name)?.();
      this.awaitedBoots.delete(name);
    });
  }

  afterNextBoot(name: string, act: () => void): void {
    this.awaitedBoots.set(name, act);
  }

  private faultOf(node: string, { agent, resource, action, interval }: ResourceAction): ReturnType<Fault> {
    const awaited = this.awaitedOperations.get(`${resource} ${action}`);
    if (awaited && this.awaitedOperations.delete(`${resource} ${action}`)) {
      awaited(node);
      return 'is slow';
    }
    const isFailingStop = action === 'stop' && this.failingStops.delete(node);
    if (!isFailingStop && (this.onSlowOperation || this.agentFault === 'is slow')) {
      if (action === 'monitor' || action === 'notify' || !this.site.random.chance(0.4)) return false;
      this.onSlowOperation?.(node);
      this.onSlowOperation = undefined;
      return 'is slow';
    }
    const fault = isFailingStop || (this.site.random.chance(0.05) && this.agentFault);
    // No cluster is safe from a stop, a demotion or a probe that lies.
    if (!fault || (fault === 'lies' && action !== 'start' && interval === 0)) return false;
    this.oracle.checksDependencies = false;
    const blocks = agent.standard === 'ocf' && this.site.configuration.operations['stop']?.['on-fail'] === 'block';
    if (action === 'stop' && !blocks) this.rules.blame(node);
    return fault;
  }

  /** One of the next operations takes most of its timeout. */
  slowDownOne(onBegin: (node: string) => void): void {
    this.onSlowOperation = onBegin;
  }

  /** The next such operation takes most of its timeout. */
  slowDown(resource: string, action: string, onBegin: (node: string) => void): void {
    this.awaitedOperations.set(`${resource} ${action}`, onBegin);
  }

  inject(): void {
    const { site } = this;
    const isAgain = site.random.chance(0.2) && site.nodelist.find((node) => node === this.lastVictim);
    const node = isAgain || (site.random.chance(0.35) && site.dc?.node) || site.random.pick(site.nodelist);
    this.lastVictim = node;
    if (site.configuration.dampeningMs > 0 && site.random.chance(0.3))
      site.dampened.change(site.random.pick(site.nodelist));
    const special = Object.entries(
      site.random.chance(0.5) ? races(site, this, node) : featureFaults(site, this.oracle, this, node),
    );
    const isSpecial = special.length > 0 && site.random.chance(0.3);
    const [what, act] = site.random.pick(isSpecial ? special : Object.entries(this.choices(node)));
    site.note(`*** ${node.name}: ${what}`);
    act();
  }

  private choices(node: Member): Record<string, () => unknown> {
    const { site } = this;
    const { random, configuration } = site;
    const machine = site.machines.get(node.id);
    const daemon = random.pick(DAEMONS);
    const resource = configuration.exclusive.includes('vm') ? 'vm' : 'a';
    return {
      boot: () => site.boot(node),
      crash: () => this.crash(node.name),
      reboot: () => {
        this.crash(node.name);
        this.bootSoon(node.name);
      },
      'reboot into Corosync alone': () => {
        this.crash(node.name);
        site.timeline.after(random.between(100, 12_000), () => this.bootCorosync(node));
      },
      'fenced, but Corosync runs on for a while': () => this.lingerAsPending(node),
      freeze: () => this.freeze(node),
      cut: () => this.cut(node),
      'a partition that only this node sees': () => this.stray(node),
      heal: () => this.heal(),
      [`kill ${daemon}`]: () => this.kill(node, daemon, 0),
      [`hang, then kill ${daemon}`]: () => this.kill(node, daemon, random.between(0, 8000)),
      [`hang ${daemon} until the launcher kills it`]: () => this.hangUntilKilled(node, daemon),
      'all nodes lose power': () => {
        for (const { name } of site.nodelist) {
          this.crash(name);
          this.bootSoon(name);
        }
      },
      ...this.operatorChoices(node, resource),
      ...site.diskFaults.choices(node),
      'fail the next stop': () => {
        this.failingStops.add(node.name);
        return site.change(machine, standby(node, true));
      },
      'stonith_admin --reboot': () => this.fence(node),
      'its clock is set': () => site.stepClock(node.name, random.between(-60_000, 60_000)),
      'agents become slow': () => (this.agentFault = 'is slow'),
      'agents change': () => (this.agentFault = random.pick([false, true, 'hangs', 'lies'] as const)),
      'switches misbehave': () => Object.assign(site.switchFaults, { failing: 0.3, late: 0.05, slow: 0.5 }),
      ...(this.usesMaintenance ? this.maintenanceChoices(node) : { shutdown: () => this.shutDown(node) }),
    };
  }

  private shutDown({ id }: Member): void {
    this.rules.isTakeoverInDoubt = true;
    this.site.machines.get(id)?.shutDown();
  }

  private maintenanceChoices({ id }: Member): Record<string, () => unknown> {
    const { site } = this;
    const { random, configuration } = site;
    const machine = site.machines.get(id);
    const resource = random.pick(configuration.exclusive);
    const name = random.pick(['is-managed', 'maintenance']);
    const isOn = random.chance(0.5);
    return {
      [`maintenance-mode=${isOn}`]: () => site.change(machine, clusterOption('maintenance-mode', isOn)),
      [`${name}=${isOn} for ${resource}`]: () => {
        // An unmanaged resource is not stopped with what it depends on.
        if (resource === 'b' && isOn === (name === 'maintenance')) this.oracle.checksDependencies = false;
        return site.change(machine, metaAttributes(resource, { [name]: `${isOn}` }));
      },
    };
  }

  private operatorChoices(node: Member, movable: string): Record<string, () => unknown> {
    const { site } = this;
    const { random, configuration } = site;
    const machine = site.machines.get(node.id);
    const single = random.pick(configuration.exclusive);
    const any = random.pick([...configuration.exclusive, ...configuration.cloned]);
    return {
      'standby or online': () => site.change(machine, standby(node, random.chance(0.5))),
      [`move ${movable} here`]: () => site.change(machine, move(movable, node)),
      [`stop or start ${single}`]: () => site.change(machine, targetRole(single, random.pick(['Started', 'Stopped']))),
      [`change a parameter of ${any}`]: () => site.change(machine, parameter(any, random.below(100))),
      [`refresh ${any} here`]: () => refresh(site, any, node),
      [`refresh ${any} everywhere`]: () => refresh(site, any),
      'stop-all-resources on or off': () =>
        site.change(machine, clusterOption('stop-all-resources', random.chance(0.3))),
      'erase its history': () => site.change(site.dc, eraseHistory(node)),
      [`kill the processes of ${any}`]: () => {
        this.oracle.checksDependencies = false;
        const [place] = site.reality.places(any);
        if (place) site.reality.set(place, any, undefined);
      },
    };
  }

  /** Between the two halves of a migration, only the source's history shows where the resource is. */
  loseSource(name: string): void {
    const { site } = this;
    const node = site.hosts.find((host) => host.name === name);
    site.reality.onMigrated = undefined;
    if (!node) return;
    site.note(`*** ${name}: crashes in mid-migration`);
    site.timeline.after(0, () => {
      this.crash(name);
      if (site.random.chance(0.5)) this.fence(node);
      else this.bootSoon(name);
    });
  }

  crash(name: string): void {
    this.rules.blame(name);
    this.oracle.restarts.nodeLost(name);
    this.site.powerOff(name);
  }

  /** A pending node blocks the recovery of its resources until it leaves the membership. */
  private lingerAsPending(node: Member): void {
    const { site } = this;
    this.lingering.add(node.name);
    this.fence(node);
    site.timeline.after(site.random.between(3000, 10_000), () => {
      this.lingering.delete(node.name);
      if (site.machines.has(node.id) && !site.machines.get(node.id)?.launcher) this.crash(node.name);
    });
  }

  /** Each of two nodes takes the other for lost, unless a quorum device decides. */
  private blameSplit(name: string): void {
    const { nodelist, qdevice } = this.site;
    const isEven = nodelist.length === 2 && !qdevice;
    for (const node of nodelist) if (node.name === name || isEven) this.rules.blame(node.name);
  }

  stray({ id, name }: Member): void {
    this.blameSplit(name);
    this.site.membership.stray(id);
  }

  private freeze({ id, name }: Member): void {
    const { site } = this;
    const machine = site.machines.get(id);
    this.blameSplit(name);
    for (const process of machine?.all ?? []) process.freeze();
    site.rewire();
    site.timeline.after(this.outageOf(12_000), () => {
      for (const process of machine?.all ?? []) process.thaw();
      site.rewire();
    });
  }

  private cut(node: Member): void {
    const { site } = this;
    const { nodelist, random } = site;
    const side = [...new Set([node, ...(nodelist.length > 3 && random.chance(0.5) ? [random.pick(nodelist)] : [])])];
    if (site.qdevice) site.qdevice.reachesCutOff = random.chance(0.5);
    this.cutOff(side);
    if (random.chance(0.5)) site.timeline.after(this.outageOf(8000), () => this.heal());
  }

  /** How long a node is unreachable: in half of the cases long enough for its peers to give it up. */
  private outageOf(longest: number): number {
    const { random, configuration } = this.site;
    const stall = stallOf(configuration.timings);
    return random.between(100, longest) + (stall > 0 && random.chance(0.5) ? stall : 0);
  }

  cutOff(side: readonly Member[]): void {
    const { site } = this;
    const tied = site.qdevice ? [] : site.nodelist;
    for (const { name } of side.length * 2 === site.nodelist.length ? tied : side) this.rules.blame(name);
    site.cutOff = side.map(({ id }) => id);
    site.rewire();
  }

  private heal(): void {
    this.site.cutOff = [];
    this.site.rewire();
  }

  kill({ id, name }: Member, daemon: Daemon, hangsFor: number): void {
    const process = this.site.machines.get(id)?.processes.get(daemon);
    process?.freeze();
    this.site.timeline.after(hangsFor, () => {
      if (VITAL.includes(daemon)) this.rules.blame(name);
      process?.crash();
    });
  }

  hangUntilKilled({ id, name }: Member, daemon: Daemon): void {
    const process = this.site.machines.get(id)?.processes.get(daemon);
    process?.freeze();
    if (VITAL.includes(daemon)) this.rules.blame(name);
  }

  /** Of a cluster node or a remote node. */
  killExecutor(name: string): void {
    const node = this.site.hosts.find((host) => host.name === name);
    this.rules.blame(name);
    if (node) this.kill(node, 'executor', 0);
    else this.site.remotes.get(name)?.respawn();
  }

  /** These daemons and the launcher stop responding for good, as on a hung disk. Corosync keeps running. */
  hang({ id, name }: Member, daemons: readonly Daemon[]): void {
    const machine = this.site.machines.get(id);
    if (!machine) return;
    this.rules.blame(name);
    machine.hangLauncher(true);
    for (const daemon of daemons) machine.processes.get(daemon)?.freeze();
  }

  /**
   * As `stonith_admin --reboot`.
   * @param delay milliseconds
   */
  fence({ name }: Member, delay = 0, origin = this.site.random.pick(this.site.nodelist)): void {
    const machine = this.site.machines.get(origin.id);
    const request = { target: name, action: 'reboot', timeout: 60_000, delay } as const;
    this.rules.requested(name);
    machine
      ?.connect(machine.system, 'fencer', 'stonith_admin')
      .then((connection) => fencerOver(connection).fence(request))
      .then(({ state }) => {
        if (state === 'success') this.rules.requestSucceeded(name);
      })
      .catch(() => {});
  }

  /** Stop injecting faults. */
  repair(): void {
    this.agentFault = false;
    this.onSlowOperation = undefined;
    this.awaitedOperations.clear();
    this.awaitedBoots.clear();
    this.site.longActions.cancel();
    this.failingStops.clear();
    this.site.reality.onMigrated = undefined;
    Object.assign(this.site.switchFaults, { failing: 0, late: 0, slow: 0 });
    this.site.power.answerDelay = undefined;
    this.site.switchQdevice(true);
    this.site.diskFaults.repair();
    this.heal();
  }
}
