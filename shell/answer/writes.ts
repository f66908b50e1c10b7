/** Finds out whether a line's own requests change the CIB. The version alone would count other clients' changes. */

import { isSameConfiguration } from '../../cib/merge/configuration.js';
import type { Request } from '../../cib/operations/request.js';
import { endsTrial, isChange } from '../../cib/operations/table.js';
import { CibError, ignoreCibError } from '../../cib/result/error.js';
import type { CibClient, Reply } from '../../lib/clients/cib/client.js';
import { mayBeInEffect } from '../../lib/clients/cib/unstored.js';
import type { AnswerBuilder } from './answer.js';

/** Perform a write, and set `changed` and `unstored` in the document of its line. */
export async function recordedWrite(answer: AnswerBuilder, client: CibClient, request: Request): Promise<Reply> {
  const isRecorded = isChange(request.operation) || endsTrial(request.operation);
  const writing = isRecorded && !answer.changed ? write(answer, client, request) : client.call(request);
  const reply = await writing.catch((error: unknown) => {
    answer.isUncertain ||= mayBeInEffect(error);
    // Pacemaker's tools do not say whether they had sent the request when they lost the connection.
    const isDisconnected = isRecorded && error instanceof CibError && error.code === 'ENOTCONN';
    if (answer.isUncertain || isDisconnected) answer.changed = true;
    throw error;
  });
  answer.unstored ??= reply.unstored;
  return reply;
}

async function write(answer: AnswerBuilder, client: CibClient, request: Request): Promise<Reply> {
  // A patch is the difference from the version that it applies to, so a commit needs no further read.
  const isCertain = request.operation === 'patch' || endsTrial(request.operation);
  const before = isCertain ? undefined : await client.call({ operation: 'query' }).catch(ignoreCibError);
  const reply = await client.call(request);
  if (before && isSameVersion(before, reply)) return reply;
  if (!before || (await hasEffect(client, request, before))) answer.changed = true;
  return reply;
}

const isSameVersion = ({ version: a }: Reply, { version: b }: Reply): boolean =>
  a.adminEpoch === b.adminEpoch && a.epoch === b.epoch && a.numUpdates === b.numUpdates;

/** Repeats an accepted request on a copy. If the copy refuses it, the new version has to count as its effect. */
async function hasEffect(client: CibClient, request: Request, before: Reply): Promise<boolean> {
  const { byRequest, changeBy } = await import('../../lib/editing/transaction.js');
  const repeated = byRequest(request, () => new Date(0), true);
  const edits = (await changeBy(client, repeated, [], before).catch(ignoreCibError))?.edits;
  return !edits || edits.hasStatus || !isSameConfiguration(edits.base, edits.cib);
}
