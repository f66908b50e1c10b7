import { readConfiguration } from '../hosts/corosync/file.js';
import { nodeNamed } from '../hosts/corosync/nodes.js';
import { PATHS, type PcsdHost } from '../pcsd/host.js';
import { systemHost } from '../pcsd/system.js';
import type { LabLayout } from './layout.js';

/** A loopback node as a pcsd host. corosync.conf is shared, so it is hidden from non-members, and never deleted. */
export function labHost(
  layout: LabLayout,
  node: string,
  env: Parameters<typeof systemHost>[0],
  now: () => number,
): PcsdHost {
  const own = layout.environment(node, env);
  const host = systemHost(own, now, () => {});
  const isMember = (): boolean => nodeNamed(readConfiguration(own), node) !== undefined;
  return {
    ...host,
    read: (path) => (path === PATHS.corosync && !isMember() ? undefined : host.read(path)),
    remove: (path) => {
      if (path !== PATHS.corosync) host.remove(path);
    },
  };
}
