/** Follows the real cluster through one scenario: its status says what runs, and its logs what has happened. */
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { StandInRecord } from '../agents/stand-ins/model.js';
import { Analysis } from '../history/incidents/analysis.js';
import { type Fact, ofKind, operationStart, type SavedInputs } from '../history/incidents/evidence.js';
import { changeText } from '../history/incidents/format.js';
import { type Interruption, timeText } from '../history/incidents/incident.js';
import { eventText, isNoteworthy } from '../history/timeline/event-text.js';
import { onlineMembers } from '../patching/nodes.js';
import type { Downtime } from '../prediction/downtime.js';
import { catalogOf, type Facts, factsOf } from '../scenarios/observed/facts.js';
import type { Scope } from '../scenarios/observed/references.js';
import type { LiveContext, Logs } from './context.js';
import { datedByDevice } from './power-offs.js';
import { asProbes, instancesIn, recordsOf } from './records.js';
import type { ServiceDowntime, TimelineEntry } from './result.js';
import { nowOf, readCluster } from './wait.js';

/** The logs are read with this margin, in case a node's clock differs. */
const CLOCK_MARGIN_MS = 60_000;
/** The nodes log the same change of the membership within this time. */
const SAME_CHANGE_MS = 5000;

interface ObservedEvent {
  readonly text: string;
  readonly predicted: readonly Downtime[];
  readonly monitorDelay: number | undefined;
  readonly firstRecord: number;
  /** No fact of this event is earlier. */
  since: number;
}

/** Every node logs a fencing, and the corrected time of a fact depends on which logs were read. */
const keyOf = (fact: Fact): string =>
  fact.kind === 'fenced' ? `${fact.id} ${fact.succeeded}` : JSON.stringify({ ...fact, at: 0, isIsolated: false });

const NO_INPUTS: SavedInputs = { of: async () => undefined, beforeLogs: async () => undefined };
const HIDDEN_KINDS: ReadonlySet<Fact['kind']> = new Set(['transition', 'transition-end']);

export class Observer implements Scope {
  that: readonly string[] = [];
  /** The online nodes whose logs could not be read last time, or lack the start of a running resource. */
  unread: readonly string[] = [];
  /** The initial state, and the test's own stops. */
  readonly unlogged: Fact[];
  private readonly known = new Set<string>();
  private readonly logged: Fact[] = [];
  private readonly records: StandInRecord[];
  private readonly events: ObservedEvent[] = [];
  private readonly from: number;
  /** Earlier facts precede the scenario. They can seem new if another node's log supplies them. */
  private earliest = Number.NEGATIVE_INFINITY;
  private evidence: Logs | undefined;

  private constructor(
    private readonly live: LiveContext,
    public cluster: Cluster,
    readonly each: string | undefined,
  ) {
    this.from = nowOf(live) - CLOCK_MARGIN_MS;
    this.unlogged = asProbes(cluster, this.from);
    this.records = recordsOf(this.unlogged, cluster);
  }

  static async begin(live: LiveContext, each?: string): Promise<Observer> {
    const observer = new Observer(live, await readCluster(live.setup), each);
    const earlier = await observer.readNewFacts(observer.cluster);
    const latest = earlier.reduce((time, { at }) => Math.max(time, at), observer.from);
    observer.earliest = Math.min(nowOf(live), latest + SAME_CHANGE_MS);
    return observer;
  }

  get facts(): Facts {
    const starts = this.events.map(({ firstRecord }) => firstRecord);
    return { ...factsOf(this.records, catalogOf(this.cluster), starts), ...instancesIn(this.cluster) };
  }

  get latestRecords(): readonly StandInRecord[] {
    return this.records.slice(this.events.at(-1)?.firstRecord ?? 0);
  }

  beginEvent(text: string, predicted: readonly Downtime[], monitorDelay?: number): void {
    this.events.push({ text, predicted, monitorDelay, firstRecord: this.records.length, since: nowOf(this.live) });
  }

  /** Attributes the new entries of the logs to the latest event. */
  async update(cluster: Cluster): Promise<void> {
    const read = await this.readNewFacts(cluster);
    // A fenced node's log becomes readable when it returns. What it did before that fencing belongs to an earlier event.
    const fencings = ofKind(this.logged, 'fenced').filter(({ succeeded, action }) => succeeded && action !== 'on');
    const facts = read.filter((fact) => !fencings.some(({ target, at }) => target === fact.node && fact.at < at));
    const event = this.events.at(-1);
    for (const fact of read) this.logged.push(fact);
    for (const fact of ofKind(facts, 'action'))
      if (event && ['stop', 'demote'].includes(fact.action)) event.since = Math.min(event.since, operationStart(fact));
    this.records.push(...recordsOf(facts, this.cluster));
    this.cluster = cluster;
    const recorded = new Set(
      this.records.flatMap((each) => ('resource' in each ? `${each.node} ${each.resource}` : [])),
    );
    const unexplained = instancesIn(cluster).active.filter(
      ({ place, resource }) => !recorded.has(`${place} ${resource}`),
    );
    this.unread = [...new Set([...this.unread, ...unexplained.map(({ node }) => node)])];
  }

  private async readNewFacts(cluster: Cluster): Promise<Fact[]> {
    const nodes = onlineMembers(cluster);
    const evidence = await this.live.readLogs(nodes, this.from, nowOf(this.live) + CLOCK_MARGIN_MS);
    // Ctrl-C also ends the collectors.
    this.live.setup.interruption.check();
    this.evidence = evidence;
    this.unread = evidence.nodesWithoutLog;
    return evidence.facts.filter(
      (fact) =>
        !fact.isCoarse && fact.at >= this.earliest && !this.known.has(keyOf(fact)) && this.known.add(keyOf(fact)),
    );
  }

  /** The measure is that of `crm history incidents`. */
  async downtimes(): Promise<ServiceDowntime[]> {
    const logs = this.evidence as Logs;
    const inOrder = (all: readonly Fact[]): Fact[] => all.toSorted((a, b) => a.at - b.at);
    const facts = inOrder([...this.unlogged, ...datedByDevice(inOrder(this.logged), logs.powerOffs)]);
    // A node without a log was fenced, so nothing ran there unseen.
    const evidence = { ...logs, inputs: NO_INPUTS, facts, erased: [], unobservedNodes: this.unread };
    const interruptions = (await new Analysis(evidence).incidents()).flatMap((each) => each.interruptions);
    const { resources } = catalogOf(this.cluster);
    const serviceOf = (resource: string): string => resources.get(resource)?.service ?? resource;
    const eventAt = (time: string) => this.events.findLast(({ since }) => since <= Date.parse(time)) ?? this.events[0];
    return this.events.flatMap((event) => {
      const own = interruptions.filter(({ start }) => eventAt(start) === event);
      const measured = own.map((each) => ({
        resource: serviceOf(each.resource),
        change: changeText(each),
        measured: each.downtime && {
          atLeast: Math.max(0, Math.round(1000 * each.downtime.atLeast - this.ownStopMs(each)) / 1000),
          // The service ran until the event, also if the logs do not bound the time to detect its loss.
          atMost:
            each.downtime.atMost ?? Math.max(each.downtime.seconds, (Date.parse(each.end ?? '') - event.since) / 1000),
        },
      }));
      const lasting = interruptions.filter(
        ({ start, end }) => Date.parse(start) < event.since && !(Date.parse(end ?? '') < event.since),
      );
      const down = [...own, ...lasting].map(({ resource }) => serviceOf(resource));
      const spared = event.predicted.filter(({ resource }) => !down.includes(resource));
      return [...measured, ...spared.map(({ resource }) => ({ resource }))].map((row): ServiceDowntime => {
        const predicted = event.predicted.find(({ resource }) => resource === row.resource);
        const isPartial = predicted && predicted.unrecorded.length > 0;
        return {
          event: event.text,
          ...row,
          predicted: predicted?.seconds,
          isPartial,
          monitorDelay: predicted && event.monitorDelay,
        };
      });
    });
  }

  /** The service ended at some moment of the test's own stop, which includes a login. */
  private ownStopMs({ resource, start }: Interruption): number {
    const own = ofKind(this.unlogged, 'action').find(
      (each) => each.resource === resource && timeText(operationStart(each)) === start,
    );
    return own?.took ?? 0;
  }

  get timeline(): TimelineEntry[] {
    return this.logged
      .filter((fact) => isNoteworthy(fact) && !HIDDEN_KINDS.has(fact.kind))
      .map((fact) => ({
        time: timeText(fact.at),
        source: 'cluster',
        text: `${'target' in fact ? '' : `${fact.node}: `}${eventText(fact)}${fact.kind === 'configuration' && fact.comment ? ` (${fact.comment})` : ''}`,
        failed: fact.kind === 'fenced' ? !fact.succeeded : fact.kind === 'action' && fact.failed,
      }));
  }
}
