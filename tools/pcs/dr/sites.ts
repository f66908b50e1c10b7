import { existsSync, readFileSync } from 'node:fs';
import { parseDocument } from '../../../lib/corosync/document.js';
import { PATHS } from '../../../lib/pcsd/host.js';
import type { PcsResult } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { readCorosync } from '../corosync/file.js';
import { nodeNames } from '../corosync/save.js';
import { indented } from '../output/text.js';
import { requestHosts, requestOrReport } from '../pcsd/client.js';
import { sendFiles } from '../pcsd/files.js';
import { placeOf } from '../system/settings.js';

/** Disaster recovery: a primary and a recovery cluster, each of which records the other's nodes. */

type Role = 'PRIMARY' | 'RECOVERY';

interface Sites {
  readonly local: { readonly role: Role };
  readonly remote_sites: readonly { readonly role: Role; readonly nodes: readonly { readonly name: string }[] }[];
}

const fileOf = ({ env }: PcsContext): string => placeOf(env, 'pcsd_dr_config_location', PATHS.recovery);

/** @throws Refused if the disaster recovery configuration is missing or unreadable */
function readSites(context: PcsContext): Sites {
  const path = fileOf(context);
  if (!existsSync(path)) throw new Refused('Disaster-recovery is not configured');
  try {
    const { local, remote_sites } = JSON.parse(readFileSync(path, 'utf8')) as Sites;
    return { local: { role: local.role }, remote_sites: remote_sites.map(({ role, nodes }) => ({ role, nodes })) };
  } catch (error) {
    throw new Refused(`Unable to parse disaster-recovery file '${path}': ${(error as Error).message}`);
  }
}

/** Older releases stored the role in lower case. */
const roleLabel = (role: Role): string => (role.toUpperCase() === 'PRIMARY' ? 'Primary' : 'Recovery');

/** `pcs dr config` */
export function showSites(context: PcsContext): PcsResult {
  const { local, remote_sites: others } = readSites(context);
  const site = (role: Role, names: readonly string[]): string[] =>
    indented([`Role: ${roleLabel(role)}`, ...(names.length > 0 ? ['Nodes:', ...indented([...names].sort())] : [])]);
  const remote = others.flatMap(({ role, nodes }) => [
    'Remote site:',
    ...site(
      role,
      nodes.map(({ name }) => name),
    ),
  ]);
  return { text: () => ['Local site:', ...site(local.role, []), ...remote] };
}

/** `pcs dr set-recovery-site` */
export async function setRecoverySite([node, ...others]: readonly string[], context: PcsContext): Promise<void> {
  if (node === undefined || others.length > 0) throw new CommandLineError();
  const { reports } = context;
  if (existsSync(fileOf(context))) reports.error('Disaster-recovery already configured');
  const local = nodeNames(readCorosync(context));
  if (local.includes(node)) reports.error(`Node '${node}' is part of local cluster`);
  reports.check();
  const [text = ''] = (await requestOrReport(context, [node], 'get_corosync_conf')).values();
  reports.check('');
  const remote = nodeNames(parseDocument(text, node));
  const send = (to: readonly string[], own: Role, role: Role, nodes: readonly string[]) => {
    const sites: Sites = { local: { role: own }, remote_sites: [{ role, nodes: nodes.map((name) => ({ name })) }] };
    const data = Buffer.from(JSON.stringify(sites, null, 4)).toString('base64');
    const file = { type: 'pcs_disaster_recovery_conf', data, rewrite_existing: true };
    return sendFiles(context, to, { 'disaster-recovery config': file });
  };
  await send(remote, 'RECOVERY', 'PRIMARY', local);
  await send(local, 'PRIMARY', 'RECOVERY', remote);
}

/** `pcs dr destroy` */
export async function destroy(context: PcsContext): Promise<void> {
  const { reports } = context;
  const remote = readSites(context).remote_sites.flatMap(({ nodes }) => nodes.map(({ name }) => name));
  const title = 'pcs disaster-recovery config';
  const form = { data_json: JSON.stringify({ [title]: { type: 'pcs_disaster_recovery_conf' } }) };
  const names = [...remote, ...nodeNames(readCorosync(context))];
  reports.info(`Requesting remove '${title}' from ${names.map((name) => `'${name}'`).join(', ')}`);
  for (const [name, body] of await requestOrReport(context, names, 'remove_file', form)) {
    const { files } = JSON.parse(body) as { files?: Record<string, { code: string; message?: string }> };
    const { code = '', message = '' } = files?.[title] ?? {};
    if (['deleted', 'not_found'].includes(code)) reports.info(`${name}: successful removal of the file '${title}'`);
    else reports.error(`${name}: unable to remove file '${title}': ${message || code}`);
  }
  reports.check('');
}

/** `pcs dr status`: each site's status comes from its first responding node. */
export async function siteStatus(context: PcsContext): Promise<PcsResult> {
  const { local, remote_sites: others } = readSites(context);
  const options = { hide_inactive_resources: context.has('hide-inactive'), verbose: context.has('full') };
  const lines: string[] = [];
  const add = async (where: string, role: Role, names: readonly string[]) => {
    const text = await fetchStatus(context, names, { data_json: JSON.stringify(options) });
    lines.push(`--- ${where} cluster - ${roleLabel(role)} site ---`);
    if (text !== undefined) lines.push(text.trim(), '', '');
    else lines.push('Error: Unable to get status of the cluster from any node', '');
    return text !== undefined;
  };
  const found = [await add('Local', local.role, nodeNames(readCorosync(context)))];
  for (const { role, nodes } of others) {
    found.push(
      await add(
        'Remote',
        role,
        nodes.map(({ name }) => name),
      ),
    );
  }
  if (found.includes(false)) context.reports.error('Unable to get status of all sites');
  return { text: () => [lines.join('\n').trim()], exit: found.includes(false) ? 1 : 0 };
}

async function fetchStatus(context: PcsContext, names: readonly string[], form: Readonly<Record<string, string>>) {
  for (const name of names) {
    const reply = (await requestHosts(context, [name], 'cluster_status_plaintext', form)).get(name);
    if (reply?.kind !== 'answered' || reply.status !== 200) continue;
    const { status, data } = JSON.parse(reply.body) as { status?: string; data?: string };
    if (status === 'success' && data !== undefined) return data;
  }
  return undefined;
}
