import { Action, ActionFlag } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';

/** Finds or creates an action that belongs to no resource. */
export function clusterAction(
  cluster: Cluster,
  key: string,
  task: string,
  node: Node | undefined,
  optional: boolean,
): Action {
  let action = cluster.actionsByKey.get(key);
  if (!action) {
    action = new Action(
      cluster.nextActionId++,
      undefined,
      key,
      task,
      0,
      node,
      ActionFlag.runnable | ActionFlag.optional,
    );
    cluster.actions.push(action);
    cluster.actionsByKey.set(key, action);
  }
  if (node) action.node ??= node;
  if (!optional) action.optional = false;
  return action;
}

/** Finds or creates a pseudo-action. It is optional until an ordering requires it. */
export function pseudoAction(cluster: Cluster, name: string): Action {
  const known = cluster.actionsByKey.get(name);
  if (known) return known;
  const action = clusterAction(cluster, name, name, undefined, true);
  action.add(ActionFlag.pseudo | ActionFlag.runnable);
  return action;
}
