import { parseDocument } from '../corosync/document.js';
import { PATHS, type PcsdHost } from './host.js';

/** Files that hosts of a cluster give each other. Each has its place: a request cannot name another. */

interface ManagedFile {
  path(name: string): string;
  readonly mode: number;
  readonly owner?: string;
  /** It comes as it is, not in base64. */
  readonly isText?: boolean;
  /** It has a name of its own. */
  readonly isNamed?: boolean;
}

const at = (path: string, mode: number, more: Partial<ManagedFile> = {}): ManagedFile => ({
  path: () => path,
  mode,
  ...more,
});

const WRITABLE: Readonly<Record<string, ManagedFile>> = {
  booth_authfile: { path: (name) => `${PATHS.booth}/${name}`, mode: 0o600, isNamed: true },
  booth_config: { path: (name) => `${PATHS.booth}/${name}`, mode: 0o644, isText: true, isNamed: true },
  pcmk_remote_authkey: at(PATHS.pacemakerKey, 0o400, { owner: 'hacluster' }),
  corosync_authkey: at(PATHS.corosyncKey, 0o400),
  corosync_conf: at(PATHS.corosync, 0o644, { isText: true }),
  pcs_settings_conf: at(PATHS.settings, 0o644, { isText: true }),
  pcs_disaster_recovery_conf: at(PATHS.recovery, 0o644),
};

const REMOVABLE: Readonly<Record<string, string>> = {
  pcmk_remote_authkey: PATHS.pacemakerKey,
  pcsd_settings: PATHS.settings,
  pcs_disaster_recovery_conf: PATHS.recovery,
};

/** A name that leads to no other directory. */
export const isFileName = (name: string): boolean => /^[\w@.-]+$/.test(name) && !/^\.+$/.test(name);

export interface FileRequest {
  readonly type?: unknown;
  readonly data?: unknown;
  readonly name?: unknown;
  readonly rewrite_existing?: unknown;
}

/** How one item of a request went. */
export interface ItemResult {
  readonly code: string;
  readonly message: string;
}

export const result = (code: string, message = ''): ItemResult => ({ code, message });

/** A request that makes no sense; nothing of it is carried out. */
export class BadRequest extends Error {
  override readonly name = 'BadRequest';
}

type Items<T> = ReadonlyMap<string, T>;

/** Check all files of a request, and only then write them: a mistake in one leaves all as they were. */
export function putFiles(host: PcsdHost, files: Items<FileRequest>): Map<string, ItemResult> {
  const checked = [...files].map(([id, file]) => [id, target(id, file), file.rewrite_existing === true] as const);
  return new Map(checked.map(([id, found, rewrite]) => [id, put(host, found, rewrite)]));
}

/** Where a file lies until all hosts have it. */
const stagedAt = (place: string): string => `${place}.pcsd-new`;

/** Store files beside those that are there. @returns what `putFiles` would say */
export function stageFiles(host: PcsdHost, files: Items<FileRequest>): Map<string, ItemResult> {
  const checked = [...files].map(([id, file]) => [id, target(id, file), file.rewrite_existing === true] as const);
  return new Map(
    checked.map(([id, found, rewrite]) => {
      const before = host.read(found.place);
      if (before && !rewrite && !before.equals(found.content)) return [id, result('conflict')];
      return [id, put(host, { ...found, place: stagedAt(found.place) }, true)];
    }),
  );
}

/** Take up what was stored. @param isWanted false to forget it */
export function settleFiles(host: PcsdHost, files: Items<FileRequest>, isWanted: boolean): Map<string, ItemResult> {
  const checked = [...files].map(([id, file]) => [id, target(id, file)] as const);
  return new Map(
    checked.map(([id, found]) => {
      const staged = stagedAt(found.place);
      const content = host.read(staged);
      const done = !content
        ? result('not_found')
        : isWanted
          ? put(host, { ...found, content }, true)
          : result('deleted');
      host.remove(staged);
      return [id, done];
    }),
  );
}

interface Target extends ManagedFile {
  readonly place: string;
  readonly content: Buffer;
}

function target(id: string, { type, data, name }: FileRequest): Target {
  const wrong = (problem: string): BadRequest => new BadRequest(`file (key: ${id}): ${problem}`);
  const managed = typeof type === 'string' && Object.hasOwn(WRITABLE, type) ? WRITABLE[type] : undefined;
  if (!managed) throw wrong(`unsupported 'type' ('${type}') supported are ${Object.keys(WRITABLE).join(', ')}`);
  if (typeof data !== 'string') throw wrong("'data' is not String");
  if (managed.isNamed && (typeof name !== 'string' || !isFileName(name))) {
    throw wrong("'name' is not a valid file name");
  }
  const content = Buffer.from(data, managed.isText ? 'utf8' : 'base64');
  // What Corosync could not read would keep this host from coming back.
  if (type === 'corosync_conf') parseDocument(data);
  return { ...managed, place: managed.path(String(name)), content };
}

function put(host: PcsdHost, { place, content, mode, owner }: Target, rewrite: boolean): ItemResult {
  try {
    const before = host.read(place);
    if (before && !rewrite) return result(before.equals(content) ? 'same_content' : 'conflict');
    host.write(place, content, mode, owner);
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
