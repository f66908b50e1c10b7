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
      consistentAt: 0,
    };
}

function injectFault(world: World, node: ModelNode, random: Random): void {
  const faults = [
    () => node.crash(),
    () => world.nodes.find(({ attempt }) => attempt)?.crash(),
    () => world.nodes.forEach(restart),
    () => (world.isolated = new Set(world.nodes.filter(() => random.chance(0.4)))),
    () => world.isolated.clear(),
    () => loseDisk(world, node, random),
    () => {
      const excluded = world.nodes.filter(() => random.chance(0.35)).map(({ name }) => name);
      world.policy = { ...world.policy, excluded: random.chance(0.4) ? [] : excluded };
    },
  ];
  random.pick(faults)();
}

/** Each node, and each kind of event, has its own speed for a while. */
export function runWithFaults(world: World, random: Random, steps: number): void {
  const faultRate = random.pick([0.0005, 0.002, 0.006]);
  const events: readonly ((node: ModelNode) => unknown)[] = [
    (node) => node.turn(),
    (node) => node.turn(),
    (node) => node.receive(random.pick(world.nodes.filter((each) => each !== node))),
    (node) => node.reload(),
    (node) => node.replay(1 + random.below(200)),
    (node) => node.stream(1 + random.below(20), random.chance(0.1)),
    (node) => random.chance(0.3) && node.write(),
    (node) => node.dropSenders(),
    (node) => random.chance(0.1) && promote(world, node),
    (node) => random.chance(0.05) && (node.isStarted = true),
    (node) => random.chance(0.02) && node.attempt && (node.attempt.isOverdue = true),
    (node) => random.chance(0.1) && node.hasFailed() && restart(node),
  ];
  let speeds: number[] = [];
  for (let step = 0; step < steps; step++) {
    if (step % 1000 === 0)
      speeds = Array.from({ length: world.nodes.length * events.length }, () => random.pick([1, 1, 1, 1, 0.1, 0]));
    const index = random.below(speeds.length);
    const node = world.nodes[Math.floor(index / events.length)] as ModelNode;
    if (random.chance(faultRate)) injectFault(world, node, random);
    else if (random.chance(speeds[index] as number)) events[index % events.length]?.(node);
  }
}

/** Every node works once, and the cluster promotes by the scores. */
export function runRound(world: World, isOverdue = false): void {
  for (const node of world.nodes.filter(({ isStarted }) => isStarted)) {
    for (const other of world.nodes) if (other !== node) node.receive(other);
    if (node.attempt && isOverdue) node.attempt.isOverdue = true;
    if (node.hasFailed()) restart(node);
    node.turn();
    node.reload();
    node.write();
    node.dropSenders();
    node.stream(Number.POSITIVE_INFINITY, true);
    node.replay(Number.POSITIVE_INFINITY);
  }
  const [promoted, ...surplus] = world.nodes.filter(({ attempt }) => attempt);
  surplus.forEach(restart);
  const best = world.nodes.toSorted((a, b) => b.standing().score - a.standing().score || 0)[0];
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
