/** Follows the changes that the web UI has applied, so that the page can show their verdicts. */

import { randomUUID } from 'node:crypto';
import { CibError, ignoreCibError } from '../../cib/result/error.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { isPartial } from '../../lib/clients/cib/restricted.js';
import { localDaemons } from '../../lib/command/daemons.js';
import { failureOutputs } from '../../lib/history/live/outputs.js';
import type { Clock } from '../../lib/os/time/clock.js';
import type { Written } from '../../lib/outcome/expectation.js';
import { Follower } from '../../lib/outcome/follower.js';
import { actionText, verdictLines } from '../../lib/outcome/outcome.js';
import { ResultLog } from '../../lib/outcome/result-log.js';
import type { Progress } from './request.js';

const TIMEOUT_MS = 15 * 60_000;
/** Less than the timeout of a request through another host. */
const LONG_POLL_MS = 5000;
/** Older changes are forgotten, and no longer followed. */
const MAX_CHANGES = 16;

interface Followed {
  readonly user: string | undefined;
  progress: Progress;
  readonly listeners: Set<() => void>;
}

export class Outcomes {
  private readonly changes = new Map<string, Followed>();

  constructor(private readonly clock: Clock) {}

  /**
   * Make a change, and follow it after the request has ended.
   * @param connect opens the CIB under the user's ACLs
   * @returns the id for `progressOf`, unless the user may not read the status
   */
  async follow(
    user: string | undefined,
    connect: () => Promise<CibClient>,
    change: () => Promise<Written>,
  ): Promise<Written & { id?: string }> {
    const client = await connect();
    let following: Promise<void> | undefined;
    try {
      const log = await ResultLog.open(client).catch(ignoreCibError);
      const written = await change();
      if (!log) return written;
      const id = randomUUID();
      following = this.run(id, user, log, written);
      return { ...written, id };
    } finally {
      void Promise.resolve(following).then(() => client.close());
    }
  }

  /** Waits for a verdict or for more than `seen` actions, but only for a few seconds. */
  async progressOf(id: string, user: string | undefined, seen: number): Promise<Progress> {
    const followed = this.changes.get(id);
    if (!followed || followed.user !== user) throw new CibError('ENXIO', 'The outcome of this change is not known.');
    if (followed.progress.verdict || followed.progress.actions > seen) return followed.progress;
    await new Promise<void>((resolve) => {
      const cancel = this.clock.after(LONG_POLL_MS, () => wake());
      const wake = (): void => {
        cancel();
        followed.listeners.delete(wake);
        resolve();
      };
      followed.listeners.add(wake);
    });
    return followed.progress;
  }

  private async run(id: string, user: string | undefined, log: ResultLog, written: Written): Promise<void> {
    const followed: Followed = { user, progress: { actions: 0, lines: [] }, listeners: new Set() };
    this.changes.set(id, followed);
    for (const old of [...this.changes.keys()].slice(0, -MAX_CHANGES)) this.changes.delete(old);
    const update = (progress: Partial<Progress>): void => {
      followed.progress = { ...followed.progress, ...progress };
      for (const wake of followed.listeners) wake();
    };
    const env = { ...process.env, ...(user !== undefined && { CIB_user: user }) };
    try {
      const follower = await Follower.of(log, written, {
        ...localDaemons(process.env, 'pcsd'),
        timeoutMs: TIMEOUT_MS,
        isRestricted: () => isPartial(log.client, env),
        now: () => {
          if (!this.changes.has(id)) throw new CibError('ECANCELED');
          return new Date(this.clock.now());
        },
        outputsOf: (failures) => failureOutputs({ env, cib: async () => log.client }, failures),
        onAction: (action) => update({ actions: followed.progress.actions + 1, lines: [actionText(action).trim()] }),
      });
      const outcome = await follower.follow();
      // The page has a button for the undo.
      update({ verdict: outcome.verdict, lines: verdictLines({ ...outcome, undo: undefined }) });
    } catch (error) {
      update({ verdict: 'unknown', lines: [`Cannot follow the change: ${(error as Error).message}`] });
    }
  }
}
