/** Warns of a change of the ACLs that its author could not revert. */

import { needsAcl, unpackAcl } from '../../../cib/acl/acl.js';
import { isFilteredFor } from '../../../cib/acl/filtered.js';
import { clusterOptions } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { liveSource } from '../../clients/cib/client.js';
import { clusterNode } from '../../os/cluster-node.js';
import type { Environment } from '../../os/environment.js';
import { isLab } from '../../os/lab.js';
import { type CheckFinding, finding } from './finding.js';
import type { Scope } from './scope.js';

/** The user as the daemon sees it, unless that is exempt from ACLs. A lab's owner counts as root. */
function authorOf(env: Environment): string | undefined {
  const own = clusterNode.userName();
  if (needsAcl(own) && !isLab(env)) return own;
  const claimed = env['CIB_user'];
  return needsAcl(claimed) && claimed !== own ? claimed : undefined;
}

/** @returns whether the user may read the CIB's root, which every front end needs, and may change or disable ACLs */
async function accessIn(cib: Element, user: string): Promise<{ reads: boolean; grants: boolean }> {
  if (!isFilteredFor(user, cib)) return { reads: true, grants: true };
  const { Marks } = await import('../../../cib/acl/marks.js');
  await (await import('../../../cib/xpath/select.js')).loadEngine();
  const marks = new Marks(cib, unpackAcl(cib, user, clusterNode.groupsOf(user)));
  const acls = cib.child('configuration')?.child('acls')?.walk() ?? [];
  const switches = clusterOptions(cib)
    .definitions('enable-acl')
    .map(({ pair }) => pair);
  return { reads: marks.may(cib, 'read'), grants: [...acls, ...switches].some((each) => marks.may(each, 'write')) };
}

/** Only the cluster's ACLs lock a user out, so a file or a shadow copy is judged when it is committed. */
export async function lockoutFindings({ workspace, client, settings, changes }: Scope): Promise<CheckFinding[]> {
  const mayConcernAcls = changes.some(({ kind }) => kind.section === 'acls' || kind.section === 'crm_config');
  const user = mayConcernAcls && liveSource(client) ? authorOf(settings.env) : undefined;
  if (user === undefined) return [];
  const before = await accessIn(workspace.base, user);
  const after = await accessIn(workspace.cib, user);
  const loss =
    before.reads && !after.reads ? 'read the CIB' : before.grants && !after.grants ? 'change the ACLs' : undefined;
  if (loss === undefined) return [];
  const advice = 'give that user a role that allows it, or use the rollback timer of `crm configure commit confirm`';
  return [finding('acl-lockout', `this change locks you out: ${user} will not be allowed to ${loss}; ${advice}`)];
}
