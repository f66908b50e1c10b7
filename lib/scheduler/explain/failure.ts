import { failures } from '../../../cib/cluster/failcounts.js';
import { withoutInstance } from '../../../cib/cluster/find.js';
import { Execution, intervalOf } from '../../../cib/cluster/history/operation.js';
import { executionText, exitText } from '../../../cib/cluster/history/text.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import type { Primitive, Resource } from '../../../cib/cluster/model/resource.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';
import type { Element } from '../../../cib/xml/element.js';

/** Describes the failed operation behind a ban, with the agent's exit reason. */
export function operationText({ cluster }: Resource, node: Node, id: string): string {
  const here = operationOn(node);
  if (here) return resultOf(here, ' there');
  for (const other of cluster.nodes) {
    const elsewhere = operationOn(other);
    if (elsewhere) return `${resultOf(elsewhere, ` on ${other.name}`)}: a fatal error bans it from all nodes`;
  }
  return `operation ${id} failed there`;

  function operationOn({ name }: Node): Element | undefined {
    for (const entries of cluster.history.get(name)?.values() ?? []) {
      for (const each of entries.elements('lrm_rsc_op')) if (each.id === id) return each;
    }
    return undefined;
  }
}

function resultOf(operation: Element, where = ''): string {
  const task = operation.get('operation') ?? '';
  const name = task === 'monitor' && intervalOf(operation) === 0 ? 'probe' : task;
  return `${name} failed${where} (${failureText(operation)})`;
}

/** The exit status means nothing after a timeout. */
export function failureText(operation: Element): string {
  const status = Number(operation.get('op-status'));
  const result = status === Execution.timeout ? executionText(status) : exitText(Number(operation.get('rc-code')));
  const reason = operation.get('exit-reason');
  return reason ? `${result}: ${reason}` : result;
}

/** Describes a ban caused by the fail count. */
export function countText(primitive: Primitive, node: Node): string {
  const { failCount } = failures(primitive, node, { effective: true, contained: true });
  if (failCount <= 0) return 'it failed there';
  const last = lastFailure(primitive, node);
  if (failCount < INFINITY_SCORE) {
    const threshold = `fail count reached the limit (migration-threshold=${primitive.migrationThreshold})`;
    return last ? `${threshold}; most recently, ${resultOf(last)}` : threshold;
  }
  const result = last ? resultOf(last, ' there') : 'it failed there';
  if (isFatal(primitive, node, 'start'))
    return `${result}: a failed start bans it from the node (start-failure-is-fatal)`;
  return isFatal(primitive, node, 'stop') ? `${result}: a failed stop bans it from the node` : result;
}

/** Whether an operation's fail count is INFINITY. */
function isFatal({ id }: Primitive, { attributes }: Node, task: string): boolean {
  return [...attributes].some(([name, value]) => {
    const [, resource = '', operation] = /^fail-count-([^#]+)#(.+)_0$/.exec(name) ?? [];
    return operation === task && value === 'INFINITY' && withoutInstance(resource) === withoutInstance(id);
  });
}

function lastFailure({ cluster, id, historyId = id }: Primitive, node: Node): Element | undefined {
  const histories = cluster.history.get(node.name);
  const entries = histories?.get(historyId) ?? histories?.get(withoutInstance(historyId));
  return entries?.elements('lrm_rsc_op').find((each) => each.id?.endsWith('_last_failure_0'));
}
