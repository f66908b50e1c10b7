/** Steps that give all nodes one corosync.conf, and make Corosync load it. */

import { CibError } from '../../../cib/result/error.js';
import { parseLeniently, type Section } from '../../corosync/document.js';
import { hasQuorum, matchesConfiguration, type QuorumView, withConfiguration } from '../../corosync/tally.js';
import type { Step } from '../driver.js';
import { everywhere, ifReachable, nodesWhere, onEach } from '../fanout.js';
import type { HostEngine } from '../hosts.js';
import { writesConfiguration } from '../protection/effects.js';
import { lossByChange, refuseLoss, refuseLossInRollback, viewsOf } from '../quorum.js';
import { nodesRunning } from '../running.js';

/** Describes why a reload is unsafe, if it is: a partition would lose quorum, or two partitions would be quorate. */
export function lossByLoading(views: ReadonlyMap<string, QuorumView>, text: string): string | undefined {
  const root = parseLeniently(text);
  const quorate = [...views.values()].filter((view) => hasQuorum(withConfiguration(view, root)));
  const isApart = ({ self }: QuorumView): boolean =>
    quorate.some(({ members }) => !members.some(({ id }) => id === self));
  if (quorate.some((view) => !view.isQuorate && !hasQuorum(view) && isApart(view)))
    return 'Reloading corosync.conf would give quorum to separate partitions';
  return lossByChange(views, 'Reloading corosync.conf', (tally) => withConfiguration(tally, root));
}

/** Runs the quorum check of `configurationStep` during planning, before anything has changed. */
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

export const NOT_RELOADED = 'Corosync is not running, therefore reload of the corosync configuration is not possible';

/** @returns false if Corosync runs on none of the nodes */
export async function reloadCluster(
  engine: HostEngine,
  nodes: readonly string[],
  views: ReadonlyMap<string, QuorumView>,
): Promise<boolean> {
  await reloadPartitions(engine, views);
  if (views.size > 0) return true;
  // A forced operation goes on although Corosync reports no votes.
  const [running] = await nodesRunning(engine, nodes, 'corosync');
  if (running !== undefined) await engine.hosts.reload(running);
  return running !== undefined;
}

/** The distinct texts of corosync.conf on the nodes that answer. */
async function filesOf({ hosts }: HostEngine, nodes: readonly string[]): Promise<string[]> {
  const files = await Promise.all(nodes.map((node) => ifReachable(hosts.readConfiguration(node))));
  return [...new Set(files.flatMap((text) => text ?? []))];
}

export const isInAnyFile = async (
  engine: HostEngine,
  nodes: readonly string[],
  test: (root: Section) => boolean,
): Promise<boolean> => (await filesOf(engine, nodes)).some((text) => test(parseLeniently(text)));

/** Checks a reload of the current files. Each member loads its own, and the highest expected votes apply to all. */
export async function checkReload(engine: HostEngine, views: ReadonlyMap<string, QuorumView>): Promise<void> {
  const members = [...views].flatMap(([node, view]) =>
    view.members.map(({ id, name }) => (id === view.self ? node : name)),
  );
  const files = await filesOf(engine, [...new Set(members)]);
  if (files.length > 1) engine.warn('corosync.conf differs between the nodes, and each loads its own');
  refuseLoss(engine, files.map((text) => lossByLoading(views, text)).find(Boolean));
  for (const view of views.values()) refuseGain(engine, view, files);
  for (const text of files) await checkEditedFile(engine, [...views.keys()], text);
}

/** Refuses a reload that gains quorum: the absent nodes keep the old votes, so they may be quorate too. */
function refuseGain({ isForced, warn }: HostEngine, view: QuorumView, files: readonly string[]): void {
  if (view.isQuorate || hasQuorum(view)) return;
  if (!files.some((text) => hasQuorum(withConfiguration(view, parseLeniently(text))))) return;
  const problem = `Reloading corosync.conf would give quorum to ${view.members.map(({ name }) => name).join(', ')}`;
  if (!isForced)
    throw new CibError('EBUSY', `${problem}: if all other nodes are powered off, put --force before the command`);
  warn(problem);
}

/** Imports the protection rules lazily, because they load the scheduler. */
export const checkEditedFile = async (engine: HostEngine, nodes: readonly string[], text: string): Promise<void> =>
  (await import('../protection/edited.js')).guardEditedFile(engine, nodes, text);

/** Reloads the partition of one node. */
export async function reloadSteps(engine: HostEngine, node: string): Promise<Step[]> {
  await checkReload(engine, await viewsOf(engine, [node]));
  return [{ name: 'reload', title: 'Reloading corosync.conf', run: () => engine.hosts.reload(node) }];
}

/** @param reloads false for a change that Corosync applies only at startup */
export function configurationStep(engine: HostEngine, nodes: readonly string[], text: string, reloads = true): Step {
  const { hosts } = engine;
  const before = new Map<string, string>();
  let progress: 'none' | 'written' | 'reloaded' = 'none';
  return {
    name: 'corosync',
    title: `Propagating corosync.conf to ${nodes.join(', ')}`,
    effect: writesConfiguration(text),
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
      if (!(await reloadCluster(engine, nodes, views))) engine.warn(NOT_RELOADED);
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
