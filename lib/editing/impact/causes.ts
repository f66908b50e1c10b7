/** Which of the edits lead to each action. */

import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import type { Renames } from '../../../cib/merge/recorded.js';
import type { Element } from '../../../cib/xml/element.js';
import { hasExtraCopies } from '../../services/explain/stop.js';
import { configurationDifferences } from '../../simulation/causes/configuration.js';
import { CauseSearch } from '../../simulation/causes/search.js';
import { configurationText } from '../../simulation/causes/text.js';
import type { Effect } from './impact.js';
import { recordedCauses } from './recorded.js';
import { decisionOf } from './summary.js';

type Moment = 'before' | 'after';

export interface Evidence {
  /** In the latest schema. */
  readonly cibs: Readonly<Record<Moment, Element>>;
  /** The ids of the primitives of each configuration. */
  readonly primitives: Readonly<Record<Moment, ReadonlySet<string | undefined>>>;
  /** The scheduler's decision after the edits, and before them if that is known. */
  readonly cluster: Cluster;
  readonly earlier: Cluster | undefined;
  readonly renames?: Renames | undefined;
  effectsOf(cluster: Cluster): readonly Effect[];
}

/** The limit on scheduler runs multiplied by resources. Once it is spent, the remaining actions get no cause. */
const REPLAY_BUDGET = 10_000;
const MIN_REPLAYS = 4;
const MAX_REPLAYS = 300;
const MAX_NAMED_EDITS = 3;

export class Causes {
  private search: CauseSearch | undefined;
  /** Among the search's differences. Without one, nothing was renamed. */
  private hasDeletions = false;
  private renames: ReadonlyMap<string, string> | undefined;
  private formerIds: ReadonlyMap<string, string> | undefined;

  constructor(private readonly evidence: Evidence) {}

  /** @returns undefined if nothing can be added to the scheduler's reason */
  async of(effect: Effect): Promise<string[] | undefined> {
    const resource = this.evidence.cluster.resourcesById.get(effect.subject);
    const existence = resource && (await this.lifecycleCause(withoutInstance(resource.xml.id ?? '')));
    if (existence !== undefined) return [existence];
    this.search ??= this.newSearch();
    const edits = this.search.causesOf(decisionOf(effect)).flat();
    const own = lineageOf(resource);
    const newIds = this.hasDeletions ? await this.newIds() : undefined;
    const texts = [
      ...new Set(edits.flatMap((edit) => (edit.kind === 'configuration' ? configurationText(edit, own, newIds) : []))),
    ];
    const more = texts.length > MAX_NAMED_EDITS ? [`${texts.length - MAX_NAMED_EDITS} more edits`] : [];
    const copies = resource && hasExtraCopies(resource) ? [`it is active on ${resource.activeNodes.length} nodes`] : [];
    const underlying = texts.length > 0 ? this.underlying(effect).filter((text) => !texts.includes(text)) : [];
    const causes = [...texts.slice(0, MAX_NAMED_EDITS), ...more, ...(copies.length > 0 ? copies : underlying)];
    return causes.length > 0 ? causes : undefined;
  }

  /** An edit that makes the cluster manage a resource again only releases its actions, which have their own causes. */
  private underlying(effect: Effect): readonly string[] {
    const { cluster, earlier } = this.evidence;
    const { subject, causes, reason } = effect;
    if (earlier?.resourcesById.get(subject)?.managed !== false) return [];
    return recordedCauses(() => cluster, effect) ?? causes ?? (reason === undefined ? [] : [reason]);
  }

  private newSearch(): CauseSearch {
    const { cibs, cluster, earlier, effectsOf } = this.evidence;
    const decisionsOf = (each: Cluster): Set<string> => new Set(effectsOf(each).map(decisionOf));
    const replays = Math.min(MAX_REPLAYS, Math.max(MIN_REPLAYS, REPLAY_BUDGET / cluster.resourcesById.size));
    const input = { cib: cibs.after, now: cluster.run.now };
    const differences = configurationDifferences(cibs.before, cibs.after);
    this.hasDeletions = differences.some(({ changes }) => changes.some(({ after }) => !after));
    const search = new CauseSearch(input, differences, decisionsOf, replays);
    if (earlier) search.cacheBaseline(decisionsOf(earlier));
    return search;
  }

  /** The primitives that go on under another id. */
  async renamed(): Promise<ReadonlySet<string>> {
    const { before, after } = this.evidence.primitives;
    const isAnyGone = [...before].some((id) => !after.has(id));
    const ids = isAnyGone ? [...(await this.newIds()).keys()] : [];
    return new Set(ids.filter((id) => before.has(id) && !after.has(id)));
  }

  private async newIds(): Promise<ReadonlyMap<string, string>> {
    const { cibs, renames } = this.evidence;
    this.renames ??= (await import('../objects/changes.js')).renamesBetween(cibs.before, cibs.after, renames);
    return this.renames;
  }

  /** The start of a new resource, and the stop of a deleted one, need no replay. */
  private async lifecycleCause(id: string): Promise<string | undefined> {
    const { primitives } = this.evidence;
    const existed = primitives.before.has(id);
    if (existed === primitives.after.has(id)) return undefined;
    const newIds = await this.newIds();
    if (existed) return newIds.has(id) ? `renamed to ${newIds.get(id)}` : 'deleted';
    this.formerIds ??= new Map([...newIds].map(([from, to]) => [to, from]));
    return this.formerIds.has(id) ? `renamed from ${this.formerIds.get(id)}` : 'created';
  }
}

const lineageOf = (resource: Resource | undefined): string[] =>
  resource ? [withoutInstance(resource.id), ...lineageOf(resource.parent)] : [];
