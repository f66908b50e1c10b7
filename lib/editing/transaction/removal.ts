/** Deletes and renames running resources in order: stop them and their dependants, wait, then write the change. */

import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { primitivesOf } from '../../../cib/cluster/model/relations.js';
import { holdsIn, tokenOf, withoutHolds } from '../../../cib/merge/holds.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { type CibClient, liveSource } from '../../clients/cib/client.js';
import { forced } from '../../clients/cib/forced.js';
import { mayBeOutdated } from '../../clients/cib/retry.js';
import { failedStopLines } from '../../services/explain/failure.js';
import type { Waiter } from '../../waiting/wait-loop.js';
import { holdersIn } from '../holds/held.js';
import { Hold } from '../holds/hold.js';
import type { Stop } from '../holds/stop.js';
import type { Edits } from '../workspace/merge.js';
import { removedIds } from '../workspace/removed-ids.js';

/** The front end's options and callbacks for a removal. */
export interface RemovalPolicy {
  readonly waiter: Waiter;
  /** Write the change even if a resource does not stop. */
  readonly force?: boolean;
  /** Stop the removed resources even with `stop-removed-resources=false`. */
  readonly leavesNoOrphan?: boolean;
  /** Interrupt no resource that remains, unless the change itself does. */
  readonly sparesRemaining?: boolean;
  stopping?(ids: readonly string[]): void;
}

interface StopPlan {
  /** The CIB, including the status section. */
  readonly cib: Element;
  readonly epoch: number;
  /** The removed resources that have to stop first. */
  readonly ids: readonly string[];
  /** The cluster may have begun an action on one of them that the CIB does not show yet. */
  readonly isBusy: boolean;
}

async function planStops(client: CibClient, edits: Edits, policy: RemovalPolicy): Promise<StopPlan | undefined> {
  const removed = liveSource(client) ? removedIds(edits) : [];
  if (removed.length === 0) return undefined;
  const { busyResources, resourcesToStop } = await import('../holds/removed.js');
  const now = policy.waiter.now().getTime();
  const { output, version } = await client.call({ operation: 'query' });
  const cib = output as Element;
  const busy = await busyResources(removed, cib, now);
  const ids = await resourcesToStop(removed, cib, policy.leavesNoOrphan ? undefined : edits.cib, now, busy);
  return { cib, epoch: version.epoch, ids, isBusy: busy.length > 0 };
}

/** Whether edits remove a resource that has to stop first. */
export const needsStop = async (client: CibClient, edits: Edits, policy: RemovalPolicy): Promise<boolean> =>
  ((await planStops(client, edits, policy))?.ids.length ?? 0) > 0;

export class OrderedRemoval {
  private readonly hold: Hold;
  /** Resources that did not stop, and are removed by force. */
  private readonly abandoned = new Set<string>();
  /** The edits without the holds that the removal takes over. */
  readonly edits: Edits;

  constructor(
    private readonly client: CibClient,
    private readonly original: Edits,
    private readonly policy: RemovalPolicy,
  ) {
    this.hold = new Hold(policy.force ? forced(client) : client, 'removal');
    const base = this.unheld(original.base);
    const { renames, purpose, shadow, ruling } = original;
    this.edits =
      base === original.base
        ? original
        : {
            base,
            cib: this.unheld(original.cib, original.base),
            renames,
            ruling,
            ...(purpose && { purpose }),
            ...(shadow && { shadow }),
          };
  }

  /** Run a write that may stop resources first. Unless the write has removed them, they start again afterwards. */
  during<T>(write: () => Promise<T>): Promise<T> {
    return this.hold.during(this.policy.waiter, write);
  }

  /**
   * Strips every command's holds from the removed resources, so that the holds do not count as edits.
   * @param source a version that still has those resources
   */
  unheld(cib: Element, source = cib): Element {
    if (this.client.backend !== 'live' || holdsIn(source).length === 0) return cib;
    const keyOf = (pair: Element): string | undefined => tokenOf(pair) ?? pair.id;
    const ownerOf = (pair: Element): string | undefined => pair.parent?.parent?.id;
    const removedHolds = new Set(holdersIn(source, removedIds(this.original)).flatMap(holdsIn));
    // Match holds by token, which survives a rename. Exclude other resources that are held with the same token.
    const keys = new Set([...removedHolds].map(keyOf));
    const otherOwners = new Set(holdsIn(source).flatMap((pair) => (removedHolds.has(pair) ? [] : [ownerOf(pair)])));
    return withoutHolds(this.hold.without(cib), (pair) => keys.has(keyOf(pair)) && !otherOwners.has(ownerOf(pair)));
  }

  /**
   * The stop of the running resources that edits remove, if there are any.
   * @param dryRun tests the write first, so that no resource is stopped for a change that ACLs or the schema reject
   * @throws CibError if one of them would not stop, or another command has started it
   */
  async checkedStop(edits: Edits, dryRun: () => Promise<unknown>): Promise<(StopPlan & { stop: Stop }) | undefined> {
    const { client, policy } = this;
    const found = await planStops(client, edits, policy);
    if (!found) return undefined;
    this.checkHold(found.cib);
    const ids = found.ids.filter((id) => !this.abandoned.has(id));
    if (ids.length === 0) return undefined;
    await dryRun().catch((error: unknown) => {
      if (!mayBeOutdated(error)) throw error;
    });
    const [{ idleStateOf }, { stopBefore }] = await Promise.all([
      import('../holds/idle-state.js'),
      import('../holds/stop.js'),
    ]);
    const at = policy.waiter.now().getTime();
    const stop = await stopBefore(ids, found.cib, edits.cib, policy.sparesRemaining === true, at);
    const { cluster: foreseen } = await idleStateOf(client, stop.cib, at);
    const { activeNodes } = await import('../../services/presence.js');
    const blocked = ids.filter((id) => activeNodes(foreseen, id).length > 0);
    this.throwUnlessForced(blocked, 'cannot stop, because a dependant is blocked');
    return { ...found, ids, stop };
  }

  /**
   * Performs `checkedStop`.
   * @returns false if no resource had to stop. After true, the caller must reread the configuration before writing.
   * @throws CibError also if one of them did not stop
   */
  async stopFor(edits: Edits, dryRun: () => Promise<unknown>): Promise<boolean> {
    const { client, policy, hold } = this;
    const found = await this.checkedStop(edits, dryRun);
    if (!found || client.backend === 'preview') return false;
    const { ids, stop } = found;
    const [{ busyAmong, sentActionsWatch }, { waitForIdle }, { activeNodes }] = await Promise.all([
      import('../../waiting/pending.js'),
      import('../../waiting/wait-loop.js'),
      import('../../services/presence.js'),
    ]);
    const notStoppedIn = (cluster: Cluster): string[] => [
      ...new Set([...ids.filter((id) => activeNodes(cluster, id).length > 0), ...busyAmong(cluster, ids)]),
    ];
    policy.stopping?.(ids);
    hold.purpose = stop.purpose;
    // If the cluster was busy or the epoch changed, a start that only the DC knows of may be in flight.
    const wasSteady = (await hold.apply(stop.held)) === found.epoch && !found.isBusy;
    const showsSentActions = sentActionsWatch();
    const orUntil = (now: Cluster): boolean =>
      hold.isReleased ||
      !hold.isInForce(now.cib) ||
      ((wasSteady || showsSentActions(now)) && notStoppedIn(now).length === 0);
    const cluster = await waitForIdle(client, policy.waiter, { needsDc: true, orUntil }).catch((error: unknown) => {
      if (!(error instanceof CibError)) throw error;
      this.throwUnlessForced(ids, `did not stop (${error.message})`);
    });
    this.checkHold(cluster?.cib);
    const left = cluster ? notStoppedIn(cluster) : ids;
    this.throwUnlessForced(left, 'did not stop', cluster ? failedStopLines(primitivesOf(cluster)) : []);
    for (const id of left) this.abandoned.add(id);
    return true;
  }

  private checkHold(cib: Element | undefined): void {
    const { hold } = this;
    if (hold.isReleased) throw new CibError('ECANCELED', 'interrupted; the configuration is unchanged');
    if (!cib || hold.isInForce(cib)) return;
    const problem = `another command cancelled the stop of ${hold.resources.join(', ')}`;
    throw new CibError('ECANCELED', `${problem}; nothing was deleted or renamed`);
  }

  private throwUnlessForced(ids: readonly string[], problem: string, details?: readonly string[]): void {
    if (ids.length === 0 || this.policy.force) return;
    throw new CibError(
      'EBUSY',
      `${ids.join(', ')} ${problem}; the configuration is unchanged (--override removes-blocked accepts this)`,
      {},
      details,
    );
  }
}
