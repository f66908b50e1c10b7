/** Runs an operation on hosts: the lock, progress, --dry-run, deadlines and rollback. See docs/design/hosts.md. */

import { CibError } from '../../cib/result/error.js';
import { copyInUse } from '../command/live-notice.js';
import { longestStallMs } from './corosync/timing.js';
import { isUnreachable } from './fanout.js';
import type { HostEngine } from './hosts.js';
import { ClusterLock } from './lock.js';
import type { SetupChange, Tolerated } from './protection/effects.js';

const POLL_INTERVAL_MS = 500;
const VERIFY_TIMEOUT_MS = 60_000;

export interface Step {
  /** Names the step in errors. The steps of one stage of `init` or `join` share it. */
  readonly name?: string;
  /** For progress and --dry-run. */
  readonly title?: string;
  /** Checks on the hosts whether the step is already done. A step without this check must be idempotent. */
  isDone?(): Promise<boolean>;
  run?(): Promise<unknown>;
  /** What `run` does to Corosync, SBD or fencing, for the guard. It must change nothing if the step is already done. */
  readonly effect: SetupChange | 'none';
  /**
   * Polled after `run`, until it returns undefined.
   * @returns what is still wrong
   */
  verify?(): Promise<string | undefined>;
  readonly timeoutMs?: number;
  /** Reverts `run`, even if it failed halfway. */
  undo?(): Promise<unknown>;
  /** Once this step has begun, the earlier ones are no longer rolled back. */
  readonly isIrreversible?: boolean;
}

/** Prints a message at its place in a plan. */
export const reportStep = (print: () => void): Step => ({ effect: 'none', run: async () => print() });

export interface HostOperation {
  /** One word, which the lock records. */
  readonly name: string;
  /** The nodes to lock. */
  readonly nodes: readonly string[];
  /** How long to wait for the lock; by default not at all. */
  readonly lockTimeoutSeconds?: number;
  /** The name by which the nodes reach this host, if it is not the host name. */
  readonly ownNode?: string | undefined;
  /**
   * Runs the checks, under the lock, and changes nothing.
   * @param lock for steps that reboot a node, which clears it
   */
  plan(lock: ClusterLock): Promise<readonly Step[]> | readonly Step[];
  /** New errors in the cluster's protection that this operation only warns of. */
  readonly tolerated?: readonly Tolerated[];
  /**
   * The state from which the guard judges the plan, if not the nodes' present one: `empty` for a new cluster, or
   * `unedited` for a corosync.conf that the operator has edited. With `erased`, no cluster is left to protect.
   */
  readonly origin?: 'empty' | 'unedited' | 'erased';
  /** How to go on after a run that was not fully rolled back; by default, run the command again. */
  advice?(): Promise<readonly string[]>;
  /** Runs last under the lock, also after a failure or Ctrl-C. */
  cleanUp?(hasFailed: boolean): Promise<void>;
}

/** @throws CibError with the failed step and the outcome of the rollback */
export async function runOperation(engine: HostEngine, operation: HostOperation): Promise<void> {
  // With a shadow or file CIB, the checks would read that copy, and the safety edits would miss the live CIB.
  const copy = operation.nodes.length > 0 && (await copyInUse(engine.context.env, operation.name));
  if (copy)
    throw new CibError('ENOTSUP', `This command needs the live CIB, but ${copy} is in use`, {}, [
      "Run 'cib use live' in crm, or unset CIB_shadow and CIB_file",
    ]);
  const lock = new ClusterLock(engine, operation.name, operation.ownNode);
  if (engine.isDryRun) {
    if (!operation.lockTimeoutSeconds) await lock.checkFree(operation.nodes);
    return showPlan(engine, await guardedPlan(engine, operation, lock));
  }
  const begun: Step[] = [];
  let isLocked = false;
  let hasFailed = false;
  await engine.interruption.during(async () => {
    try {
      await lock.waitFor(operation.nodes, operation.lockTimeoutSeconds ?? 0);
      if (operation.nodes.length > 0) engine.baseline?.check();
      isLocked = true;
      await runSteps(engine, await guardedPlan(engine, operation, lock), begun);
    } catch (error) {
      hasFailed = true;
      const wasInterrupted = engine.interruption.beginCleanup();
      const outcome = await rollBack(engine, operation, begun);
      if (error instanceof CibError && !wasInterrupted)
        throw new CibError(error.code, error.message, error.place, [...error.details, ...outcome]);
      // After a signal, the process ends before an error could be printed.
      for (const line of outcome) engine.warn(line);
      throw wasInterrupted ? new CibError('ECANCELED', 'Interrupted') : error;
    } finally {
      engine.interruption.beginCleanup();
      try {
        if (isLocked) await operation.cleanUp?.(hasFailed);
      } finally {
        if (isLocked && operation.nodes.length > 0) engine.baseline?.renew();
        await lock.release();
      }
    }
  });
}

async function guardedPlan(engine: HostEngine, operation: HostOperation, lock: ClusterLock): Promise<readonly Step[]> {
  const steps = await operation.plan(lock);
  const { nodes, origin } = operation;
  const effects = steps.flatMap(({ effect }) => (effect === 'none' ? [] : effect));
  // Starting and stopping lock no nodes, and must work while others hang.
  if (effects.length === 0 || nodes.length === 0 || origin === 'erased') return steps;
  // Imported lazily: the protection rules load the scheduler, which other operations do not need.
  const [{ guardProtection }, { readSetupToJudge }, { withRecordSteps }] = await Promise.all([
    import('./protection/guard.js'),
    import('./protection/read.js'),
    import('./protection/outdated.js'),
  ]);
  const present = await readSetupToJudge(engine, origin === 'empty' ? [] : nodes, origin === 'unedited');
  if (!present) return steps;
  await guardProtection(engine, present, effects, operation.tolerated);
  return withRecordSteps(engine, present, effects, steps);
}

async function showPlan({ note }: HostEngine, steps: readonly Step[]): Promise<void> {
  // A later step's state may depend on an earlier step that has not run.
  let isDone = true;
  for (const step of steps.filter(({ title }) => title !== undefined)) {
    isDone &&= (await step.isDone?.()) ?? false;
    note(`${isDone ? 'Already done' : 'Planned'}: ${step.title}`);
  }
}

/**
 * Runs steps without a lock or a rollback.
 * @param begun receives each step before it runs
 */
export async function runSteps(engine: HostEngine, steps: readonly Step[], begun: Step[] = []): Promise<void> {
  for (const step of steps) {
    try {
      const isDone = await step.isDone?.();
      engine.interruption.check();
      if (!isDone) {
        if (step.title) engine.note(step.title);
        begun.push(step);
        await step.run?.();
      }
      if (step.verify) await waitUntil(engine, step.verify, step.timeoutMs);
    } catch (error) {
      if (!(error instanceof CibError) || step.name === undefined) throw error;
      throw new CibError(error.code, `step '${step.name}': ${error.message}`, error.place, error.details);
    }
  }
}

/**
 * @param findProblem returns undefined when the wait is over
 * @param timeoutMs is extended by the time for which a membership change can stall the cluster
 * @throws CibError `ETIME` with the last problem
 */
export const waitUntil = (
  engine: HostEngine,
  findProblem: () => Promise<string | undefined>,
  timeoutMs = VERIFY_TIMEOUT_MS,
  intervalMs = POLL_INTERVAL_MS,
): Promise<void> => waitAtMost(engine, findProblem, timeoutMs + longestStallMs(engine.context.env), intervalMs);

/** Like `waitUntil`, but the timeout is not extended. */
export async function waitAtMost(
  { context, interruption }: HostEngine,
  findProblem: () => Promise<string | undefined>,
  timeoutMs: number,
  intervalMs = POLL_INTERVAL_MS,
): Promise<void> {
  const seconds = Math.ceil(timeoutMs / 1000);
  const deadline = context.now().getTime() + 1000 * seconds;
  for (let problem = await findProblem(); problem !== undefined; problem = await findProblem()) {
    if (context.now().getTime() >= deadline) throw new CibError('ETIME', `${problem} (waited ${seconds} seconds)`);
    await context.sleep(intervalMs);
    interruption.check();
  }
}

const RESUME = 'Run the command again to finish it';

/** Skips a lost host, but stops at any other failure: an earlier step's undo relies on the later ones. */
async function rollBack(
  engine: HostEngine,
  { advice = async () => [RESUME] }: HostOperation,
  begun: readonly Step[],
): Promise<readonly string[]> {
  if (!begun.some(({ run }) => run)) return [];
  // Advice may need a host that no longer answers, which must not hide the failure.
  const advise = (): Promise<readonly string[]> => advice().catch(() => [RESUME]);
  const barrier = begun.findLastIndex(({ isIrreversible }) => isIrreversible);
  const undos = begun.slice(barrier + 1).flatMap(({ undo }) => undo ?? []);
  if (undos.length === 0) return advise();
  engine.note('Rolling back');
  const failures = new Set<string>();
  for (const undo of undos.toReversed()) {
    try {
      await undo();
    } catch (error) {
      failures.add(`Rollback incomplete: ${(error as Error).message}`);
      if (!isUnreachable(error)) break;
    }
  }
  return failures.size > 0 || barrier >= 0 ? [...failures, ...(await advise())] : ['The changes were rolled back'];
}
