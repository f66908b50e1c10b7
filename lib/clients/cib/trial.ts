import { TRIAL_STAGES, type Trial } from '../../../cib/document/trial.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import type { CibClient, JournalEntry } from './client.js';

/** The changes of a trial: a `commit confirm` that is rolled back unless it is confirmed in time. */
export type TrialContent =
  /** The CIB just after the commit, without status, the patchset that reverts it, and a followed one's status then. */
  | { readonly after: Element; readonly inverse: Element; readonly status?: Element }
  /** Only the ids of readable changed elements, if ACLs restrict the user. */
  | { readonly changedIds: readonly string[] };

/** The `commit confirm` that awaits confirmation, if there is one and this user may see it. */
export async function pendingTrial(client: CibClient): Promise<Trial | undefined> {
  const reply = await queryTrial(client, true);
  return reply && parseTrial(reply);
}

/** Like `pendingTrial`, but includes the changes, which can be as large as the configuration. */
export async function pendingTrialContent(client: CibClient): Promise<(Trial & TrialContent) | undefined> {
  const reply = await queryTrial(client, false);
  return reply && parseContent(reply);
}

/** The lease of this revision with its changes, if it is pending. It may be the trial. */
export async function leaseContent(client: CibClient, revision: string): Promise<(Trial & TrialContent) | undefined> {
  const reply = await queryTrial(client, false, revision);
  return reply && parseContent(reply);
}

/** The ids of other leases' constraints that a leased change has replaced. Its revert must not restore them. */
export async function supersededConstraints(client: CibClient, revision: string): Promise<string[]> {
  return (await queryTrial(client, true, revision))?.get('supersedes')?.split(' ') ?? [];
}

function parseContent(reply: Element): Trial & TrialContent {
  const after = reply.child('cib');
  const inverse = reply.child('diff');
  if (!after || !inverse) return { ...parseTrial(reply), changedIds: reply.elements().map(({ id = '' }) => id) };
  after.remove();
  const status = reply.child('status');
  return { ...parseTrial(reply), after, inverse, ...(status && { status }) };
}

/** Confirms only this commit. */
export async function confirmTrial(client: CibClient, revision: string): Promise<void> {
  if ((await pendingTrial(client))?.revision !== revision) {
    throw new CibError('ENXIO', `Cannot confirm: commit ${revision} is not awaiting confirmation`);
  }
  await client.call({ operation: 'confirm', lease: { revision } });
}

const NO_OWNER = 'the CIB manager cannot let a command end a trial, so only its deadline can; upgrade this node';

/** The name under which this connection to a CIB manager can own a trial. */
export async function ownerName(client: CibClient): Promise<string> {
  const name = (await client.call({ operation: 'follow' })).output?.id;
  if (name === undefined) throw new CibError('ENOTSUP', NO_OWNER);
  return name;
}

/** The start of the journal's comment on a client's rollback of a trial. */
export const rollbackComment = (revision: string): string => `rollback of ${revision}: `;

/** The revision that a change has rolled back, whether the cluster's timer or a client made it. */
export const rolledBackBy = ({ client, command, comment }: JournalEntry): string | undefined =>
  (client === 'rollback' ? /(\d+\.\d+\.\d+)/.exec(command ?? '') : /^rollback of ([\d.]+): /.exec(comment ?? ''))?.[1];

function parseTrial(reply: Element): Trial {
  const stage = TRIAL_STAGES.find((each) => each === reply.get('stage'));
  return {
    revision: reply.get('revision') ?? '',
    user: reply.get('user') ?? '',
    deadline: Number(reply.get('deadline')),
    ...(stage && { stage }),
  };
}

async function queryTrial(client: CibClient, noChildren: boolean, revision?: string): Promise<Element | undefined> {
  if (client.backend !== 'live') return undefined;
  const { output } = await client.call({
    operation: 'trial',
    options: { noChildren },
    ...(revision && { lease: { revision } }),
  });
  // Without such a lease, the reply describes the trial.
  return revision === undefined || output?.get('revision') === revision ? output : undefined;
}
