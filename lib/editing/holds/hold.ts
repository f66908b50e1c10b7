/** Stops resources for a while, and then restores their configuration unless a later command has changed it. */

import { type HoldPurpose, tokenOf, withoutHolds } from '../../../cib/merge/holds.js';
import type { Version } from '../../../cib/operations/request.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { withCleanupGrace } from '../../clients/abort.js';
import type { CibClient } from '../../clients/cib/client.js';
import { forced, urgent } from '../../clients/cib/forced.js';
import { Leaseholder } from '../../clients/cib/lease.js';
import { mayBeOutdated, retrying } from '../../clients/cib/retry.js';
import { beforeSignalOrSuspension } from '../../os/before-signal.js';
import type { Waiter } from '../../waiting/wait-loop.js';
import { readCurrent } from '../workspace/current.js';
import { writeOver } from '../workspace/write.js';
import { areDisabled, heldCopy } from './held.js';

/** A way to keep resources stopped. Its functions do not change their arguments. */
export interface HoldMethod {
  add(cib: Element, ids: readonly string[], token: string): Element;
  isInForce(cib: Element, ids: readonly string[]): boolean;
  remove(cib: Element, tokens: ReadonlySet<string>, keepsSets: boolean): Element;
  /** The command that removes a leftover hold. */
  remedy(ids: readonly string[]): string;
}

export const BY_TARGET_ROLE: HoldMethod = {
  add: heldCopy,
  isInForce: areDisabled,
  remove: (cib, tokens, keepsSets) => withoutHolds(cib, (pair) => tokens.has(tokenOf(pair) ?? ''), keepsSets),
  remedy: (ids) => `crm resource start ${ids.join(' ')}`,
};

/**
 * Tries the write of a hold, which is all that a restart needs permission for.
 * @throws CibError `EACCES`
 */
export async function checkHold(client: CibClient, ids: readonly string[]): Promise<void> {
  await retrying(
    () => readCurrent(client),
    async (current) => () =>
      writeOver(client, current, { cib: heldCopy(current.cib, ids), renames: [] }, { call: { dryRun: true } }),
  );
}

type Reporter = Pick<Waiter, 'onInterrupt' | 'progress' | 'warn'>;

export class Hold {
  readonly resources: string[] = [];
  /** One token for each write that may have taken effect. */
  private readonly tokens = new Set<string>();
  private readonly leases: Leaseholder;
  private applying: Promise<unknown> | undefined;
  private releasing: Promise<void> | undefined;
  /** Whether the release has found one of the holds still in the CIB. */
  private hasReverted = false;
  /** Set while `during` runs, until an interruption has been reported. */
  private reporter: Reporter | undefined;
  private stopListening: (() => void) | undefined;

  constructor(
    private readonly client: CibClient,
    public purpose: HoldPurpose,
    private readonly method: HoldMethod = BY_TARGET_ROLE,
  ) {
    this.leases = new Leaseholder(client);
  }

  get isReleased(): boolean {
    return this.releasing !== undefined;
  }

  /** Run an action, and release the hold even if the action fails or is interrupted. */
  async during<T>(reporter: Reporter, act: () => Promise<T>): Promise<T> {
    this.reporter = reporter;
    reporter.onInterrupt?.(() => this.interrupt());
    try {
      return await act();
    } finally {
      await this.release().finally(() => {
        this.reporter = undefined;
        this.stopListening?.();
      });
    }
  }

  /** Releases the hold, and reports what has become of the command. */
  private async interrupt(): Promise<void> {
    const { reporter } = this;
    const wasReleased = this.isReleased;
    this.reporter = undefined;
    await this.release();
    // Otherwise nothing was held yet, the removal was written, or another command has taken over.
    if (!this.hasReverted) return;
    reporter?.progress?.('');
    reporter?.warn?.(`interrupted: ${this.outcomeText(wasReleased)}\n`);
  }

  private outcomeText(wasReleased: boolean): string {
    const ids = this.resources.join(', ');
    const reverted = `the temporary stop of ${ids} is reverted`;
    if (this.purpose === 'removal' || this.purpose === 'deletion')
      return `nothing was deleted or renamed, and ${reverted}`;
    return wasReleased ? `the cluster goes on to start ${ids}` : `the restart is abandoned, and ${reverted}`;
  }

  /**
   * Stop resources by one change, under a lease. Within `during`, a signal that ends the process releases them first.
   * @param only the one configuration to change
   * @returns the epoch of the configuration before that change
   * @throws CibError `old_data` if the cluster has another
   */
  async apply(ids: readonly string[], only?: Version): Promise<number> {
    const { client, method, tokens } = this;
    if (this.isReleased) throw new CibError('ECANCELED');
    if (this.reporter) this.stopListening ??= beforeSignalOrSuspension(() => this.interrupt());
    this.resources.push(...ids.filter((id) => !this.resources.includes(id)));
    const applying = retrying(
      async () => {
        const current = await readCurrent(client);
        const { adminEpoch, epoch } = current.version;
        if (only && (only.adminEpoch !== adminEpoch || only.epoch !== epoch)) throw new CibError('old_data');
        return current;
      },
      async (current) => async () => {
        // Only one write succeeds on an epoch, which makes the token unique.
        const token = `${this.purpose}-${current.version.epoch}`;
        tokens.add(token);
        try {
          const cib = method.add(current.cib, ids, token);
          const version = await writeOver(this.leases.covering(client), current, { cib, renames: [] }, {});
          if (!version) tokens.delete(token);
        } catch (error) {
          if (mayBeOutdated(error)) tokens.delete(token);
          throw error;
        }
        return current.version.epoch;
      },
    );
    this.applying = applying;
    return applying;
  }

  /** False once another command has let one of the resources start. */
  isInForce(cib: Element): boolean {
    return this.resources.length === 0 || this.method.isInForce(cib, this.resources);
  }

  /**
   * Remove the remaining holds, even without quorum. Repeated calls return the same promise.
   * @throws CibError naming the resources that are still held
   */
  release(): Promise<void> {
    this.releasing ??= withCleanupGrace(() => this.revert()).catch((error: unknown) => {
      if (!(error instanceof CibError)) throw error;
      const advice = `if the cluster does not, run \`${this.method.remedy(this.resources)}\``;
      throw new CibError(
        error.code,
        `could not let ${this.resources.join(', ')} start again (${error.message}): ${advice}`,
      );
    });
    return this.releasing;
  }

  /** A CIB as `release` would leave it. */
  without(cib: Element, keepsSets = false): Element {
    return this.tokens.size === 0 ? cib : this.method.remove(cib, this.tokens, keepsSets);
  }

  private async revert(): Promise<void> {
    // A write that failed may still have taken effect.
    await this.applying?.catch(() => undefined);
    if (this.tokens.size === 0) return;
    this.hasReverted = await this.leases.releasing(() => this.remove());
  }

  /** @returns whether there was anything to write */
  private async remove(): Promise<boolean> {
    const client = urgent(forced(this.client));
    const write = (keepsSets: boolean): Promise<Version | undefined> =>
      retrying(
        () => readCurrent(client),
        async (current) => () =>
          writeOver(client, current, { cib: this.without(current.cib, keepsSets), renames: [] }, {}),
      );
    try {
      return (await write(false)) !== undefined;
    } catch (error) {
      // A user whose ACL allows only target-role may create the enclosing set, but may not delete it.
      if (!(error instanceof CibError) || error.code !== 'EACCES') throw error;
      return (await write(true)) !== undefined;
    }
  }
}
