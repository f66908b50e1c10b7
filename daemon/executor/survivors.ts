import { Exit } from '../../cib/cluster/history/operation.js';
import { isProbe } from '../../cib/cluster/operations/key.js';
import { isRemoteNode, type ResourceAction } from '../../lib/clients/executor/executor.js';
import { earliest } from '../../lib/os/machine.js';
import type { RunResult } from './core.js';
import { isStarting } from './started.js';

/** An action whose agent may still be running: it has outlived a previous executor, or a SIGKILL from this one. */
export interface Survivor {
  readonly action: ResourceAction;
  /** Time until the action times out; negative if it already has. */
  readonly timeLeftMs: number;
  /** True if the journal identifies the process. A process found by scanning /proc may be a service, not the agent. */
  readonly isIdentified: boolean;
}

/** How long a killed agent may take to exit. That depends on the local kernel only. */
const EXIT_TIMEOUT_MS = 5000;
/**
 * How long the probes of other resources wait. It is well within the default `cluster-delay`: a probe that the DC gives
 * up on would restart a healthy resource on another node.
 */
const PROBE_HOLD_MS = 30_000;
const STOPPED: readonly number[] = [Exit.notRunning, Exit.notInstalled, Exit.invalidParameter];
const ACTIVE: readonly number[] = [Exit.ok, Exit.runningPromoted, Exit.degraded, Exit.degradedPromoted];

/** Whether an action can change a service even after the executor has exited. */
export const hasLastingEffect = ({ action, interval, agent }: ResourceAction): boolean =>
  interval === 0 && action !== 'monitor' && agent.standard !== 'stonith' && !isRemoteNode(agent);

export const reportsStopped = ({ action, interval }: ResourceAction, { status, exitStatus }: RunResult): boolean =>
  isProbe(action, interval)
    ? STOPPED.includes(exitStatus)
    : action === 'stop' && status === 'done' && exitStatus === Exit.ok;

/** Decides which actions wait for surviving agents, and which results are not trusted while those run. */
export class Survivors {
  private readonly awaited = new Map<Survivor, { readonly until: number; readonly mayKill: boolean }>();
  /** Survivors that have exceeded their timeout, and cannot or must not be killed. */
  private readonly overdue = new Set<Survivor>();
  /**
   * The resources whose start may have been cut short, as by SIGPIPE at the agent's next output. Their service may still
   * be coming up, so they need a stop like after any failed start.
   */
  private readonly unconfirmed = new Set<string>();
  private holdsProbesUntil: number | undefined;

  get deadline(): number | undefined {
    return this.awaited.size === 0
      ? undefined
      : earliest(this.holdsProbesUntil, ...[...this.awaited.values()].map(({ until }) => until));
  }

  add(survivor: Survivor, now: number): void {
    if (isStarting(survivor.action)) this.unconfirmed.add(survivor.action.resource);
    this.holdsProbesUntil = now + PROBE_HOLD_MS;
    this.awaited.set(survivor, { until: now + survivor.timeLeftMs, mayKill: survivor.isIdentified });
  }

  remove(survivor: Survivor): void {
    this.awaited.delete(survivor);
    this.overdue.delete(survivor);
  }

  isUnconfirmed({ action }: Survivor): boolean {
    return isStarting(action) && this.unconfirmed.has(action.resource);
  }

  /**
   * Handles expired timeouts.
   * @returns the survivors to kill
   */
  expire(now: number): Survivor[] {
    if ((this.holdsProbesUntil ?? 0) <= now) this.holdsProbesUntil = undefined;
    const expired = [...this.awaited].filter(([, { until }]) => until <= now);
    for (const [survivor, { mayKill }] of expired) {
      this.awaited.delete(survivor);
      if (mayKill) this.awaited.set(survivor, { until: now + EXIT_TIMEOUT_MS, mayKill: false });
      else this.overdue.add(survivor);
    }
    return expired.filter(([, { mayKill }]) => mayKill).map(([survivor]) => survivor);
  }

  /** Whether the action must wait. Initially all probes wait, because a survivor's resource may have been renamed. */
  blocks(request: ResourceAction): boolean {
    if (this.awaited.size === 0) return false;
    const isHeldProbe = this.holdsProbesUntil !== undefined && isProbe(request.action, request.interval);
    return isHeldProbe || concerns(this.awaited.keys(), request);
  }

  longestWait(request: ResourceAction, now: number): number {
    if (!this.blocks(request)) return 0;
    const own = [...this.awaited].filter(([survivor]) => concerns([survivor], request));
    return Math.max(this.holdsProbesUntil ?? 0, ...own.map(([, { until }]) => until + EXIT_TIMEOUT_MS)) - now;
  }

  /** A resource does not count as stopped while an overdue agent, or an agent's orphaned child, may yet start it. */
  adjustResult(request: ResourceAction, outcome: RunResult): RunResult {
    if (this.overdue.size === 0 && this.unconfirmed.size === 0) return outcome;
    const failure = (exitReason: string): RunResult => ({
      ...outcome,
      status: 'error',
      exitStatus: Exit.error,
      exitReason,
    });
    const isSuccess = outcome.status === 'done' && outcome.exitStatus === Exit.ok;
    const findsStopped = isProbe(request.action, request.interval) && STOPPED.includes(outcome.exitStatus);
    if (reportsStopped(request, outcome) && concerns(this.overdue, request))
      return failure('An earlier agent is still running');
    // An agent that is missing or misconfigured would fail the stop, too, and so get the node fenced.
    const isInDoubt = findsStopped && outcome.exitStatus === Exit.notRunning && this.unconfirmed.has(request.resource);
    if (isInDoubt) return failure('An earlier start did not complete');
    const findsActive = request.action === 'monitor' && ACTIVE.includes(outcome.exitStatus);
    // Once the DC may start the resource elsewhere, a failed probe here would only restart that healthy copy.
    if (findsStopped || findsActive || (isSuccess && request.action !== 'notify'))
      this.unconfirmed.delete(request.resource);
    return outcome;
  }
}

/**
 * Whether any survivor acts on this resource. Init scripts are matched by type, because their resource id is unknown.
 */
export const concerns = (survivors: Iterable<Survivor>, { resource, agent }: ResourceAction): boolean =>
  [...survivors].some(({ action }) =>
    action.resource ? action.resource === resource : action.agent.type === agent.type,
  );
