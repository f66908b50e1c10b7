import type { Trial } from '../../../cib/document/trial.js';
import { CibError, ignoreCode } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import type { CibClient, JournalEntry } from './client.js';

/** The changes of a trial: a `commit confirm` that is rolled back unless it is confirmed in time. */
export type TrialContent =
  /** The CIB just after the commit, without status, and the patchset that reverts the commit. */
  | { readonly after: Element; readonly inverse: Element }
  /** Only the ids of readable changed elements, if ACLs restrict the user or the trial began under protocol 1. */
  | { readonly changedIds: readonly string[] };

/** The `commit confirm` that awaits confirmation, if there is one and this user may see it. */
export async function pendingTrial(client: CibClient): Promise<Trial | undefined> {
  const reply = await queryTrial(client, true);
  return reply && parseTrial(reply);
}

/** Like `pendingTrial`, but includes the changes, which can be as large as the configuration. */
export async function pendingTrialContent(client: CibClient): Promise<(Trial & TrialContent) | undefined> {
  const reply = await queryTrial(client, false);
  if (!reply) return undefined;
  const [after, inverse] = [reply.child('cib'), reply.child('diff')];
  if (!after || !inverse) return { ...parseTrial(reply), changedIds: reply.elements().map(({ id = '' }) => id) };
  after.remove();
  return { ...parseTrial(reply), after, inverse };
}

/** Checks the revision first, so that a commit is not confirmed in place of an earlier one. */
export async function confirmTrial(client: CibClient, revision: string): Promise<void> {
  if ((await pendingTrial(client))?.revision !== revision) {
    throw new CibError('ENXIO', `Cannot confirm: commit ${revision} is not awaiting confirmation`);
  }
  await client.call({ operation: 'confirm' });
}

/** The start of the journal's comment on a client's rollback of a trial. */
export const rollbackComment = (revision: string): string => `rollback of ${revision}: `;

/** The revision that a change has rolled back, whether the cluster's timer or a client made it. */
export const rolledBackBy = ({ client, command, comment }: JournalEntry): string | undefined =>
  (client === 'rollback' ? /(\d+\.\d+\.\d+)/.exec(command ?? '') : /^rollback of ([\d.]+): /.exec(comment ?? ''))?.[1];

const parseTrial = (reply: Element): Trial => ({
  revision: reply.get('revision') ?? '',
  user: reply.get('user') ?? '',
  deadline: Number(reply.get('deadline')),
});

async function queryTrial(client: CibClient, noChildren: boolean): Promise<Element | undefined> {
  if (client.backend !== 'live') return undefined;
  // A daemon of protocol version 1 does not know the request.
  return (await client.call({ operation: 'trial', options: { noChildren } }).catch(ignoreCode('EPROTO')))?.output;
}
