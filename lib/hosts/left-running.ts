import type { Cluster } from '../../cib/cluster/model/cluster.js';

/**
 * A shutdown stops neither unmanaged resources nor those of an unclean node. Once their node is removed, the cluster
 * would start them again.
 * @returns undefined if the nodes have no such resource
 */
export function resourcesLeftRunning(
  { nodes, options }: Cluster,
  leaving: readonly string[],
): { problem: string; remedy: string } | undefined {
  for (const { name, running, unclean } of nodes.filter((node) => leaving.includes(node.name))) {
    const isUnfenced = unclean && options.fencingEnabled;
    const left = running.filter(({ managed, fenceDevice }) => !fenceDevice && (isUnfenced || !managed));
    if (left.length === 0) continue;
    const risk = `could start a second time (${left.map(({ id }) => `${id} on ${name}`).join(', ')})`;
    return isUnfenced
      ? { problem: `${name} has failed and is not fenced, so its resources ${risk}`, remedy: 'fence it first' }
      : {
          problem: `Unmanaged resources would keep running, and ${risk}`,
          remedy: 'end maintenance mode or manage them first',
        };
  }
  return undefined;
}
