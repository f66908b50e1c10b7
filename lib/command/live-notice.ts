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

/** The warning for a command that acts on daemons, agents or hosts although the user works on a copy of the CIB. */
export async function liveNotice(env: ClientEnvironment, program: string): Promise<string | undefined> {
  const copy = await copyInUse(env, program);
  return copy && `${copy} is in use, but this command acts on the live cluster`;
}

/**
 * A user who works on a copy probably means to rehearse.
 * @param act such as `stop the live node n1`
 * @param force the options that override the refusal, if any do
 * @throws CibError `EPERM` if a copy is in use
 */
export async function refuseWithCopy(
  env: ClientEnvironment,
  program: string,
  act: string,
  force?: string,
): Promise<void> {
  const copy = await copyInUse(env, program);
  if (!copy) return;
  const remedy = `select the live CIB first${force ? `, or use ${force} to override` : ''}`;
  throw new CibError('EPERM', `${copy} is in use, but this would ${act}; nothing was changed (${remedy})`);
}
