import { isIP, isIPv6 } from 'node:net';
import { CibError } from '../../../cib/result/error.js';
import { runOrThrow, type Setup } from '../../hosts/setup.js';

export interface Address {
  readonly interface: string;
  readonly address: string;
}

/** A host's addresses, without loopback and link-local ones. */
export async function localAddresses(setup: Pick<Setup, 'runner'>, ipv6: boolean, host?: string): Promise<Address[]> {
  const text = await runOrThrow(setup, host, ['ip', '-o', ipv6 ? '-6' : '-4', 'addr', 'show']);
  return text.split('\n').flatMap((line): Address[] => {
    const [, name, address, scope] = /^\d+:\s+(\S+)\s+inet6?\s+([^/\s]+)\S*.*\bscope (\w+)/.exec(line) ?? [];
    if (name === undefined || address === undefined || scope === 'link' || scope === 'host') return [];
    return [{ interface: name, address }];
  });
}

/** The interface of the default route. */
async function defaultInterface({ runner }: Setup, ipv6: boolean): Promise<string | undefined> {
  const { stdout } = await runner.run(undefined, ['ip', '-o', ipv6 ? '-6' : '-4', 'route', 'show', 'default']);
  return /\bdev (\S+)/.exec(stdout)?.[1];
}

/**
 * This node's Corosync addresses, one for each link.
 * @param wanted interfaces or addresses; by default the interface of the default route
 * @throws CibError `ENXIO` if there is no such address
 */
export async function linkAddresses(
  setup: Setup,
  wanted: readonly string[],
  { ipv6, second }: { readonly ipv6: boolean; readonly second: boolean },
): Promise<string[]> {
  const all = await localAddresses(setup, ipv6);
  if (all.length === 0) throw new CibError('ENXIO', `this node has no ${ipv6 ? 'IPv6' : 'IPv4'} address to use`);
  if (wanted.length > 0) {
    const used = new Set<string>();
    return wanted.map((name) => {
      const found = all.find((each) => each.interface === name || each.address === name);
      if (found && used.has(found.address))
        throw new CibError('EINVAL', `Invalid input '${name}': another link already uses ${found.address}`);
      if (found) {
        used.add(found.address);
        return found.address;
      }
      const known = all.map((each) => each.interface).join(', ');
      throw new CibError('ENXIO', `${name} is not an interface or address of this node (available: ${known})`);
    });
  }
  const main = await defaultInterface(setup, ipv6);
  const first = all.find((each) => each.interface === main) ?? (all[0] as Address);
  const other = all.find((each) => each.interface !== first.interface);
  if (second && !other)
    throw new CibError('ENXIO', 'Cannot configure second heartbeat, since only one address is available');
  return [first.address, ...(second && other ? [other.address] : [])];
}

/** Derives multicast groups from a digest of the cluster's name and addresses, so that clusters get different ones. */
export function multicastGroups(digest: Uint8Array, links: number, ipv6: boolean): string[] {
  return Array.from({ length: links }, (_, link) => {
    const [a = 0, b = 0, c = 0] = digest.subarray(link * 3);
    return ipv6 ? `ff3e::${a.toString(16)}:${b.toString(16)}:${(c || 1).toString(16)}` : `239.${a}.${b}.${c || 1}`;
  });
}

/** @throws CibError `EINVAL` for an invalid address, `EBUSY` if it is in use */
export async function checkFreeAddress({ runner }: Setup, address: string): Promise<void> {
  if (isIP(address) === 0) throw new CibError('EINVAL', `invalid address ${address}`);
  const ping = isIPv6(address) ? ['ping', '-6'] : ['ping'];
  const { status } = await runner.run(undefined, [...ping, '-c', '1', '-W', '2', address]);
  if (status === 0) throw new CibError('EBUSY', `Address already in use: ${address}`);
}
