import { fromSystemError } from '../../../cib/result/error.js';
import { parseDocument, type Section } from '../../corosync/document.js';
import { configurationFile } from '../../corosync/listed.js';
import { clusterNode } from '../../os/cluster-node.js';
import type { Environment } from '../../os/environment.js';
import { writeDurably } from '../../os/fs/write.js';

export { configurationFile };

/** @throws CibError if the file cannot be read or parsed */
export function readConfiguration(env: Environment): Section {
  return parseDocument(configurationText(env), configurationFile(env));
}

/** @throws CibError if it cannot be read */
export function configurationText(env: Environment): string {
  const file = configurationFile(env);
  try {
    return clusterNode.read(file).toString();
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
