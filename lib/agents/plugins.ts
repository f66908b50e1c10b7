import { join } from 'node:path';
import { escapeText } from '../../cib/xml/serialize.js';
import type { Environment } from '../os/environment.js';
import { isNodeFile, isNodeProgram } from '../os/node-files.js';
import { entries } from './files.js';

/**
 * cluster-glue's legacy STONITH plugins: programs (`external/ipmi`), and libraries (`null`, `meatware`) that only its
 * `stonith` command can load.
 */

const DIRECTORIES = ['/usr/lib/stonith/plugins', '/usr/lib64/stonith/plugins'];
const PROGRAMS = 'external';
const LIBRARIES = 'stonith2';
/** Libraries that only load other plugins. */
const LOADERS = new Set(['external', 'rhcs']);

/** The plugin directories. A lab has its own. */
export const pluginDirectories = (env: Environment): readonly string[] => {
  const own = env['METRONOME_STONITH_PLUGINS'];
  return own ? [own] : DIRECTORIES;
};

/** Names of the plugins of this host, in no particular order. */
export function pluginNames(env: Environment): string[] {
  const found = new Set<string>();
  for (const directory of pluginDirectories(env)) {
    for (const name of entries(join(directory, PROGRAMS))) {
      if (isNodeProgram(join(directory, PROGRAMS, name))) found.add(`${PROGRAMS}/${name}`);
    }
    for (const file of entries(join(directory, LIBRARIES))) {
      const name = file.endsWith('.so') ? file.slice(0, -'.so'.length) : '';
      if (name !== '' && !LOADERS.has(name)) found.add(name);
    }
  }
  return [...found];
}

/** The path of an installed plugin. */
export function pluginFile(name: string, env: Environment): string | undefined {
  const [, program] = /^external\/([^/.][^/]*)$/.exec(name) ?? [];
  const path = program === undefined ? join(LIBRARIES, `${name}.so`) : join(PROGRAMS, program);
  if ((program === undefined && (name.includes('/') || LOADERS.has(name))) || name.includes('\0')) return undefined;
  return pluginDirectories(env)
    .map((directory) => join(directory, path))
    .find(isNodeFile);
}

/**
 * Runs a program, and returns its output.
 * @throws CibError if it fails
 */
type Run = (file: string, args: readonly string[]) => Promise<string>;

/**
 * A plugin's metadata, in the format of agents.
 * @throws CibError from `run`
 */
export async function pluginMetadata(name: string, file: string, run: Run): Promise<string> {
  if (!name.startsWith(`${PROGRAMS}/`)) return run('stonith', ['-t', name, '-m']);
  const parameters = (await run(file, ['getinfo-xml'])).trim();
  const info = async (query: string) => (await run(file, [query]).catch(() => '')).trim();
  const short = await info('getinfo-devid');
  const long = await info('getinfo-devdescr');
  return `<?xml version="1.0"?>
<resource-agent name="${escapeText(name)}">
<version>1.0</version>
<longdesc lang="en">${escapeText(long)}</longdesc>
<shortdesc lang="en">${escapeText(short)}</shortdesc>
${parameters}
<actions>
${ACTIONS.map(([action, times]) => `<action name="${action}" ${times}/>`).join('\n')}
</actions>
</resource-agent>
`;
}

/** The actions that cluster-glue advises for every plugin. */
const ACTIONS: readonly (readonly [string, string])[] = [
  ['start', 'timeout="20"'],
  ['stop', 'timeout="15"'],
  ['status', 'timeout="20"'],
  ['monitor', 'timeout="20" interval="3600"'],
  ['meta-data', 'timeout="15"'],
];
