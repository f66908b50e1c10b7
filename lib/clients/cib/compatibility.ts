import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { type LocationEnvironment, runDirectories } from '../../ipc/location.js';
import { clusterNode } from '../../os/cluster-node.js';

/**
 * The local CIB daemon's protocol compatibility with its peers. It is stored in a file, so that tools can still explain
 * an incompatibility after the daemon has exited.
 */
export interface Compatibility {
  /** The protocol version that the cluster works at. */
  readonly version?: number;
  /** One line for each node that is incompatible. */
  readonly problems: readonly string[];
}

export const compatibilityFile = (env: LocationEnvironment): string => `${runDirectories(env)[0]}/compatibility.json`;

export function readCompatibility(env: LocationEnvironment): Compatibility {
  try {
    return { problems: [], ...JSON.parse(clusterNode.read(compatibilityFile(env)).toString()) };
  } catch {
    return { problems: [] };
  }
}

export function writeCompatibility(env: LocationEnvironment, compatibility: Compatibility): void {
  const file = compatibilityFile(env);
  try {
    mkdirSync(dirname(file), { recursive: true, mode: 0o755 });
    writeFileSync(`${file}.new`, JSON.stringify(compatibility));
    renameSync(`${file}.new`, file);
  } catch {
    // The log has the same information.
  }
}
