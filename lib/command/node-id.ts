import { CibError } from '../../cib/result/error.js';
import { openMembership } from '../clients/membership/open.js';
import { systemClock } from '../os/time/clock.js';
import type { Context } from './context.js';

/** @throws CibError `ENXIO` if no node has this id */
export async function nameOfNodeId(id: string, context: Context): Promise<string> {
  const { output } = await (await context.cib()).call({ operation: 'query', section: 'nodes' });
  const name =
    output
      ?.elements('node')
      .find((node) => node.id === id)
      ?.get('uname') ?? (await configuredName(id, context));
  if (name === undefined) throw new CibError('ENXIO', `unknown node ID ${id}`);
  return name;
}

/** A node that has never joined is not in the CIB, but DLM may still request its fencing at startup. */
async function configuredName(id: string, { env }: Context): Promise<string | undefined> {
  const membership = await openMembership(env, systemClock).catch(() => undefined);
  try {
    return (await membership?.nodes())?.find((node) => node.id === Number(id))?.name;
  } finally {
    membership?.close();
  }
}
