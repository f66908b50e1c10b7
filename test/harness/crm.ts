import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { repository } from './repository.js';

const HERE = dirname(fileURLToPath(import.meta.url));
const BIN = join(repository(HERE), 'dist', 'bin');
/** All commands as a script for this very Node: `MAIN crm status`. */
export const MAIN = join(HERE, '..', '..', 'main.js');

type Command = readonly [program: string, ...args: string[]];

/** A command of the build, or the script if there is no build. */
export const built = (name: string): Command =>
  existsSync(join(BIN, name)) ? [join(BIN, name)] : [process.execPath, MAIN, name];

/** METRONOME_CRM names another one. */
export const CRM: Command = process.env['METRONOME_CRM'] ? [process.env['METRONOME_CRM']] : built('crm');

const run = promisify(execFile);
/** They would lead to other clusters. */
const FOREIGN = ['METRONOME_DIR', 'METRONOME_LAB', 'CIB_file', 'CIB_shadow'];

function runWith([program, ...args]: Command, settings: NodeJS.ProcessEnv, words: readonly string[]) {
  const env = { ...process.env };
  for (const name of FOREIGN) delete env[name];
  return run(program, [...args, ...words], { env: { ...env, ...settings } });
}

/**
 * Run the script's `crm` to its end, which counts for the coverage of commands.
 * @throws with both outputs, if it fails
 */
export const runCrm = (settings: NodeJS.ProcessEnv, words: readonly string[]) =>
  runWith([process.execPath, MAIN, 'crm'], settings, words);

/** The same with the executable. It starts far sooner, and so do the daemons of its labs. */
export const runBuiltCrm = (settings: NodeJS.ProcessEnv, words: readonly string[]) => runWith(CRM, settings, words);
