/** The caller's `known-hosts` file, which `pcs host auth` writes. */
import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { isLab, nodeFile } from '../../os/lab.js';
import { KNOWN_HOSTS_PATH, type KnownHosts, parseKnownHosts } from './known-hosts.js';

interface Caller {
  readonly env: Readonly<Record<string, string | undefined>>;
}

const LOCATION = 'PCS_SETTINGS_pcsd_known_hosts_location';

/** root shares pcsd's file, which is synchronized between the nodes. Other users have their own. */
export const usesPcsdFile = ({ env }: Caller): boolean =>
  env[LOCATION] !== undefined || process.getuid?.() === 0 || isLab(env);

export function knownHostsFile({ env }: Caller): string {
  if (usesPcsdFile({ env })) return env[LOCATION] ?? nodeFile(env, KNOWN_HOSTS_PATH);
  return join(env['HOME'] ?? homedir(), '.pcs', 'known-hosts');
}

export function readKnownHosts(caller: Caller): KnownHosts {
  const path = knownHostsFile(caller);
  return parseKnownHosts(existsSync(path) ? readFileSync(path, 'utf8') : undefined, path);
}
