import { accessSync, constants, statSync } from 'node:fs';
import { isAbsolute, join } from 'node:path';
import type { Environment } from '../lib/os/environment.js';

/**
 * The path of an installed program.
 * @param fallbacks directories to search after PATH
 */
export function findProgram(name: string, env: Environment, fallbacks: readonly string[] = []): string | undefined {
  const directories = [...(env['PATH'] ?? '').split(':'), ...fallbacks];
  return (isAbsolute(name) ? [name] : directories.map((directory) => join(directory, name))).find(isProgram);
}

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
