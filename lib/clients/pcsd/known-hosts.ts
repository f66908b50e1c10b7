import { tryParseJson } from '../../os/json.js';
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
}

const EMPTY: KnownHosts = { format_version: 1, data_version: 0, known_hosts: {} };

/** @returns no hosts if the text is damaged */
export function parseKnownHosts(text: string | undefined): KnownHosts {
  const found = tryParseJson(text ?? '') as Partial<KnownHosts> | undefined;
  return { ...EMPTY, ...found, known_hosts: { ...found?.known_hosts } };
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

/** Adds and removes hosts, and increments the version. */
export function changedHosts(
  before: KnownHosts,
  added: Readonly<Record<string, KnownHost>>,
  removed: readonly string[],
): KnownHosts {
  checkStoreFormat(before.format_version, 'known-hosts', EMPTY.format_version);
  const kept = Object.entries(before.known_hosts).filter(([name]) => !removed.includes(name));
  return {
    ...before,
    data_version: before.data_version + 1,
    known_hosts: { ...Object.fromEntries(kept), ...added },
  };
}

export const knownHostsText = (hosts: KnownHosts): string => `${JSON.stringify(hosts, null, 2)}\n`;
