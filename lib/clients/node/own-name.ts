import { hostname, networkInterfaces } from 'node:os';
import { type Section, sectionsAt, valueIn, valuesIn } from '../../corosync/document.js';

export const isHostName = (name: string | undefined): boolean =>
  name === hostname() || name === hostname().split('.')[0];

/** This host's node name in a corosync.conf, found by its host name or else by an IP address. */
export function ownNameIn(root: Section): string | undefined {
  const nodes = sectionsAt(root, ['nodelist', 'node']);
  const own = new Set(Object.values(networkInterfaces()).flatMap((each) => (each ?? []).map(({ address }) => address)));
  const found =
    nodes.find((node) => isHostName(valueIn(node, 'name'))) ??
    nodes.find((node) => [...valuesIn(node)].some(([key, value]) => /^ring\d_addr$/.test(key) && own.has(value)));
  return found && valueIn(found, 'name');
}
