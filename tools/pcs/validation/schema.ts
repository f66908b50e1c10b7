import type { Element } from '../../../cib/xml/element.js';
import { Workspace } from '../../../lib/editing/workspace.js';
import { Refused } from '../cli/errors.js';
import type { Reports } from '../output/reports.js';

/** Checks and upgrades the CIB's schema version. */

/** Converts a schema version to a comparable number: `3.9` becomes 3009. */
const numberOf = (version: string): number => {
  const [, major = '0', minor = '0'] = /(\d+)\.(\d+)/.exec(version) ?? [];
  return Number(major) * 1000 + Number(minor);
};

const versionOf = (cib: Element): string => cib.get('validate-with')?.replace(/^pacemaker-/, '') ?? '';

export const hasSchema = (cib: Element, version: string): boolean =>
  ['none', 'next'].includes(versionOf(cib)) || numberOf(versionOf(cib)) >= numberOf(version);

const OLD_ROLES: Readonly<Record<string, string>> = { Promoted: 'Master', Unpromoted: 'Slave' };
const NEW_ROLES: Readonly<Record<string, string>> = { Master: 'Promoted', Slave: 'Unpromoted' };

/** Translate Master and Slave to the current role names. */
export const currentRole = (role: string): string => NEW_ROLES[role] ?? role;

/** The role name for this CIB's schema. Promoted and Unpromoted need 3.7. */
export const roleIn = (cib: Element, role: string): string =>
  hasSchema(cib, '3.7') ? currentRole(role) : (OLD_ROLES[role] ?? role);

/** The upgrade notice of pcs's older commands. */
export const CLUSTER_UPGRADED = 'Cluster CIB has been upgraded to latest version';

/**
 * Upgrade the configuration if its schema is older than `version`, such as `3.4`.
 * @param notice reported after an upgrade
 * @throws Refused if the upgrade fails
 */
export async function withSchema(
  workspace: Workspace,
  version: string,
  reports: Reports,
  notice = 'CIB has been upgraded to the latest schema version.',
): Promise<Workspace> {
  if (hasSchema(workspace.cib, version)) return workspace;
  const { upgrade } = await import('../../../cib/upgrade/upgrade.js');
  // The cluster that gets this CIB may run a Pacemaker that does not know our latest schema.
  const { root, failure } = await upgrade(workspace.cib, { to: `pacemaker-${version}` });
  if (failure) throw new Refused(`Upgrading of CIB to the latest schema failed: ${failure.message}`);
  if (!hasSchema(root, version)) {
    throw new Refused(
      `Unable to upgrade CIB to required schema version ${version} or higher. Current version is ${versionOf(root)}. Newer version of pacemaker is needed.`,
    );
  }
  reports.info(notice);
  return Workspace.resumed(workspace.base, root, []);
}
