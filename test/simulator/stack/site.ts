import type { Request } from '../../../cib/operations/request.js';
import type { ResourceAction } from '../../../lib/clients/executor/executor.js';
import type { FencingAction } from '../../../lib/clients/fencer/fencer.js';
import { START_KIND, type StartKind } from '../../../lib/clients/launcher/launcher.js';
import type { Member } from '../../../lib/clients/membership/membership.js';
import type { QuorumVotes } from '../../../lib/corosync/votes.js';
import type { Fact } from '../../../lib/history/incidents/evidence.js';
import { Disk } from '../../daemon/cib/disk.js';
import { type Fault, Reality } from '../agents.js';
import { FakePower } from '../fencer.js';
import { FakeMembership } from '../membership.js';
import type { Random } from '../random.js';
import { Timeline } from '../timeline.js';
import { type Configuration, configure, REMOTE } from './configuration.js';
import { DampenedAttribute } from './dampening.js';
import { DiskFaults } from './disk-faults.js';
import { EventLogs } from './event-logs.js';
import type { Features } from './features.js';
import { type Guest, guestsOf } from './guests.js';
import { LongActions } from './long-actions.js';
import { Machine } from './machine.js';
import type { NodeSettings } from './node-settings.js';
import { Outlets } from './outlets.js';
import { Qdevice } from './qdevice.js';
import { RemoteHost } from './remote.js';
import { AgentScores } from './scores.js';
import { SecretFiles } from './secret-files.js';
import { SLOW_RESOURCE, stallOf } from './timings.js';

/** Not the pid of a daemon. */
const OBSERVER_PID = 2_000_000;
/** Until Corosync has the quorum device's new vote. */
const VOTE_DELAY_MS = 5000;

/** The hardware of a simulated cluster: hosts, disks, network and power switches. */
export class Site {
  readonly timeline = new Timeline();
  readonly configuration: Configuration;
  /** The initial nodes and one spare. */
  readonly hosts: readonly Member[];
  /** Corosync's nodelist. */
  readonly nodelist: Member[];
  readonly membership: FakeMembership;
  readonly machines = new Map<number, Machine>();
  readonly reality = new Reality();
  readonly outlets = new Outlets();
  readonly remote = new RemoteHost(REMOTE, this, () => !this.outlets.isDark(REMOTE));
  readonly guests: readonly Guest[];
  /** The guest node of the virtual machine. */
  readonly guest: RemoteHost;
  readonly remotes: ReadonlyMap<string, RemoteHost>;
  readonly qdevice: Qdevice | undefined;
  readonly eventLogs: EventLogs | undefined;
  readonly dampened = new DampenedAttribute(this);
  readonly longActions = new LongActions(this);
  readonly scores: AgentScores;
  /** The nodes whose sbd feeds the watchdog unconditionally. */
  readonly unwatched = new Set<string>();
  /** By node, its settings for the next start of the cluster. */
  readonly settings: Map<string, NodeSettings>;
  /** The hosts that have power, but have not finished a slow boot. */
  readonly booting = new Set<string>();
  /** The hosts that `fencing-loop-limit` has stopped, and that listen for a call. */
  readonly held = new Set<string>();
  readonly switchFaults = { failing: 0, late: 0, slow: 0, hanging: 0 };
  readonly power: FakePower;
  readonly log: string[] = [];
  /** By node, how many milliseconds its clock is ahead. */
  readonly clockOffsets = new Map<string, number>();
  /** Ids of the nodes behind a network cut; they still reach each other. */
  cutOff: readonly number[] = [];
  fault: Fault = () => false;
  /** The child process of a CIB manager that rolls a trial back. Without it, trials have no owner. */
  runRollback: ((machine: Machine, revision: string) => Promise<void>) | undefined;
  onFenced = (_name: string): void => {};
  /** A node's watchdog has expired. */
  onReset = (_name: string): void => {};
  /** A launcher resets its host. */
  onPanic = (_name: string): void => {};
  /** The cluster is started on a node. */
  onStart = (_machine: Machine): void => {};
  onQuorumLost = (_name: string): void => {};
  /** An operator's tool is about to change the CIB. */
  onChange = (_request: Request): void => {};
  /** A fencer reports a result. */
  /** The controllers' event logs. */
  readonly events: Fact[] = [];
  onFencingResult = (_action: FencingAction): void => {};
  onLogged = (_line: string): void => {};
  private readonly boots = new Map<string, number>();
  /** Hosts that have power, with or without a cluster running. */
  readonly powered = new Set<string>();
  /** By node, the boot that was last fenced from the shared disk. */
  private readonly revokedBoots = new Map<string, number>();
  readonly disks = new Map<number, Disk>();
  readonly secretFiles = new SecretFiles();
  readonly diskFaults = new DiskFaults(this);
  /** With two nodes, those that have seen the other since they booted (`wait_for_all`). */
  private readonly hasMetPeer = new Set<number>();

  constructor(
    readonly random: Random,
    features: Features,
  ) {
    this.configuration = configure(features);
    this.guests = guestsOf(this, features);
    this.guest = (this.guests[0] as Guest).host;
    this.remotes = new Map([this.remote, ...this.guests.map(({ host }) => host)].map((host) => [host.name, host]));
    this.hosts = Array.from({ length: this.configuration.nodes + 1 }, (_, at) => ({
      id: at + 1,
      name: `node${at + 1}`,
    }));
    this.nodelist = this.hosts.slice(0, -1);
    for (const [at, offset] of features.clockOffsets.entries()) this.clockOffsets.set(`node${at + 1}`, offset);
    this.qdevice = features.hasQdevice ? new Qdevice(this) : undefined;
    this.eventLogs = features.hasEventLogs ? new EventLogs(this) : undefined;
    this.scores = new AgentScores(this);
    this.settings = new Map(features.nodeSettings.map((settings, at) => [`node${at + 1}`, settings]));
    this.membership = new FakeMembership(this.timeline, this.random, this.nodelist, {
      detection: this.random.pick([500, 1500, 3500]),
      stall: stallOf(features.timings),
      synchronisation: features.viewLagMs ?? this.random.pick([5, 100, 1500]),
      isQuorate: (members) => this.isQuorate(members),
      hasDevice: this.qdevice !== undefined,
    });
    this.power = new FakePower(this.random, this.switchFaults, (name) => this.onFenced(name));
    this.power.maxSwitchingMs = features.fenceAgentMs.switching;
    this.power.unfencingMs = (target, timeout) => this.longActions.durationOfUnfencing(target, timeout);
    this.power.switch = (device, action, target) => this.outlets.switch(device, action, target);
    this.reality.onChange(() => this.followContainers());
    // `requires=unfencing` is the default of all but fence devices, and is never drawn.
    this.reality.needsDisk = (id) => id !== 'fence' && (id !== 'c' || features.clone?.['requires'] === undefined);
    this.reality.agentsSurvive = features.agentsSurvive;
    this.reality.alertDuration = () => this.random.between(0, features.alertMs ?? 0);
    this.reality.hidesStarts = features.hidesStarts;
    this.reality.durationOf = (node, action) =>
      this.longActions.durationOf(node, action) ?? this.durationOf(node, action);
    this.reality.reaches = (from, to) => this.isCutOff(from) === this.isCutOff(to) && !this.isBooting(to);
  }

  private durationOf(node: string, { resource, action }: ResourceAction): number | undefined {
    const { slowOperation } = this.configuration.timings;
    const hasWork = action === 'start' || (action === 'stop' && this.reality.of(node).has(resource));
    return slowOperation && resource === SLOW_RESOURCE && hasWork
      ? slowOperation * this.random.between(0.3, 1)
      : undefined;
  }

  private followContainers(): void {
    for (const guest of this.guests) guest.followContainer();
  }

  /** Whether the quorate partition learns what a node does. Of two nodes, each is a quorate partition. */
  isInMajority(node: string): boolean {
    const remote = this.remotes.get(node);
    if (remote) return remote.host !== undefined && this.isInMajority(remote.host);
    const side = this.nodelist.filter(({ name }) => this.isCutOff(name) === this.isCutOff(node));
    const winsTie = this.qdevice ? this.qdevice.votesFor(node) : this.nodelist.length === 2;
    const isLargeEnough = winsTie || side.length * 2 > this.nodelist.length;
    return isLargeEnough && this.machineOf(node)?.controller?.controller.isQuorate() === true;
  }

  /** Hosts boot at once here. A real one takes too long to accept a migration that was ordered before it went down. */
  private isBooting(name: string): boolean {
    const machine = this.machineOf(name);
    return machine !== undefined && !machine.hasHistory;
  }

  machineOf(name: string): Machine | undefined {
    return [...this.machines.values()].find(({ node }) => node.name === name);
  }

  /** Number of a host's current boot, or of its last if it is off. */
  bootOf(name: string): number {
    return this.boots.get(name) ?? 0;
  }

  powerOn(name: string): void {
    this.boots.set(name, this.bootOf(name) + 1);
    this.powered.add(name);
    this.reality.powerOn(name);
  }

  revoke(name: string): void {
    this.reality.revoked.add(name);
    this.revokedBoots.set(name, this.bootOf(name));
  }

  isInFencedBoot(name: string): boolean {
    return this.reality.revoked.has(name) && this.revokedBoots.get(name) === this.bootOf(name);
  }

  /** Whether a node is up, has been probed, and is neither leaving nor fenced from its disk. */
  isServing(name: string): boolean {
    const remote = this.remotes.get(name);
    if (remote) return remote.isUp && remote.host !== undefined && this.reality.of(name).size > 0;
    const machine = this.reality.revoked.has(name) ? undefined : this.machineOf(name);
    return machine?.hasHistory === true && !machine.isShuttingDown;
  }

  stepClock(name: string, milliseconds: number): void {
    this.clockOffsets.set(name, (this.clockOffsets.get(name) ?? 0) + milliseconds);
    for (const process of this.machineOf(name)?.all ?? []) process.shiftClock(milliseconds);
  }

  isCutOff(name: string): boolean {
    return this.cutOff.some((id) => name === `node${id}`);
  }

  private isQuorate(members: readonly Member[]): boolean {
    if (this.qdevice) return this.qdevice.isQuorate(members);
    if (this.nodelist.length > 2) return members.length > this.nodelist.length / 2;
    if (members.length === 2) for (const { id } of members) this.hasMetPeer.add(id);
    return members.some(({ id }) => this.hasMetPeer.has(id));
  }

  /** The votes that a node's Corosync reports. */
  votesOf(members: readonly { readonly name: string }[]): QuorumVotes {
    const isTwoNode = this.nodelist.length === 2 && !this.qdevice;
    return {
      nodes: members.map(({ name }) => ({ name, votes: 1 })),
      expected: this.nodelist.length + (this.qdevice ? 1 : 0),
      device: this.qdevice?.isUp ? 1 : 0,
      twoNode: isTwoNode,
      waitForAll: isTwoNode,
    };
  }

  switchQdevice(isUp: boolean): void {
    if (this.qdevice) this.qdevice.isUp = isUp;
    this.recountSoon();
  }

  /** A half that no longer reaches the quorum device loses its vote before the other can get it. */
  private recountSoon(): void {
    if (!this.qdevice) return;
    this.membership.recount();
    this.timeline.after(VOTE_DELAY_MS, () => this.membership.recount());
  }

  uuid(): string {
    return `${String(this.random.below(1e8)).padStart(8, '0')}-0000-0000-0000-000000000000`;
  }

  note(text: string): void {
    this.log.push(`${this.timeline.now.toFixed(1).padStart(9)} ${text}`);
    this.onLogged(text);
  }

  /**
   * Where only the cluster was stopped, it is mostly started again in the same boot, beside whatever was left.
   * @param withDaemons false starts only Corosync
   */
  boot(node: Member, withDaemons = true): void {
    const isStopped = this.powered.has(node.name) && !this.machines.has(node.id);
    const isRestart = isStopped && this.random.chance(0.7);
    this.start(node, withDaemons, isRestart, isRestart ? 'released' : 'automatic');
  }

  /** Start the cluster on a host that is still up. */
  restart(node: Member, kind: StartKind = 'released'): void {
    this.start(node, true, true, kind);
  }

  /** A partition without quorum calls these nodes. */
  callHeld(from: number, ids: readonly number[]): void {
    for (const node of this.nodelist) {
      const hears = ids.includes(node.id) && this.cutOff.includes(node.id) === this.cutOff.includes(from);
      if (hears && this.held.has(node.name)) this.restart(node, 'automatic');
    }
  }

  private start(node: Member, withDaemons: boolean, isRestart: boolean, kind: StartKind): void {
    if (!this.nodelist.includes(node) || this.outlets.isDark(node.name)) return;
    let machine = this.machines.get(node.id);
    if (!machine) {
      this.note(`${node.name} ${isRestart ? 'starts the cluster again' : 'boots'}`);
      if (!isRestart) this.reality.clear(node.name);
      const disk = this.disks.get(node.id) ?? new Disk();
      if (!this.disks.has(node.id)) disk.put('/var/lib/pacemaker/cib/cib.xml', this.configuration.cib);
      this.disks.set(node.id, disk);
      if (!isRestart) this.powerOn(node.name);
      this.held.delete(node.name);
      machine = new Machine(node, this, disk, {
        ...this.settings.get(node.name),
        [START_KIND]: kind,
      });
      this.machines.set(node.id, machine);
      this.onStart(machine);
      this.membership.start(node.id, machine.system);
      this.rewire();
      this.watchQuorum(machine);
      machine.sbd?.start();
    }
    if (withDaemons && machine.system.isRunning) machine.startDaemons();
  }

  private watchQuorum({ node, system }: Machine): void {
    let hadQuorum = false;
    this.membership.connect(node.id, OBSERVER_PID, system).onView(({ quorate }) => {
      if (hadQuorum && !quorate) this.onQuorumLost(node.name);
      hadQuorum = quorate;
    });
  }

  /** An operator switches on whatever is off. */
  bootAll(): void {
    for (const { name } of [...this.nodelist, this.remote]) this.outlets.restore(name);
    for (const node of this.nodelist) if (!this.booting.has(node.name)) this.boot(node);
    if (!this.booting.has(REMOTE)) this.remote.boot();
  }

  powerOff(name: string): void {
    this.powered.delete(name);
    this.held.delete(name);
    this.remotes.get(name)?.powerOff();
    this.reality.powerOff(name);
    this.followContainers();
    for (const machine of this.machines.values()) if (machine.node.name === name) this.halt(machine);
  }

  /** Stops Corosync, and any daemon that is left. Whatever resources are left keep running. */
  stopCluster(machine: Machine): void {
    // Corosync leaves in order: it first delivers what the daemons have sent.
    machine.system.after(this.random.between(100, 1500), () => {
      if (!this.membership.isDrained(machine.node.id)) return this.stopCluster(machine);
      this.halt(machine, true);
    });
  }

  private halt({ node: { id, name }, all }: Machine, isOrderly = false): void {
    this.note(`${name} is down`);
    for (const process of all) process.crash();
    this.machines.delete(id);
    this.hasMetPeer.delete(id);
    this.membership.stop(id, isOrderly);
    this.recountSoon();
    const disk = this.disks.get(id) as Disk;
    this.disks.set(
      id,
      disk.cut(() => this.random.next()),
    );
  }

  /** Apply `cutOff`. A frozen machine reaches nobody. */
  rewire(): void {
    const awake = this.nodelist.map(({ id }) => id).filter((id) => this.machines.get(id)?.system.isRunning !== false);
    const isCutOff = (id: number) => this.cutOff.includes(id);
    this.membership.partition(
      awake.filter(isCutOff),
      awake.filter((id) => !isCutOff(id)),
    );
    this.recountSoon();
  }

  /**
   * An operator's tool changes the CIB.
   * @returns whether the change was acknowledged
   */
  async change(machine: Machine | undefined, request: Request): Promise<boolean> {
    this.onChange(request);
    const reply = await machine
      ?.openCib(machine.system, 'cibadmin')
      .then((cib) => cib.call(request))
      .catch(() => undefined);
    return reply !== undefined;
  }

  /** @returns the CIB as text; undefined if the node does not answer */
  async query(machine: Machine | undefined): Promise<string | undefined> {
    return machine
      ?.openCib(machine.system, 'cibadmin')
      .then((cib) => cib.queryText({ operation: 'query' }))
      .catch(() => undefined);
  }

  get dc(): Machine | undefined {
    return [...this.machines.values()].find(({ controller, isHung }) => {
      return !isHung && controller?.controller.ownTerm !== undefined && controller.controller.isQuorate();
    });
  }

  /** All configured nodes have joined an idle DC. */
  get isIdle(): boolean {
    const dc = this.dc?.controller?.controller;
    return (
      dc?.state === 'S_IDLE' &&
      this.nodelist.every(({ id }) => {
        const machine = this.machines.get(id);
        const isJoined = machine?.controller?.controller.followedTerm === dc.ownTerm;
        return isJoined && !machine?.isShuttingDown && dc.nodes.get(id)?.controller === 'joined';
      })
    );
  }
}
