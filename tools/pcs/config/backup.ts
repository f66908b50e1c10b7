import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { withoutTemporaries } from '../../../cib/merge/holds.js';
import type { StoredSecret } from '../../../cib/operations/request.js';
import { CibError, ignoreCibError, tryOrUndefined } from '../../../cib/result/error.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { serializePretty } from '../../../cib/xml/serialize.js';
import { SecretFiles } from '../../../lib/agents/secret-files.js';
import { runsPacemaker } from '../../../lib/clients/cib/client.js';
import { readSecrets } from '../../../lib/clients/cib/secrets.js';
import { SBD_FILES } from '../../../lib/clients/sbd/sysconfig.js';
import { tar } from '../../../lib/history/report/files.js';
import { compress } from '../../../lib/os/fs/compression.js';
import { writeDurably } from '../../../lib/os/fs/write.js';
import { writeAll } from '../../../lib/os/stdio.js';
import { PATHS } from '../../../lib/pcsd/host.js';
import { readStoredCib } from '../../../lib/store/stored.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { accessing, pathOf, reasonOf } from '../corosync/file.js';
import { placeOf } from '../system/settings.js';

/** The content of an archive's `version.txt`. */
export const VERSION = '1';

/** The archive's directory of secrets, with a file `RESOURCE/PARAMETER` for each. */
export const SECRETS = 'secrets';

/** The archive's names of the SBD settings, and of the certificates for the quorum device. */
export const SBD = 'sbd';
export const CERTIFICATES = 'qdevice_nssdb';

/** A file or directory in a backup. */
export interface BackupPart {
  /** Its name in the archive. */
  readonly name: string;
  readonly path: string;
  readonly isRequired: boolean;
  readonly mode: number;
  /** Defaults to root. */
  readonly owner?: string;
}

export function partsOf(context: PcsContext): readonly BackupPart[] {
  const { env } = context;
  const part = (name: string, path: string, more: Partial<BackupPart> = {}): BackupPart => ({
    name,
    path,
    isRequired: false,
    mode: 0o644,
    ...more,
  });
  const cib = join(placeOf(env, 'cib_dir', PATHS.state), 'cib.xml');
  const sbdFiles = SBD_FILES.map((path) => placeOf(env, 'sbd_config', path));
  return [
    part('cib.xml', cib, { isRequired: true, mode: 0o600, owner: 'hacluster' }),
    part('corosync_authkey', placeOf(env, 'corosync_authkey_file', PATHS.corosyncKey), { mode: 0o400 }),
    part('pacemaker_authkey', placeOf(env, 'pacemaker_authkey_file', PATHS.pacemakerKey), {
      mode: 0o440,
      owner: 'hacluster',
    }),
    part('corosync.conf', pathOf(context), { isRequired: true }),
    part('uidgid.d', placeOf(env, 'corosync_uidgid_dir', '/etc/corosync/uidgid.d')),
    part('pcs_settings.conf', placeOf(env, 'pcsd_settings_conf_location', PATHS.settings)),
    part(SBD, sbdFiles.find((path) => existsSync(path)) ?? (sbdFiles.at(-1) as string)),
    part(CERTIFICATES, placeOf(env, 'corosync_qdevice_net_client_certs_dir', PATHS.qdevice), { mode: 0o600 }),
  ];
}

/** A restore would make the temporary stop or constraint of a running command permanent. */
function lasting(text: string): string {
  const cib = tryOrUndefined(() => parseXml(text));
  const cleaned = cib && withoutTemporaries(cib);
  return cleaned && cleaned !== cib ? serializePretty(cleaned) : text;
}

/** Prefers the live CIB, because the file on disk may be damaged or stale. Uses the file if the cluster is stopped. */
async function currentCib(context: PcsContext, directory: string): Promise<string> {
  // Always read, as a permission check: a backup requires access to the CIB directory.
  const stored = await readStoredCib(directory);
  try {
    const client = await context.cib();
    const cib = client.backend === 'live' ? (await client.call({ operation: 'query' })).output : undefined;
    if (!cib) return stored;
    cib.child('status')?.remove();
    return serializePretty(cib.set('num_updates', '0'));
  } catch (error) {
    if (error instanceof CibError) return stored;
    throw error;
  }
}

/** Prefers the running cluster's, because this node's files may lag behind. */
async function currentSecrets(context: PcsContext): Promise<readonly StoredSecret[]> {
  const client = await context.cib().catch(ignoreCibError);
  const isOurs = client?.backend === 'live' && !(await runsPacemaker(client));
  const { secrets } = isOurs ? await readSecrets(client, { step: 'list' }) : { secrets: undefined };
  if (!client || !secrets) {
    const files = SecretFiles.of(context.env);
    return files.readAll().catch((error: unknown) => {
      throw new Refused(`unable to create tarball: ${reasonOf(error, files.directory)}`);
    });
  }
  const all: StoredSecret[] = [];
  for (const resource of new Set(secrets.map((each) => each.resource)))
    all.push(...((await readSecrets(client, { step: 'get', resource })).secrets ?? []));
  return all;
}

async function filesOf(context: PcsContext): Promise<Map<string, Buffer>> {
  const files = new Map([['version.txt', Buffer.from(VERSION)]]);
  for (const { name, path, isRequired } of partsOf(context)) {
    if (!existsSync(path) && !isRequired) continue;
    try {
      if (name === 'cib.xml') files.set(name, Buffer.from(lasting(await currentCib(context, dirname(path)))));
      else if (!statSync(path).isDirectory()) files.set(name, readFileSync(path));
      else for (const each of readdirSync(path)) files.set(`${name}/${each}`, readFileSync(join(path, each)));
    } catch (error) {
      throw new Refused(`unable to create tarball: ${reasonOf(error, path)}`);
    }
  }
  for (const { resource, name, value } of await currentSecrets(context))
    files.set(`${SECRETS}/${resource}/${name}`, Buffer.from(value));
  return files;
}

/** `pcs config backup`: writes a `.tar.bz2` file or standard output. The archive contains the keys and secrets. */
export async function backup([name, ...others]: readonly string[], context: PcsContext): Promise<void> {
  if (others.length > 0) throw new CommandLineError();
  const path = name === undefined || name.endsWith('.tar.bz2') ? name : `${name}.tar.bz2`;
  if (path !== undefined && existsSync(path) && !context.has('force')) {
    throw new Refused(`'${path}' already exists, use --force to overwrite`);
  }
  const archive = compress(
    'bzip2',
    await tar(await filesOf(context), context.world.now().getTime()),
    path ?? 'the backup',
  );
  if (path === undefined) {
    writeAll(1, archive);
    return;
  }
  accessing(path, `unable to write to '${path}'`, () => writeDurably(path, archive, 0o600));
}
