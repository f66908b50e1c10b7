/** Commits a reviewed change: merge, verify, calculate the impact, ask for confirmation, write. */
import { isSameConfiguration } from '../../../cib/merge/configuration.js';
import type { Merged } from '../../../cib/merge/merge.js';
import type { Version } from '../../../cib/operations/request.js';
import type { Element } from '../../../cib/xml/element.js';
import type { CibClient } from '../../clients/cib/client.js';
import { retrying } from '../../clients/cib/retry.js';
import { type Current, readCurrent } from '../workspace/current.js';
import type { Edits } from '../workspace/merge.js';
import { type WriteOptions, writeOver } from '../workspace/write.js';
import { type ConflictPolicy, discardWarnings, Reconciler } from './conflicts.js';
import { OrderedRemoval, type RemovalPolicy } from './removal.js';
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
  const removal = new OrderedRemoval(client, edits, request.reviewer.removal);
  const reconciler = new Reconciler(client, removal.edits, request);
  const review = new Review(client, request.reviewer);
  return writeInOrder(client, removal, request, async (base) => {
    review.prepare();
    const merged = await reconciler.merge(base);
    const warnings = discardWarnings(merged);
    if (warnings.length === 0 && isSameConfiguration(base, merged.cib)) return undefined;
    const revision = merged.cib === edits.cib ? (edits.revision ?? edits.cib) : merged.cib;
    await review.run({ base, cib: merged.cib, renames: merged.renames, revision }, warnings);
    return merged;
  });
}

/** Like `commitReviewed` without the review, for a command that verifies its own edits. */
export function commitInOrder(
  client: CibClient,
  edits: Edits,
  policy: RemovalPolicy,
  options: WriteOptions = {},
): Promise<Version | undefined> {
  const removal = new OrderedRemoval(client, edits, policy);
  const reconciler = new Reconciler(client, removal.edits, {});
  return writeInOrder(client, removal, options, (base) => reconciler.merge(base));
}

/**
 * Write the configuration that `prepare` returns, after stopping the running resources that it removes.
 * @param prepare runs again after a concurrent change; it returns undefined if there is nothing to write
 */
function writeInOrder(
  client: CibClient,
  removal: OrderedRemoval,
  options: WriteOptions,
  prepare: (base: Element) => Promise<Merged | undefined>,
): Promise<Version | undefined> {
  return removal.during(() => {
    const writerFor = async (current: Current): Promise<() => Promise<Version | undefined>> => {
      const base = removal.unheld(current.cib);
      const merged = await prepare(base);
      if (!merged) return async () => undefined;
      const dryRun = () => writeOver(client, current, merged, { ...options, call: { ...options.call, dryRun: true } });
      let latest = current;
      while (!options.call?.dryRun && (await removal.stopFor({ ...merged, base }, dryRun))) {
        latest = await readCurrent(client);
        if (!isSameConfiguration(base, removal.unheld(latest.cib))) return writerFor(latest);
      }
      return () => writeOver(client, latest, merged, options);
    };
    return retrying(() => readCurrent(client), writerFor);
  });
}
