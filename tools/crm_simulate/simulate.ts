import type { Cluster, RunOptions } from '../../cib/cluster/model/cluster.js';
import type { Graph } from '../../cib/cluster/model/graph.js';
import type { ScoreEntry } from '../../cib/cluster/model/score.js';
import { unpack } from '../../cib/cluster/unpack.js';
import { int } from '../../cib/number/int.js';
import { CibError, tryOrUndefined } from '../../cib/result/error.js';
import { epochSeconds, fromEpoch } from '../../cib/time/arithmetic.js';
import type { DateTime } from '../../cib/time/date.js';
import { formatDate } from '../../cib/time/format.js';
import { localFromEpoch, localTime } from '../../cib/time/local.js';
import { parseDate } from '../../cib/time/parse.js';
import { Element } from '../../cib/xml/element.js';
import { createRequiredActions } from '../../lib/scheduler/actions/required.js';
import { decide } from '../../lib/scheduler/schedule.js';
import { type Injections, inject, type Modification } from '../../lib/simulation/inject.js';
import { SimulatedCluster } from '../../lib/simulation/simulated-cluster.js';
import type { Step } from '../../lib/simulation/step.js';
import { simulateTransition } from '../../lib/simulation/transition.js';
import { ALL, type Section, type View } from '../../lib/status/view.js';
import type { Part, ScoresTitle, StatusContent } from './simulation.js';

export interface SimulationOptions {
  readonly quiet: boolean;
  /** Calculate the transition. */
  readonly process: boolean;
  /** Also execute it. */
  readonly execute: boolean;
  readonly scores: boolean;
  readonly utilization: boolean;
  /** The input may have masked secrets, so differences in those parameters are ignored. */
  readonly sanitized: boolean;
  readonly sections: readonly Section[];
  readonly date: string | undefined;
  readonly injections: Injections;
  readonly failures: readonly string[];
}

type StatusTitle = Extract<Part, { kind: 'status' }>['title'];

/** Callbacks for intermediate results. */
export interface Hooks {
  readonly now: Date;
  /** Receives each error line. */
  problem(text: string): void;
  log(cluster: Cluster): void;
  /** Renders the cluster status. */
  show(cluster: Cluster, view: View): StatusContent;
  /** The CIB as the scheduler sees it. */
  input?(cib: Element): void;
  /** Receives the calculated transition. */
  decided?(cluster: Cluster, graph: Graph): void;
}

export interface SimulationResult {
  readonly parts: readonly Part[];
  /** The resulting CIB. */
  readonly cib: Element;
  /** The transition did not get stuck. */
  readonly complete: boolean;
}

/** Simulates a cluster's response, and updates the CIB in place. */
export function simulate(cib: Element, settings: SimulationOptions, hooks: Hooks): SimulationResult {
  return new SimulationRun(cib, settings, hooks).run();
}

class SimulationRun {
  private readonly parts: Part[] = [];
  /** A section was printed, or suppressed by --quiet. */
  private hasSection = false;
  private readonly simulated: SimulatedCluster;

  constructor(
    private readonly cib: Element,
    private readonly settings: SimulationOptions,
    private readonly hooks: Hooks,
  ) {
    this.simulated = new SimulatedCluster(
      cib,
      Math.floor(hooks.now.getTime() / 1000),
      settings.injections.nodesUp.length > 0,
    );
  }

  run(): SimulationResult {
    const { settings, parts, cib, hooks } = this;
    let cluster = this.unpackCib();
    if (!settings.quiet) {
      parts.push(...notices(cluster), this.status('Current cluster status', cluster, { pending: true }));
    }
    if (hasInjections(settings.injections)) {
      this.injectEvents(cluster);
      this.hasSection = true;
      cluster = this.unpackCib();
    }
    hooks.input?.(cib);
    let complete = true;
    if (settings.process) {
      cluster = this.calculateTransition(cluster);
      if (settings.execute) complete = this.execute(cluster);
    }
    hooks.log(cluster);
    if (settings.execute && !settings.quiet) {
      const revised = this.unpackCib();
      hooks.log(revised);
      parts.push(this.status('Revised Cluster Status', revised, {}));
    }
    return { parts, cib, complete };
  }

  private unpackCib(): Cluster {
    const { scores, utilization } = this.settings;
    const options = { ...this.options(), scores, utilization };
    try {
      const cluster = unpack(this.cib, options);
      createRequiredActions(cluster);
      for (const entry of cluster.scores.splice(0)) if (entry.kind === 'remark') this.remark(entry.text);
      const { date } = this.settings;
      if (date !== undefined && parsedDate(date, localTime(this.hooks.now)) === undefined) {
        const text = `'${date}' is not a valid ISO 8601 date/time specification`;
        cluster.log.unshift({ level: 'error', source: 'parse_date', text });
      }
      return cluster;
    } catch (error) {
      if (!(error instanceof CibError && error.code === 'EPROTONOSUPPORT')) throw error;
      const cluster = unpack(emptyFallbackCib(), options);
      cluster.log.push({ level: 'error', source: 'cluster_status', text: error.message });
      return cluster;
    }
  }

  private status(title: StatusTitle, cluster: Cluster, show: View['show']): Part {
    const view: View = {
      sections: new Set<Section>(['nodes', 'resources', ...this.settings.sections]),
      show: { inactive: true, failedDetail: true, ...show },
      onlyNodes: ALL,
      onlyResources: ALL,
      now: this.hooks.now.getTime(),
    };
    return { kind: 'status', title, content: this.hooks.show(cluster, view) };
  }

  private injectEvents(cluster: Cluster): void {
    const entries: (Modification | Step)[] = [];
    inject(cluster, this.simulated, this.settings.injections, (step) => this.recordEvent(step, entries));
    if (!this.settings.quiet) this.parts.push({ kind: 'modifications', entries });
    this.hooks.log(cluster);
  }

  private recordEvent<Event extends { readonly kind: string }>(event: Event | Step, events: (Event | Step)[]): void {
    if (event.kind === 'problem') this.hooks.problem((event as { readonly text: string }).text);
    else events.push(event);
  }

  private calculateTransition(unpacked: Cluster): Cluster {
    const { settings, parts } = this;
    const cluster = decide(unpacked);
    if (settings.scores || settings.utilization) {
      this.separate();
      parts.push({ kind: 'scores', title: scoresTitle(settings), entries: this.visibleScores(cluster.scores) });
      this.hasSection = true;
    }
    this.hooks.decided?.(cluster, graphOf(cluster));
    if (!settings.quiet) parts.push({ kind: 'changes', changes: cluster.changes });
    return cluster;
  }

  private visibleScores(entries: readonly ScoreEntry[]): readonly ScoreEntry[] {
    return this.settings.quiet ? entries.filter(({ kind }) => kind !== 'remark') : entries;
  }

  /** Sections are separated even where they are hidden, because scripts expect the blank line. */
  private separate(): void {
    if (this.settings.quiet && this.hasSection) this.parts.push({ kind: 'remark', text: '' });
  }

  private execute(cluster: Cluster): boolean {
    this.separate();
    const steps: Step[] = [];
    const { simulated, settings, hooks } = this;
    const complete = simulateTransition(cluster, graphOf(cluster), simulated, settings.failures, (step) =>
      this.recordEvent(step, steps),
    );
    if (!settings.quiet) this.parts.push({ kind: 'execution', steps });
    if (!complete) {
      hooks.problem('Transition failed: terminated');
      hooks.problem('An invalid transition was produced');
    }
    return complete;
  }

  /** Also reports the simulated time. */
  private options(): RunOptions {
    const { date } = this.settings;
    const recorded = recordedTime(this.cib);
    if (date !== undefined) this.remark(`Setting effective cluster time: ${date}`);
    else if (recorded !== undefined) {
      this.remark(`Using the original execution date of: ${formatDate(fromEpoch(recorded))}`);
    }
    return this.runOptions();
  }

  private remark(text: string): void {
    if (!this.settings.quiet) this.parts.push({ kind: 'remark', text });
  }

  private runOptions(): RunOptions {
    const { sanitized } = this.settings;
    const clock = localTime(this.hooks.now);
    const date = this.effectiveDate(clock);
    return { now: date ? epochSeconds(date) * 1000 : this.hooks.now.getTime(), date: date ?? clock, clock, sanitized };
  }

  private effectiveDate(clock: DateTime): DateTime | undefined {
    if (this.settings.date !== undefined) return parsedDate(this.settings.date, clock);
    const recorded = recordedTime(this.cib);
    return recorded === undefined ? undefined : localFromEpoch(recorded);
  }
}

/** Pacemaker treats a CIB with a newer feature set as an empty cluster without defaults. */
const emptyFallbackCib = (): Element => {
  const pair = new Element('nvpair', { name: 'start-failure-is-fatal', value: 'false' });
  const options = new Element('crm_config', {}, [new Element('cluster_property_set', {}, [pair])]);
  return new Element('cib', {}, [new Element('configuration', {}, [options])]);
};

/** Time at which the CIB was saved for a scheduler, in seconds since 1970. */
const recordedTime = (cib: Element): number | undefined => int(cib.get('execution-date'), undefined);

/** An invalid date is ignored. */
function parsedDate(date: string, clock: DateTime): DateTime | undefined {
  return tryOrUndefined(() => parseDate(date, clock));
}

function graphOf({ graph }: Cluster): Graph {
  if (!graph) throw new Error('the scheduler produced no transition');
  return graph;
}

/** The notices above the status. */
function notices(cluster: Cluster): Part[] {
  const { options, disabledCount, instanceCount, blockedCount } = cluster;
  const notices: Part[] = [];
  if (options.maintenanceMode) notices.push({ kind: 'disabled' });
  if (disabledCount > 0 || blockedCount > 0) {
    const text = `${disabledCount} of ${instanceCount} resource instances DISABLED and ${blockedCount} BLOCKED from further action due to failure`;
    notices.push({ kind: 'counts', text });
  }
  return notices;
}

function scoresTitle({ scores, utilization }: SimulationOptions): ScoresTitle {
  if (scores && utilization) return 'Assignment Scores and Utilization Information';
  return scores ? 'Assignment Scores' : 'Utilization Information';
}

/** Pacemaker ignores `--quorum` unless another event is injected too. */
const hasInjections = ({ quorum, watchdog, ...lists }: Injections): boolean =>
  watchdog !== undefined || Object.values(lists).some((list) => list.length > 0);
