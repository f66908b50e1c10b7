/** The key for the id of a plan that sets a masked value. Without it, the id cannot serve to test guesses. */

import { randomBytes } from 'node:crypto';
import { existsSync, linkSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { CibError, fromSystemError } from '../../../cib/result/error.js';
import { NODE_PATHS } from '../../clients/node/access.js';
import { userDirectory } from '../../command/crm-conf.js';
import { clusterNode } from '../../os/cluster-node.js';
import type { Environment } from '../../os/environment.js';
import { writeDurably } from '../../os/fs/write.js';

export const KEY_VARIABLE = 'METRONOME_PLAN_KEY';
const KEY_BYTES = 32;

/** @throws CibError if there is no key, and none can be created */
export const planKey = (env: Environment): string | Buffer =>
  env[KEY_VARIABLE] || clusterNode.remote?.planKey() || clusterKey() || userKey(env);

/** All nodes have it, but only root can read it. */
function clusterKey(): Buffer | undefined {
  try {
    const key = readFileSync(NODE_PATHS.corosyncKey);
    return key.length >= KEY_BYTES ? key : undefined;
  } catch {
    return undefined;
  }
}

function userKey(env: Environment): string {
  const file = join(userDirectory(env), 'plan-key');
  try {
    if (!existsSync(file)) create(file);
    return readFileSync(file, 'utf8').trim();
  } catch (error) {
    throw new CibError('EACCES', `${file}: ${fromSystemError(error).message}`);
  }
}

/** Of two processes that create it at once, both get the same key. */
function create(file: string): void {
  const key = randomBytes(KEY_BYTES).toString('hex');
  const temporary = `${file}.${process.pid}`;
  mkdirSync(dirname(file), { recursive: true });
  writeDurably(temporary, `${key}\n`, 0o600);
  try {
    linkSync(temporary, file);
  } catch (error) {
    if (!existsSync(file)) throw error;
  } finally {
    rmSync(temporary);
  }
}
