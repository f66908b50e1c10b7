/** The step that gives all nodes one corosync.conf, and makes Corosync load it. */

import { CibError } from '../../../cib/result/error.js';
import { parseLeniently } from '../../../daemon/corosync/document.js';
import type { Step } from '../driver.js';
import { everywhere, nodesWhere, onEach } from '../fanout.js';
import type { HostEngine } from '../hosts.js';
import { lossByChange, refuseLoss, refuseLossInRollback, viewsOf } from '../quorum.js';
import { matchesConfiguration, type QuorumView, withConfiguration } from '../votes.js';

export const lossByLoading = (views: ReadonlyMap<string, QuorumView>, text: string): string | undefined =>
  lossByChange(views, 'Reloading corosync.conf', (tally) => withConfiguration(tally, parseLeniently(text)));

/** For a plan: refuses before the first change what the step would refuse later. */
export async function checkVotes(engine: HostEngine, nodes: readonly string[], text: string): Promise<void> {
  if (!engine.isForced) refuseLoss(engine, lossByLoading(await viewsOf(engine, nodes), text));
}

/** One request reloads a whole partition. */
async function reloadPartitions({ hosts }: HostEngine, views: ReadonlyMap<string, QuorumView>): Promise<void> {
  const reloaded = new Set<number>();
  for (const [node, { self, members }] of views) {
    if (reloaded.has(self)) continue;
    await hosts.reload(node);
    for (const { id } of members) reloaded.add(id);
  }
}

/** @param reloads false for a change that Corosync takes only when it starts */
export function configurationStep(engine: HostEngine, nodes: readonly string[], text: string, reloads = true): Step {
  const { hosts } = engine;
  const before = new Map<string, string>();
  let progress: 'none' | 'written' | 'reloaded' = 'none';
  return {
    name: 'corosync',
    title: `Propagating corosync.conf to ${nodes.join(', ')}`,
    async run() {
      await everywhere(nodes, async (node) => {
        const found = await hosts.readConfiguration(node);
        if (found !== undefined) before.set(node, found);
      });
      progress = 'written';
      await hosts.writeConfiguration(nodes, text);
      if (!reloads) return;
      const views = await viewsOf(engine, nodes);
      refuseLoss(engine, lossByLoading(views, text));
      progress = 'reloaded';
      if (views.size > 0) return reloadPartitions(engine, views);
      // Corosync reports no votes while it is busy, or has no quorum provider.
      const [running] = await nodesWhere(nodes, async (node) => (await hosts.state(node, 'corosync')).running);
      if (running !== undefined) await hosts.reload(running);
      else engine.warn('Corosync is not running, therefore reload of the corosync configuration is not possible');
    },
    async verify() {
      const root = parseLeniently(text);
      for (const [node, view] of await viewsOf(engine, reloads ? nodes : []))
        if (!matchesConfiguration(view, root))
          return `Corosync on ${node} has not loaded the new votes, and expects ${view.expected}: see its log`;
      return undefined;
    },
    async undo() {
      if (progress === 'none') return;
      const running = (): Promise<Map<string, QuorumView>> => viewsOf(engine, progress === 'reloaded' ? nodes : []);
      const [former = '', other] = new Set(before.values());
      if (progress === 'reloaded' && other !== undefined)
        throw new CibError('EINVAL', 'corosync.conf differed between the nodes before, so the new one stays');
      refuseLossInRollback(lossByLoading(await running(), former));
      const restored = await onEach([...before.keys()], (node) =>
        hosts.writeConfiguration([node], before.get(node) as string),
      );
      await reloadPartitions(engine, await running());
      for (const result of restored) if (!result.ok) throw result.error;
    },
  };
}

/** Whether an interrupted step has left different files, or votes that are not loaded. */
export async function isHalfApplied(engine: HostEngine, nodes: readonly string[], text: string): Promise<boolean> {
  const differing = await nodesWhere(nodes, async (node) => (await engine.hosts.readConfiguration(node)) !== text);
  const views = [...(await viewsOf(engine, nodes)).values()];
  return differing.length > 0 || views.some((view) => !matchesConfiguration(view, parseLeniently(text)));
}
