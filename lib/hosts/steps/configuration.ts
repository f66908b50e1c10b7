/** Steps that give all nodes one corosync.conf, and make Corosync load it. */

import { CibError } from '../../../cib/result/error.js';
import { parseLeniently, type Section } from '../../corosync/document.js';
import { hasQuorum, matchesConfiguration, type QuorumView, withConfiguration } from '../../corosync/tally.js';
import { quorumSectionError } from '../corosync/voters.js';
import type { Step } from '../driver.js';
import { everywhere, ifReachable, nodesWhere, onEach } from '../fanout.js';
import type { HostEngine } from '../hosts.js';
import { reloadsPartitions, UNFENCED, writesConfiguration } from '../protection/effects.js';
import { lossByChange, refuseLoss, refuseLossInRollback, viewsOf } from '../quorum.js';
import { refuseUnlessForced } from '../refusal.js';
import { nodesRunning } from '../running.js';

/** Describes the loss of quorum that a reload would cause, if any. */
export const lossByLoading = (views: ReadonlyMap<string, QuorumView>, text: string): string | undefined =>
  lossByChange(views, 'Reloading corosync.conf', (tally) => withConfiguration(tally, parseLeniently(text)));

/** For the moment before a reload: the cluster may have split since the guard checked the plan. */
function harmByLoading(views: ReadonlyMap<string, QuorumView>, text: string): string | undefined {
  const quorate = [...views.values()].filter((view) => hasQuorum(withConfiguration(view, parseLeniently(text))));
  const isApart = ({ self }: QuorumView): boolean =>
    quorate.some(({ members }) => !members.some(({ id }) => id === self));
  const gains = quorate.some((view) => !view.isQuorate && !hasQuorum(view) && isApart(view));
  return gains ? 'Reloading corosync.conf would give quorum to separate partitions' : lossByLoading(views, text);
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

/** The distinct texts of corosync.conf, each with the nodes that have it. */
async function filesOf({ hosts }: HostEngine, nodes: readonly string[]): Promise<Map<string, string[]>> {
  const texts = await Promise.all(nodes.map((node) => ifReachable(hosts.readConfiguration(node))));
  return new Map(
    texts.flatMap((text) => (text === undefined ? [] : [[text, nodes.filter((_, at) => texts[at] === text)]])),
  );
}

export const isInAnyFile = async (
  engine: HostEngine,
  nodes: readonly string[],
  test: (root: Section) => boolean,
): Promise<boolean> => [...(await filesOf(engine, nodes)).keys()].some((text) => test(parseLeniently(text)));

/** For an operation that reloads a file which the operator has edited. Fence devices may follow later. */
export const RELOADING_EDIT = { origin: 'unedited', tolerated: UNFENCED } as const;
/** A copy changes no running votes, and is the remedy for files that differ. */
export const COPYING_EDIT = { origin: 'unedited', tolerated: [...RELOADING_EDIT.tolerated, 'divergence'] } as const;

/** @throws CibError `EBUSY`, unless the operation is forced */
export function checkEditedFile(engine: HostEngine, text: string): void {
  const problem = quorumSectionError(parseLeniently(text));
  if (problem) refuseUnlessForced(engine, `Corosync would not start. ${problem.text}`, problem.remedy);
}

/** Reloads the current files. Each member loads its own, and the highest expected votes apply to all. */
export async function reloadSteps(
  engine: HostEngine,
  views: ReadonlyMap<string, QuorumView>,
  run: () => Promise<unknown>,
  label = { name: 'reload', title: 'Reloading corosync.conf' },
): Promise<Step[]> {
  // The local host name may differ from the node name.
  const members = [...views.values()].flatMap((view) => view.members.map(({ name }) => name));
  const hosts = [...views].flatMap(([node, view]) =>
    view.members.map(({ id, name }) => (id === view.self ? node : name)),
  );
  const files = await filesOf(engine, [...new Set(hosts)]);
  if (files.size > 1) engine.warn('corosync.conf differs between the nodes, and each loads its own');
  refuseLoss(engine, [...files.keys()].map((text) => lossByLoading(views, text)).find(Boolean));
  for (const text of files.keys()) checkEditedFile(engine, text);
  return [
    // The operator has made these edits already.
    ...[...files].map(([text, nodes]) => ({ effect: writesConfiguration(nodes, text) })),
    { ...label, run, effect: views.size > 0 ? reloadsPartitions([...members, ...hosts]) : 'none' },
  ];
}

/** @param reloads false for a change that Corosync applies only at startup */
export function configurationStep(engine: HostEngine, nodes: readonly string[], text: string, reloads = true): Step {
  const { hosts } = engine;
  const before = new Map<string, string>();
  let progress: 'none' | 'written' | 'reloaded' = 'none';
  return {
    name: 'corosync',
    title: `Propagating corosync.conf to ${nodes.join(', ')}`,
    effect: (setup) => reloadsPartitions(reloads ? nodes : [])(writesConfiguration(nodes, text)(setup)),
    async run() {
      await everywhere(nodes, async (node) => {
        const found = await hosts.readConfiguration(node);
        if (found !== undefined) before.set(node, found);
      });
      progress = 'written';
      await hosts.writeConfiguration(nodes, text);
      if (!reloads) return;
      const views = await viewsOf(engine, nodes);
      refuseLoss(engine, harmByLoading(views, text));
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
      refuseLossInRollback(harmByLoading(await running(), former));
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
