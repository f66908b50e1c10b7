import { failures } from '../../../cib/cluster/failcounts.js';
import { recordedId, withoutInstance } from '../../../cib/cluster/find.js';
import { Execution, isFailureEntry } from '../../../cib/cluster/history/operation.js';
import { readEntry } from '../../../cib/cluster/history/record.js';
import { exitText } from '../../../cib/cluster/history/text.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import type { Primitive } from '../../../cib/cluster/model/resource.js';
import type { Contribution } from '../../../cib/cluster/model/score-trace.js';
import { findConfig } from '../../../cib/cluster/operations/config.js';
import { operationMeta } from '../../../cib/cluster/operations/meta.js';
import { onFailOf } from '../../../cib/cluster/operations/on-fail.js';
import { operationsOn } from '../../../cib/cluster/placement/instances.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';
import type { Element } from '../../../cib/xml/element.js';

/** Describes the failure behind a ban, with the agent's exit reason. */
export function banText({ resource, node, failure = { resource, node }, detail }: Contribution): string {
  const failed = withoutInstance(failure.resource.id);
  const other = failed === withoutInstance(resource.id) ? undefined : failed;
  if (!failure.xml) return countText(failure.resource as Primitive, node, other);
  if (failure.node === node) return resultOf(failure.xml, ' there', other);
  return `${resultOf(failure.xml, ` on ${failure.node.name}`, other)}: ${detail} bans it from all nodes`;
}

/** The configured and the effective `on-fail` of a recorded operation. */
export function policyOf(primitive: Primitive, node: Node, entry: Element) {
  const { task, interval } = readEntry(entry);
  const policy = operationMeta(primitive, node, task, interval, findConfig(primitive, task, interval)).get('on-fail');
  return { task, policy, onFail: onFailOf(primitive, task, interval, policy) };
}

/** The failure that has blocked a resource, and why the cluster does not recover from it. */
export function blockingFailureText(primitive: Primitive): string | undefined {
  for (const node of primitive.activeNodes) {
    const entry = operationsOn(primitive, node).find(isFailureEntry);
    if (!entry) continue;
    const { task, policy, onFail } = policyOf(primitive, node, entry);
    if (onFail !== 'block') continue;
    const why =
      policy?.toLowerCase() === 'block'
        ? 'has on-fail=block'
        : `fencing is disabled; with fencing, ${node.name} would be fenced and recovery would go on`;
    return `Its ${task} failed on ${node.name}, and ${why}`;
  }
  return undefined;
}

/** A line for each failed stop or demotion that keeps one of these primitives active, with the agent's exit reason. */
export const failedStopLines = (primitives: readonly Primitive[]): string[] =>
  primitives.flatMap((primitive) =>
    primitive.activeNodes.flatMap((node) => {
      const entry = operationsOn(primitive, node).find(isFailureEntry);
      const hasFailed = entry && ['stop', 'demote'].includes(readEntry(entry).task);
      return hasFailed ? resultOf(entry, ` on ${node.name}`, withoutInstance(primitive.id)) : [];
    }),
  );

/** @param other the failed resource, if it is not the one that is being explained */
const resultOf = (operation: Element, where: string, other: string | undefined): string =>
  `${readEntry(operation).action}${other ? ` of ${other}` : ''} failed${where} (${failureText(operation)})`;

/** The exit status means nothing after a timeout. */
export function failureText(operation: Element): string {
  const { status, exit, result, reason } = readEntry(operation);
  return (status === Execution.timeout ? result : exitText(exit)) + (reason ? `: ${reason}` : '');
}

/** Describes a ban caused by the fail count. */
function countText(primitive: Primitive, node: Node, other: string | undefined): string {
  const unknown = `${other ?? 'it'} failed there`;
  const { failCount } = failures(primitive, node, { effective: true, contained: true });
  if (failCount <= 0) return unknown;
  const last = operationsOn(primitive, node).find(isFailureEntry);
  if (failCount < INFINITY_SCORE) {
    const threshold = `fail count${other ? ` of ${other}` : ''} reached the limit (migration-threshold=${primitive.migrationThreshold})`;
    return last ? `${threshold}; most recently, ${resultOf(last, '', other)}` : threshold;
  }
  const fatal = ['start', 'stop'].filter(
    (each) => node.attributes.get(`fail-count-${recordedId(primitive)}#${each}_0`) === 'INFINITY',
  );
  // The history keeps only the last failure, which may not be the one that set the count.
  const task = fatal.find((each) => each === last?.get('operation')) ?? fatal[0];
  const result = last && (!task || task === last.get('operation')) ? resultOf(last, ' there', other) : unknown;
  if (!task) return result;
  return `${result}: a failed ${task} bans it from the node${task === 'start' ? ' (start-failure-is-fatal)' : ''}`;
}
