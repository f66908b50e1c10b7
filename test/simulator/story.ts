import type { Request } from '../../cib/operations/request.js';
import { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import type { ResourceAction } from '../../daemon/clients/executor/executor.js';
import type { Member } from '../../daemon/clients/membership/membership.js';
import { cibWith, meta, pairs } from '../harness/cib.js';
import type { Fault } from './agents.js';
import { SimulatedCluster } from './cluster.js';

const option = (name: string, value: string): string => `<nvpair id="o-${name}" name="${name}" value="${value}"/>`;
const primitive = (id: string): string =>
  `<primitive id="${id}" class="ocf" provider="pacemaker" type="Dummy">${meta(id, { 'failure-timeout': '60s' })}<operations>
  <op id="${id}-m" name="monitor" interval="10s" timeout="20s"/></operations></primitive>`;

const configuration = (fences: boolean): string =>
  cibWith({
    crm_config: `<cluster_property_set id="o">${option('stonith-enabled', String(fences))}${option('dc-deadtime', '5s')}</cluster_property_set>`,
    resources:
      '<primitive id="fence" class="stonith" type="fence_simulated"/>' +
      `<group id="g">${primitive('a')}${primitive('b')}</group>${primitive('c')}${primitive('d')}`,
    constraints:
      '<rsc_order id="after" first="c" then="d"/><rsc_colocation id="with" rsc="d" with-rsc="c" score="INFINITY"/>',
  });

/** Each runs on one node at a time; the second of a pair only where the first does. */
const RESOURCES = ['a', 'b', 'c', 'd'];
const PAIRS = [
  ['a', 'b'],
  ['c', 'd'],
] as const;

/** Milliseconds in which a cluster must have recovered once nothing goes wrong any more. */
const PATIENCE = 300_000;

/** Nodes boot one shortly after the other: each meets the others while they still agree. @throws if they never do */
export async function startTogether(seed: number): Promise<void> {
  const cluster = new SimulatedCluster({ seed, nodes: 3 + (seed % 3), cib: configuration(true) });
  for (const { id } of cluster.members) {
    await cluster.timeline.play(cluster.random.between(0, 100));
    cluster.start(id);
  }
  await cluster.until('all are online, and nothing is left to do', () => cluster.isIdle, PATIENCE);
}

/** Whether the cluster is at rest, with each resource on one node, and the second of a pair with the first. */
const isAsConfigured = ({ isIdle, reality }: SimulatedCluster): boolean =>
  isIdle &&
  RESOURCES.every((resource) => reality.places(resource).length === 1) &&
  PAIRS.every(([first, then]) => reality.places(first)[0] === reality.places(then)[0]);

const change = (section: string, xml: string): Request => {
  return { operation: 'modify', section, input: parseXml(xml), options: { canCreate: true } };
};
const standby = ({ id, name }: Member, isOn: boolean): Request =>
  change(
    'nodes',
    `<node id="${id}" uname="${name}">${pairs('instance_attributes', `n${id}`, { standby: `${isOn}` })}</node>`,
  );
const maintenance = (isOn: boolean): Request =>
  change('crm_config', pairs('cluster_property_set', 'o', { 'maintenance-mode': `${isOn}` }));

type Happening = readonly [what: string, act: () => unknown];

/** A cluster to which things happen by chance, and who watches what really runs. */
class Story {
  readonly cluster: SimulatedCluster;
  private isTroubled = true;
  private readonly switches = { failing: 0.3, late: 0.1 };
  /** What agents do now and then. */
  private mischief: ReturnType<Fault> = false;
  /** What was said to have started, and has not, may be missed by what depends on it. */
  private hasLied = false;
  private broken: Error | undefined;

  constructor(
    private readonly seed: number,
    private readonly isWhole: boolean,
  ) {
    this.cluster = new SimulatedCluster({
      ...{ seed, nodes: 3 + (seed % 3), cib: configuration(true), isWhole },
      ...(isWhole && { switches: this.switches }),
      fails: (_, action) => this.faultOf(action),
      fences: () => !this.isTroubled || this.cluster.random.chance(0.7),
    });
    this.cluster.reality.onChange(() => this.watch());
    for (const { id } of this.cluster.members) this.cluster.start(id);
  }

  private faultOf({ action, interval }: ResourceAction): ReturnType<Fault> {
    if (!this.isTroubled || !this.cluster.random.chance(0.05)) return false;
    if (this.mischief !== 'lies') return this.mischief;
    // No cluster is safe from a stop or a probe that lies.
    if (action !== 'start' && interval === 0) return false;
    this.hasLied ||= action === 'start';
    return 'lies';
  }

  private watch(): void {
    const { reality } = this.cluster;
    for (const resource of RESOURCES) {
      const places = reality.places(resource);
      if (places.length > 1) this.fail(`${resource} runs on ${places.join(' and ')}`);
    }
    if (this.mischief || this.hasLied) return;
    for (const [first, then] of PAIRS)
      for (const place of reality.places(then))
        if (!reality.places(first).includes(place)) this.fail(`${then} runs on ${place} without ${first}`);
  }

  private fail(what: string): void {
    const { timeline, log } = this.cluster;
    this.broken ??= new Error(
      `seed ${this.seed}, after ${Math.round(timeline.now)} ms: ${what}\n${log.slice(-80).join('\n')}`,
    );
  }

  /** A client on a node asks for a change. @returns whether it was made: there may be no quorum */
  private async ask(id: number, request: Request): Promise<boolean> {
    const reply = await this.cluster.running
      .get(id)
      ?.cib.call(request)
      .catch(() => undefined);
    return reply !== undefined;
  }

  private happenings(member: Member): readonly Happening[] {
    const { cluster } = this;
    const { random, membership } = cluster;
    const { id } = member;
    const host = cluster.running.get(id)?.host;
    const network: Happening[] = [
      ['is cut off', () => cutOff(cluster, id)],
      ['finds the others', () => membership.heal()],
      ['finds the others', () => membership.heal()],
    ];
    return [
      ['boots', () => cluster.start(id)],
      ['boots', () => cluster.start(id)],
      ['crashes', () => cluster.crash(id)],
      ['freezes', () => host?.freeze()],
      ['thaws', () => host?.thaw()],
      ['is put in standby, or online', () => this.ask(id, standby(member, random.chance(0.5)))],
      // Never both: who shuts down in maintenance leaves its resources running, as its operator wants.
      this.seed % 4 === 0
        ? ['begins or ends maintenance', () => this.ask(id, maintenance(random.chance(0.5)))]
        : ['shuts down', () => cluster.shutDown(id)],
      ['agents change their ways', () => (this.mischief = random.pick([false, false, true, 'hangs', 'lies'] as const))],
      ...(this.isWhole ? network : []),
    ];
  }

  /** @param pause between two happenings at most, in milliseconds */
  async trouble(duration: number, pause: number): Promise<void> {
    const { random, timeline, members, log } = this.cluster;
    while (timeline.now < duration) {
      await timeline.play(random.between(0, pause));
      if (this.broken) throw this.broken;
      const member = random.pick(members);
      const [what, act] = random.pick(this.happenings(member));
      log.push(`${timeline.now.toFixed(1).padStart(9)} *** ${member.name} ${what}`);
      act();
    }
  }

  /** Nothing goes wrong any more, nodes that are down boot, and the operator wants all of them to work. */
  async recover(): Promise<void> {
    const { cluster } = this;
    const { members } = cluster;
    this.isTroubled = false;
    Object.assign(this.switches, { failing: 0, late: 0 });
    for (const { id } of members) cluster.running.get(id)?.host.thaw();
    cluster.membership.heal();
    const requests = [maintenance(false), ...members.map((member) => standby(member, false))];
    let isReleased = false;
    const isWell = () => {
      for (const { id } of members) cluster.start(id);
      if (!isReleased && cluster.isIdle)
        void this.ask(1, { operation: 'transaction', requests }).then((isMade) => (isReleased ||= isMade));
      return isReleased && isAsConfigured(cluster);
    };
    await cluster.until('all nodes are online, and all runs as configured', isWell, PATIENCE, 500);
    if (this.broken) throw this.broken;
  }
}

function cutOff({ membership, members }: SimulatedCluster, node: number): void {
  membership.partition(
    [node],
    members.map(({ id }) => id).filter((id) => id !== node),
  );
}

/**
 * A cluster to which things happen by chance for some simulated minutes, and then nothing more.
 * @param isWhole each node has a CIB, attributes and a fencer of its own, and the network comes apart, too
 * @param pause between two happenings at most, in milliseconds
 * @throws if a resource ever runs twice, or the cluster does not come to rest with all of them running
 */
export async function tell(seed: number, minutes: number, isWhole = false, pause = 30_000): Promise<SimulatedCluster> {
  const story = new Story(seed, isWhole);
  await story.trouble(minutes * 60_000, pause);
  await story.recover();
  return story.cluster;
}

/**
 * Without fencing, parts of a cluster go their own ways, and meet again at any moment. Either one's CIB may win.
 * @throws unless each resource runs exactly once whenever the cluster has come to rest
 */
export async function partAndMeet(seed: number): Promise<void> {
  const cluster = new SimulatedCluster({ seed, nodes: 3 + (seed % 3), cib: configuration(false), isWhole: true });
  const { random, timeline } = cluster;
  const ids = cluster.members.map(({ id }) => id);
  const isWell = () => isAsConfigured(cluster);
  for (const id of ids) cluster.start(id);
  await cluster.until('all resources run', isWell);
  for (let round = 1; round <= 3; round++) {
    const apart = random.pick(ids);
    cutOff(cluster, apart);
    await timeline.play(random.between(0, 10_000));
    if (random.chance(0.5)) {
      const input = new Element('cib', { admin_epoch: String(round) });
      // It may be told that the change is in doubt.
      cluster.running
        .get(apart)
        ?.cib.call({ operation: 'modify', input, options: { withoutQuorum: true } })
        .catch(() => {});
    }
    await timeline.play(random.between(0, 1000));
    cluster.membership.heal();
    await timeline.play(30_000);
    await cluster.until('each resource runs once', isWell);
  }
}
