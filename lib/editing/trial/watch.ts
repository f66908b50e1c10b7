import { isSameConfiguration } from '../../../cib/merge/configuration.js';
import { recordedAround } from '../../../cib/merge/recorded.js';
import { parseRevision, revisionBefore } from '../../../cib/operations/revision.js';
import { isChange } from '../../../cib/operations/table.js';
import { ignoreCibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import type { CibClient, Reply } from '../../clients/cib/client.js';
import { withCall } from '../../clients/cib/forced.js';
import { relianceWarning } from '../../clients/cib/other-trial.js';
import { pendingTrial, pendingTrialContent } from '../../clients/cib/trial.js';
import { changesSince } from '../journal/past.js';
import { readCurrent } from '../workspace/current.js';

/**
 * Wraps a client to warn about writes that overlap a pending `commit confirm`. If no commit is pending,
 * the overhead is one local request per write. A commit that finds nothing to write sends a `noop`.
 */
export function watchingTrials<Client extends CibClient>(
  client: Client,
  now: () => Date,
  warn: (text: string) => void,
): Client {
  if (client.backend !== 'live') return client;
  return withCall(client, async (request): Promise<Reply> => {
    const relied = request.operation === 'noop' ? await pendingTrial(client) : undefined;
    if (relied) warn(relianceWarning(relied, now().getTime()));
    // A trial is refused beside another, unless it continues that one.
    const { operation, section, options, confirmWithin } = request;
    const mayOverlap = confirmWithin === undefined && isChange(operation) && section !== 'status' && !options?.dryRun;
    const trial = mayOverlap ? await pendingTrialContent(client) : undefined;
    const before = trial && (await configurationOf(client));
    const reply = await client.call(request);
    const after = before && (await configurationOf(client));
    if (!trial || !before || !after) return reply;
    if (isSameConfiguration(before, after)) {
      if (!request.options?.dryRun) warn(relianceWarning(trial, now().getTime()));
      return reply;
    }
    const { overlapWarning } = await import('./overlap.js');
    const version = parseRevision(trial.revision);
    const journal = await changesSince(client, revisionBefore(version)).catch(() => []);
    const recordedUntil = (cib: Element) =>
      recordedAround(
        journal.filter(({ to }) => to.epoch <= Number(cib.get('epoch'))),
        version,
      );
    const recorded = { before: recordedUntil(before), after: recordedUntil(after) };
    const warning = overlapWarning(trial, { before, after, recorded }, now().getTime());
    if (warning !== undefined) warn(warning);
    return reply;
  });
}

/** Returns undefined on a CibError, so that a failure to compute the warning does not fail the write. */
const configurationOf = (client: CibClient): Promise<Element | undefined> =>
  readCurrent(client).then(({ cib }) => cib, ignoreCibError);
