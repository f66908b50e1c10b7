import { enabledUnitWarnings } from '../../cib/cluster/enabled-units.js';
import { withoutInstance } from '../../cib/cluster/find.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { primitivesOf } from '../../cib/cluster/model/relations.js';
import { isReachable } from '../../cib/cluster/placement/instances.js';
import { runningOperations } from '../../cib/cluster/waits/operations.js';
import { firstOf, groupBy } from '../../cib/order/lists.js';
import { CibError } from '../../cib/result/error.js';
import type { Daemons } from '../command/daemons.js';
import { overwrittenSince, revisionOf } from '../editing/journal.js';
import type { PredictedOutage } from '../services/predicted-outages.js';
import { allowedBy, copiesOf, nameOf, toRun, toStart, willRun, workingCount } from '../services/requirements.js';
import {
  dependsOnAgents,
  idsOf,
  MAX_NAMED,
  OUTAGE_GRACE_MS,
  type Outage,
  outageLines,
  outageOf,
  unmet,
} from '../services/unmet.js';
import { awaitedLines, isSettled, Stopwatch, type Waiter, WaitTimeout, waitForIdle } from '../waiting/waiting.js';
import { aftermathOf, undoHelps } from './aftermath.js';
import { busyIn, type Expectation, expectationOf, hasOtherCause, type Written } from './expectation.js';
import { attribute, type Judgement, judge } from './judge.js';
import { forbiddenPromotions } from './missed-goals.js';
import { type ActionResult, type Outcome, shortened } from './outcome.js';
import { fencedSince, fences, foundByProbes } from './placement.js';
import { type OperationRecord, recordedFailures, repeats, resultOf } from './recorded-operations.js';
import type { ResultLog } from './result-log.js';

/** How long a change that goes through another daemon may take to reach the CIB. */
export const REACTION_GRACE_MS = 3000;
const MAX_QUOTED_FAILURES = 4 * MAX_NAMED;

interface FailedOperation extends Pick<OperationRecord, 'resource' | 'node' | 'action' | 'time'> {
  readonly intervalMs: number;
}

export interface FollowerContext extends Waiter, Pick<Daemons, 'attributes'> {
  /** The last lines that each operation printed. */
  outputsOf?(failures: FailedOperation[]): Promise<readonly { lines: readonly string[]; unavailable?: string }[]>;
  /** Whether ACLs may hide a part of the CIB. */
  isRestricted?(): Promise<boolean>;
  /** Whether the user no longer wants to wait for the verdict. */
  isInterrupted?(): boolean;
  /** Called for each action as it ends. */
  onAction?(action: ActionResult): void;
}

/** When to stop waiting. */
export interface WaitLimits {
  /** Whether to stop although actions are due. */
  givesUp(cluster: Cluster): boolean;
  /** Whether the actions of a primitive are awaited. */
  awaits(cluster: Cluster): (name: string) => boolean;
  /** For how long those must have been over. */
  graceMs(cluster: Cluster): number;
}

/** Follows one change until the cluster has finished with it. */
export class Follower {
  /** The results that are shown. */
  readonly actions: ActionResult[] = [];
  readonly revision: string | undefined;
  /** None for a command of several commits: undoing the last would restore a temporary change. */
  readonly undo: string | undefined;
  private readonly fenced = new Set<string>();
  private overwriting: { readonly epoch: string | undefined; readonly problems: Promise<string[]> } | undefined;

  private constructor(
    readonly log: ResultLog,
    readonly written: Written,
    readonly expected: Expectation,
    readonly context: FollowerContext,
  ) {
    this.revision = written.version && revisionOf(written.version);
    this.undo = this.revision && !written.first ? `crm cib undo ${this.revision}` : undefined;
  }

  /**
   * @param log was opened before the change
   * @param judged those of the command's goals that the verdict covers
   */
  static async of(
    log: ResultLog,
    written: Written,
    context: FollowerContext,
    judged = written.goals ?? [],
  ): Promise<Follower> {
    const expected = await expectationOf(log, written, judged, context.now().getTime(), context.isRestricted);
    return new Follower(log, written, expected, context);
  }

  /** @param isHasty end at the first failure, while the cluster still tries other nodes */
  async follow(timeoutMs = this.context.timeoutMs, isHasty = false): Promise<Outcome> {
    const { expected, log, context } = this;
    const declared = new Set(this.written.declared);
    const earlier = new Set(runningOperations(expected.before).map(({ sent }) => sent.id));
    const ending: WaitLimits = {
      givesUp(cluster) {
        if (context.isInterrupted?.()) return true;
        const { failures } = attribute(expected, log.results, cluster);
        if (!expected.impact) return repeats(log.results.filter(({ failed }) => failed));
        return isHasty ? failures.length > 0 : repeats(failures);
      },
      awaits(cluster) {
        if (!expected.impact) {
          const isStillBusy = runningOperations(cluster).some(({ sent }) => earlier.has(sent.id));
          return (name) => !(isStillBusy && expected.busy.has(name));
        }
        const { isOwn } = attribute(expected, log.results, cluster);
        const short = expected.requirements.filter((each) => !willRun(cluster, allowedBy(cluster, each)));
        const goingDown = new Set(short.map(nameOf).filter((name) => expected.worked.has(name)));
        return (name) =>
          isOwn(name) || goingDown.has(name) || (declared.has(name) && workingCount(cluster, toRun(name)) === 0);
      },
      graceMs: (cluster) => graceOf(judge(expected, log.results, cluster), expected, cluster),
    };
    try {
      return await this.outcomeAt(await this.wait(ending, timeoutMs));
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      return error instanceof WaitTimeout ? this.outcomeAt(error.cluster, true) : this.unknownOutcome(error);
    }
  }

  /** @throws WaitTimeout, or another CibError if the connection is lost */
  wait({ givesUp, awaits, graceMs }: WaitLimits, timeoutMs = this.context.timeoutMs): Promise<Cluster> {
    const { log, context } = this;
    this.showResults();
    const quiet = new Stopwatch(context);
    const lost = new Set(this.expected.before.nodes.flatMap(({ name, unclean }) => (unclean ? name : [])));
    // Without a DC, the status may be outdated or incomplete.
    const isOver = (cluster: Cluster): boolean => {
      const awaited = log.results.map(({ resource }) => resource).filter(awaits(cluster));
      return isReachable(cluster.dc) && quiet.since(String(awaited.length)) >= graceMs(cluster);
    };
    return waitForIdle(
      log.client,
      { ...context, timeoutMs },
      {
        andUntil: isOver,
        orUntil: (cluster) => {
          this.observe(cluster);
          if (givesUp(cluster)) return true;
          const isFencing = cluster.nodes.some(
            ({ name, unclean, running }) =>
              unclean && (!lost.has(name) || running.map(({ id }) => withoutInstance(id)).some(awaits(cluster))),
          );
          // The actions of other resources may take any time.
          return !isSettled(cluster) && !isFencing && ![...busyIn(cluster)].some(awaits(cluster)) && isOver(cluster);
        },
      },
    );
  }

  /** Takes note of a state, which may not last until the verdict. */
  observe(cluster: Cluster): void {
    this.log.addStatus(cluster.cib);
    const { before, absent, impact } = this.expected;
    const isRequested = (node: string): boolean => absent.includes(node) && fences(impact, node);
    for (const node of fencedSince(before, cluster)) if (!isRequested(node)) this.fenced.add(node);
  }

  fencings = (): Pick<Outcome, 'fenced'> => (this.fenced.size > 0 ? { fenced: [...this.fenced] } : {});

  /** A line if later commits have overwritten values of the change. */
  overwritten({ cib }: Cluster): Promise<string[]> {
    const { edits, version } = this.written;
    const epoch = cib.get('epoch');
    const find = async (): Promise<string[]> => {
      if (!edits || !version || Number(epoch) === version.epoch) return [];
      const lost = await overwrittenSince(this.log.client, edits, revisionOf(version));
      return lost ? [`overwritten by ${lost.revision}: ${firstOf(lost.objects, MAX_NAMED)} (see \`crm cib log\`)`] : [];
    };
    if (!this.overwriting || this.overwriting.epoch !== epoch) this.overwriting = { epoch, problems: find() };
    return this.overwriting.problems;
  }

  /** The outcome, if the wait ends in this state. */
  async outcomeAt(cluster: Cluster, isTimeout = false): Promise<Outcome> {
    const { expected, log } = this;
    this.showResults();
    this.observe(cluster);
    const judgement = judge(expected, log.results, cluster);
    const { failures, unrelated, problems, suspended, deviations, disturbances, excused, isOwn } = judgement;
    const overwritten = await this.overwritten(cluster);
    const isUnfinished = isTimeout || [...busyIn(cluster)].some(isOwn);
    const hasFailed = failures.length + overwritten.length > 0 || (!isTimeout && problems.length > 0);
    const outages = hasFailed || isTimeout || suspended.length > 0 ? [] : this.declaredOutages(cluster);
    const success = suspended.length > 0 ? 'unknown' : deviations.length > 0 ? 'elsewhere' : 'as-planned';
    const verdict = hasFailed || outages.length > 0 ? 'failed' : isTimeout ? 'timed-out' : success;
    // The cluster is still recovering from the failure, so its state would be outdated at once.
    const isCutShort = isUnfinished && !isTimeout && failures.length > 0;
    const earlier = new Set(recordedFailures(expected.before).map(({ key }) => key));
    const earlierFailures = recordedFailures(cluster).flatMap((each) => (earlier.has(each.key) ? resultOf(each) : []));
    const resumed = primitivesOf(expected.before)
      .filter(({ managed, activeNodes }) => !managed && activeNodes.length === 0)
      .flatMap(({ xml: { id = '' } }) => (copiesOf(cluster, { id }).some(({ managed }) => managed) ? id : []));
    const suspects = hasFailed ? [] : [...earlierFailures.map(({ resource }) => resource), ...resumed];
    const probes = log.results.filter(
      (each) => expected.probed.has(each.resource) && (each.found || expected.reprobed.has(each.resource)),
    );
    const isBroken = (hasFailed || isTimeout) && overwritten.length === 0 && undoHelps(expected, judgement);
    const stillDown = unmet(cluster, suspects.map(toRun)).outages;
    return {
      ...this.summary(verdict),
      ...aftermathOf(expected, cluster),
      ...(isBroken && this.undo && { undo: this.undo }),
      ...(verdict === 'elsewhere' && judgement.isDeferred && { deferred: true }),
      ...(outages.length > 0 && { outages: idsOf(outages) }),
      ...(excused.length > 0 && { waits: excusedOutages(excused, cluster) }),
      ...(expected.probed.size > 0 && { found: foundByProbes(expected.before, probes) }),
      failures: await this.quoted(failures),
      problems: [
        ...overwritten,
        ...shortened(suspended.map((name) => `${name} became unmanaged before its planned action`)),
        ...(isCutShort ? ['the cluster is still reacting to this failure'] : problems),
        ...outageLines([...outages, ...stillDown]).map((line) => `still ${line}`),
        ...(isTimeout ? awaitedLines(cluster) : []),
        ...shortened(
          enabledUnitWarnings(cluster).flatMap(({ resource, text }) => (expected.scope.has(resource) ? text : [])),
        ),
      ],
      deviations:
        verdict === 'as-planned'
          ? []
          : [...disturbances, ...(isUnfinished && verdict !== 'elsewhere' ? [] : deviations)],
      earlierFailures,
      unrelatedFailures: unrelated.map(resultOf),
    };
  }

  /** The resources that the command's files want running, and that are down or have lost their primary. */
  private declaredOutages(cluster: Cluster): Outage[] {
    const declared = this.written.declared?.filter((name) => !this.expected.surplus.has(name)) ?? [];
    const unpromoted = recordedFailures(cluster)
      .filter(({ action, resource }) => action === 'promote' && declared.includes(resource))
      .map(({ resource }) => resource);
    const requirements = declared.map((name) => ({ ...toStart(name), isPromoted: unpromoted.includes(name) }));
    const others = declared.filter((name) => !unpromoted.includes(name));
    return [...unmet(cluster, requirements).outages, ...forbiddenPromotions(others, cluster)];
  }

  private unknownOutcome({ message }: CibError): Outcome {
    const { expected } = this;
    const failures = this.log.results
      .filter(
        (each) => each.failed && !each.isMasked && expected.scope.has(each.resource) && !hasOtherCause(expected, each),
      )
      .map(resultOf);
    return {
      ...this.summary(failures.length > 0 ? 'failed' : 'unknown'),
      failures,
      deviations: [],
      earlierFailures: [],
      unrelatedFailures: [],
      problems: [`cannot read the cluster's state: ${message}`],
    };
  }

  private summary(verdict: Outcome['verdict']): Pick<Outcome, 'verdict' | 'revision' | 'nodes' | 'actions' | 'fenced'> {
    const { revision } = this;
    const nodes = [...this.expected.absent, ...this.expected.joining];
    return {
      verdict,
      revision,
      ...(nodes.length > 0 && { nodes }),
      actions: [...this.actions],
      ...this.fencings(),
    };
  }

  private async quoted(failures: readonly OperationRecord[]): Promise<ActionResult[]> {
    const operations = failures.slice(0, MAX_QUOTED_FAILURES).map((each) => ({
      ...each,
      action: each.action === 'probe' ? 'monitor' : each.action,
      intervalMs: each.interval,
    }));
    const outputs = operations.length > 0 ? await this.context.outputsOf?.(operations) : [];
    return failures.map((failure, at) => {
      const { lines = [], unavailable } = outputs?.[at] ?? {};
      return { ...resultOf(failure), ...(lines.length > 0 && { output: lines }), ...(unavailable && { unavailable }) };
    });
  }

  /** Begins with the results that arrived during the commit. */
  private showResults(): void {
    if (this.log.onResult) return;
    const { scope, busy, impact } = this.expected;
    const foreign = new Set(impact ? busy : []);
    const reloads = impact?.effects.filter(({ what }) => what === 'Reload') ?? [];
    const reloading = new Set(reloads.map(({ subject, from }) => `${withoutInstance(subject)} ${from}`));
    this.log.onResult = (record) => {
      const { resource, node, action, failed, isMasked } = record;
      // The verdict names it. Its recovery may never end.
      if (failed && !isMasked && impact) foreign.add(resource);
      if ((action === 'probe' && (!failed || isMasked)) || (foreign.has(resource) && !scope.has(resource))) return;
      // The status records a reload as a start.
      const isReload = reloading.delete(`${resource} ${node}`) && action === 'start';
      const result = resultOf(isReload ? { ...record, action: 'reload' } : record);
      this.actions.push(result);
      this.context.onAction?.(result);
    };
    for (const record of this.log.results) this.log.onResult(record);
  }
}

/** The missing instances of a clone that the change itself has asked for go without saying. */
function excusedOutages(excused: readonly PredictedOutage[], cluster: Cluster): NonNullable<Outcome['waits']> {
  const outages = excused
    .filter(({ isRequested, count }) => !(isRequested && count > 0))
    .map(({ requirement, excuses, isRequested }) => ({
      ...outageOf(cluster, requirement),
      reasons: excuses.map(({ text }) => text),
      isRequested,
    }));
  return [...groupBy(outages, ({ state, reasons }) => String([state, reasons])).values()].map((same) => {
    const { state, reasons, isRequested } = same[0] as (typeof same)[number];
    return { resources: idsOf(same), state, reasons, requested: isRequested };
  });
}

function graceOf(
  { failures, unrelated, outages, awaitsAgent, deviations, disturbances }: Judgement,
  { leftDown, probed }: Expectation,
  cluster: Cluster,
): number {
  const requirements = outages.map(({ requirement }) => requirement);
  const isCertain = requirements.some((each) => leftDown.has(nameOf(each)));
  // What a probe has found stopped in maintenance mode stays down, and so do its dependants.
  if (failures.length > 0 || isCertain || (probed.size > 0 && unmet(cluster, requirements).excused.length > 0))
    return 0;
  // No agent brings back what has gone with a node.
  if (outages.length > 0 && disturbances.length > 0 && !dependsOnAgents(cluster, requirements))
    return REACTION_GRACE_MS;
  if (outages.length > 0 || awaitsAgent) return unrelated.length > 0 ? REACTION_GRACE_MS : OUTAGE_GRACE_MS;
  return deviations.length > 0 && disturbances.length === 0 ? REACTION_GRACE_MS : 0;
}
