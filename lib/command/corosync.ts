import { CibError } from '../../cib/result/error.js';
import type { Administration } from '../clients/membership/administration.js';
import type { CommandResult } from './command.js';
import type { Context } from './context.js';

/** Connect to the local membership engine, run `request` and disconnect. A CibError becomes a failed result. */
export async function withEngine<Value>(
  { env, program }: Context,
  request: (engine: Administration) => Promise<CommandResult<Value>>,
): Promise<CommandResult<Value>> {
  let engine: Administration | undefined;
  try {
    const { openAdministration } = await import('../clients/membership/open.js');
    engine = await openAdministration(env, program);
    return await request(engine);
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    return { exit: 1, errors: [engine ? error.message : `Cannot reach Corosync: ${error.message}`] };
  } finally {
    engine?.close();
  }
}

/** Validates an unsigned 32-bit option, such as a node id. */
export const checkNumber = (text: string, option: string): string | undefined =>
  /^\d+$/.test(text) && Number(text) < 2 ** 32 ? undefined : `${option}: invalid number '${text}'`;

/** The names of the configured nodes, by id. Nodes without a name are omitted. */
export async function nodeNames(engine: Administration): Promise<ReadonlyMap<number, string>> {
  const names = new Map<number, string>();
  for (const key of await engine.keys('nodelist.node.')) {
    const [, place] = /^(nodelist\.node\.\d+)\.nodeid$/.exec(key) ?? [];
    if (place === undefined) continue;
    const id = await engine.get(key);
    const name = await engine.get(`${place}.name`);
    if (id && name) names.set(Number(id.value), name.value);
  }
  return names;
}
