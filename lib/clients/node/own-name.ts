import { hostname, networkInterfaces } from 'node:os';
import { type Section, sectionsAt, valueIn, valuesIn } from '../../corosync/document.js';
import { withoutDomain } from '../../os/net/host-name.js';

export const isHostName = (name: string | undefined, host = hostname()): boolean =>
  name === host || name === withoutDomain(host);

/** This host's node name in a corosync.conf, found by its host name, an IP address, or its host name plus a domain. */
export function ownNameIn(root: Section, host = hostname()): string | undefined {
  const nodes = sectionsAt(root, ['nodelist', 'node']);
  const own = new Set(Object.values(networkInterfaces()).flatMap((each) => (each ?? []).map(({ address }) => address)));
  const namesakes = nodes.filter((node) => withoutDomain(valueIn(node, 'name') ?? '') === host);
  const found =
    nodes.find((node) => isHostName(valueIn(node, 'name'), host)) ??
    nodes.find((node) => [...valuesIn(node)].some(([key, value]) => /^ring\d_addr$/.test(key) && own.has(value))) ??
    (namesakes.length === 1 ? namesakes[0] : undefined);
  return found && valueIn(found, 'name');
}
