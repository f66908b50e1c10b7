/** From evidence to interruptions and incidents. No I/O. */
import { Causes, failureText } from './causes.js';
import {
  detectionMs,
  downtimeOf,
  fencingSpans,
  type Neighbourhood,
  neighbourhoods,
  operationSpan,
  type Span,
  stepOf,
} from './downtime.js';
import { beginOf, type Decision, type Evidence, type Operation, ofKind } from './evidence.js';
import { type Incident, type Interruption, timeText } from './incident.js';
import { isOrdered, type Outage, outagesIn } from './outages.js';
import { Transitions } from './transitions.js';

/** A longer chain is shown by its ends. */
const MAX_LINKS = 6;

const isMigration = ({ onset, end }: Outage): boolean =>
  onset.kind === 'action' && onset.action === 'migrate_to' && end?.action === 'migrate_from';

/** Clients of the resource could not reach it. */
const stopsService = (outage: Outage, { fenceDevices }: Evidence): boolean =>
  !outage.isPartial && !isMigration(outage) && !fenceDevices.has(outage.resource);

export class Analysis {
  private readonly outages: readonly Outage[];
  private readonly transitions: Transitions;
  private readonly causes: Causes;
  private readonly fencing: readonly Span[];
  private readonly operations: ReadonlyMap<Operation, Span>;
  /** Without recurring operations. */
  private readonly byResource = new Map<string, Operation[]>();
  private readonly neighbourhoods = new Map<Decision | undefined, (resource: string) => Neighbourhood>();

  constructor(private readonly evidence: Evidence) {
    this.outages = outagesIn(evidence);
    this.transitions = new Transitions(evidence.facts);
    this.causes = new Causes(evidence, this.transitions, this.outages);
    this.fencing = fencingSpans(evidence);
    this.operations = new Map(ofKind(evidence.facts, 'action').map((each) => [each, operationSpan(each)]));
    for (const operation of this.operations.keys()) {
      const { resource, interval } = operation;
      if (interval === 0 && !this.byResource.get(resource)?.push(operation)) this.byResource.set(resource, [operation]);
    }
  }

  /** Oldest first. */
  incidents(): Incident[] {
    const byCause = new Map<string, Outage[]>();
    for (const outage of this.outages.filter((each) => stopsService(each, this.evidence))) {
      const { time, text } = this.causes.of(outage).cause;
      const key = `${time} ${text}`;
      byCause.set(key, [...(byCause.get(key) ?? []), outage]);
    }
    return [...byCause.values()].map((outages) => this.incident(outages));
  }

  /**
   * The last interruption of any of these resources that began by a time. An interruption of service goes before
   * that of a single instance with the same cause; of a group's members, the one that was down longest.
   */
  last(resources: readonly string[], time: number): Interruption | undefined {
    const candidates = this.outages.filter(({ resource, start }) => {
      return start <= time && (resources.includes(resource) || resources.includes(resource.replace(/:\d+$/, '')));
    });
    const latest = candidates.at(-1);
    if (!latest) return undefined;
    const { cause } = this.causes.of(latest);
    const together = candidates.filter(
      (outage) => (outage.end?.at ?? time) >= latest.start && this.causes.of(outage).cause.time === cause.time,
    );
    const weight = ({ isPartial, start, end }: Outage): number => (isPartial ? 0 : (end?.at ?? time + 1) - start);
    return this.interruption(together.reduce((a, b) => (weight(b) > weight(a) ? b : a), latest));
  }

  private incident(outages: readonly Outage[]): Incident {
    const interruptions = outages.map((outage) => this.interruption(outage));
    const [{ start, cause }] = interruptions as [Interruption];
    const ends = outages.map(({ end }) => end?.at ?? Number.POSITIVE_INFINITY);
    const end = Math.max(...ends);
    const onsets = outages.flatMap(({ onset }) => (onset.kind === 'action' && this.operations.get(onset)) || []);
    const spans = new Set([...onsets, ...outages.flatMap((outage) => this.spansOf(outage))]);
    const steps = [...spans].sort((a, b) => a.start - b.start).map(stepOf);
    return { start, end: Number.isFinite(end) ? timeText(end) : undefined, cause, interruptions, steps };
  }

  private interruption(outage: Outage): Interruption {
    const { resource, node, start, end, isPartial } = outage;
    const { cause, chain, gaps } = this.causes.of(outage);
    const links = [...new Set([...chain, ...this.setbacks(outage)])];
    const placement = this.placement(outage);
    const hasDowntime = end && !isPartial && !isMigration(outage);
    return {
      resource,
      change: changeOf(outage),
      from: node,
      to: end?.target,
      start: timeText(start),
      end: end && timeText(end.at),
      partial: isPartial,
      cause,
      chain:
        links.length > MAX_LINKS ? [...links.slice(0, 3), `… ${links.length - 5} more`, ...links.slice(-2)] : links,
      placement: placement ?? [],
      downtime: hasDowntime
        ? downtimeOf(start, end.at, this.spansOf(outage), detectionMs(this.evidence, outage))
        : undefined,
      gaps: [
        ...gaps,
        ...(placement ? [] : [`No saved scheduler input shows why ${end?.target} was chosen`]),
        ...this.timingGaps(outage),
      ],
    };
  }

  /** What went wrong during the recovery. */
  private setbacks(outage: Outage): string[] {
    const failures = this.operationsOf(outage).filter(({ failed, action }) => failed && action !== 'monitor');
    const fencing = this.fencingOf(outage).flatMap(({ node, text, failed }) => {
      if (failed) return [`${text} failed`];
      return node === outage.node && failures.length > 0 && outage.onset.kind === 'action'
        ? [`${node} was fenced`]
        : [];
    });
    return [...failures.map(failureText), ...fencing];
  }

  private decisionOf(operation: Operation | undefined) {
    const transition = operation && this.transitions.of(operation);
    return transition && this.evidence.decisions.get(transition);
  }

  /** From the first transition that chose the node: later ones see its effects. Undefined if no input shows it. */
  private placement({ resource, node, end }: Outage): readonly string[] | undefined {
    if (!end || end.target === node || end.action === 'monitor') return [];
    let placement: readonly string[] | undefined;
    for (const transition of this.transitions.leadingTo(end)) {
      const change = this.evidence.decisions.get(transition)?.changes.find((each) => {
        return each.resource === resource && each.destination === end.target;
      });
      if (!change) break;
      placement = change.placement;
    }
    return placement;
  }

  /** Of an outage without an end, only the resource's own operations are known to belong to it. */
  private operationsOf({ resource, start, end }: Outage): Operation[] {
    const decision = this.decisionOf(end);
    const around = this.neighbourhoods.get(decision) ?? neighbourhoods(decision?.after ?? new Map());
    this.neighbourhoods.set(decision, around);
    const { dependencies, dependants } = around(resource);
    const limit = end?.at ?? Number.POSITIVE_INFINITY;
    return [...dependants]
      .flatMap((each) => this.byResource.get(each) ?? [])
      .filter((operation) => {
        const isAwaited = isOrdered(operation) || dependencies.has(operation.resource);
        const isLaterProbe = !end && operation.action === 'monitor';
        return operation.at > start && beginOf(operation) < limit && isAwaited && !isLaterProbe;
      })
      .sort((a, b) => a.at - b.at);
  }

  /** Of an outage without an end, the attempts to fence its node up to the first success. */
  private fencingOf({ start, end, node, onset }: Outage): Span[] {
    const later = this.fencing.filter((span) => span.end >= start);
    if (end) return later.filter((span) => span.end <= end.at);
    const attempts = onset.kind === 'action' && !onset.failed ? [] : later.filter((span) => span.node === node);
    return attempts.slice(0, attempts.findIndex(({ failed }) => !failed) + 1 || undefined);
  }

  private spansOf(outage: Outage): Span[] {
    const operations = this.operationsOf(outage).map((operation) => this.operations.get(operation) as Span);
    return [...this.fencingOf(outage), ...operations];
  }

  private timingGaps({ resource, onset, end }: Outage): string[] {
    const { nodesWithoutLog } = this.evidence;
    const isOneTransition = onset.kind === 'action' && isOrdered(onset) && onset.transition === end?.transition;
    const unseen = nodesWithoutLog.filter((node) => onset.kind === 'action' || node !== onset.target);
    return [
      ...(onset.isCoarse || end?.isCoarse ? ['Times come from the CIB, and can be off by a second'] : []),
      ...(unseen.length > 0 && !isOneTransition
        ? [`Without the log of ${unseen.join(', ')}, it is unknown whether ${resource} ran there meanwhile`]
        : []),
    ];
  }
}

function changeOf(outage: Outage): Interruption['change'] {
  if (outage.role === 'Promoted') return 'demotion';
  if (!outage.end) return 'stop';
  if (isMigration(outage)) return 'migration';
  return outage.end.target === outage.node ? 'restart' : 'move';
}
