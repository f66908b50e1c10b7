import { newClusterCib } from '../../cib/document/empty.js';
import { CIB_FILE } from '../../cib/store/disk.js';
import { serialize } from '../../cib/xml/serialize.js';
import { parseDocument } from '../corosync/document.js';
import { PATHS, type PcsdHost } from './host.js';

/** Files that cluster nodes send each other. The type determines the path, so a request cannot choose one. */

interface ManagedFile {
  path(name: string): string;
  readonly mode: number;
  readonly owner?: string;
  /** Sent as text instead of base64. */
  readonly isText?: boolean;
  /** The request gives the file's name. */
  readonly isNamed?: boolean;
}

const fixedFile = (path: string, mode: number, more: Partial<ManagedFile> = {}): ManagedFile => ({
  path: () => path,
  mode,
  ...more,
});

const WRITABLE: Readonly<Record<string, ManagedFile>> = {
  booth_authfile: { path: (name) => `${PATHS.booth}/${name}`, mode: 0o600, isNamed: true },
  booth_config: { path: (name) => `${PATHS.booth}/${name}`, mode: 0o644, isText: true, isNamed: true },
  pcmk_remote_authkey: fixedFile(PATHS.pacemakerKey, 0o400, { owner: 'hacluster' }),
  corosync_authkey: fixedFile(PATHS.corosyncKey, 0o400),
  corosync_conf: fixedFile(PATHS.corosync, 0o644, { isText: true }),
  pcs_settings_conf: fixedFile(PATHS.settings, 0o644, { isText: true }),
  pcs_disaster_recovery_conf: fixedFile(PATHS.recovery, 0o644),
};

const REMOVABLE: Readonly<Record<string, string>> = {
  pcmk_remote_authkey: PATHS.pacemakerKey,
  pcsd_settings: PATHS.settings,
  pcs_disaster_recovery_conf: PATHS.recovery,
};

/** Rejects names that could refer to another directory. */
export const isFileName = (name: string): boolean => /^[\w@.-]+$/.test(name) && !/^\.+$/.test(name);

export interface FileRequest {
  readonly type?: unknown;
  readonly data?: unknown;
  readonly name?: unknown;
  readonly rewrite_existing?: unknown;
  /** With corosync.conf: the host gets the CIB of a new cluster too. Upstream's pcsd ignores this. */
  readonly new_cluster?: unknown;
}

/** The result for one item of a request. */
export interface ItemResult {
  readonly code: string;
  readonly message: string;
}

export const result = (code: string, message = ''): ItemResult => ({ code, message });

/** A malformed request. No part of it is executed. */
export class BadRequest extends Error {
  override readonly name = 'BadRequest';
}

type Items<T> = ReadonlyMap<string, T>;

/** Validates all files before it writes any. */
export function putFiles(host: PcsdHost, files: Items<FileRequest>): Map<string, ItemResult> {
  const checked = [...files].map(([id, file]) => [id, target(id, file), file.rewrite_existing === true] as const);
  return new Map(checked.map(([id, found, rewrite]) => [id, put(host, found, rewrite)]));
}

/** The path of a file until all hosts have received it. */
const stagingPath = (destination: string): string => `${destination}.pcsd-new`;

/**
 * Writes files to their staging paths.
 * @returns the same codes as `putFiles`
 */
export function stageFiles(host: PcsdHost, files: Items<FileRequest>): Map<string, ItemResult> {
  const checked = [...files].map(([id, file]) => [id, target(id, file), file.rewrite_existing === true] as const);
  return new Map(
    checked.map(([id, found, rewrite]) => {
      const before = host.read(found.destination);
      if (before && !rewrite && !before.equals(found.content)) return [id, result('conflict')];
      return [id, put(host, { ...found, destination: stagingPath(found.destination), isNewCluster: false }, true)];
    }),
  );
}

/** Installs or discards staged files. */
export function finishStaging(host: PcsdHost, files: Items<FileRequest>, install: boolean): Map<string, ItemResult> {
  const checked = [...files].map(([id, file]) => [id, target(id, file)] as const);
  return new Map(
    checked.map(([id, found]) => {
      const staged = stagingPath(found.destination);
      if (!host.read(staged)) return [id, result('not_found')];
      // Another client may have overwritten the staged file, so the content comes from the request.
      const done = install ? put(host, found, true) : result('deleted');
      host.remove(staged);
      return [id, done];
    }),
  );
}

interface Target extends ManagedFile {
  readonly destination: string;
  readonly content: Buffer;
  readonly isNewCluster: boolean;
}

function target(id: string, { type, data, name, new_cluster }: FileRequest): Target {
  const invalid = (problem: string): BadRequest => new BadRequest(`file (key: ${id}): ${problem}`);
  const managed = typeof type === 'string' && Object.hasOwn(WRITABLE, type) ? WRITABLE[type] : undefined;
  if (!managed) throw invalid(`unsupported 'type' ('${type}') supported are ${Object.keys(WRITABLE).join(', ')}`);
  if (typeof data !== 'string') throw invalid("'data' is not String");
  if (managed.isNamed && (typeof name !== 'string' || !isFileName(name))) {
    throw invalid("'name' is not a valid file name");
  }
  const content = Buffer.from(data, managed.isText ? 'utf8' : 'base64');
  // An invalid corosync.conf would prevent this node from restarting.
  if (type === 'corosync_conf') parseDocument(data);
  const isNewCluster = type === 'corosync_conf' && new_cluster === true;
  return { ...managed, destination: managed.path(String(name)), content, isNewCluster };
}

function put(
  host: PcsdHost,
  { destination, content, mode, owner, isNewCluster }: Target,
  rewrite: boolean,
): ItemResult {
  try {
    const before = host.read(destination);
    if (before && !rewrite) return result(before.equals(content) ? 'same_content' : 'conflict');
    host.write(destination, content, mode, owner);
    if (isNewCluster && !host.list(PATHS.state).includes(CIB_FILE))
      host.write(`${PATHS.state}/${CIB_FILE}`, serialize(newClusterCib()), 0o600, 'hacluster');
    return result(before ? 'rewritten' : 'written');
  } catch (error) {
    return result('unexpected', (error as Error).message);
  }
}

export function removeFiles(host: PcsdHost, files: Items<FileRequest>): Map<string, ItemResult> {
  const checked = [...files].map(([id, { type }]) => {
    const path = typeof type === 'string' && Object.hasOwn(REMOVABLE, type) ? REMOVABLE[type] : undefined;
    if (path === undefined) throw new BadRequest(`file (key: ${id}): unsupported 'type' ('${type}')`);
    return [id, path] as const;
  });
  return new Map(
    checked.map(([id, path]) => {
      try {
        if (!host.read(path)) return [id, result('not_found')];
        host.remove(path);
        return [id, result('deleted')];
      } catch (error) {
        return [id, result('unexpected', (error as Error).message)];
      }
    }),
  );
}
