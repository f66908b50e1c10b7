/** What votequorum, sbd and fence_sbd do when a cluster splits. It is an oracle, so it uses no code of the product. */
import type { SharedDisks } from '../../../../lib/hosts/sbd/disks.js';

type Disks = SharedDisks['disks'];

export interface SbdDaemon {
  readonly slot: string;
  readonly disks: readonly string[];
  readonly watchdog: number;
  readonly dumpSeconds: number;
  readonly debugLevel: number;
}

export interface ModelNode {
  readonly name: string;
  /** corosync.conf at the start: a reload ignores the tie breaker, `wait_for_all` and `last_man_standing`. */
  readonly started: string;
  readonly loaded: string;
  readonly sbd: SbdDaemon | undefined;
}

export interface Model {
  readonly nodes: readonly ModelNode[];
  readonly disks: Disks;
  readonly cib: string;
}

type Side = readonly ModelNode[];

export const TIE = 'a tie of weighted votes resets every node';
export const NO_HEADER = 'has a disk without a header';
const DEVICE_SYNC_SECONDS = 30;
const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);
const namesOf = (side: Side): string => side.map(({ name }) => name).join();
const valueIn = (cib: string, name: string): string => new RegExp(`name="${name}" value="(.*?)"`).exec(cib)?.[1] ?? '';
const secondsIn = (cib: string, name: string): number => Number.parseInt(valueIn(cib, name), 10) || 0;

function option(text: string, key: string): number | undefined {
  const found = new RegExp(`\\s${key}: (\\d+)`).exec(text);
  return found ? Number(found[1]) : undefined;
}

export const nodeList = (text: string): { name: string; id: number; votes: number }[] =>
  (text.match(/\snode \{[^}]*/g) ?? []).map((entry) => ({
    name: /name: (\w+)/.exec(entry)?.[1] as string,
    id: option(entry, 'nodeid') as number,
    votes: option(entry, 'quorum_votes') ?? 1,
  }));

export function startSbd(hostname: string, settings: string, storage: Disks): SbdDaemon {
  const disks = /^SBD_DEVICE=.*/m.exec(settings)?.[0].match(/\/dev\/\w+/g) ?? [];
  return {
    slot: /-n (\w+)/.exec(settings)?.[1] ?? hostname,
    disks,
    watchdog:
      disks.flatMap((path) => storage.get(path) ?? [])[0]?.timeouts[0] ??
      Number(/WATCHDOG_TIMEOUT=(\d+)/.exec(settings)?.[1] ?? 5),
    dumpSeconds: Number(/-C (\d+)/.exec(settings)?.[1] ?? 0),
    debugLevel: settings.match(/-Z/g)?.length ?? 0,
  };
}

function votequorum({ name, started, loaded }: ModelNode) {
  const list = nodeList(loaded);
  const votes = sum(list.map((each) => each.votes));
  const hasDevice = loaded.includes('model: net');
  const device = hasDevice ? (option(loaded, 'votes') ?? list.length - 1) : 0;
  const tieBreaker = option(started, 'auto_tie_breaker');
  const lastMan = option(started, 'last_man_standing');
  const twoNode = option(loaded, 'two_node');
  const expected = option(loaded, 'expected_votes');
  const waitsForAll = option(started, 'wait_for_all') ?? twoNode;
  const dropsTieBreaker = tieBreaker && votes % 2 === 1 && !waitsForAll;
  const breaksTies = tieBreaker && !dropsTieBreaker;
  const lacksDeviceVotes = option(loaded, 'votes') === undefined && (expected || votes !== list.length);
  return {
    own: list.find((each) => each.name === name)?.votes ?? 0,
    expected: expected ?? votes + device,
    listed: list.length,
    device,
    waitsForAll,
    twoNode: twoNode && !tieBreaker,
    tieWinner: breaksTies ? list.toSorted((a, b) => a.id - b.id)[0]?.name : undefined,
    isRejected: (dropsTieBreaker && lastMan) || (hasDevice && (twoNode || breaksTies || lastMan || lacksDeviceVotes)),
  };
}

export function haveSameVotes(a: string, b: string): boolean {
  const votesIn = (text: string): string => JSON.stringify([nodeList(text), text.includes('model: net')]);
  return votesIn(a) === votesIn(b);
}

function isQuorate(side: Side, hasDeviceVote: boolean, isColdStart = false): boolean {
  const views = side.map(votequorum);
  const expected = Math.max(...views.map((view) => view.expected));
  return views.some(({ device, listed, twoNode, tieWinner, waitsForAll }) => {
    const total = sum(views.map(({ own }) => own)) + (hasDeviceVote ? device : 0);
    if (isColdStart && waitsForAll && total < expected) return false;
    if (twoNode && side.length <= 2) return true;
    // The tie breaker yields if the lost nodes, not their votes, could be a quorum.
    const isTie = total === expected >> 1 && 2 * (listed - side.length) <= expected;
    return 2 * total > expected || (isTie && side.some(({ name }) => name === tieWinner));
  });
}

/** sbd reads `two_node` itself, and then distrusts the quorum of a node that has lost its peer. */
const selfFences = ({ sbd, loaded }: ModelNode, side: Side, hasQuorum: boolean): boolean =>
  sbd?.disks.length === 0 && (!hasQuorum || (side.length === 1 && option(loaded, 'two_node') === 1));

/** @returns undefined if fence_sbd reports a failure, and otherwise the harm behind its success */
function diskFencing({ cib, disks, nodes }: Model, target: ModelNode): string[] | undefined {
  const listed = valueIn(cib, 'devices').split(',');
  const written = listed.filter((path) => disks.get(path)?.slots.has(target.name));
  const hosts = valueIn(cib, 'pcmk_host_list');
  if (2 * written.length <= listed.length || (hosts && !hosts.split(' ').includes(target.name))) return undefined;
  // The sender returns once a majority of the disks have held the message for their msgwait.
  const waits = written.map((path) => disks.get(path)?.timeouts[3] as number).sort((a, b) => a - b);
  const wait = waits[listed.length >> 1] as number;
  if (wait >= (secondsIn(cib, 'stonith-timeout') || 60)) return undefined;
  const readers = nodes.filter(({ sbd }) => sbd?.slot === target.name && written.some((at) => sbd.disks.includes(at)));
  if (namesOf(readers) !== target.name) return [`the message for ${target.name} resets [${namesOf(readers)}]`];
  return wait > (target.sbd?.watchdog ?? 0) ? [] : [`msgwait ends before ${target.name} resets`];
}

function* nodeFaults(model: Model, node: ModelNode): Generator<string> {
  const { name, sbd, loaded } = node;
  const wait = secondsIn(model.cib, 'stonith-watchdog-timeout');
  if (votequorum(node).isRejected) yield `votequorum rejects the options of ${name}`;
  if (sbd?.disks.some((path) => !model.disks.has(path))) yield `${name} ${NO_HEADER}`;
  if (sbd && sbd.debugLevel > 1) yield `${name} only logs instead of resetting`;
  if (wait > 0 && !(sbd?.disks.length === 0 && wait > sbd.watchdog)) yield `${name} outlives the watchdog wait`;
  if (sbd?.disks.length === 0 && loaded.includes('model: net') && sbd.watchdog < DEVICE_SYNC_SECONDS)
    yield `${name} resets because the quorum device is too slow`;
  const harm = diskFencing(model, node);
  yield* harm ?? [];
  if (!harm && wait === 0 && !model.cib.includes('fence_xvm')) yield `${name} cannot be fenced`;
}

/** @param favoured the side that has the votes of the quorum device */
function* splitFaults({ cib }: Model, favoured: Side, other: Side): Generator<string> {
  const split = `${namesOf(favoured)} | ${namesOf(other)}`;
  const sides = [favoured, other].map((side) => {
    const hasQuorum = isQuorate(side, side === favoured);
    const survives = side.some((node) => !selfFences(node, side, hasQuorum));
    return { survives, isActive: hasQuorum && survives, startsAlone: isQuorate(side, side === favoured, true) };
  });
  const waits = secondsIn(cib, 'stonith-watchdog-timeout') > 0;
  // Only a pair may settle a split by a race, and only if fencing acts on its target.
  const races = favoured.length + other.length === 2 && !waits;
  // The fencer decides that race.
  if (sides.every(({ isActive }) => isActive) && !races) yield `${split}: both sides stay active`;
  if (sides.every(({ startsAlone }) => startsAlone) && !races) yield `${split}: both sides start`;
  if (other.length > 1 || sides.some(({ survives }) => survives)) return;
  const { own, expected, device } = votequorum(other[0] as ModelNode);
  yield `${split}: ${2 * own === expected && (favoured.length > 1 || device > 0) ? TIE : 'every node resets'}`;
}

/** Corosync ignores a node that its list lacks. */
const isConnected = (side: Side): boolean =>
  side.every(({ loaded }) => side.every(({ name }) => loaded.includes(`name: ${name}\n`)));

export function faultsOf(model: Model): string[] {
  const { nodes, cib } = model;
  const faults = nodes.flatMap((node) => [...nodeFaults(model, node)]);
  if (!isConnected(nodes)) faults.push('the node lists differ');
  if (valueIn(cib, 'stonith-enabled') === 'false') faults.push('fencing is disabled');
  if (nodes.length > 0 && !isQuorate(nodes, true, true)) faults.push('the whole cluster has no quorum');
  for (let mask = 1; mask < 2 ** nodes.length - 1; mask++) {
    const side = (bit: number): Side => nodes.filter((_, at) => ((mask >> at) & 1) === bit);
    if (isConnected(side(1)) && isConnected(side(0))) faults.push(...splitFaults(model, side(1), side(0)));
  }
  return faults;
}

/** Each node is on either side, or down. The first side has the votes of the quorum device. */
export function* quorateSplits(nodes: Side): Generator<[Side, Side]> {
  const subsets = Array.from({ length: 2 ** nodes.length }, (_, mask) => nodes.filter((_, at) => (mask >> at) & 1));
  const sides = subsets.filter(isConnected);
  const others = sides.filter((side) => isQuorate(side, false));
  for (const favoured of sides.filter((side) => isQuorate(side, true)))
    for (const other of others) if (!other.some((node) => favoured.includes(node))) yield [favoured, other];
}

/**
 * The faults of nodes that do not all have the same file.
 * @param isAbsent whether the local host neither reaches nor sees a node
 * @param isStopped whether no node runs, so that `wait_for_all` will apply to both sides
 */
export function divergenceFaults(nodes: Side, isAbsent: (name: string) => boolean, isStopped = false): string[] {
  const faults = new Set<string>();
  for (const [favoured, other] of quorateSplits(nodes)) {
    const both = [...favoured, ...other];
    const isPair = isConnected(both) && both.every(({ loaded }) => nodeList(loaded).length === 2);
    const split = `${namesOf(favoured)} | ${namesOf(other)}`;
    if (!isPair) faults.add(`${split}: both sides have quorum, and no race settles it`);
    else if (both.some(({ name }) => isAbsent(name)) && isQuorate(other, false, isStopped))
      faults.add(`${split}: both nodes have quorum while they are apart`);
  }
  return [...faults];
}

/** The fencing by one side that would be confirmed although its target still runs. */
export const earlyFencing = (model: Model, targets: Side): string[] =>
  targets
    .flatMap((node) => [...nodeFaults(model, node)])
    .filter((fault) => /outlives|the message for|msgwait/.test(fault));
