import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { writeDurably } from '../../../daemon/host/fs/write.js';
import { isLab, nodeFile } from '../../../daemon/host/lab.js';
import { PATHS } from '../../../daemon/pcsd/host.js';
import { type KnownHosts, knownHostsText, parseKnownHosts } from '../../../daemon/pcsd/known-hosts.js';
import type { PcsContext } from '../cli/context.js';
import { Refused } from '../cli/errors.js';
import { setting } from '../system/settings.js';
import { checkNodes, labOf } from './lab.js';

/** Hosts whose pcsd this one may speak to: `pcs host auth` adds them. Users other than root have their own. */
function fileOf({ env }: Pick<PcsContext, 'env'>): string {
  const given = setting(env, 'pcsd_known_hosts_location');
  if (given !== undefined) return given;
  return process.getuid?.() === 0 || isLab(env)
    ? nodeFile(env, PATHS.knownHosts)
    : join(env['HOME'] ?? homedir(), '.pcs', 'known-hosts');
}

/** By which address a host is known, if it is. @throws Refused if a lab has no such node */
export const knownAddress = (context: PcsContext, name: string): string | undefined => {
  const lab = labOf(context);
  if (lab) {
    checkNodes(lab, [name]);
    return lab.addressOf(name);
  }
  return readKnownHosts(context).known_hosts[name]?.dest_list[0]?.addr;
};

/** Whether it can be asked for anything. */
export const isKnown = (context: PcsContext, name: string): boolean =>
  labOf(context)?.settings.nodes.includes(name) ?? Object.hasOwn(readKnownHosts(context).known_hosts, name);

export function readKnownHosts(context: Pick<PcsContext, 'env'>): KnownHosts {
  const path = fileOf(context);
  return parseKnownHosts(existsSync(path) ? readFileSync(path, 'utf8') : undefined);
}

/** @throws Refused */
export function writeKnownHosts(context: PcsContext, hosts: KnownHosts): void {
  const path = fileOf(context);
  try {
    mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
    writeDurably(path, knownHostsText(hosts), 0o600);
  } catch (error) {
    throw new Refused(`Unable to write known-hosts file '${path}': ${(error as Error).message}`);
  }
}
