import { CibError, ignoreCibError } from '../../cib/result/error.js';
import type { ClientEnvironment } from '../clients/cib/client.js';

/**
 * Names the copy of the CIB that the user works on.
 * @returns undefined without a copy, and for a file on a host that runs no cluster
 */
export async function copyInUse(env: ClientEnvironment, program: string): Promise<string | undefined> {
  if (env.CIB_shadow) return `shadow copy ${env.CIB_shadow}`;
  if (!env.CIB_file) return undefined;
  const { openLive } = await import('../clients/cib/live.js');
  const live = await openLive({ ...env, CIB_file: undefined }, program, { command: program }).catch(ignoreCibError);
  await live?.close();
  return live && `CIB file ${env.CIB_file}`;
}

/** What a command does to the live cluster that can stop a service. */
export interface LiveHarm {
  /** Such as `stop the live node n1`. */
  readonly act: string;
  /** The options that accept it, if any do, and whether they are given. */
  readonly force?: string;
  readonly isForced?: boolean;
}

/**
 * Decides on a command that acts on daemons, agents or hosts. A user who works on a copy probably means to rehearse.
 * @returns the warning, if a copy is in use
 * @throws CibError `EPERM` instead, if the command could stop a service
 */
export async function admitLiveAction(
  env: ClientEnvironment,
  program: string,
  harm?: LiveHarm,
): Promise<string | undefined> {
  const copy = await copyInUse(env, program);
  if (!copy || !harm || harm.isForced) return copy && `${copy} is in use, but this command acts on the live cluster`;
  const remedy = `select the live CIB first${harm.force ? `, or use ${harm.force} to override` : ''}`;
  throw new CibError('EPERM', `${copy} is in use, but this would ${harm.act}; nothing was changed (${remedy})`);
}
