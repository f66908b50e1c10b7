import { Element } from '../../cib/xml/element.js';
import { cibWith } from '../harness/cib.js';
import { SimulatedCluster } from './cluster.js';

const option = (name: string, value: string): string => `<nvpair id="o-${name}" name="${name}" value="${value}"/>`;
const primitive = (id: string): string =>
  `<primitive id="${id}" class="ocf" provider="pacemaker" type="Dummy"><operations>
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

/**
 * A cluster to which things happen by chance for some simulated minutes, and then nothing more.
 * @param isWhole each node has a CIB and attributes of its own, and the network comes apart, too
 * @throws if a resource ever runs twice, or the cluster does not come to rest with all of them running
 */
export async function tell(seed: number, minutes: number, isWhole = false): Promise<SimulatedCluster> {
  let [failing, isTroubled] = [0, true];
  const cluster: SimulatedCluster = new SimulatedCluster({
    seed,
    nodes: 3 + (seed % 3),
    ...{ cib: configuration(true), isWhole },
    fails: () => isTroubled && cluster.random.chance(failing),
    fences: () => !isTroubled || cluster.random.chance(0.7),
  });
  const { random, reality, members } = cluster;
  const others = (node: number) => members.map(({ id }) => id).filter((id) => id !== node);
  let broken: Error | undefined;
  const fail = (what: string): void => {
    broken ??= new Error(
      `seed ${seed}, after ${Math.round(cluster.timeline.now)} ms: ${what}\n${cluster.log.slice(-80).join('\n')}`,
    );
  };
  reality.onChange(() => {
    for (const resource of RESOURCES) {
      const places = reality.places(resource);
      if (places.length > 1) fail(`${resource} runs on ${places.join(' and ')}`);
    }
    if (failing > 0) return;
    for (const [first, then] of PAIRS)
      for (const place of reality.places(then))
        if (!reality.places(first).includes(place)) fail(`${then} runs on ${place} without ${first}`);
  });
  for (const { id } of members) cluster.start(id);
  while (cluster.timeline.now < minutes * 60_000) {
    await cluster.timeline.play(random.between(0, 30_000));
    if (broken) throw broken;
    const { id, name } = random.pick(members);
    const node = cluster.running.get(id);
    const [what, act] = random.pick([
      ['boots', () => cluster.start(id)],
      ['boots', () => cluster.start(id)],
      ['crashes', () => cluster.crash(id)],
      ['freezes', () => node?.host.freeze()],
      ['thaws', () => node?.host.thaw()],
      ['shuts down', () => cluster.shutDown(id)],
      ...(isWhole
        ? ([
            ['is cut off', () => cluster.membership.partition([id], others(id))],
            ['finds the others', () => cluster.membership.heal()],
            ['finds the others', () => cluster.membership.heal()],
          ] as const)
        : []),
      ['agents fail now and then', () => (failing = random.pick([0, 0, 0.05]))],
    ] as const);
    cluster.log.push(`${cluster.timeline.now.toFixed(1).padStart(9)} *** ${name} ${what}`);
    act();
  }
  [failing, isTroubled] = [0, false];
  for (const { id } of members) cluster.running.get(id)?.host.thaw();
  cluster.membership.heal();
  const isWell = () => {
    for (const { id } of members) cluster.start(id);
    return cluster.isIdle && cluster.running.size === members.length;
  };
  await cluster.until('all nodes are online, and nothing is left to do', isWell, PATIENCE);
  if (broken) throw broken;
  return cluster;
}

/**
 * Without fencing, parts of a cluster go their own ways, and meet again at any moment. Either one's CIB may win.
 * @throws unless each resource runs exactly once whenever the cluster has come to rest
 */
export async function partAndMeet(seed: number): Promise<void> {
  const cluster = new SimulatedCluster({ seed, nodes: 3 + (seed % 3), cib: configuration(false), isWhole: true });
  const { random, reality, timeline } = cluster;
  const ids = cluster.members.map(({ id }) => id);
  const isWell = () => cluster.isIdle && RESOURCES.every((resource) => reality.places(resource).length === 1);
  for (const id of ids) cluster.start(id);
  await cluster.until('all resources run', isWell);
  for (let round = 1; round <= 3; round++) {
    const apart = random.pick(ids);
    cluster.membership.partition(
      [apart],
      ids.filter((id) => id !== apart),
    );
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
