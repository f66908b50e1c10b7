/** The one path of a reviewed change: merge, verify, impact, question, write. */
import { isSameConfiguration } from '../../../cib/merge/configuration.js';
import type { Version } from '../../../cib/operations/request.js';
import type { CibClient } from '../../../daemon/clients/cib/client.js';
import { retrying } from '../../../daemon/clients/cib/retry.js';
import { type WriteOptions, writeOver } from '../workspace/commit.js';
import { readCurrent } from '../workspace/current.js';
import { type ConflictPolicy, discardWarnings, type Edits, Reconciler } from './conflicts.js';
import { Review, type Reviewer } from './review.js';

export interface CommitRequest extends ConflictPolicy, WriteOptions {
  readonly reviewer: Reviewer;
}

/**
 * Commit edits as one change. What is written is exactly what was reviewed: if the configuration changes in
 * between, all steps run again.
 * @returns the new version, or undefined if there was nothing to write
 * @throws CibError with nothing changed: `Conflicting`, or what the reviewer throws
 */
export function commitReviewed(client: CibClient, edits: Edits, request: CommitRequest): Promise<Version | undefined> {
  const reconciler = new Reconciler(client, edits, request);
  const review = new Review(client, request.reviewer);
  return retrying(
    () => readCurrent(client),
    async (current) => {
      review.prepare();
      const merged = await reconciler.merge(current.cib);
      const warnings = discardWarnings(merged);
      if (warnings.length === 0 && isSameConfiguration(current.cib, merged.cib)) return async () => undefined;
      const revision = merged.cib === edits.cib ? (edits.revision ?? edits.cib) : merged.cib;
      await review.run({ base: current.cib, cib: merged.cib, revision }, warnings);
      return () => writeOver(client, current, merged, request);
    },
  );
}
