/** Drives the model: with random faults, and without any until it has recovered. */
import type { Random } from '../../simulator/random.js';
import { type ModelNode, startsWith, type World } from './model.js';

const RECOVERY_ROUNDS = 300;
const ATTEMPT_ROUNDS = 40;

export function restart(node: ModelNode): void {
  node.crash();
  node.isStarted = true;
}

export function promote(world: World, node: ModelNode): void {
  if (!node.isStarted || node.attempt || (world.isFenced && world.nodes.some(({ attempt }) => attempt))) return;
  // Ids must not rise with time.
  node.attempt = { id: String(Math.imul(world.unique(), 0x9e3779b1) >>> 0), isOverdue: false };
}

const isWhole = ({ ledger, files }: ModelNode): boolean => files?.isStamped === true && !ledger?.repair;

/** No protocol survives the loss of every copy, so a disk is lost only while all others are whole members. */
function loseDisk(world: World, node: ModelNode, random: Random): void {
  const isMember = (each: ModelNode) =>
    each.ledger?.membership.lists.every(({ length }) => length === world.nodes.length);
  if (
    !world.isFenced ||
    world.policy.excluded.length > 0 ||
    !world.nodes.every((each) => isWhole(each) && isMember(each))
  )
    return;
  restart(node);
  const { files } = node;
  if (random.chance(0.5) || !files) node.reinstall();
  // A backup is restored.
  else
    node.files = {
      ...files,
      wal: files.wal.slice(0, 1 + random.below(files.wal.length)),
      isStamped: false,
      isReplaced: true,
      isShutDown: false,
      consistentAt: 0,
    };
}

function injectFault(world: World, node: ModelNode, random: Random): void {
  const promoted = world.nodes.find(({ attempt }) => attempt) ?? node;
  const faults = [
    () => node.crash(),
    () => promoted.crash(),
    () => restart(promoted),
    () => promoted.stop(),
    () => world.nodes.map((each) => each.stop()),
    () => node.hold(),
    () => (node.isListening = random.chance(0.7)),
    () => (world.hasBatchJob = !world.hasBatchJob),
    () => (world.isolated = new Set([promoted, ...world.nodes.filter(() => random.chance(0.2))])),
    () => (world.isolated = new Set(world.nodes.filter(() => random.chance(0.4)))),
    () => world.nodes.filter(() => random.chance(0.7)).forEach(restart),
    () => loseDisk(world, node, random),
    () => changeMembers(world, random),
    () => changeMembers(world, random),
  ];
  // WAL that few nodes, or no others, get before the fault
  for (let count = random.below(30); count > 0; count--) promoted.write();
  for (const each of world.nodes) if (random.chance(0.4)) each.stream(random.below(30), false);
  random.pick(faults)();
}

function changeMembers(world: World, random: Random): void {
  const share = random.pick([0, 0.3, 0.6]);
  world.policy = { ...world.policy, excluded: world.nodes.filter(() => random.chance(share)).map(({ name }) => name) };
}

/** A fault, and then a time in which some parts of some nodes are slow or stand still. */
function runEpisode(world: World, random: Random): void {
  const events: readonly ((node: ModelNode) => unknown)[] = [
    (node) => node.turn(),
    (node) => world.nodes.map((other) => other !== node && random.chance(0.6) && node.receive(other)),
    (node) => node.reload(),
    (node) => node.replay(1 + random.below(500)),
    (node) => node.stream(1 + random.below(random.pick([2, 50])), random.chance(0.05)),
    (node) => random.chance(0.3) && node.write(),
    (node) => random.chance(0.3) && node.dropSenders(),
    (node) => random.chance(0.2) && promote(world, node),
    (node) => random.chance(0.03) && node.attempt && (node.attempt.isOverdue = true),
    (node) => random.chance(0.1) && node.hasFailed() && restart(node),
  ];
  const slowShare = random.pick([0, 0.1, 0.25]);
  const speeds = Array.from({ length: world.nodes.length * events.length }, () =>
    random.chance(slowShare) ? random.pick([0, 0.05]) : 1,
  );
  if (random.chance(0.5)) world.isolated.clear();
  for (const node of world.nodes) if (random.chance(0.6)) node.isStarted = true;
  injectFault(world, random.pick(world.nodes), random);
  for (let left = speeds.length * (5 + random.below(40)); left > 0; left--) {
    const index = random.below(speeds.length);
    const node = world.nodes[Math.floor(index / events.length)] as ModelNode;
    const { ledger } = node;
    if (random.chance(speeds[index] as number)) events[index % events.length]?.(node);
    // The moments after a write of the ledger are the delicate ones.
    if (node.ledger !== ledger && random.chance(0.08)) injectFault(world, node, random);
  }
}

export function runWithFaults(world: World, random: Random, episodes: number): void {
  for (let episode = 0; episode < episodes; episode++) runEpisode(world, random);
}

/** Every node works once, and the cluster promotes by the scores. */
export function runRound(world: World, isOverdue = false): void {
  for (const node of world.nodes.filter(({ isStarted }) => isStarted)) {
    for (const other of world.nodes) if (other !== node) node.receive(other);
    if (node.attempt && isOverdue) node.attempt.isOverdue = true;
    if (node.hasFailed()) restart(node);
    // The operator asks for a copy, where a node names that command.
    if (node.files?.isReplaced && world.asksForCopies && node.standing().reason?.includes('copy-again'))
      node.files.isReplaced = false;
    node.turn();
    node.reload();
    node.write();
    node.dropSenders();
    node.stream(node.bandwidth, true);
    node.replay(Number.POSITIVE_INFINITY);
  }
  const [promoted, ...surplus] = world.nodes.filter(({ attempt }) => attempt);
  surplus.forEach(restart);
  if (promoted?.server?.isPrimary && promoted.standing().score < 0) {
    promoted.stop();
    promoted.isStarted = true;
  }
  const best = world.nodes
    .filter(({ isBanned, isStarted }) => isStarted && !isBanned)
    .toSorted((a, b) => b.standing().score - a.standing().score || 0)[0];
  if (!promoted && best && best.standing().score > 0) promote(world, best);
}

/**
 * Runs until the started nodes replicate, and have acknowledged a further write.
 * @returns the primary; undefined if that does not happen
 */
export function recover(world: World): ModelNode | undefined {
  const before = world.acknowledged.length;
  for (let round = 1; round <= RECOVERY_ROUNDS; round++) {
    runRound(world, round % ATTEMPT_ROUNDS === 0);
    const started = world.nodes.filter(({ isStarted }) => isStarted);
    const primary = started.find(({ server }) => server?.isPrimary);
    const isComplete = started.every((node) => node.standing().score > 0 && node.ledger?.membership.lists.length === 1);
    const { acknowledged } = world;
    if (isComplete && acknowledged.length > before && startsWith(primary?.files?.wal ?? [], acknowledged))
      return primary;
  }
  return undefined;
}
