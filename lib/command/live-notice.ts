import { CibError } from '../../cib/result/error.js';
import type { ClientEnvironment } from '../clients/cib/client.js';

/**
 * The warning for a command that acts on daemons, agents or hosts although the user works on a copy of the CIB.
 * @returns undefined without a copy, and for a file on a host that runs no cluster
 */
export async function liveNotice(env: ClientEnvironment, program: string): Promise<string | undefined> {
  const text = (copy: string): string => `${copy} is in use, but this command acts on the live cluster`;
  if (env.CIB_shadow) return text(`shadow copy ${env.CIB_shadow}`);
  if (!env.CIB_file) return undefined;
  const { openLive } = await import('../clients/cib/live.js');
  try {
    await (await openLive({ ...env, CIB_file: undefined }, program)).close();
    return text(`CIB file ${env.CIB_file}`);
  } catch (error) {
    if (error instanceof CibError) return undefined;
    throw error;
  }
}
