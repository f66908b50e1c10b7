import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Environment } from '../os/environment.js';

/**
 * Fence devices by the plugins of cluster-glue, which were there before fence agents: programs of
 * their own (`external/ipmi`), and libraries (`null`, `meatware`) that only its program `stonith` can ask.
 */

const DIRECTORIES = ['/usr/lib/stonith/plugins', '/usr/lib64/stonith/plugins'];
const PROGRAMS = 'external';
const LIBRARIES = 'stonith2';
/** They stand for whole families of plugins. */
const FAMILIES = new Set(['external', 'rhcs']);

/** Where the plugins are. A lab has its own. */
const directories = (env: Environment): readonly string[] => {
  const own = env['METRONOME_STONITH_PLUGINS'];
  return own ? [own] : DIRECTORIES;
};

/** Names of the plugins of this host, in no particular order. */
export function pluginNames(env: Environment): string[] {
  const found = new Set<string>();
  for (const directory of directories(env)) {
    for (const name of entries(join(directory, PROGRAMS))) {
      if (isProgram(join(directory, PROGRAMS, name))) found.add(`${PROGRAMS}/${name}`);
    }
    for (const file of entries(join(directory, LIBRARIES))) {
      const name = file.endsWith('.so') ? file.slice(0, -'.so'.length) : '';
      if (name !== '' && !FAMILIES.has(name)) found.add(name);
    }
  }
  return [...found];
}

/** The file of a plugin, if it is there. */
export function pluginFile(name: string, env: Environment): string | undefined {
  const [, program] = /^external\/([^/.][^/]*)$/.exec(name) ?? [];
  const path = program === undefined ? join(LIBRARIES, `${name}.so`) : join(PROGRAMS, program);
  if ((program === undefined && (name.includes('/') || FAMILIES.has(name))) || name.includes('\0')) return undefined;
  return directories(env)
    .map((directory) => join(directory, path))
    .find((file) => statSync(file, { throwIfNoEntry: false })?.isFile() === true);
}

/** Runs a program and gives what it prints. @throws CibError if it fails */
type Ask = (file: string, args: readonly string[], env: Environment) => Promise<string>;

/** What a plugin says of itself, in the form in which agents do. @throws CibError those of `ask` */
export async function pluginMetadata(name: string, file: string, env: Environment, ask: Ask): Promise<string> {
  if (!name.startsWith(`${PROGRAMS}/`)) return ask('stonith', ['-t', name, '-m'], env);
  const parameters = (await ask(file, ['getinfo-xml'], env)).trim();
  const told = async (what: string) => (await ask(file, [what], env).catch(() => '')).trim();
  const [short, long] = [await told('getinfo-devid'), await told('getinfo-devdescr')];
  return `<?xml version="1.0"?>
<resource-agent name="${escaped(name)}">
<version>1.0</version>
<longdesc lang="en">${escaped(long)}</longdesc>
<shortdesc lang="en">${escaped(short)}</shortdesc>
${parameters}
<actions>
${ACTIONS.map(([action, times]) => `<action name="${action}" ${times}/>`).join('\n')}
</actions>
</resource-agent>
`;
}

/** What cluster-glue advises for each of its plugins. */
const ACTIONS: readonly (readonly [string, string])[] = [
  ['start', 'timeout="20"'],
  ['stop', 'timeout="15"'],
  ['status', 'timeout="20"'],
  ['monitor', 'timeout="20" interval="3600"'],
  ['meta-data', 'timeout="15"'],
];

const ENTITY: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;' };
const escaped = (text: string): string => text.replace(/[&<>]/g, (char) => ENTITY[char] as string);

function entries(directory: string): string[] {
  try {
    return readdirSync(directory).filter((name) => !name.startsWith('.'));
  } catch {
    return [];
  }
}

function isProgram(path: string): boolean {
  const stat = statSync(path, { throwIfNoEntry: false });
  return stat?.isFile() === true && (stat.mode & 0o111) !== 0;
}
