import { CibError } from '../../../cib/result/error.js';
import { impactText } from '../../configuration/impact/impact.js';
import { predict } from '../../configuration/impact/predict.js';
import { onEach } from '../../hosts/fanout.js';
import type { Setup } from '../../hosts/setup.js';
import { end, MAINTENANCE, type MigrationRecord } from './record.js';
import { type StackTools, serviceText, transientAttributes } from './stack.js';

/** Milliseconds between two looks, and until all nodes should be back. */
export const PAUSE = 1000;
export const REJOIN_TIMEOUT_MS = 300_000;
/** Gone once a node has started anew: what ran there before does not run any more. */
export const MARK = '/run/cluster-migration';

/**
 * The daemons that run now are in charge of the cluster, once they find what ran before, and would interrupt nothing.
 * @param gone nodes that are not waited for
 * @returns who is not there, and how many services went on
 */
export async function putInCharge(
  setup: Setup,
  tools: StackTools,
  nodes: readonly string[],
  record: MigrationRecord,
  gone: readonly string[] = [],
): Promise<{ readonly lost: readonly string[]; readonly services: number }> {
  const lost = [...gone, ...(await waitForNodes(setup, tools, without(nodes, gone)))];
  if (lost.length > 0) setup.note(`Nodes lost during the restart: ${lost.join(', ')}`);
  const kept = await withoutRestarted(setup, record, lost);
  await restoreAttributes(tools, kept);
  await tools.settled();
  await compare(tools, kept);
  await foresee(setup, tools, kept);
  await end(tools, kept);
  await tools.settled();
  await compare(tools, kept);
  await onEach(without(nodes, lost), (node) => setup.runner.run(node, ['rm', '-f', MARK]));
  return { lost, services: kept.services.length };
}

const without = (nodes: readonly string[], gone: readonly string[]) => nodes.filter((node) => !gone.includes(node));

/** @returns who has not come back in time */
async function waitForNodes({ context }: Setup, next: StackTools, nodes: readonly string[]): Promise<string[]> {
  const deadline = context.now().getTime() + REJOIN_TIMEOUT_MS;
  for (;;) {
    const seen = (await next.state().catch(() => undefined))?.nodes ?? [];
    const missing = nodes.filter((name) => !seen.some((node) => node.name === name && node.online));
    if (missing.length === 0 || context.now().getTime() >= deadline) return missing;
    await context.sleep(PAUSE);
  }
}

/** What can still be as it was: nothing of it is on nodes that were lost, or that have started anew. */
export async function withoutRestarted(
  { runner }: Setup,
  record: MigrationRecord,
  gone: readonly string[],
): Promise<MigrationRecord> {
  const named = new Set([...record.services, ...record.attributes].map(({ node }) => node));
  const results = await onEach(without([...named], gone), async (node) => {
    return (await runner.run(node, ['test', '-e', MARK])).status === 0;
  });
  // A node that ssh does not reach has not been shown to have restarted.
  const same = results.flatMap((result) => (!result.ok || result.value ? [result.node] : []));
  const isSame = ({ node }: { readonly node: string }) => same.includes(node);
  return { ...record, services: record.services.filter(isSame), attributes: record.attributes.filter(isSame) };
}

/** Those that are there have been set since. */
async function restoreAttributes(next: StackTools, { attributes }: MigrationRecord): Promise<void> {
  const known = transientAttributes(await next.cib());
  for (const { node, name, value } of attributes)
    if (!known.some((each) => each.node === node && each.name === name))
      await next.must('attrd_updater', '--node', node, '--name', name, '--update', value);
}

/** @throws CibError if something does not run any more */
async function compare(next: StackTools, { services }: MigrationRecord): Promise<void> {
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
async function foresee({ context }: Setup, next: StackTools, { maintenance }: MigrationRecord): Promise<void> {
  const now = await next.cib();
  const later = now.clone();
  for (const pair of later.child('configuration')?.child('crm_config')?.walk() ?? [])
    if (pair.get('name') === MAINTENANCE) pair.set('value', maintenance ?? 'false');
  const impact = await predict(now, later, context.now().getTime());
  if (!impact.interrupts) return;
  throw new CibError('EBUSY', `resources would be interrupted. ${impactText(impact).trim()}`);
}
