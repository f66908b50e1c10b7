/** Whether systemd starts a unit at boot, outside the cluster's control. */

import { basename, join } from 'node:path';
import { clusterNode } from '../os/cluster-node.js';
import { entries } from './files.js';
import { UNIT_DIRECTORIES, unitFile, unitName } from './list.js';

export interface EnabledUnit {
  /** Its own name, not an alias. */
  readonly unit: string;
  /** The arguments of systemctl that end this. Absent if only the input of a generator decides, such as fstab. */
  readonly disable?: readonly string[];
}

/** Runs systemctl, and returns its standard output. */
export type Systemctl = (args: readonly string[]) => Promise<string>;

/** Bounds the chains of aliases and dependencies. */
const MAX_DEPTH = 4;

export interface UnitState {
  readonly enabled?: EnabledUnit;
  readonly isMasked?: boolean;
}

export async function unitState(
  name: string,
  systemctl: Systemctl,
  directories: readonly string[] = UNIT_DIRECTORIES,
  depth = 0,
): Promise<UnitState> {
  if (depth > MAX_DEPTH) return {};
  const follow = (other: string) => unitState(other, systemctl, directories, depth + 1);
  const unit = unitName(name);
  const state = (await systemctl(['is-enabled', '--', unit])).trim();
  if (state === 'enabled') return { enabled: { unit, disable: ['disable', unit] } };
  if (state === 'alias') return follow(ownName(unit, directories));
  if (state !== 'enabled-runtime' && state !== 'generated') return { isMasked: state.startsWith('masked') };
  const dependants = generatedDependants(unit, directories);
  if (dependants.length === 0)
    return state === 'generated' ? {} : { enabled: { unit, disable: ['disable', '--runtime', unit] } };
  // Debian's postgresql@15-main is wanted by postgresql.service, and starts only if that does.
  for (const dependant of dependants) {
    const cause = dependant.endsWith('.target') ? {} : (await follow(dependant)).enabled;
    if (cause) return { enabled: { ...cause, unit } };
  }
  return {};
}

/** An alias is a link to the unit's file. That of a template keeps its instance. */
function ownName(alias: string, directories: readonly string[]): string {
  const file = unitFile(alias, directories);
  const instance = /@.*(?=\.)/.exec(alias)?.[0] ?? '@';
  return file === undefined ? alias : basename(clusterNode.realPath(file)).replace('@.', () => `${instance}.`);
}

/** The units that a generator makes want or require this one. */
const generatedDependants = (unit: string, directories: readonly string[]): string[] =>
  directories
    .filter((directory) => basename(directory).startsWith('generator'))
    .flatMap((directory) =>
      entries(directory).flatMap((name) => {
        const dependant = /^(.+)\.(?:wants|requires)$/.exec(name)?.[1];
        return dependant !== undefined && entries(join(directory, name)).includes(unit) ? dependant : [];
      }),
    );
