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

/** Long enough for the CIB change to finish before the attributes are written. */
const DAMPENING_MS = 120_000;

/**
 * Applies a CIB change together with new attribute values. The attribute manager rewrites its values whenever a command
 * changes the status section, so it must receive the new values first. Dampening keeps them out of the CIB until the
 * change is applied. All nodes' values go in one request, because the manager writes an attribute for all nodes at
 * once. Pacemaker's tools cannot send such a request, so on Pacemaker only the CIB is changed.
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
