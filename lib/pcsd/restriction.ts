/** ACLs cover only the CIB, so a user whom they restrict needs pcsd's `full` permission to change a host. */
import { isTrue } from '../../cib/options/boolean.js';
import { EXIT } from '../../cib/result/codes.js';
import { CIB_FILE } from '../../cib/store/disk.js';
import { type AccessLevel, isAllowed, type User } from './access.js';
import { PATHS, type PcsdHost } from './host.js';

const QUERY = ['--type=crm_config', '--name=enable-acl', '--query', '--quiet', '--default=false'];

/** A stopped node goes by its stored CIB. An error counts as "enabled". */
async function hasAcls(host: PcsdHost): Promise<boolean> {
  const cibFile = `${PATHS.state}/${CIB_FILE}`;
  const live = await host.run('crm_attribute', QUERY);
  const isStopped = live.status === EXIT.DISCONNECT.number;
  if (isStopped && host.kind(cibFile) === undefined) return false;
  const { status, output, stdout = output } = isStopped ? await host.run('crm_attribute', QUERY, { cibFile }) : live;
  return status !== 0 || isTrue(stdout.trim());
}

export async function isPermitted(
  host: PcsdHost,
  user: User,
  { needs, admitsRestricted }: { readonly needs: AccessLevel; readonly admitsRestricted?: boolean },
): Promise<boolean> {
  const settings = host.read(PATHS.settings)?.toString('utf8');
  if (!isAllowed(user, needs, settings)) return false;
  return needs !== 'write' || admitsRestricted === true || isAllowed(user, 'full', settings) || !(await hasAcls(host));
}
