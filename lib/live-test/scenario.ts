/** Runs one scenario on the real cluster, and restores the cluster afterwards. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { hasJoined } from '../../cib/cluster/placement/instances.js';
import { outagesIn } from '../../cib/cluster/placement/services.js';
import { CibError } from '../../cib/result/error.js';
import { timeText } from '../history/incidents/incident.js';
import type { ReadyCommands } from '../patching/replicas/readiness.js';
import { baselineOf, missingInstances, outages, servicesOf } from '../patching/services.js';
import { effectsOf } from '../prediction/engine/effects.js';
import { judge } from '../scenarios/observed/judge.js';
import { type FailedStep, whyText } from '../scenarios/run.js';
import type { ScenarioEvent, ScenarioStep } from '../scenarios/scenario.js';
import { StepFailure } from '../scenarios/step-failure.js';
import { type Access, Performer } from './events.js';
import { Observer } from './observer.js';
import type { Forecast, ForecastCase } from './plan.js';
import { Probe, probeResult, probeTimeline } from './probe.js';
import { newFailures, recoveryObstacles, replicaProblem } from './readiness.js';
import { type LiveResult, RESTORE, type TimelineEntry } from './result.js';
import { nowOf, readCluster, settle, waitFor } from './wait.js';

/** How long the probe may still fail once all services run. */
const PROBE_GRACE_MS = 60_000;
/** Events that can move a primary to a replica. */
const DISRUPTIVE: ReadonlySet<ScenarioEvent['kind']> = new Set([
  'fail-node',
  'split',
  'crash',
  'move',
  'ban',
  'node-mode',
]);

export interface Checks {
  readonly probe: string | undefined;
  readonly ready: ReadyCommands;
}

export type Observed = Pick<LiveResult, 'failures' | 'warnings' | 'needsOperator' | 'downtimes' | 'probe' | 'timeline'>;

type Place = Pick<ScenarioStep, 'line' | 'text'>;

export async function runLive(access: Access, plan: ForecastCase, checks: Checks): Promise<Observed> {
  const observer = await Observer.begin(access.live, plan.node);
  const probe = checks.probe === undefined ? undefined : new Probe(access.live.setup.context, checks.probe);
  const run = new ScenarioRun(access, plan, checks.ready, observer, probe);
  try {
    await run.steps();
    await run.restore();
  } finally {
    await probe?.stop();
  }
  return run.result();
}

class ScenarioRun {
  private readonly failures: FailedStep[] = [];
  private readonly warnings: string[] = [];
  private readonly entries: TimelineEntry[] = [];
  private readonly performer: Performer;
  private readonly start: Cluster;
  private isInterrupted = false;
  /** The logs of the latest event have been read. */
  private isObserved = true;

  constructor(
    private readonly access: Access,
    private readonly plan: ForecastCase,
    private readonly ready: ReadyCommands,
    private readonly observer: Observer,
    private readonly probe: Probe | undefined,
  ) {
    this.performer = new Performer(access, observer);
    this.start = observer.cluster;
  }

  /** All expectations about an event are judged, but no event follows a failure. */
  async steps(): Promise<void> {
    for (const step of this.plan.scenario.steps) {
      if ('expectation' in step) {
        await this.attempt(step, async () => {
          const problem = judge(this.observer, step.expectation, this.observer.latestRecords);
          const { expectation } = step;
          if (problem !== undefined)
            throw new StepFailure(problem, expectation.kind === 'active' ? expectation.resource.id : undefined);
          this.log(`${step.text}: met`);
        });
      } else if (this.failures.length > 0 || !(await this.attempt(step, () => this.event(step, step.event)))) return;
    }
  }

  private async event(step: ScenarioStep, event: ScenarioEvent): Promise<void> {
    const { observer, performer, access, plan } = this;
    const forecast = plan.forecasts.find((each) => each.step === step) as Forecast;
    this.requireLogs();
    if (forecast === plan.forecasts[0]) await this.awaitProbe();
    if (DISRUPTIVE.has(event.kind)) await this.awaitReplicas();
    const obstacles = recoveryObstacles(await readCluster(access.live.setup), performer.away);
    if (obstacles.length > 0) throw new StepFailure(`not run, because ${obstacles.join(', and ')}`);
    this.begin(forecast);
    await performer.perform(event, step.text);
    const predicted = baselineOf(servicesOf(forecast.prediction.cluster));
    await this.observe(
      forecast,
      (cluster) => outages(predicted, servicesOf(cluster)),
      event.kind === 'fail-node' ? observer.that : [],
    );
    if (performer.unfenced) throw new StepFailure(`${performer.unfenced} was cut off, but not fenced`);
    const { placement } = (plan.forecasts.at(-1) as Forecast).prediction;
    const expectsOutage = outagesIn(effectsOf({ ...forecast.prediction, before: placement })).length > 0;
    for (const node of observer.cluster.nodes.filter((each) => performer.away.has(each.name) && hasJoined(each)))
      this.warnings.push(`${node.name} had already rejoined when '${step.text}' was judged`);
    const down = outages(predicted, servicesOf(observer.cluster));
    if (down.length > 0) this.fail(step, new StepFailure(`${down.join(', ')}: down, which was not predicted`, down[0]));
    else if (!expectsOutage) await this.awaitProbe();
    access.live.setup.interruption.check();
  }

  /**
   * Waits for the cluster and reads its logs.
   * @param targets the nodes that the test has just fenced
   * @throws StepFailure for harm that no scenario may do
   */
  private async observe(
    { prediction }: Forecast,
    missing: (cluster: Cluster) => readonly string[],
    targets: readonly string[] = [],
  ): Promise<void> {
    const { observer, performer, access } = this;
    const before = observer.facts;
    await observer.update(await settle(access.live, missing));
    this.isObserved = true;
    this.requireLogs();
    const { activeTwice } = observer.facts;
    const fenced = observer.latestRecords.flatMap((record) => (record.kind === 'fence' ? record.target : []));
    for (const node of fenced) performer.away.add(node);
    if (fenced.some((node) => node === performer.unfenced)) performer.unfenced = undefined;
    // The DC may also fence the test's target, if it notices the loss first.
    const allowed = [...targets, ...prediction.fenced];
    const count = (nodes: readonly string[], node: string): number => nodes.filter((each) => each === node).length;
    const unexpected = [...new Set(fenced)].filter((node) => count(fenced, node) > count(allowed, node));
    if (unexpected.length > 0) throw new StepFailure(`${unexpected.join(', ')}: fenced more often than predicted`);
    if (activeTwice.length > before.activeTwice.length)
      throw new StepFailure(`active twice: ${activeTwice.join(', ')}`);
  }

  async restore(): Promise<void> {
    const { observer, access, plan } = this;
    const { live, changes } = access;
    const forecast = plan.forecasts.at(-1) as Forecast;
    const attempt = (action: () => Promise<unknown>) =>
      this.attempt({ line: plan.scenario.line, text: RESTORE }, action);
    const readLogs = async () => observer.update(await readCluster(live.setup));
    if (!this.isObserved && !this.isInterrupted) await attempt(readLogs);
    if (!this.isInterrupted) {
      this.begin(forecast);
      if (await attempt(() => this.recover(forecast))) return;
    }
    if (this.isInterrupted) await attempt(() => changes.takeBack());
    await attempt(readLogs);
  }

  private async recover(forecast: Forecast): Promise<void> {
    const { observer, performer, access } = this;
    const { absences } = performer;
    await access.changes.takeBack();
    await performer.awaitNodes([...performer.away], false);
    const fault = absences.find(({ isFailure }) => isFailure);
    if (fault) throw new StepFailure(fault.text);
    const baseline = baselineOf(servicesOf(this.start));
    const missing = (cluster: Cluster): string[] => {
      const services = servicesOf(cluster);
      return [
        ...new Set([
          ...outages(baseline, services),
          ...(absences.length > 0 ? [] : missingInstances(baseline, services)),
        ]),
      ];
    };
    await this.observe(forecast, missing);
    // Services that only the absent node can run were predicted to be down.
    const { cluster: last } = (this.plan.forecasts.at(-2) ?? forecast).prediction;
    const excused = absences.length > 0 ? outages(baseline, servicesOf(last)) : [];
    const lost = missing(observer.cluster).filter((service) => !excused.includes(service));
    if (lost.length > 0) throw new StepFailure(`${lost.join(', ')} did not recover: see 'crm resource why ${lost[0]}'`);
    const raised = newFailures(this.start, observer.cluster);
    for (const { text, bans } of raised) if (!bans) this.warnings.push(`${text}: see 'crm status', and clean it up`);
    const banned = raised.flatMap(({ text, bans }) => (bans ? `${text}, and cannot run there until a cleanup` : []));
    if (banned.length > 0) throw new StepFailure(banned.join('; '));
    if (this.failures.length > 0) return;
    await this.awaitReplicas();
    await this.awaitProbe();
  }

  private begin({ text, downtimes, monitorDelay }: Forecast): void {
    this.access.live.setup.note(`  ${text}`);
    this.isObserved = false;
    this.observer.beginEvent(text, downtimes, monitorDelay);
    this.log(text);
  }

  private requireLogs(): void {
    const { unread } = this.observer;
    if (unread.length > 0) throw new StepFailure(`cannot read the logs of ${unread.join(', ')}`);
  }

  private awaitReplicas(): Promise<void> {
    const { live } = this.access;
    return waitFor(live, (cluster) => replicaProblem(live.setup, cluster, this.ready));
  }

  private awaitProbe(): Promise<void> {
    const { live } = this.access;
    const since = nowOf(live);
    return waitFor({ ...live, timeoutMs: Math.min(live.timeoutMs, PROBE_GRACE_MS) }, () =>
      this.probe?.problemSince(since),
    );
  }

  private log(text: string, failed = false): void {
    this.entries.push({ time: timeText(nowOf(this.access.live)), source: 'test', text, failed });
  }

  /**
   * Records the failure of a step.
   * @returns whether it succeeded
   */
  private async attempt(place: Place, action: () => Promise<unknown>): Promise<boolean> {
    try {
      await action();
      return true;
    } catch (error) {
      if (!(error instanceof StepFailure || error instanceof CibError)) throw error;
      if (error instanceof CibError && error.code === 'ECANCELED') {
        this.isInterrupted = true;
        this.access.live.setup.interruption.beginCleanup();
      }
      this.fail(place, error);
      return false;
    }
  }

  private fail({ line, text }: Place, error: Error): void {
    const problem = [error.message, ...(error instanceof CibError ? error.details : [])].join(' ').replace(/\s+/g, ' ');
    const resource = error instanceof StepFailure && this.failures.length === 0 ? error.resource : undefined;
    if (!this.failures.some((each) => each.problem === problem && text === RESTORE))
      this.failures.push({
        line,
        statement: text,
        problem,
        ...(resource && { why: whyText(this.observer.cluster, resource) }),
      });
    this.log(`${text}: ${problem}`, true);
  }

  async result(): Promise<Observed> {
    const { observer, failures, entries, probe, performer } = this;
    const all = [...entries, ...observer.timeline, ...probeTimeline(probe?.samples ?? [])];
    const unawaited = [...performer.away].map((node) => `${node} was fenced: check that it returns`);
    if (performer.unfenced)
      unawaited.push(`${performer.unfenced} was cut off, and may be fenced: check that it returns`);
    return {
      failures,
      ...(this.warnings.length > 0 && { warnings: this.warnings }),
      needsOperator: [...performer.absences.map(({ text }) => text), ...unawaited].join('; ') || undefined,
      downtimes: await observer.downtimes(),
      probe: probe && probeResult(probe.samples),
      timeline: all.sort((a, b) => Date.parse(a.time) - Date.parse(b.time)),
    };
  }
}
