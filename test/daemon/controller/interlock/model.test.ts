/**
 * Interlocks on an ordered bus, under a DC that orders anything anywhere. The model is what really runs: that must
 * never exceed a limit, and once all is quiet, every interlock must hold exactly that.
 */
import assert from 'node:assert/strict';
import t from 'tap';
import type { ActionResult, ResourceAction } from '../../../../daemon/clients/executor/executor.js';
import type { Candidate } from '../../../../daemon/controller/election/election.js';
import { Interlock } from '../../../../daemon/controller/interlock/interlock.js';
import { Random } from '../../../simulator/random.js';
import { FIRST_SEED, seedsOr } from '../../../simulator/seeds.js';

/** How many nodes may run each resource. `db` has one primary, and so have `u:0` and `u:1` together. */
const LIMITS: Readonly<Record<string, number>> = { a: 1, db: 2, 'u:0': 1, 'u:1': 1 };
const RESOURCES = Object.keys(LIMITS);
const CLONES = [['db'], ['u:0', 'u:1']];
const STEPS = 400;

class Host {
  boot = 0;
  /** The model: the exit status of a probe for each active resource. */
  readonly active = new Map<string, 0 | 8>();
  /** What the cluster must assume of a host without a controller, until it is fenced. */
  assumed = new Map<string, 0 | 8>();
  interlock: Interlock | undefined;
  isEstablished = false;
  /** Actions that the executor has not finished; the first of each resource is running. */
  executing: ResourceAction[] = [];
  readonly busy = new Set<string>();
  /** Sent, but not yet ordered. */
  unsent: ((to: Host) => void)[] = [];
  /** Ordered, but not yet read. */
  inbox: (() => void)[] = [];
  readonly candidates = new Map<number, Candidate>();

  constructor(readonly id: number) {}
}

class World {
  readonly hosts = [1, 2, 3, 4].map((id) => new Host(id));
  readonly counts = { granted: 0, refused: 0 };
  private group: Host[] = [];
  private keys = 0;

  constructor(private readonly random: Random) {
    for (const host of this.hosts) this.spawn(host);
    this.regroup(this.hosts);
  }

  private spawn(host: Host): void {
    const self = { node: String(host.id), boot: `${host.id}.${host.boot}` };
    host.isEstablished = false;
    host.interlock = new Interlock({
      now: () => 0,
      self,
      registry: { resolve: () => undefined },
      connections: () => new Map(),
      send: (entries) => host.unsent.push((to) => to.interlock?.receive(entries, self)),
      perform: (effect) => effect.kind === 'execute' && this.execute(host, effect.action),
      isAwaited: () => true,
      refuse: ({ resource }) => {
        this.counts.refused++;
        host.busy.delete(resource);
      },
    });
  }

  private execute(host: Host, request: ResourceAction): void {
    const { action, resource } = request;
    host.executing.push(request);
    if (action === 'start') host.active.set(resource, host.active.get(resource) ?? 0);
    if (action === 'promote') host.active.set(resource, 8);
    if (action === 'start' || action === 'promote') this.counts.granted++;
    for (const id of RESOURCES)
      assert(this.hosts.filter(({ active }) => active.has(id)).length <= (LIMITS[id] ?? 0), `${id} runs too often`);
    for (const clone of CLONES) {
      const primaries = this.hosts.flatMap(({ active }) => clone.filter((id) => active.get(id) === 8));
      assert(primaries.length <= 1, `${clone} has two primaries`);
    }
  }

  private order(host: Host, action: string, resource: string): void {
    const isPromotable = CLONES.flat().includes(resource) && host.active.has(resource);
    if (host.busy.has(resource) || (action === 'promote' && !isPromotable)) return;
    host.busy.add(resource);
    const agent = { standard: 'ocf', type: 'Model' };
    const times = { interval: 0, timeout: 0, startDelay: 0 };
    const request = { resource, agent, action, ...times, parameters: {}, userData: String(++this.keys) };
    host.interlock?.request({ kind: 'execute', action: request, limit: action === 'promote' ? 1 : LIMITS[resource] });
  }

  private finish(host: Host): void {
    const request = host.executing.shift();
    if (!request) return;
    const { action, resource } = request;
    const hasFailed = this.random.chance(0.15);
    if (!hasFailed && action === 'stop') host.active.delete(resource);
    if (!hasFailed && action === 'demote' && host.active.has(resource)) host.active.set(resource, 0);
    const usual = action === 'monitor' ? (host.active.get(resource) ?? 7) : 0;
    host.busy.delete(resource);
    host.interlock?.ended({ request, status: 'done', exitStatus: hasFailed ? 1 : usual } as ActionResult);
    host.interlock?.flush();
  }

  /** One step of the bus, for one of its members. */
  private pump(host: Host, group: readonly Host[]): void {
    const message = this.random.chance(0.5) ? host.unsent.shift() : undefined;
    for (const to of message ? group : []) to.inbox.push(() => message?.(to));
    if (!message) host.inbox.shift()?.();
    host.interlock?.proceed();
  }

  private settle(group: readonly Host[]): void {
    for (let isBusy = true; isBusy; ) {
      this.pump(this.random.pick(group), group);
      for (const host of group) host.interlock?.flush();
      isBusy = group.some(({ unsent, inbox }) => unsent.length + inbox.length > 0);
    }
  }

  /** A change of the group, and its election. */
  private elect(group: readonly Host[], before: (host: Host) => readonly Host[], meanwhile = () => {}): void {
    for (const host of group)
      host.inbox.push(() => {
        const { id, boot, interlock, isEstablished } = host;
        const left = before(host).filter((other) => !group.includes(other));
        const hasArrivals = group.some((other) => !before(host).includes(other));
        interlock?.controllersChanged(
          hasArrivals,
          left.map((other) => String(other.id)),
        );
        const testimonies = interlock?.holdings.testimonies;
        const candidate = { node: id, boot: `${id}.${boot}`, isEstablished, testimonies } as Candidate;
        host.candidates.clear();
        interlock?.flush();
        host.unsent.push((to) => {
          to.candidates.set(id, candidate);
          if (to.candidates.size === group.length) to.interlock?.elected([...to.candidates.values()]);
        });
      });
    for (let count = this.random.below(20); count > 0; count--) this.pump(this.random.pick(group), group);
    meanwhile();
    this.settle(group);
  }

  private regroup(group: readonly Host[], meanwhile?: () => void): void {
    const before = this.group;
    this.group = [...group];
    this.elect(group, (host) => (before.includes(host) ? before : [host]), meanwhile);
    for (const host of group) host.isEstablished = true;
  }

  private work(host: Host, actions: readonly string[]): void {
    if (this.random.chance(0.5)) this.order(host, this.random.pick(actions), this.random.pick(RESOURCES));
    else this.finish(host);
    host.interlock?.proceed();
  }

  /** Its controller dies, and its last messages with it. What its agents have begun stays active. */
  private lose(host: Host): void {
    this.settle(this.group);
    const [witness] = this.group.filter((other) => other !== host);
    host.assumed = new Map(host.active);
    Object.assign(host, { interlock: undefined, executing: [], unsent: [], inbox: [] });
    host.busy.clear();
    if (witness) this.regroup(this.group.filter((other) => other !== host));
  }

  /** It goes on alone, where it may only stop things, and then misses all that happens. */
  private cutOff(host: Host): void {
    const before = this.group;
    this.settle(before);
    host.assumed = new Map(host.active);
    host.isEstablished = false;
    this.elect([host], () => before);
    this.regroup(before.filter((other) => other !== host));
    for (let count = 0; count < 6; count++) this.work(host, ['stop', 'demote']);
    this.settle([host]);
  }

  private fence(host: Host): void {
    const boot = `${host.id}.${host.boot}`;
    this.reboot(host);
    host.assumed.clear();
    // All controllers report a fencing. One suffices, unless it is still in its first election.
    const { interlock } = this.random.pick(this.group.filter(({ isEstablished }) => isEstablished));
    interlock?.nodeDown({ node: String(host.id), boot });
    interlock?.proceed();
  }

  private reboot(host: Host): void {
    Object.assign(host, { boot: host.boot + 1, interlock: undefined, executing: [], unsent: [], inbox: [] });
    host.active.clear();
    host.busy.clear();
  }

  private rejoin(host: Host): void {
    if (!host.interlock) this.spawn(host);
    const absent = this.hosts.find((other) => other !== host && !this.group.includes(other));
    this.regroup([...this.group, host], () => absent && this.random.chance(0.5) && this.fence(absent));
  }

  step(): void {
    const { random, group } = this;
    const host = random.pick(this.hosts);
    if (!group.includes(host)) {
      if (random.chance(0.2)) random.pick([this.fence, this.reboot, this.rejoin, this.rejoin]).call(this, host);
    } else if (group.length > 2 && random.chance(0.04)) random.pick([this.lose, this.cutOff]).call(this, host);
    else if (random.chance(0.6)) this.pump(host, group);
    else this.work(host, ['start', 'start', 'promote', 'promote', 'stop', 'demote', 'monitor']);
    if (random.chance(0.03)) this.compare();
  }

  private compare(): void {
    this.settle(this.group);
    for (const { id, interlock } of this.group)
      for (const host of this.hosts)
        for (const resource of RESOURCES) {
          const status = (this.group.includes(host) ? host.active : host.assumed).get(resource);
          const role = status === undefined ? 'stopped' : status === 8 ? 'promoted' : 'started';
          const held = interlock?.holdings.roleOf({ node: String(host.id), resource });
          assert.equal(held, role, `node ${id} holds ${resource} as ${held} on node ${host.id}, not as ${role}`);
        }
  }
}

t.test('no limit is exceeded, and nothing is held that has ended', async (t) => {
  const counts = { granted: 0, refused: 0 };
  for (let seed = FIRST_SEED; seed < FIRST_SEED + seedsOr(100); seed++) {
    const world = new World(new Random(seed));
    t.doesNotThrow(() => {
      for (let step = 0; step < STEPS; step++) world.step();
    }, `SEED=${seed}`);
    counts.granted += world.counts.granted;
    counts.refused += world.counts.refused;
  }
  t.ok(counts.granted > 0 && counts.refused > 0, 'claims were both granted and refused');
});
