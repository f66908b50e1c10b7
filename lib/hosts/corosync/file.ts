import { readFileSync } from 'node:fs';
import { fromSystemError } from '../../../cib/result/error.js';
import { parseDocument, type Section } from '../../corosync/document.js';
import type { Environment } from '../../os/environment.js';
import { writeDurably } from '../../os/fs/write.js';
import { nodeFile } from '../../os/lab.js';

export const configurationFile = (env: Environment): string =>
  env['COROSYNC_MAIN_CONFIG_FILE'] || nodeFile(env, '/etc/corosync/corosync.conf');

/** @throws CibError if the file cannot be read or parsed */
export function readConfiguration(env: Environment): Section {
  return parseDocument(configurationText(env), configurationFile(env));
}

/** @throws CibError if it cannot be read */
export function configurationText(env: Environment): string {
  const file = configurationFile(env);
  try {
    return readFileSync(file, 'utf8');
  } catch (error) {
    throw fromSystemError(error, `${file}: ${(error as Error).message}`);
  }
}

/**
 * Replaces the file atomically.
 * @throws CibError if it cannot be written
 */
export function writeConfiguration(text: string, env: Environment): void {
  const file = configurationFile(env);
  try {
    writeDurably(file, text, 0o644);
  } catch (error) {
    throw fromSystemError(error, `${file}: ${(error as Error).message}`);
  }
}
