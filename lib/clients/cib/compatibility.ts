import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { type LocationEnvironment, runDirectories } from '../../ipc/location.js';

/** What the local CIB daemon knows about versions. It is a file, because it also explains why that daemon exited. */
export interface Compatibility {
  /** The protocol version that the cluster works at. */
  readonly version?: number;
  /** One line for each node that cannot take part. */
  readonly problems: readonly string[];
}

const fileIn = (env: LocationEnvironment): string => `${runDirectories(env)[0]}/compatibility.json`;

export function readCompatibility(env: LocationEnvironment): Compatibility {
  try {
    return { problems: [], ...JSON.parse(readFileSync(fileIn(env), 'utf8')) };
  } catch {
    return { problems: [] };
  }
}

export function writeCompatibility(env: LocationEnvironment, compatibility: Compatibility): void {
  const file = fileIn(env);
  try {
    mkdirSync(dirname(file), { recursive: true, mode: 0o755 });
    writeFileSync(`${file}.new`, JSON.stringify(compatibility));
    renameSync(`${file}.new`, file);
  } catch {
    // The log has the same information.
  }
}
