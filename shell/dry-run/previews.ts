import type { CibError } from '../../cib/result/error.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import type { PreviewClient } from '../../lib/clients/cib/preview.js';
import type { Safeguards } from '../../lib/editing/transaction.js';
import type { ScriptCommits } from './commits.js';

/** The state of a dry run: a copy in memory of each CIB that the session has opened. */
export class Previews {
  /** A command that can change the CIB has run. */
  hasRun = false;
  /** By the name of the shadow copy; the empty name stands for the cluster. */
  readonly copies = new Map<string, PreviewClient>();
  /** Those of a script to the cluster. */
  commits: ScriptCommits | undefined;
  /** Why `--rollback-on-failure` has refused a commit. */
  trialRefusal: CibError | undefined;

  async open(shadow: string | undefined, connect: () => Promise<CibClient>, now: () => Date): Promise<CibClient> {
    const { PreviewClient } = await import('../../lib/clients/cib/preview.js');
    const known = this.copies.get(shadow ?? '');
    if (known) return known;
    const original = await connect();
    const copy = await PreviewClient.of(original, now).catch(async (error: unknown) => {
      await original.close();
      throw error;
    });
    this.copies.set(shadow ?? '', copy);
    return copy;
  }

  /** Ends a step of a script, which may have committed. */
  async endStep(place: string, safeguards: Safeguards, now: () => Date): Promise<void> {
    const copy = this.copies.get('');
    if (!copy) return;
    this.commits ??= new (await import('./commits.js')).ScriptCommits(copy, now);
    await this.commits.record(place, safeguards);
  }

  async close(): Promise<void> {
    for (const { original } of this.copies.values()) await original.close();
  }
}
