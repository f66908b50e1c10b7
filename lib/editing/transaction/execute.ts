/** The steps of a commit: merge, review, stop, write. A plan takes the same steps, but only tests the last two. */

import { isSameConfiguration } from '../../../cib/merge/configuration.js';
import type { CallOptions, Request, Version } from '../../../cib/operations/request.js';
import { CibError } from '../../../cib/result/error.js';
import { whyMissing } from '../../clients/cib/capabilities.js';
import type { CibClient } from '../../clients/cib/client.js';
import { refuseDuringTrial } from '../../clients/cib/other-trial.js';
import { retrying } from '../../clients/cib/retry.js';
import { checkPreconditions } from '../plan/preconditions.js';
import { type Current, readCurrent } from '../workspace/current.js';
import type { Edits } from '../workspace/merge.js';
import { writeOver } from '../workspace/write.js';
import type { Change } from './change.js';
import { discardWarnings, Reconciler } from './conflicts.js';
import { Forecaster } from './forecast.js';
import { needsStop, OrderedRemoval } from './removal.js';
import { Review, type Reviewer } from './review.js';
import type { TransactionSettings } from './settings.js';

type Write = () => Promise<Version | undefined>;

export class Execution {
  private readonly review: Review;

  constructor(
    private readonly client: CibClient,
    private readonly change: Change,
    private readonly settings: TransactionSettings,
    reviewer: Reviewer,
    private readonly isPlan: boolean,
  ) {
    this.review = new Review(client, new Forecaster(client, change, settings), settings, reviewer);
  }

  /**
   * @returns the version after the write, or undefined if there was nothing to write
   * @throws CibError with nothing changed
   */
  async run(): Promise<Version | undefined> {
    const { edits, request } = this.change;
    const { client, settings } = this;
    if (settings.confirmWithin !== undefined) await admitTrial(client);
    const isUsable = edits.cib.child('configuration') !== undefined;
    // A request would also overwrite what others write after the review.
    const mustMerge = async (): Promise<boolean | undefined> =>
      (this.review.isGuarded && !raisesVersion(edits)) ||
      (settings.removal && needsStop(client, edits, settings.removal));
    if (!request || (isUsable && (await mustMerge()))) return this.mergeAndWrite(edits);
    if (isUsable && !isSameConfiguration(edits.base, edits.cib)) await this.review.run(edits);
    else await this.review.admitUnchanged();
    const version = await this.send(request);
    return String(version.epoch) === edits.base.get('epoch') ? undefined : version;
  }

  private async send(request: Request): Promise<Version> {
    const { confirmWithin = request.confirmWithin, note = request.note } = this.settings;
    const options = { ...request.options, ...this.callOptions(this.isPlan) };
    return (await this.client.call({ ...request, confirmWithin, note, options })).version;
  }

  private callOptions(dryRun: boolean): CallOptions {
    return { ...(dryRun && { dryRun }), ...(this.settings.withoutQuorum && { withoutQuorum: true }) };
  }

  /** What is written is exactly what was reviewed: if the configuration changes in between, all steps run again. */
  private mergeAndWrite(edits: Edits): Promise<Version | undefined> {
    const { client, settings, review, isPlan } = this;
    const removal = settings.removal && new OrderedRemoval(client, edits, settings.removal);
    const reconciler = new Reconciler(client, removal?.edits ?? edits, settings);
    const prepare = async (current: Current): Promise<Write> => {
      checkPreconditions(settings, current);
      const base = removal?.unheld(current.cib) ?? current.cib;
      review.prepare();
      const merged = await reconciler.merge(base);
      if (discardWarnings(merged).length === 0 && isSameConfiguration(base, merged.cib)) {
        await review.admitUnchanged();
        return async () => undefined;
      }
      const revision = merged.cib === edits.cib ? (edits.revision ?? edits.cib) : merged.cib;
      const rebased = { base, cib: merged.cib, renames: merged.renames, revision };
      await review.run(rebased, merged);
      let latest = current;
      const write = (dryRun: boolean) =>
        writeOver(client, latest, merged, { ...settings, call: this.callOptions(dryRun) });
      while (removal && (await removal.stopFor(rebased, () => write(true), isPlan))) {
        review.hasBegun = true;
        latest = await readCurrent(client);
        if (!isSameConfiguration(base, removal.unheld(latest.cib))) return prepare(latest);
      }
      return () => write(isPlan);
    };
    const attempt: Write = () => retrying(() => readCurrent(client), prepare);
    return removal ? removal.during(attempt) : attempt();
  }
}

/** A merge leaves the version to the CIB manager. */
const raisesVersion = ({ base, cib }: Edits): boolean =>
  cib.get('admin_epoch') !== base.get('admin_epoch') || Number(cib.get('epoch')) > Number(base.get('epoch')) + 1;

/** @throws CibError unless the cluster can begin a change that needs confirmation */
async function admitTrial(client: CibClient): Promise<void> {
  const missing = whyMissing(client, 'rollback');
  const hint = (client.original ?? client).backend === 'shadow' ? '; for a shadow copy, use `cib commit confirm`' : '';
  if (missing) throw new CibError('ENOTSUP', missing + hint);
  await refuseDuringTrial(client);
}
