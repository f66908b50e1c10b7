/** The resources and transient attributes that must outlast a restart of the daemons. */
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { impactText } from '../../editing/impact/impact.js';
import { predict } from '../../editing/impact/predict.js';
import { onEach } from '../../hosts/fanout.js';
import type { Setup } from '../../hosts/setup.js';
import { MAINTENANCE, type MigrationRecord } from '../migration/record.js';
import { type ClusterState, type StackTools, serviceText, transientAttributes } from '../migration/stack.js';

/** A reboot removes this file, and ends the resources that the record lists for the node. */
export const MARK = '/run/cluster-migration';

export const isMarked = async ({ runner }: Setup, node: string): Promise<boolean> =>
  (await runner.run(node, ['test', '-e', MARK])).status === 0;

/** An earlier attempt's entries stay: its daemons may have lost attributes, and may not see all that runs on a node. */
export function withPresentState(before: MigrationRecord, { services }: ClusterState, cib: Element): MigrationRecord {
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
  // A node that ssh does not reach has not been shown to have restarted.
  const same = results.flatMap((result) => (!result.ok || result.value ? [result.node] : []));
  const isSame = ({ node }: { readonly node: string }) => same.includes(node);
  return { ...record, services: record.services.filter(isSame), attributes: record.attributes.filter(isSame) };
}

/** An attribute that exists has been set since the restart, and stays. */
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

/** @throws CibError if the cluster would interrupt anything once it is allowed to */
export async function checkNoInterruption(
  { context }: Setup,
  next: StackTools,
  { maintenance }: MigrationRecord,
): Promise<void> {
  const now = await next.cib();
  const later = now.clone();
  for (const pair of later.child('configuration')?.child('crm_config')?.walk() ?? [])
    if (pair.get('name') === MAINTENANCE) pair.set('value', maintenance ?? 'false');
  const impact = await predict(now, later, context.now().getTime());
  if (!impact.interrupts) return;
  throw new CibError('EBUSY', `resources would be interrupted. ${impactText(impact).trim()}`);
}
