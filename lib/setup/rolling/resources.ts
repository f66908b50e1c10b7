/** The resources and transient attributes that must outlast a restart of the daemons. */
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { impactText, predictTransition } from '../../editing/impact.js';
import { onEach } from '../../hosts/fanout.js';
import type { Setup } from '../../hosts/setup.js';
import { MAINTENANCE, type MigrationRecord } from '../migration/record.js';
import { type ClusterState, type StackTools, serviceText, transientAttributes } from '../migration/stack.js';

/** Marker file for detecting a reboot, which removes the file and stops the node's recorded resources. */
export const MARK = '/run/cluster-migration';

export const isMarked = async ({ runner }: Setup, node: string): Promise<boolean> =>
  (await runner.run(node, ['test', '-e', MARK])).status === 0;

/**
 * Adds the current state to the record. Keeps an earlier attempt's entries, because restarted daemons may have lost
 * attributes and may not have detected every active resource.
 */
export function withCurrentState(before: MigrationRecord, { services }: ClusterState, cib: Element): MigrationRecord {
  const now = transientAttributes(cib);
  const lost = before.attributes.filter(
    ({ node, name }) => !now.some((each) => each.node === node && each.name === name),
  );
  const added = services.filter(({ node }) => !before.services.some((service) => service.node === node));
  return {
    ...before,
    services: [...before.services, ...added.map(({ node, text }) => ({ node, text }))],
    attributes: [...now, ...lost],
  };
}

/** The record without the entries of nodes that were lost or have rebooted. */
export async function withoutRebooted(
  setup: Setup,
  record: MigrationRecord,
  lost: readonly string[],
): Promise<MigrationRecord> {
  const named = new Set([...record.services, ...record.attributes].map(({ node }) => node));
  const remaining = [...named].filter((node) => !lost.includes(node));
  const results = await onEach(remaining, (node) => isMarked(setup, node));
  // Assume that an unreachable node has not rebooted.
  const notRebooted = results.flatMap((result) => (!result.ok || result.value ? [result.node] : []));
  const isNotRebooted = ({ node }: { readonly node: string }) => notRebooted.includes(node);
  return {
    ...record,
    services: record.services.filter(isNotRebooted),
    attributes: record.attributes.filter(isNotRebooted),
  };
}

/** Restores missing attributes only: an existing value was set after the restart, so it is newer. */
export async function restoreAttributes(next: StackTools, { attributes }: MigrationRecord): Promise<void> {
  const known = transientAttributes(await next.cib());
  for (const { node, name, value } of attributes)
    if (!known.some((each) => each.node === node && each.name === name))
      await next.must('attrd_updater', '--node', node, '--name', name, '--update', value);
}

/** @throws CibError if a recorded resource is not active once the cluster is idle */
export async function checkServices(next: StackTools, { services }: MigrationRecord): Promise<void> {
  await next.waitForIdle();
  const after = (await next.state())?.services ?? [];
  // An instance that was promoted after maintenance mode ended has not stopped
  const beforePromotion = after.flatMap((each) => (each.role === 'Promoted' ? { ...each, role: 'Unpromoted' } : []));
  const texts = new Set([...after, ...beforePromotion].map(serviceText));
  const missing = services.filter(({ text }) => !texts.has(text));
  if (missing.length === 0) return;
  const names = missing.map(({ text }) => text).join(', ');
  throw new CibError('EIO', `${next.stack.name} did not find these previously active resources: ${names}`);
}

/** @throws CibError if leaving maintenance mode would interrupt a resource */
export async function checkNoInterruption(
  { context }: Setup,
  next: StackTools,
  { maintenance }: MigrationRecord,
): Promise<void> {
  const now = await next.cib();
  const later = now.clone();
  for (const pair of later.child('configuration')?.child('crm_config')?.walk() ?? [])
    if (pair.get('name') === MAINTENANCE) pair.set('value', maintenance ?? 'false');
  const impact = await predictTransition(now, later, context.now().getTime());
  if (!impact.interrupts) return;
  throw new CibError('EBUSY', `resources would be interrupted. ${impactText(impact).trim()}`);
}
