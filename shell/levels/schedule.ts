import type { Element } from '../../cib/xml/element.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { queryCib } from '../../lib/clients/cib/find.js';
import type { Session } from '../session.js';

/** The current CIB with its status, without staged edits. */
export const wholeCib = async (session: Session): Promise<Element> => queryCib(await session.cib());

/** The current CIB, upgraded to a schema that the scheduler supports. */
export async function currentCib(session: Session, stored?: Element): Promise<Element> {
  const { upgradeConfigured } = await import('../../cib/upgrade/configured.js');

  return (await upgradeConfigured(stored ?? (await wholeCib(session)))).root;
}

/** `currentCib` as it would be after a commit of the staged edits. */
export async function stagedCib(session: Session): Promise<Element> {
  if (!session.openWorkspace?.isChanged) return currentCib(session);
  const { pendingCommit } = await import('../rebasing.js');
  return withCurrentStatus(await session.cib(), (await pendingCommit(session)).cib);
}

/** An edited configuration with the cluster's current status and quorum, in a schema that the scheduler works with. */
export async function withCurrentStatus(client: CibClient, edited: Element): Promise<Element> {
  const { upgradeConfigured } = await import('../../cib/upgrade/configured.js');
  const { replacing } = await import('../../lib/editing/workspace.js');
  const { cib } = replacing(await queryCib(client), edited);
  const schema = edited.get('validate-with');
  if (schema !== undefined) cib.set('validate-with', schema);
  return (await upgradeConfigured(cib)).root;
}

export async function warnIfUnreliable(session: Session, client: CibClient): Promise<void> {
  const { schedulerWarning } = await import('../../lib/scenarios/start.js');
  const warning = await schedulerWarning(client, session.now().getTime());
  if (warning !== undefined) session.say('warning', warning);
  await warnIfRestricted(session, client);
}

export async function warnIfRestricted(session: Session, client: CibClient): Promise<void> {
  const { restrictionWarning } = await import('../../lib/clients/cib/restricted.js');
  const warning = await restrictionWarning(client, session.env);
  if (warning !== undefined) session.say('warning', warning);
}
