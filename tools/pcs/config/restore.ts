import { existsSync, lchownSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { CibError } from '../../../cib/result/error.js';
import { SecretFiles, whyNotStorable } from '../../../lib/agents/secret-files.js';
import { parseDocument } from '../../../lib/corosync/document.js';
import { type Files, untar } from '../../../lib/history/report/files.js';
import { systemAccounts } from '../../../lib/os/accounts.js';
import { decompress } from '../../../lib/os/fs/compression.js';
import { readWhole } from '../../../lib/os/fs/read.js';
import { writeDurably } from '../../../lib/os/fs/write.js';
import { isLab } from '../../../lib/os/lab.js';
import { PATHS } from '../../../lib/pcsd/host.js';
import { detachCibFile } from '../../../lib/store/stored.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { accessing, pathOf } from '../corosync/file.js';
import { nodeNames } from '../corosync/save.js';
import { listed } from '../output/text.js';
import { requestOrReport } from '../pcsd/client.js';
import { localServices } from '../system/services.js';
import { type BackupPart, CERTIFICATES, partsOf, SBD, SECRETS, VERSION } from './backup.js';

/** Restores an archive from `pcs config backup`. */

const SERVICES = ['corosync', 'pacemaker', 'pacemaker_remote'];
const STOP_ADVICE = 'You need to stop the cluster in order to restore the configuration.';

/** @throws Refused if the archive is not a backup, or its version is unsupported */
async function extractBackup(context: PcsContext, archive: Buffer): Promise<Files> {
  let files: Files;
  try {
    files = await untar(Buffer.from(decompress(archive[0] === 0x1f ? 'gzip' : 'bzip2', archive, 'the tarball')));
  } catch (error) {
    throw new Refused(`unable to read the tarball: ${(error as Error).message}`);
  }
  const version = Number(files.get('version.txt') ?? Number.NaN);
  if (Number.isNaN(version)) throw new Refused('Cannot determine version of the backup');
  if (version > Number(VERSION)) {
    throw new Refused(
      `Unsupported version of the backup, supported version is ${VERSION}, backup version is ${version}`,
    );
  }
  const missing = partsOf(context).filter(({ name, isRequired }) => isRequired && !files.has(name));
  if (missing.length > 0) {
    const names = missing.map(({ name }) => name).join(', ');
    throw new Refused(`unable to restore the cluster, missing files in backup: ${names}`);
  }
  return files;
}

/** `pcs config restore`: on all nodes in the backup, or with --local only on this host. */
export async function restore([path, ...others]: readonly string[], context: PcsContext): Promise<void> {
  if (others.length > 0) throw new CommandLineError();
  const archive = accessing(path ?? 'standard input', 'unable to read the tarball', () => readWhole(path ?? 0));
  const files = await extractBackup(context, archive);
  return context.has('local') ? restoreLocal(context, files) : restoreAll(context, files, archive);
}

async function restoreAll(context: PcsContext, files: Files, archive: Buffer): Promise<void> {
  const { reports } = context;
  const names = nodeNames(parseDocument(String(files.get('corosync.conf'))));
  if (names.length === 0) throw new Refused('no nodes found in the tarball');
  for (const [name, body] of await requestOrReport(context, names, 'check_host')) {
    const { services = {} } = JSON.parse(body) as { services?: Record<string, { running?: boolean }> };
    if (SERVICES.some((service) => services[service]?.running)) {
      reports.error(`Cluster is currently running on node ${name}. ${STOP_ADVICE}`);
    }
  }
  // No node is changed unless all are reachable and stopped.
  reports.check('');
  for (const [name, body] of await requestOrReport(context, names, 'config_restore', { tarball: archive })) {
    reports.info(`${name}: Succeeded`);
    for (const [, warning] of body.matchAll(/^Warning: (.*)/gm)) reports.warning(`${name}: ${warning}`);
  }
  reports.check('unable to restore all nodes');
}

async function restoreLocal(context: PcsContext, files: Files): Promise<void> {
  const services = localServices(context);
  const running: string[] = [];
  for (const name of SERVICES) if ((await services.state(undefined, name)).active === 'active') running.push(name);
  if (running.length > 0) {
    throw new Refused(`Cluster is currently running on this node (${listed(running)}). ${STOP_ADVICE}`);
  }
  try {
    await restoreSecrets(context, files);
    for (const part of partsOf(context)) {
      if (part.name === SBD) {
        offerSbd(context, files, part);
        continue;
      }
      // The quorum device is not restored, and may no longer accept older certificates.
      if (part.name === CERTIFICATES && existsSync(part.path) && readdirSync(part.path).length > 0) continue;
      for (const [name, content] of files) {
        if (name !== part.name && !name.startsWith(`${part.name}/`)) continue;
        restoreFile(join(part.path, name.slice(part.name.length)), content, part, isLab(context.env));
      }
    }
    const cib = partsOf(context).find(({ name }) => name === 'cib.xml');
    if (cib) detachCibFile(dirname(cib.path));
  } catch (error) {
    const text = error instanceof CibError ? error.message : (error as Error).message;
    throw new Refused(`unable to restore the cluster: ${text}`);
  }
  const isDisabled = (await services.state(undefined, 'pacemaker')).enabled === 'disabled';
  if (isDisabled && pathOf(context) === PATHS.corosync)
    context.reports.warning("The cluster does not start at boot on this node: run 'pcs cluster enable'");
}

/** Each node has its own name in `SBD_OPTS`. */
const commonSettings = (text: string): string =>
  text
    .split('\n')
    .filter((line) => /^\s*(?:export\s+)?(?!SBD_OPTS=)\w+=/.test(line))
    .sort()
    .join('\n');

/** The settings are one node's. With another node's name or watchdog, sbd would not fence this one. */
function offerSbd(context: PcsContext, files: Files, part: BackupPart): void {
  const saved = files.get(SBD);
  const own = existsSync(part.path) ? readFileSync(part.path, 'utf8') : '';
  if (!saved || commonSettings(String(saved)) === commonSettings(own)) return;
  const copy = `${part.path}.from-backup`;
  restoreFile(copy, saved, part, isLab(context.env));
  context.reports.warning(
    `This node's SBD settings differ from the backup's, which are in ${copy}: to use them, adapt the node's name and watchdog, and move that file to ${part.path}`,
  );
}

/** The cluster imports the files when it starts. A backup without secrets leaves them as they are. */
async function restoreSecrets({ env, reports }: PcsContext, files: Files): Promise<void> {
  const secrets = [...files].flatMap(([path, content]) => {
    const [top, resource = '', name = '', ...more] = path.split('/');
    const value = String(content);
    const isSecret = top === SECRETS && more.length === 0 && !whyNotStorable(resource, name, value);
    return isSecret ? [{ resource, name, value, time: 0 }] : [];
  });
  if (secrets.length === 0) return;
  const stored = SecretFiles.of(env);
  const aside = await stored.setAside(secrets);
  if (aside) reports.warning(`This node had secrets that differ from the backup's; they are kept in ${aside}`);
  await stored.writeAll(secrets);
}

/** @param skipChown true in a lab, where the current user owns all of the node's files */
function restoreFile(path: string, content: Buffer, { mode, owner }: BackupPart, skipChown: boolean): void {
  mkdirSync(dirname(path), { recursive: true, mode: 0o750 });
  // An existing file would keep its mode.
  rmSync(path, { force: true });
  writeDurably(path, content, mode);
  const account = owner === undefined || skipChown ? undefined : systemAccounts().byName(owner);
  if (account) lchownSync(path, account.uid, account.gid);
}
