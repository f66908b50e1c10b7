/** The environment of a server, and of its archive commands. */
import { dirname, join } from 'node:path';
import type { Layout } from '../layout.js';
import { PROGRAM_ENVIRONMENT } from './programs.js';
import { flatten } from './user-files.js';

const VARIABLE = /^[ \t]*(\w+)[ \t]*[= \t][ \t]*(?:'((?:[^'\\\n]|''|\\.)*)'|([^\s#']+))[ \t]*(?:#.*)?\r?$/gm;

/** Debian has a file `environment` beside postgresql.conf, in the same syntax. */
export function environmentOf({ config }: Layout): Record<string, string> {
  const variables = [...flatten(join(dirname(config), 'environment')).matchAll(VARIABLE)].map(
    ([, name, quoted, bare]) => [name, quoted?.replaceAll(/'(')|\\(.)/g, '$1$2') ?? bare],
  );
  return { PATH: PROGRAM_ENVIRONMENT.PATH, ...Object.fromEntries(variables) };
}
