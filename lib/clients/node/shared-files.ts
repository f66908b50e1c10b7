/** The files that a new node gets from a member, apart from corosync.conf. */
import { dirname, normalize } from 'node:path';
import { changedHosts, knownHostsText, parseKnownHosts } from '../pcsd/known-hosts.js';
import { settingOf } from '../sbd/sysconfig.js';
import { makePrivateDirectory, type NodeAccess, NODE_PATHS as PATHS } from './access.js';

export interface SharedFile {
  readonly path: string;
  readonly content: Buffer;
  /** Set for files from a shared directory, whose modes are preserved. */
  readonly mode?: number | undefined;
}

const MODES: ReadonlyMap<string, number> = new Map([
  [PATHS.corosyncKey, 0o400],
  [PATHS.pacemakerKey, 0o640],
  [PATHS.knownHosts, 0o600],
  [PATHS.settings, 0o644],
  [PATHS.recovery, 0o644],
  ['/etc/crm/crm.conf', 0o644],
  ['/etc/crm/profiles.yml', 0o644],
]);
const DIRECTORIES: readonly string[] = [PATHS.secrets, PATHS.booth];
const LIST_FILES = `[ ! -d "$1" ] || find -L "$1" -type f ! -name '*.conf.example' -printf '%m %P\\0'`;

export const SHARED_PATHS: readonly string[] = [...MODES.keys(), ...DIRECTORIES];

export const isSharedPath = (path: string): boolean =>
  MODES.has(path) ||
  (path === normalize(path) && !path.includes('\0') && DIRECTORIES.some((each) => path.startsWith(`${each}/`)));

/** The environment files of the daemons. The first one has priority. */
const ENVIRONMENT_FILES = ['/etc/sysconfig/pacemaker', '/etc/default/pacemaker'];

/** Where a node's daemons read the secrets. A `SharedFile` always names the default directory. */
export async function secretsDirectoryOf(node: NodeAccess, resolvePath = (path: string) => path): Promise<string> {
  for (const file of ENVIRONMENT_FILES) {
    const directory = settingOf({ text: String((await node.read(resolvePath(file))) ?? '') }, 'PCMK_secrets_dir');
    if (directory) return directory;
  }
  return PATHS.secrets;
}

/** @param resolvePath maps an entry of `SHARED_PATHS` to its location on the member */
export async function readSharedFiles(member: NodeAccess, resolvePath = (path: string) => path): Promise<SharedFile[]> {
  const files: SharedFile[] = [];
  const secrets = await secretsDirectoryOf(member, resolvePath);
  const locate = (root: string): string => resolvePath(root === PATHS.secrets ? secrets : root);
  const add = async (root: string, name = '', mode?: number): Promise<void> => {
    const content = await member.read(locate(root) + name);
    if (content) files.push({ path: root + name, content, mode });
  };
  for (const path of MODES.keys()) await add(path);
  for (const root of DIRECTORIES) {
    const listing = await member.script(LIST_FILES, ['list-files', locate(root)]);
    for (const [, mode, name] of listing.matchAll(/(\d+) ([^\0]+)\0/g))
      await add(root, `/${name}`, Number(`0o${mode}`));
  }
  return files;
}

/** Writes the files. `known-hosts` is merged, so that the node keeps its pcsd tokens for other hosts. */
export async function installSharedFiles(node: NodeAccess, files: readonly SharedFile[]): Promise<void> {
  let secrets: string | undefined;
  for (const { path, content, mode = 0o600 } of files) {
    if (path.startsWith(PATHS.secrets)) {
      secrets ??= await secretsDirectoryOf(node);
      const file = secrets + path.slice(PATHS.secrets.length);
      for (const directory of [secrets, dirname(file)]) await makePrivateDirectory(node, directory);
      await node.write(file, content, mode & 0o777);
      continue;
    }
    const own = path === PATHS.knownHosts && parseKnownHosts((await node.read(path))?.toString('utf8'));
    const merged = own && knownHostsText(changedHosts(own, parseKnownHosts(String(content)).known_hosts, []));
    const owner = path === PATHS.pacemakerKey ? 'hacluster' : undefined;
    await node.write(path, merged || content, MODES.get(path) ?? mode & 0o777, owner);
  }
}
