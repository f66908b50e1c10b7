import { join, resolve } from 'node:path';
import { type AgentName, agentName } from '../../cib/view/agent.js';
import type { Environment } from '../os/environment.js';
import { isNodeDirectory, isNodeFile, isNodeProgram } from '../os/node-files.js';
import { entries } from './files.js';
import { pluginDirectories, pluginFile, pluginNames } from './plugins.js';
import { snapshotAgents, snapshotNames } from './snapshot.js';

const INIT_DIRECTORY = '/etc/init.d';
const FENCE_DIRECTORY = '/usr/sbin';
/** Where systemd looks for units, in its order (systemd.unit(5)). */
export const UNIT_DIRECTORIES = [
  '/run/systemd/transient',
  '/run/systemd/generator.early',
  '/etc/systemd/system',
  '/etc/systemd/system.attached',
  '/run/systemd/system',
  '/run/systemd/system.attached',
  '/run/systemd/generator',
  '/usr/local/lib/systemd/system',
  '/usr/lib/systemd/system',
  '/lib/systemd/system',
  '/run/systemd/generator.late',
];
/** Exists only if the host was booted with systemd. */
const SYSTEMD_RUNTIME_DIRECTORY = '/run/systemd/system';
const UNIT = /^(.+)\.(service|socket|target|timer|mount|path)$/;

/** Classes of agents on this host, in Pacemaker's order. */
export function standards(env: Environment): string[] {
  return [
    'ocf',
    'service',
    'lsb',
    ...(types('systemd', undefined, env).length > 0 ? ['systemd'] : []),
    ...(types('stonith', undefined, env).length > 0 ? ['stonith'] : []),
  ];
}

export const ocfDirectory = (env: Environment): string => join(env['OCF_ROOT'] || '/usr/lib/ocf', 'resource.d');

/** Providers of OCF agents, sorted. */
export function providers(env: Environment): string[] {
  const saved = snapshotNames(env, 'ocf:');
  if (saved) return [...new Set(saved.map((name) => name.replace(/:.*/, '')))];
  return entries(ocfDirectory(env)).filter((name) => isNodeDirectory(join(ocfDirectory(env), name)));
}

export const installedAgents = (env: Environment): AgentName[] =>
  standards(env).flatMap((standard) =>
    (standard === 'ocf' ? providers(env) : [undefined]).flatMap((provider) =>
      types(standard, provider, env).map((type) => agentName(standard, provider, type)),
    ),
  );

/** Providers of an OCF agent of this type, sorted; letter case does not matter, as for Pacemaker. */
export function providersOf(type: string, env: Environment): string[] {
  const wanted = type.toLowerCase();
  return providers(env).filter((provider) => types('ocf', provider, env).some((name) => name.toLowerCase() === wanted));
}

/**
 * Agents of a class, sorted.
 * @param provider limits OCF agents to one provider; all providers if absent
 */
export function types(standard: string, provider: string | undefined, env: Environment): string[] {
  const saved = standard === 'ocf' ? undefined : snapshotNames(env, `${standard}:`);
  if (saved) return saved;
  switch (standard) {
    case 'ocf':
      return providers(env)
        .filter((name) => provider === undefined || name === provider)
        .flatMap((name) => snapshotNames(env, `ocf:${name}:`) ?? programs(join(ocfDirectory(env), name)))
        .sort();
    case 'lsb':
      return programs(INIT_DIRECTORY);
    case 'systemd':
      return units();
    case 'service':
      return [...new Set([...programs(INIT_DIRECTORY), ...units()])].sort();
    case 'stonith':
      return [...pluginNames(env).sort(), ...fenceAgents(env)];
    default:
      return [];
  }
}

/** The directories to search for an agent, in order. A lab has its own fence agents. */
function directoriesOf({ standard, provider }: AgentName, env: Environment): string[] {
  if (standard === 'ocf') return [join(ocfDirectory(env), provider ?? '')];
  if (standard === 'lsb' || standard === 'service') return [INIT_DIRECTORY];
  return standard === 'stonith' ? fenceDirectories(env) : [];
}

function fenceDirectories(env: Environment): string[] {
  const own = env['METRONOME_FENCE_AGENTS'];
  return [...(own ? [own] : []), FENCE_DIRECTORY];
}

/** The directories of all agents but units: those that hold agents, and those whose subdirectories do. */
export const agentDirectories = (env: Environment): { flat: string[]; nested: string[] } => ({
  flat: [INIT_DIRECTORY, ...fenceDirectories(env)],
  nested: [ocfDirectory(env), ...pluginDirectories(env)],
});

/** The path of an installed agent. Always undefined for a systemd unit. */
export function agentFile(agent: AgentName, env: Environment): string | undefined {
  if (snapshotAgents(env)) return undefined;
  const { standard, provider, type } = agent;
  if ((standard === 'lsb' || standard === 'service') && type.startsWith('/')) return [type].find(isNodeProgram);
  const path = standard === 'stonith' ? type.replace(/^external\//, '') : type;
  if (path === '' || path.startsWith('.') || /[\0/]/.test(path + (provider ?? ''))) return undefined;
  // Other programs in /usr/sbin must never be run for their metadata.
  if (standard === 'stonith' && !type.startsWith('fence_')) return pluginFile(type, env);
  return directoriesOf(agent, env)
    .map((directory) => join(directory, type))
    .find(isNodeFile);
}

export const initScript = (type: string): string => resolve(INIT_DIRECTORY, type);

/** The full unit name. The default suffix is `.service`. */
export const unitName = (name: string): string => (UNIT.test(name) ? name : `${name}.service`);

/** An instance without its own file uses the template's file. */
export const unitFileNames = (name: string): string[] => [
  ...new Set([unitName(name), unitName(name).replace(/@.*(?=\.)/, '@')]),
];

/** The names of all unit files, including templates. */
export const unitFiles = (directories: readonly string[] = UNIT_DIRECTORIES): string[] =>
  [...new Set(directories.flatMap(entries))].filter((name) => UNIT.test(name)).sort();

/** The file of a systemd unit. */
export function unitFile(name: string, directories: readonly string[] = UNIT_DIRECTORIES): string | undefined {
  if (name.includes('/')) return undefined;
  return unitFileNames(name)
    .flatMap((each) => directories.map((directory) => join(directory, each)))
    .find(isNodeFile);
}

function fenceAgents(env: Environment): string[] {
  const agentsIn = (directory: string): string[] =>
    entries(directory).filter((name) => name.startsWith('fence_') && isNodeFile(join(directory, name)));
  return [...new Set(fenceDirectories(env).flatMap(agentsIn))];
}

/** The units that can be resources, except templates. Services are listed without their suffix. */
function units(): string[] {
  if (!isNodeDirectory(SYSTEMD_RUNTIME_DIRECTORY)) return [];
  const found = new Set<string>();
  for (const name of unitFiles()) {
    const [, base = '', kind] = UNIT.exec(name) ?? [];
    if (base !== '' && !base.endsWith('@')) found.add(kind === 'service' ? base : name);
  }
  return [...found].sort();
}

const programs = (directory: string): string[] =>
  entries(directory).filter((name) => isNodeProgram(join(directory, name)));
