import type { Trial } from '../../../cib/document/trial.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import type { CibClient } from './client.js';

/** What a trial changed. */
export type TrialContent =
  /** The CIB just after it, without status, and the patchset that leads back from there. */
  | { readonly after: Element; readonly inverse: Element }
  /** For users whom ACLs restrict, and for a trial that protocol version 1 began: ids of readable elements. */
  | { readonly changedIds: readonly string[] };

/** The `commit confirm` that awaits confirmation, if there is one and this user may know of it. */
export async function pendingTrial(client: CibClient): Promise<Trial | undefined> {
  const answer = await askForTrial(client, true);
  return answer && trialOf(answer);
}

/** The same with its content, which can be as large as the configuration. */
export async function pendingTrialContent(client: CibClient): Promise<(Trial & TrialContent) | undefined> {
  const answer = await askForTrial(client, false);
  if (!answer) return undefined;
  const [after, inverse] = [answer.child('cib'), answer.child('diff')];
  if (!after || !inverse) return { ...trialOf(answer), changedIds: answer.elements().map(({ id = '' }) => id) };
  after.remove();
  return { ...trialOf(answer), after, inverse };
}

const trialOf = (answer: Element): Trial => ({
  revision: answer.get('revision') ?? '',
  user: answer.get('user') ?? '',
  deadline: Number(answer.get('deadline')),
});

async function askForTrial(client: CibClient, noChildren: boolean): Promise<Element | undefined> {
  if (client.backend !== 'live') return undefined;
  try {
    return (await client.call({ operation: 'trial', options: { noChildren } })).output;
  } catch (error) {
    // A daemon of protocol version 1 does not know the request.
    if (error instanceof CibError && error.code === 'EPROTO') return undefined;
    throw error;
  }
}
