/** Derives interruptions and incidents from evidence. Scheduler inputs are read and replayed on demand. */

import { withoutInstance } from '../../../cib/cluster/find.js';
import { renamesIn } from '../../../cib/merge/recorded.js';
import type { TextMask } from '../../../cib/options/secret-text.js';
import { maskedValue, withMaskedParts } from '../../../cib/options/secrets.js';
import { groupBy } from '../../../cib/order/lists.js';
import { renamesBetween } from '../../editing/objects.js';
import { configurationMask, QUOTED_LINES, type Quote, quoting } from '../live/quote.js';
import { isBounded, overlaps, type TimeRange } from '../range.js';
import { Causes } from './causes/causes.js';
import { commitsBetween } from './causes/commits.js';
import { actionName, causeKey, failureText, type Trace } from './causes/trace.js';
import { detectionMs } from './detection.js';
import {
  certainlyDownSince,
  downtimeOf,
  fencingSpans,
  type OrderingClosure,
  operationSpan,
  orderingClosures,
  type Span,
  stepOf,
} from './downtime.js';
import {
  type Evidence,
  type Fact,
  fencingsIn,
  type Operation,
  ofKind,
  operationStart,
  type Transition,
} from './evidence.js';
import { isStillDown } from './format.js';
import { type Cause, type FailureOutput, type Incident, type Interruption, timeText } from './incident.js';
import { isScheduledStop, latestIdOf, type Outage, outagesIn } from './outages.js';
import { Replays } from './replay/replays.js';
import { restartsIn } from './restarts.js';
import { Transitions } from './transitions.js';

/** The maximum length of a causal chain. The middle of a longer chain is omitted. */
const MAX_LINKS = 6;
const PLANNED: ReadonlySet<Cause['kind']> = new Set(['commit', 'time', 'join', 'shutdown', 'cleanup']);
/** How long after an outage another one may begin for the same cause. */
const SAME_CAUSE_MS = 300_000;
const NEVER = Number.POSITIVE_INFINITY;

const isMigration = ({ onset, end }: Outage): boolean =>
  onset.kind === 'action' && onset.action === 'migrate_to' && end?.action === 'migrate_from';

const isOneTransition = (onset: Outage['onset'], end: Outage['end']): boolean =>
  onset.kind === 'action' && isScheduledStop(onset) && onset.transition === end?.transition;

/** Agents and users write free text, which may quote a secret. */
function maskedFact(fact: Fact, mask: TextMask): Fact {
  if (fact.kind === 'action' && fact.reason) return { ...fact, reason: mask(fact.reason) };
  if (fact.kind === 'configuration' && fact.comment) return { ...fact, comment: withMaskedParts('', fact.comment) };
  return fact;
}

/** An outage classified by the configuration at its time. */
interface ClassifiedOutage {
  readonly outage: Outage;
  readonly isPartial: boolean;
  readonly isDeleted: boolean;
  readonly isFenceDevice: boolean;
  readonly service: string | undefined;
}

/** An incident while it is collected. */
interface Group {
  readonly interruptions: Interruption[];
  readonly spans: Set<Span>;
  hasFault: boolean;
}

const isServiceOutage = (found: ClassifiedOutage | undefined): found is ClassifiedOutage =>
  found !== undefined && !found.isPartial && !found.isFenceDevice;

/** Not safe for concurrent use: await each method call before the next. */
export class Analysis {
  private readonly evidence: Evidence;
  private readonly quote: Quote;
  private readonly outages: readonly Outage[];
  private readonly transitions: Transitions;
  private readonly replays: Replays;
  private readonly causes: Causes;
  private readonly fencing: readonly Span[];
  private readonly operations: ReadonlyMap<Operation, Span>;
  /** The non-recurring operations of each resource. */
  private readonly byResource: ReadonlyMap<string, readonly Operation[]>;
  private readonly orderingClosures = new Map<Transition | undefined, (resource: string) => OrderingClosure>();

  /** @param secrets the names of the attributes whose values are masked */
  constructor(unmasked: Evidence, secrets?: RegExp) {
    const mask = secrets && configurationMask(unmasked.configuration, secrets);
    const evidence: Evidence = {
      ...unmasked,
      facts: unmasked.facts.map((fact) => (mask ? maskedFact(fact, mask) : fact)),
    };
    this.evidence = evidence;
    this.quote = quoting(evidence.configuration, secrets);
    const restarts = restartsIn(evidence);
    this.outages = outagesIn(evidence, restarts);
    this.transitions = new Transitions(evidence.facts);
    this.replays = new Replays(evidence, this.transitions);
    const { outages, transitions, replays } = this;
    const masked = (name: string, value: string): string => maskedValue(name, value, secrets);
    this.causes = new Causes({ evidence, transitions, replays, outages, restarts, masked });
    this.fencing = fencingSpans(evidence.facts.filter(({ kind }) => kind !== 'action'));
    const operations = ofKind(evidence.facts, 'action').filter(({ isIsolated }) => !isIsolated);
    this.operations = new Map(operations.map((each) => [each, operationSpan(each)]));
    this.byResource = groupBy(operations, ({ resource, interval }) => (interval === 0 ? resource : undefined));
  }

  /** The incidents that overlap a period, oldest first. */
  async incidents(range: TimeRange = {}): Promise<Incident[]> {
    const byCause = new Map<string, Group>();
    /** For each service, the incident of its latest fault, and when the service recovered from that. */
    const faults = new Map<string | undefined, { group: Group; until: number }>();
    for (const outage of await this.outagesAround(range)) {
      const finding = await this.classify(outage);
      if (!isServiceOutage(finding)) continue;
      const { cause, hasFault = false } = await this.causes.of(outage);
      const fault = faults.get(finding.service);
      const isRepair = fault && outage.start < fault.until && (PLANNED.has(cause.kind) || cause.kind === 'failure');
      const group = (isRepair ? fault.group : byCause.get(causeKey(cause))) ?? {
        interruptions: [],
        spans: new Set(),
        hasFault,
      };
      if (!isRepair) byCause.set(causeKey(cause), group);
      const interruption = await this.interruption(finding);
      group.interruptions.push(interruption);
      group.hasFault ||= hasFault;
      const onset = outage.onset.kind === 'action' && this.operations.get(outage.onset);
      const spans = [...(onset ? [onset] : []), ...(await this.spansOf(outage))];
      for (const span of spans) group.spans.add(span);
      const until = outage.end?.at ?? (isStillDown(interruption) ? NEVER : outage.start);
      const hasFailed = spans.some(({ failed, resource }) => failed && resource === outage.resource);
      if (finding.service !== undefined && hasFailed && until > (fault?.until ?? 0))
        faults.set(finding.service, { group, until });
    }
    const incidents = [...byCause.values()].map(({ interruptions, spans, hasFault }): Incident => {
      const [{ start, cause }] = interruptions as [Interruption];
      const ends = interruptions.map((each) => each.end ?? (each.deleted ? each.start : undefined));
      const steps = [...spans].sort((a, b) => a.start - b.start).map(stepOf);
      const hasRecoveryFailure = steps.some(({ failed, kind }) => failed || kind === 'fencing');
      const planned = PLANNED.has(cause.kind) && !hasFault && !hasRecoveryFailure;
      return {
        start,
        end: ends.includes(undefined) ? undefined : ends.sort().at(-1),
        cause,
        planned,
        interruptions,
        steps,
      };
    });
    return incidents.filter(({ start, end }) => overlaps(Date.parse(start), end ? Date.parse(end) : NEVER, range));
  }

  /** The last incidents of a period, oldest first. It spares the replays for earlier ones. */
  async newest(count: number, range: TimeRange = {}): Promise<Incident[]> {
    const causes = new Set<string>();
    for (const outage of this.outages.toSorted((a, b) => b.start - a.start)) {
      if (outage.start < (range.since ?? 0)) break;
      if (outage.isPartial || isMigration(outage) || outage.start > (range.until ?? NEVER)) continue;
      if (!isServiceOutage(await this.classify(outage))) continue;
      causes.add(causeKey((await this.causes.of(outage)).cause));
      if (causes.size < count) continue;
      const found = (await this.incidents({ ...range, since: outage.start })).slice(-count);
      // If one began earlier, an incident that has ended before this outage may be newer than it.
      const since = Date.parse(found[0]?.start ?? '');
      if (!(since < outage.start)) return found;
      return (await this.incidents({ ...range, since: Math.max(since, range.since ?? 0) })).slice(-count);
    }
    return (await this.incidents(range)).slice(-count);
  }

  /** The outages of a period, and those that may share their causes. Each one costs replays of the scheduler. */
  private async outagesAround(range: TimeRange): Promise<Outage[]> {
    const all = this.outages.filter((each) => !each.isPartial && !isMigration(each));
    if (!isBounded(range)) return all;
    const { present } = this.evidence;
    const endOf = (outage: Outage): number =>
      outage.end?.at ?? (present && !present.get(latestIdOf(outage))?.isConfigured ? outage.start : NEVER);
    const isIn = (outage: Outage, period: TimeRange): boolean =>
      overlaps(outage.start, Math.max(outage.start, endOf(outage)), period);
    const periods = [range];
    for (const outage of all.filter((each) => isIn(each, range))) {
      const { cause } = await this.causes.of(outage);
      periods.push({ since: Date.parse(cause.time), until: (outage.end?.at ?? outage.start) + SAME_CAUSE_MS });
    }
    return all.filter((outage) => periods.some((period) => isIn(outage, period)));
  }

  /** The last fencing of a node that ended by `time`. */
  async lastFencing(node: string, time: number): Promise<Interruption | undefined> {
    const fenced = fencingsIn(this.evidence.facts).findLast(({ target, at }) => target === node && at <= time);
    if (!fenced) return undefined;
    const { cause, otherCauses, chain, gaps } = await this.causes.traceNodeDown(fenced);
    const start = timeText(fenced.at);
    const subject = { resource: node, change: 'fencing', from: node, partial: false, deleted: false } as const;
    return this.withOutputs({ ...subject, start, end: start, cause, otherCauses, chain, placement: [], gaps });
  }

  private withOutputs(interruption: Interruption): Interruption {
    const outputs = outputsOf(interruption, this.evidence.facts, this.quote);
    return outputs.length > 0 ? { ...interruption, outputs } : interruption;
  }

  /**
   * The last interruption of any of these resources that began by `time`, also under a former id. Among overlapping
   * ones with the same cause or service, it prefers the longest, and a service outage to the loss of one clone instance.
   * @param others matches the ids of further resources
   */
  async last(resources: readonly string[], time: number, others?: RegExp): Promise<Interruption | undefined> {
    const candidates = this.outagesOf(resources, others).filter(({ start }) => start <= time);
    let latest: ClassifiedOutage | undefined;
    while (!latest && candidates.length > 0) latest = await this.classify(candidates.pop() as Outage);
    if (!latest) return undefined;
    const { cause } = await this.causes.of(latest.outage);
    const weight = ({ isPartial, outage: { start, end } }: ClassifiedOutage): number =>
      isPartial ? 0 : (end?.at ?? time + 1) - start;
    let chosen = latest;
    for (const outage of candidates) {
      if (outage.isPartial || (outage.end?.at ?? time) < latest.outage.start) continue;
      const finding = await this.classify(outage);
      if (!finding || weight(finding) <= weight(chosen)) continue;
      const isDown = outage.end !== undefined || this.evidence.present?.get(latestIdOf(outage))?.isMissing;
      const isSameService = isDown && finding.service !== undefined && finding.service === latest.service;
      if (isSameService || (await this.causes.of(outage)).cause.time === cause.time) chosen = finding;
    }
    return this.withOutputs(await this.interruption(chosen));
  }

  /** The outages of these resources that have not ended, oldest first. */
  ongoing(resources: readonly string[]): Outage[] {
    return this.outagesOf(resources).filter(({ end, isPartial }) => !end && !isPartial);
  }

  traceOf(outage: Outage): Promise<Trace> {
    return this.causes.of(outage);
  }

  private outagesOf(resources: readonly string[], others?: RegExp): Outage[] {
    const isNamed = (id: string): boolean =>
      resources.includes(id) || resources.includes(withoutInstance(id)) || others?.test(id) === true;
    return this.outages.filter(({ resource, laterIds }) => [resource, ...laterIds].some(isNamed));
  }

  /** @returns undefined if the resource had been deleted before */
  private async classify(outage: Outage): Promise<ClassifiedOutage | undefined> {
    const { resource, role, onset, start, end } = outage;
    const { present } = this.evidence;
    const ordering = onset.kind === 'action' && onset.interval === 0 ? this.transitions.of(onset) : undefined;
    const inventory = (await this.replays.decisionOf(ordering ?? this.transitions.after(start)))?.inventory;
    const then = inventory?.get(resource);
    const now = present?.get(latestIdOf(outage));
    const exists = (state: typeof then): boolean =>
      state?.isConfigured === true && (role === 'Started' || state.isPromotable);
    if (inventory && !then?.isConfigured && onset.kind !== 'action') return undefined;
    // Only the promoted instance of a promotable clone serves.
    const isDemoted = (): boolean =>
      this.outages.some((each) => {
        const isOpen = each.start <= start && (each.end?.at ?? NEVER) > start;
        return each.resource === resource && each.role === 'Promoted' && !each.isPartial && isOpen;
      });
    return {
      outage,
      isPartial: outage.isPartial || (role === 'Started' && (then ?? now)?.isPromotable !== false && isDemoted()),
      isDeleted: (inventory !== undefined && !exists(then)) || (!end && present !== undefined && !exists(now)),
      isFenceDevice: (then ?? now)?.isFenceDevice === true,
      service: (then?.isConfigured ? then : (now ?? then))?.service,
    };
  }

  private async interruption({
    outage: found,
    isPartial,
    isDeleted,
    service,
  }: ClassifiedOutage): Promise<Interruption> {
    const { cause, otherCauses, chain, gaps } = await this.causes.of(found);
    // A later resource with the same id does not end a deleted resource's outage.
    const { end: _, ...unended } = found;
    const outage: Outage = isDeleted ? unended : found;
    const { resource, node, start, end } = outage;
    const now = this.evidence.present?.get(latestIdOf(outage));
    const copies = found.isPartial && now?.isCloned === false ? [`${resource} was active on another node too`] : [];
    const links = [...new Set([...chain, ...copies, ...(await this.recoveryFailures(outage))])];
    const placement = await this.placement(outage);
    const isDisabled = now?.isMissing === false && ![...now.roles.values()].includes(outage.role);
    return {
      resource,
      service,
      change: changeOf(outage, this.outages),
      from: node,
      to: end?.target,
      start: timeText(start),
      end: end && timeText(Math.max(start, end.at)),
      partial: isPartial,
      deleted: isDeleted,
      ...(!end && !isDeleted && !isPartial && isDisabled && { disabled: true }),
      renamedTo: await this.renamedTo(outage, isDeleted),
      cause,
      otherCauses,
      chain:
        links.length > MAX_LINKS ? [...links.slice(0, 3), `… ${links.length - 5} more`, ...links.slice(-2)] : links,
      placement: placement ?? [],
      downtime: end && !isPartial && !isMigration(outage) ? await this.downtime(outage, end) : undefined,
      gaps: [
        ...gaps,
        ...(placement ? [] : [`No saved scheduler input shows why ${end?.target} was chosen`]),
        ...this.timingGaps(outage),
      ],
    };
  }

  /** The id under which the resource came back, or is still down. */
  private async renamedTo(outage: Outage, isDeleted: boolean): Promise<string | undefined> {
    // Only a rename that had no temporary stop looks like a deletion to the scheduler.
    if (isDeleted) return newIdOf(outage, this.transitions, this.replays, this.evidence.facts);
    const id = outage.end?.resource ?? latestIdOf(outage);
    return id === outage.resource ? undefined : withoutInstance(id);
  }

  private async downtime(outage: Outage, end: Operation) {
    const detection = await detectionMs(this.evidence, this.transitions, outage);
    const { start } = outage;
    const isEndExact = end.action !== 'monitor' && !this.mayHaveRunUnseen(outage, end);
    const until = Math.max(start, end.at);
    const downSince = certainlyDownSince(this.evidence.facts, outage, until);
    return downtimeOf(start, until, await this.spansOf(outage), detection, isEndExact, downSince);
  }

  /**
   * Whether the resource may have run on a node whose log is missing. Scheduler inputs normally show that node's
   * operations, but they can be missing too, as are those that it saved as DC.
   */
  private mayHaveRunUnseen({ onset, start }: Outage, end: Operation): boolean {
    const { unreadUntil = 0, facts } = this.evidence;
    const others = this.unseenHosts(onset);
    if (others.length === 0) return false;
    if (start < unreadUntil && !isOneTransition(onset, end)) return true;
    if (onset.kind !== 'action') return false;
    if (onset.coordinator !== undefined && onset.coordinator === end.coordinator) return false;
    return ofKind(facts, 'lost').some(({ target, at }) => others.includes(target) && start < at && at < end.at);
  }

  /** The failures during the recovery. */
  private async recoveryFailures(outage: Outage): Promise<string[]> {
    const failures = (await this.operationsOf(outage)).filter(({ failed, action }) => failed && action !== 'monitor');
    const fencing = (await this.fencingOf(outage)).flatMap(({ node, text, failed }) => {
      if (failed) return [`${text} failed`];
      return node === outage.node && failures.length > 0 && outage.onset.kind === 'action'
        ? [`${node} was fenced`]
        : [];
    });
    return [...failures.map(failureText), ...fencing];
  }

  /**
   * Explains the placement from the first transition that chose the node, since later ones see its effects.
   * @returns undefined if no input shows it
   */
  private async placement({ node, end }: Outage): Promise<readonly string[] | undefined> {
    if (!end || end.target === node || end.action === 'monitor') return [];
    let placement: readonly string[] | undefined;
    for (const transition of this.transitions.leadingTo(end)) {
      const lines = (await this.replays.decisionOf(transition))?.placement(end.resource, end.target);
      if (!lines) break;
      placement = lines;
    }
    return placement;
  }

  /** The operations that the recovery waited for. For an ongoing outage, only the resource's own are known. */
  private async operationsOf(outage: Outage): Promise<Operation[]> {
    const { resource, start, end } = outage;
    const transition = end && this.transitions.of(end);
    const relatedTo =
      this.orderingClosures.get(transition) ??
      orderingClosures((await this.replays.decisionOf(transition))?.predecessors() ?? new Map());
    this.orderingClosures.set(transition, relatedTo);
    const { dependencies, dependants } = relatedTo(end?.resource ?? latestIdOf(outage));
    const limit = end?.at ?? NEVER;
    return [...new Set([...dependants, resource])]
      .flatMap((each) => this.byResource.get(each) ?? [])
      .filter((operation) => {
        const isAwaited = isScheduledStop(operation) || dependencies.has(operation.resource);
        const isLaterProbe = !end && operation.action === 'monitor';
        return operation.at > start && operationStart(operation) < limit && isAwaited && !isLaterProbe;
      })
      .sort((a, b) => a.at - b.at);
  }

  /** The fencing during an outage. For an ongoing one, the attempts to fence its node up to the first success. */
  private async fencingOf(outage: Outage): Promise<Span[]> {
    const { end, node, onset } = outage;
    const since = await this.waitingSince(outage);
    const later = this.fencing.filter((span) => span.end >= since);
    if (end) return later.filter((span) => span.end <= end.at);
    const attempts = onset.kind === 'action' && !onset.failed ? [] : later.filter((span) => span.node === node);
    return attempts.slice(0, attempts.findIndex(({ failed }) => !failed) + 1 || undefined);
  }

  /** After a planned stop, a resource waits for nothing until the cluster decides to start it. */
  private async waitingSince(outage: Outage): Promise<number> {
    const { start, end, onset } = outage;
    const { cause, hasFault } = await this.causes.of(outage);
    const isPlanned = PLANNED.has(cause.kind) && !hasFault && onset.kind === 'action' && !onset.failed;
    const decided = isPlanned && end ? this.transitions.leadingTo(end).at(-1) : undefined;
    return Math.max(start, decided?.at ?? start);
  }

  private async spansOf(outage: Outage): Promise<Span[]> {
    const operations = (await this.operationsOf(outage)).map((operation) => this.operations.get(operation) as Span);
    return [...(await this.fencingOf(outage)), ...operations];
  }

  /** The nodes without a log on which the resource can have run after the onset of its outage. */
  private unseenHosts(onset: Outage['onset']): string[] {
    return this.evidence.unobservedNodes.filter(
      (node) => onset.kind === 'action' || onset.kind === 'started' || node !== onset.target,
    );
  }

  private timingGaps({ resource, onset, end }: Outage): string[] {
    const unseen = this.unseenHosts(onset);
    return [
      ...(onset.isCoarse || end?.isCoarse ? ['Times come from the CIB, and can be off by a second'] : []),
      ...(unseen.length > 0 && !isOneTransition(onset, end)
        ? [`Without the log of ${unseen.join(', ')}, it is unknown whether ${resource} ran there meanwhile`]
        : []),
    ];
  }
}

function changeOf(outage: Outage, all: readonly Outage[]): Interruption['change'] {
  const { resource, role, node, start, end, onset } = outage;
  if (onset.kind === 'action' && onset.action === 'start') return 'start';
  if (end?.action === 'monitor' && end.target === node) return 'recovery';
  if (role === 'Promoted') return 'demotion';
  if (!end) return 'stop';
  if (isMigration(outage)) return 'migration';
  // A clone has not moved if the first instance to return had run on its node since the last recovery.
  const recovered = all.findLast(
    (each) => each.resource === resource && !each.isPartial && (each.end?.at ?? NEVER) <= start && each !== outage,
  );
  const ranThere = (each: Outage): boolean =>
    each.end === end && each.node === end.target && each.start >= (recovered?.end?.at ?? 0);
  return all.some(ranThere) ? 'restart' : 'move';
}

const MAX_OUTPUTS = 3;

/** The distinct outputs of the failures that an interruption names, oldest first. */
function outputsOf(
  { cause, otherCauses, chain, end }: Interruption,
  facts: readonly Fact[],
  quote: Quote,
): FailureOutput[] {
  const named = new Set([cause.text, ...otherCauses.map(({ text }) => text), ...chain]);
  const from = Date.parse(cause.time);
  const until = end === undefined ? Infinity : Date.parse(end);
  const found = new Map<string, FailureOutput>();
  for (const failure of ofKind(facts, 'action')) {
    const { resource, target: node, output, at } = failure;
    if (!output || at < from || at > until || !named.has(failureText(failure))) continue;
    const lines = quote(output, QUOTED_LINES);
    const key = [resource, ...lines].join('\n');
    if (lines.some((line) => line !== failure.reason) && !found.has(key))
      found.set(key, { resource, operation: actionName(failure), node, lines });
    if (found.size === MAX_OUTPUTS) break;
  }
  return [...found.values()];
}

/**
 * The id that a resource got in the change that stopped it, if the inputs around that change show one.
 * The scheduler sees a rename as a deletion and a creation.
 */
async function newIdOf(
  { resource, node, onset }: Outage,
  transitions: Transitions,
  replays: Replays,
  facts: readonly Fact[],
): Promise<string | undefined> {
  if (onset.kind !== 'action' || !isScheduledStop(onset)) return undefined;
  const transition = transitions.of(onset);
  const replay = transition && (await replays.explain({ ...onset, node }, transition));
  if (!replay || 'gap' in replay) return undefined;
  const recorded = renamesIn(commitsBetween(replay, facts));
  return renamesBetween(replay.before.cib, replay.after.cib, recorded).get(withoutInstance(resource));
}
