/** The requests to pcsd that install and erase a node's files. */

import { basename, dirname } from 'node:path';
import type { SharedFile } from '../../../lib/clients/node/shared-files.js';
import { parseKnownHosts } from '../../../lib/clients/pcsd/known-hosts.js';
import { knownHostsFile } from '../../../lib/clients/pcsd/known-hosts-file.js';
import { everywhere } from '../../../lib/hosts/fanout.js';
import type { Hosts } from '../../../lib/hosts/hosts.js';
import { isFileName } from '../../../lib/pcsd/files.js';
import { PATHS } from '../../../lib/pcsd/host.js';
import type { PcsContext } from '../cli/context.js';
import { placeOf } from '../system/settings.js';
import type { OptionalRequest, PcsdEngine } from './engine.js';
import { type SentFile, sendFiles } from './files.js';

/** The file types that every pcsd version supports. */
const STANDARD_FILES: Readonly<Record<string, readonly [setting: string, title: string, type: string]>> = {
  [PATHS.corosyncKey]: ['corosync_authkey_file', 'corosync authkey', 'corosync_authkey'],
  [PATHS.pacemakerKey]: ['pacemaker_authkey_file', 'pacemaker authkey', 'pcmk_remote_authkey'],
  [PATHS.settings]: ['pcsd_settings_conf_location', 'pcs_settings.conf', 'pcs_settings_conf'],
  [PATHS.recovery]: ['pcsd_dr_config_location', 'disaster-recovery config', 'pcs_disaster_recovery_conf'],
};

/** For each certificate action: the request name, and the form field that carries its input. */
const CERTIFICATE_REQUESTS = {
  authority: ['get_ca_certificate'],
  sign: ['sign_node_certificate', 'certificate_request'],
  initialize: ['client_init_certificate_storage', 'ca_certificate'],
  import: ['client_import_certificate', 'certificate'],
  delete: ['client_destroy'],
} as const;

export function localPath(context: PcsContext, path: string): string {
  if (path === PATHS.knownHosts) return knownHostsFile(context);
  return placeOf(context.env, path === PATHS.booth ? 'booth_config_dir' : (STANDARD_FILES[path]?.[0] ?? ''), path);
}

function asStandard({ path, content, mode = 0 }: SharedFile): [title: string, file: SentFile][] {
  const name = basename(path);
  const isText = path.endsWith('.conf');
  const file = { data: content.toString(isText ? 'utf8' : 'base64'), rewrite_existing: true };
  // Exclude handler scripts: sent as `booth_authfile`, they would lose their execute permission.
  if (dirname(path) === PATHS.booth && isFileName(name) && (isText || (mode & 0o111) === 0))
    return [[`booth ${name}`, { ...file, name, type: isText ? 'booth_config' : 'booth_authfile' }]];
  const [, title, type] = STANDARD_FILES[path] ?? [];
  return title && type ? [[title, { ...file, type }]] : [];
}

export function pcsdNodeFiles(
  context: PcsContext,
  request: PcsdEngine['request'],
  requestIfSupported: OptionalRequest,
): Pick<Hosts, 'wipe' | 'installFiles' | 'certificate'> {
  const { reports } = context;
  const install = async (node: string, { path, content, mode = 0o600 }: SharedFile): Promise<void> => {
    if (path === PATHS.knownHosts) {
      const change = { known_hosts_add: parseKnownHosts(String(content)).known_hosts, known_hosts_remove: {} };
      return void (await request(node, 'known_hosts_change', { data_json: JSON.stringify(change) }));
    }
    const reply = await requestIfSupported(node, 'put_shared_file', {
      path,
      mode: `${mode}`,
      data: content.toString('base64'),
    });
    if (reply === undefined && path.startsWith(PATHS.secrets) && !path.endsWith('.sign'))
      reports.warning(`${node}: Its pcsd cannot store the secret ${path}: run 'cibsecret sync'`);
  };
  return {
    async wipe(node, reason) {
      const body = await request(node, 'cluster_destroy', { reason });
      if (reason === 'leave') reports.info(`${node}: Successfully destroyed cluster`);
      return /^Copy: (.+)$/m.exec(body)?.[1];
    },
    async installFiles(nodes, files) {
      for (const file of files) if (asStandard(file).length === 0) await everywhere(nodes, (to) => install(to, file));
      const standard = files.flatMap(asStandard);
      if (standard.length > 0) await sendFiles(context, nodes, Object.fromEntries(standard));
    },
    async certificate(node, action, input = '', cluster_name = '') {
      const [name, field] = CERTIFICATE_REQUESTS[action];
      if (action === 'authority') reports.info('Setting up qdevice certificates on nodes...');
      const body = await request(node, `qdevice_net_${name}`, field ? { [field]: input, cluster_name } : {});
      if (action === 'import') reports.info(`${node}: Succeeded`);
      return body.replace(/\s/g, '');
    },
  };
}
