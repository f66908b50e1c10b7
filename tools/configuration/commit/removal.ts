/** Deletes and renames running resources in order: stop them and their dependants, wait, then write the change. */
import { REMOVAL_HOLD } from '../../../cib/merge/removal-hold.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import type { CibClient } from '../../../daemon/clients/cib/client.js';
import { forced } from '../../../daemon/clients/cib/forced.js';
import { mayBeOutdated } from '../../../daemon/clients/cib/retry.js';
import { type Hold, heldCopy, withHold } from '../live/hold.js';
import { isUnderWay } from '../live/pending.js';
import type { Waiter } from '../live/wait.js';
import { removedIds } from '../workspace/removed-ids.js';
import type { Edits } from './conflicts.js';

/** A front end's part in it. */
export interface RemovalPolicy {
  readonly waiter: Waiter;
  /** Write the change even if a resource does not stop. */
  readonly force?: boolean;
  /** Stop them even under `stop-removed-resources=false`. */
  readonly leavesNoOrphan?: boolean;
  stopping?(ids: readonly string[]): void;
}

/** The CIB daemon rolls a commit back by itself, in one step. */
export function rollbackWarnings(edits: Edits): string[] {
  const removed = new Set<string | undefined>(removedIds(edits));
  return (edits.renames ?? [])
    .filter(([from, to]) => to !== undefined && removed.has(from))
    .map(([from, to]) => `a rollback may start ${from} before ${to} has stopped`);
}

export class OrderedRemoval {
  /** Each resource gets one attempt. */
  private readonly tried = new Set<string>();

  private constructor(
    private readonly client: CibClient,
    private readonly policy: RemovalPolicy,
    private readonly hold: Hold,
  ) {}

  /** Run a write that may stop resources first. Unless the write has removed them, they start again afterwards. */
  static during<T>(
    client: CibClient,
    policy: RemovalPolicy,
    write: (removal: OrderedRemoval) => Promise<T>,
  ): Promise<T> {
    const holder = policy.force ? forced(client) : client;
    return withHold(holder, REMOVAL_HOLD, policy.waiter, (hold) => write(new OrderedRemoval(client, policy, hold)));
  }

  /** A configuration as it would be without the stops, which are nobody's edits. */
  unheld(cib: Element): Element {
    return this.hold.without(cib);
  }

  /**
   * Stop the running resources that edits remove.
   * @param dryRun tries the write, so that nothing stops for one that an ACL or the schema refuses
   * @returns whether that has changed the CIB
   * @throws CibError if one of them would not or did not stop
   */
  async stopFor(edits: Edits, dryRun: () => Promise<unknown>): Promise<boolean> {
    const { client, policy, hold } = this;
    const removed = client.backend === 'live' ? removedIds(edits).filter((id) => !this.tried.has(id)) : [];
    if (removed.length === 0) return false;
    const [{ needingStop }, { foresee }, { waitForIdle }, { activeResources }] = await Promise.all([
      import('../live/removed.js'),
      import('../live/foresee.js'),
      import('../live/wait.js'),
      import('../state.js'),
    ]);
    const now = policy.waiter.now().getTime();
    const cib = (await client.call({ operation: 'query' })).output as Element;
    const ids = await needingStop(removed, cib, policy.leavesNoOrphan ? undefined : edits.cib, now);
    if (ids.length === 0) return false;
    await dryRun().catch((error: unknown) => {
      if (!mayBeOutdated(error)) throw error;
    });
    for (const id of ids) this.tried.add(id);
    const leftIn = (active: ReadonlyMap<string, unknown>): string[] => ids.filter((id) => active.has(id));
    const { cluster: foreseen } = await foresee(client, heldCopy(cib, ids), now);
    this.refuse(leftIn(activeResources(foreseen)), 'cannot stop, because a dependant is blocked');
    policy.stopping?.(ids);
    await hold.apply(ids);
    try {
      const cluster = await waitForIdle(client, policy.waiter, {
        needsDc: true,
        // A pending stop replaces the record of the start, so the resource can look stopped before it is.
        orUntil: (current) =>
          hold.isReleased || (leftIn(activeResources(current)).length === 0 && !isUnderWay(current)),
      });
      if (!hold.isReleased) this.refuse(leftIn(activeResources(cluster)), 'did not stop');
    } catch (error) {
      if (!(error instanceof CibError) || error.code === 'EBUSY') throw error;
      this.refuse(ids, `did not stop (${error.message})`);
    }
    if (hold.isReleased) throw new CibError('ECANCELED', 'interrupted; the configuration is unchanged');
    return true;
  }

  private refuse(ids: readonly string[], problem: string): void {
    if (ids.length === 0 || this.policy.force) return;
    throw new CibError('EBUSY', `${ids.join(', ')} ${problem}; the configuration is unchanged (force overrides this)`);
  }
}
