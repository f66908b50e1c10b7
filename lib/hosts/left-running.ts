import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { CibError } from '../../cib/result/error.js';
import { overridesIn } from '../command/override.js';
import type { Environment } from '../os/environment.js';

/**
 * A shutdown stops neither unmanaged resources nor those of an unclean node. Once their node is removed, the cluster
 * would start them again.
 * @returns a warning, if the nodes have such resources and the user has accepted that
 * @throws CibError `EBUSY` if the user has not
 */
export function checkLeftRunning(
  { nodes, options }: Cluster,
  leaving: readonly string[],
  env: Environment,
): string | undefined {
  for (const { name, running, unclean, online, expectedUp } of nodes.filter((node) => leaving.includes(node.name))) {
    const isUnfenced = unclean && options.fencingEnabled;
    // Without fencing, a lost node counts as down.
    if (!online && expectedUp && !options.fencingEnabled) continue;
    const left = running.filter(({ managed, fenceDevice }) => !fenceDevice && (isUnfenced || !managed));
    if (left.length === 0) continue;
    const risk = `could start a second time (${left.map(({ id }) => `${id} on ${name}`).join(', ')})`;
    const [problem, remedy] = isUnfenced
      ? [`${name} has failed and is not fenced, so its resources ${risk}`, 'fence it first']
      : [`Unmanaged resources would keep running, and ${risk}`, 'end maintenance mode or manage them first'];
    if (overridesIn(env).includes('second-copy')) return problem;
    const confirmation = `power ${name} off and only then run \`stonith_admin --confirm ${name}\``;
    throw new CibError('EBUSY', `${problem}: ${remedy}, or ${confirmation} (--override second-copy accepts this)`);
  }
  return undefined;
}
