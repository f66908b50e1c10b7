/** Merges edits with the current configuration, and writes the result as one conditional patch. */

import { isSameConfiguration } from '../../../cib/merge/configuration.js';
import type { Version } from '../../../cib/operations/request.js';
import { Element } from '../../../cib/xml/element.js';
import type { CibClient } from '../../clients/cib/client.js';
import { isOverridden } from '../checks/policy.js';
import { checkPreconditions } from '../plan/preconditions.js';
import { type Current, readCurrent } from '../workspace/current.js';
import { writeOver } from '../workspace/write.js';
import type { Change } from './change.js';
import { discardWarnings, Reconciler } from './conflicts.js';
import { OrderedRemoval, type RemovalPolicy } from './removal.js';
import type { Review } from './review.js';
import { callOptions, type Proposal, type Reading, type Route, type Write } from './route.js';
import type { TransactionSettings } from './settings.js';

export class MergeRoute implements Route {
  readonly changesStatus = false;
  private readonly removal: OrderedRemoval | undefined;
  private readonly reconciler: Reconciler;

  constructor(
    private readonly client: CibClient,
    private readonly change: Change,
    private readonly settings: TransactionSettings,
    private readonly review: Review,
  ) {
    this.removal = settings.removal && new OrderedRemoval(client, change.edits, removalOf(settings, settings.removal));
    this.reconciler = new Reconciler(client, this.removal?.edits ?? change.edits, settings);
  }

  readonly read = async (): Promise<Reading> => {
    const current = await readCurrent(this.client);
    return { version: current.version, merge: () => this.proposal(current) };
  };

  async during(steps: Write): Promise<Version | undefined> {
    const written = await (this.removal ? this.removal.during(steps) : steps());
    return written && this.change.direct ? this.withAdminEpoch(written) : written;
  }

  private async proposal(current: Current): Promise<Proposal> {
    const { client, settings, review, removal } = this;
    const { cib: staged, revision = staged, claims } = this.change.edits;
    checkPreconditions(settings, current);
    const base = removal?.unheld(current.cib) ?? current.cib;
    review.prefetchStatus();
    const merge = await this.reconciler.merge(base);
    const edits = {
      base,
      cib: merge.cib,
      renames: merge.renames,
      revision: merge.cib === staged ? revision : merge.cib,
    };
    const isEmpty = discardWarnings(merge).length === 0 && isSameConfiguration(base, merge.cib);
    // The holds of a stop are changes too.
    let latest = current;
    const write = async (dryRun: boolean): Promise<Version | undefined> =>
      isEmpty
        ? undefined
        : writeOver(client, latest, merge, { ...settings, claims, call: callOptions(settings, dryRun) });
    return {
      edits,
      version: current.version,
      merge,
      isEmpty,
      async stop() {
        while (removal && (await removal.stopFor(edits, () => write(true)))) {
          review.hasBegun = true;
          latest = await readCurrent(client);
          if (!isSameConfiguration(base, removal.unheld(latest.cib))) return false;
        }
        return true;
      },
      write: () => write(false),
      async test() {
        await removal?.checkedStop(edits, () => write(true));
        return write(true);
      },
    };
  }

  /** A merge leaves the version to the CIB manager, so a request that raises `admin_epoch` does that afterwards. */
  private async withAdminEpoch(written: Version): Promise<Version> {
    const wanted = Number(this.change.edits.cib.get('admin_epoch'));
    if (!(wanted > written.adminEpoch)) return written;
    const input = new Element('cib', { admin_epoch: String(wanted) });
    return (await this.client.call({ operation: 'modify', input, options: callOptions(this.settings, false) })).version;
  }
}

const removalOf = ({ env = {} }: TransactionSettings, policy: RemovalPolicy): RemovalPolicy =>
  isOverridden('removes-blocked', env) ? { ...policy, force: true } : policy;
