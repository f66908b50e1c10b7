import { mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { type KnownHosts, knownHostsText } from '../../../lib/clients/pcsd/known-hosts.js';
import { knownHostsFile, readKnownHosts } from '../../../lib/clients/pcsd/known-hosts-file.js';
import { writeDurably } from '../../../lib/os/fs/write.js';
import type { PcsContext } from '../cli/context.js';
import { Refused } from '../cli/errors.js';
import { listed, plural } from '../output/text.js';
import { checkNodes, labOf } from './lab.js';

/**
 * A known host's first address.
 * @throws Refused if a lab has no such node
 */
export const knownAddress = (context: PcsContext, name: string): string | undefined => {
  const lab = labOf(context);
  if (lab) {
    checkNodes(lab, [name]);
    return lab.addressOf(name);
  }
  return readKnownHosts(context).known_hosts[name]?.dest_list[0]?.addr;
};

/** Whether the host is in known-hosts, or in the lab. */
export const isKnown = (context: PcsContext, name: string): boolean =>
  labOf(context)?.settings.nodes.includes(name) ?? Object.hasOwn(readKnownHosts(context).known_hosts, name);

/** @throws Refused if a host is not known */
export function checkKnown(context: PcsContext, names: readonly string[]): void {
  const lab = labOf(context);
  if (lab) checkNodes(lab, names);
  const unknown = names.filter((name) => !isKnown(context, name));
  if (unknown.length === 0) return;
  const host = plural(unknown, 'Host');
  const is = plural(unknown, 'is');
  throw new Refused(
    `${host} ${listed(unknown)} ${is} not known to pcs, try to authenticate the ${host.toLowerCase()} using 'pcs host auth ${unknown.join(' ')}' command`,
  );
}

/** @throws Refused */
export function writeKnownHosts(context: PcsContext, hosts: KnownHosts): void {
  const path = knownHostsFile(context);
  try {
    mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
    writeDurably(path, knownHostsText(hosts), 0o600);
  } catch (error) {
    throw new Refused(`Unable to write known-hosts file '${path}': ${(error as Error).message}`);
  }
}
