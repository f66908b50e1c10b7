import { CibError } from '../../../cib/result/error.js';
import { isJsonObject, tryParseJson } from '../../os/json.js';
import { checkStoreFormat } from '../../os/versions.js';

/** An entry of `known-hosts`: the addresses of a host's pcsd, and the token for it. */
export interface KnownHost {
  readonly dest_list: readonly { readonly addr: string; readonly port: number }[];
  readonly token: string;
  /** The pinned certificates. Absent if upstream pcs or an older release authenticated the host. */
  readonly fingerprints?: readonly string[] | undefined;
}

export interface KnownHosts {
  readonly format_version: number;
  /** Incremented by each change. */
  readonly data_version: number;
  readonly known_hosts: Readonly<Record<string, KnownHost>>;
  /** The file's path, if it could not be parsed. It must then not be overwritten. */
  readonly damagedFile?: string;
}

export const KNOWN_HOSTS_PATH: string = '/var/lib/pcsd/known-hosts';

const EMPTY: KnownHosts = { format_version: 1, data_version: 0, known_hosts: {} };

/** @returns no hosts if the text is damaged */
export function parseKnownHosts(text: string | undefined, file: string = KNOWN_HOSTS_PATH): KnownHosts {
  if (!text?.trim()) return EMPTY;
  const found = tryParseJson(text);
  if (!isJsonObject(found)) return { ...EMPTY, damagedFile: file };
  const hosts = { ...EMPTY, ...found };
  return isJsonObject(hosts.known_hosts) ? hosts : { ...hosts, known_hosts: {}, damagedFile: file };
}

export const isKnownHost = (value: unknown): value is KnownHost => {
  const { dest_list: list, token, fingerprints = [] } = (value ?? {}) as Partial<KnownHost>;
  return (
    typeof token === 'string' &&
    Array.isArray(fingerprints) &&
    Array.isArray(list) &&
    list.every((each) => typeof each?.addr === 'string' && Number.isInteger(Number(each.port)))
  );
};

/**
 * Adds and removes hosts, and increments the version.
 * @throws CibError if the file is damaged or too new
 */
export function changedHosts(
  before: KnownHosts,
  added: Readonly<Record<string, KnownHost>>,
  removed: readonly string[],
): KnownHosts {
  checkStoreFormat(before.format_version, 'known-hosts', EMPTY.format_version);
  if (before.damagedFile !== undefined)
    throw new CibError(
      'EINVAL',
      `Unable to parse known-hosts file '${before.damagedFile}': repair its JSON, or remove it and authenticate the hosts again`,
    );
  const kept = Object.entries(before.known_hosts).filter(([name]) => !removed.includes(name));
  return {
    ...before,
    data_version: before.data_version + 1,
    known_hosts: { ...Object.fromEntries(kept), ...added },
  };
}

export const knownHostsText = (hosts: KnownHosts): string => `${JSON.stringify(hosts, null, 2)}\n`;
