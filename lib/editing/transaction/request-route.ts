/** Makes a change by its own requests, without a merge. If the CIB changes first, the edits are worked out again. */

import { isSameConfiguration } from '../../../cib/merge/configuration.js';
import type { Version } from '../../../cib/operations/request.js';
import { isChange } from '../../../cib/operations/table.js';
import type { CibClient } from '../../clients/cib/client.js';
import { withCall } from '../../clients/cib/forced.js';
import { originsOfWrite } from '../files/claims.js';
import { withOrigins } from '../files/origins.js';
import { writeEdits } from '../workspace/change.js';
import type { Edits } from '../workspace/merge.js';
import { writeOver } from '../workspace/write.js';
import type { DirectChange } from './change.js';
import type { Review } from './review.js';
import { callOptions, type Proposal, type Reading, type Route, type Write } from './route.js';
import type { TransactionSettings } from './settings.js';

export const hasConfiguration = ({ cib }: Edits): boolean => cib.child('configuration') !== undefined;

export const changesNothing = (edits: Edits): boolean =>
  !edits.hasStatus && (!hasConfiguration(edits) || isSameConfiguration(edits.base, edits.cib));

export class RequestRoute implements Route {
  changesStatus = false;
  private isRead = false;

  constructor(
    private readonly client: CibClient,
    private readonly change: DirectChange,
    private readonly settings: TransactionSettings,
    private readonly review: Review,
  ) {}

  readonly read = async (): Promise<Reading> => {
    const current = this.isRead ? await this.change.direct.again() : this.change;
    this.isRead = true;
    return { version: current.direct.version, merge: async () => this.proposal(current) };
  };

  during(steps: Write): Promise<Version | undefined> {
    return steps();
  }

  private proposal(change: DirectChange): Proposal {
    const { edits, direct } = change;
    const testable = direct.hasDryRun ? change : { edits, direct: { ...direct, send: undefined } };
    return {
      edits,
      version: direct.version,
      isEmpty: changesNothing(edits),
      stop: async () => true,
      write: () => this.send(change, false),
      test: async () => ((direct.hasDryRun && direct.send) || !edits.hasStatus ? this.send(testable, true) : undefined),
    };
  }

  private async send({ edits, direct }: DirectChange, dryRun: boolean): Promise<Version | undefined> {
    const { client, settings } = this;
    let latest = direct.version;
    const writer = withCall(client, async (request) => {
      if (!isChange(request.operation)) return client.call(request);
      const { confirmWithin = request.confirmWithin, note: given = request.note } = settings;
      const note = edits.claims ? withOrigins(given, originsOfWrite(edits.claims, edits.base, edits.cib)) : given;
      const options = { ...request.options, ...callOptions(settings, dryRun) };
      const reply = await client.call({ ...request, confirmWithin, note, options });
      if (!request.options?.dryRun) latest = reply.version;
      return reply;
    });
    client.noteActions?.(edits.erased ?? [], edits.restarted ?? []);
    const current = { cib: edits.base, version: direct.version };
    const patch = () =>
      edits.hasStatus ? writeEdits(writer, edits) : writeOver(writer, current, { cib: edits.cib, renames: [] }, {});
    const result = await (direct.send ?? patch)(writer, this.review.plans);
    this.changesStatus = typeof result === 'boolean' ? result : edits.hasStatus === true;
    return latest.epoch === direct.version.epoch ? undefined : latest;
  }
}
