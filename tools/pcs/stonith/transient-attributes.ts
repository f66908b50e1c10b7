/** Changes transient attributes at the same moment as the configuration. */
import type { PcsContext } from '../cli/context.js';

export interface NodeAttribute {
  readonly node: string;
  readonly name: string;
  readonly before: string;
  readonly after: string;
}

interface CibChange {
  apply(): Promise<unknown>;
  /** A change can fail and still be in effect, as when too few nodes can store it. */
  isInEffect(): Promise<boolean>;
}

/** Longer than a change of the CIB takes. */
const DAMPENING_MS = 120_000;

/**
 * The attribute manager rewrites its values as soon as a command has changed the status. So it gets the new ones
 * first, with a dampening that keeps them out of the CIB until then. It writes an attribute for all nodes at once, so
 * they must change in one request. Pacemaker's commands cannot make such a request.
 */
export async function withAttributes(
  context: PcsContext,
  attributes: readonly NodeAttribute[],
  change: CibChange,
): Promise<void> {
  const client = await context.cib();
  if (attributes.length === 0 || client.backend !== 'live' || (await client.installedScheduler?.())) {
    await change.apply();
    return;
  }
  const manager = await context.world.attributes();
  const setValues = (which: 'before' | 'after'): Promise<unknown> =>
    manager.update(
      attributes.map((each) => ({ node: each.node, name: each.name, value: each[which] })),
      'cluster',
    );
  const setDampening = (dampening: number): Promise<unknown> =>
    manager.update(
      attributes.map(({ node, name, before }) => ({ node, name, value: before, dampening, changes: 'dampening' })),
      'cluster',
    );
  try {
    await setDampening(DAMPENING_MS);
    await setValues('after');
    await change.apply();
  } catch (error) {
    if (!(await change.isInEffect())) await setValues('before');
    throw error;
  } finally {
    await setDampening(0).finally(() => manager.close());
  }
}
