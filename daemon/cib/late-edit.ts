/**
 * An edit of a stopped node's file that meets a running cluster, and so loses the round. If it is an edit of exactly
 * the cluster's configuration, its node then submits it as a change.
 */
import { resolveRequest } from '../../cib/document/dropped.js';
import { PARTITION_ATTRIBUTES } from '../../cib/document/partition.js';
import { configurationOf } from '../../cib/merge/configuration.js';
import type { mergeThreeWay } from '../../cib/merge/merge.js';
import type { Request } from '../../cib/operations/request.js';
import { guardedRequest } from '../../cib/patch/guarded.js';
import { versionOf } from '../../cib/patch/patchset.js';
import { BOOKKEEPING } from '../../cib/patch/rebase.js';
import type { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import type { Log } from '../../lib/os/logging/log.js';
import type { Lineage } from '../../lib/store/entry.js';
import { areRelated, countMissing, endsWithFile } from '../../lib/store/lineage.js';
import type { LiveDocument } from './document.js';
import type { ReplicaDocument } from './replication/message.js';

/** An edit must not take effect by surprise long after its node has joined. */
const MAX_RETRIES = 10;

/** The attributes of `cib` that the cluster maintains. The file has stale values. */
const MAINTAINED: ReadonlySet<string> = new Set([...BOOKKEEPING, ...PARTITION_ATTRIBUTES, 'crm_feature_set']);

let merge: typeof mergeThreeWay | undefined;

/** Load the merge module on demand, because most daemons never need it. */
export async function loadEditMerge(): Promise<void> {
  merge ??= (await import('../../cib/merge/merge.js')).mergeThreeWay;
}

export class LateEdit {
  private retries = 0;

  private constructor(
    private readonly edited: Element,
    /** The cluster's configuration at the join, and its lineage. */
    private readonly base: Element,
    private readonly lineage: Lineage,
    private readonly notice: string,
  ) {}

  /**
   * Call before the winning CIB replaces the local one.
   * @param notice the id of the notice that the local configuration was dropped, which the edit resolves
   * @returns undefined unless the local CIB is an edit of the winner
   */
  static of(local: LiveDocument, winner: ReplicaDocument, notice: string): LateEdit | undefined {
    const { element, version, rank, isNewerEdit } = local;
    const { lineage, configurationTerm } = rank;
    if (!isNewerEdit || !element.child('configuration') || !endsWithFile(lineage)) return undefined;
    if (winner.configurationTerm !== configurationTerm || !winner.lineage || !areRelated(lineage, winner.lineage))
      return undefined;
    const base = configurationOf(parseXml(winner.text)).clone();
    const [adminEpoch, epoch] = versionOf(base, [0, 0, 0]);
    if (adminEpoch !== version.adminEpoch || epoch !== lineage.quorateEpoch) return undefined;
    return new LateEdit(withoutMaintained(element).clone(), base, winner.lineage, notice);
  }

  /** It fails with `ENXIO` if another change is ordered first, such as that of this node's start state. */
  get request(): Request {
    return this.replacing(this.base, this.edited);
  }

  /**
   * Merges the edit with the changes since the join. A daemon's change wins a conflict, as if it had come second.
   * @returns undefined if a user's change conflicts with the edit, or no attempt is left
   */
  retry({ element, rank }: LiveDocument, log: Log): Request | undefined {
    if (!merge || ++this.retries > MAX_RETRIES) return undefined;
    const versions = { base: withoutMaintained(this.base), mine: this.edited, theirs: withoutMaintained(element) };
    try {
      const { cib, conflicts } = merge(versions, { resolve: () => 'theirs' });
      const isDisputed = conflicts.length > 0 && countMissing(rank.lineage, this.lineage) > 0;
      return isDisputed ? undefined : this.replacing(element, cib);
    } catch (error) {
      // The file has not been validated yet.
      log('error', `Could not merge the edit of this node's cib.xml: ${(error as Error).message}`);
      return undefined;
    }
  }

  private replacing(current: Element, wanted: Element): Request {
    return guardedRequest(
      current.get('admin_epoch') ?? 0,
      current.get('epoch') ?? 0,
      { operation: 'modify', input: withoutMaintained(wanted).cloneShallow() },
      { operation: 'replace', section: 'configuration', input: (wanted.child('configuration') as Element).clone() },
      resolveRequest([this.notice], 'restored'),
    );
  }
}

function withoutMaintained(cib: Element): Element {
  const copy = configurationOf(cib);
  for (const name of MAINTAINED) copy.unset(name);
  return copy;
}
