/** Steps of the host engine that report each node's result with pcs's messages. */

import type { Step } from '../../../lib/hosts/driver.js';
import { isUnreachable, onEach } from '../../../lib/hosts/fanout.js';
import type { Fanout } from '../../../lib/hosts/steps/stack.js';
import type { PcsContext } from '../cli/context.js';
import { Refused } from '../cli/errors.js';
import { errorText, type Fields, type PcsdEngine } from './engine.js';

export interface StepMessages {
  /** Printed before the requests. */
  readonly heading?: string;
  /** Printed for each node that succeeded. */
  readonly success?: string;
  /** The heading of a combined error for all failed nodes. If unset, each node's error is reported separately. */
  readonly failure?: string;
  /** If set, collects the errors of unreachable nodes instead of failing. Nodes already in the map are skipped. */
  readonly unreachable?: Map<string, string>;
}

/** Creates a fanout that reports each node's result, and throws Refused if any node fails. */
export const reporting =
  (context: PcsContext, { heading, success, failure, unreachable }: StepMessages = {}): Fanout =>
  async (nodes, task) => {
    const { reports } = context;
    if (heading !== undefined) reports.info(heading);
    const problems: string[] = [];
    const remaining = nodes.filter((node) => !unreachable?.has(node));
    for (const result of await onEach(remaining, task)) {
      if (result.ok) {
        if (success !== undefined) reports.info(`${result.node}: ${success}`);
      } else if (context.has('skip-offline') && isUnreachable(result.error)) reports.warning(errorText(result));
      else if (unreachable && isUnreachable(result.error)) unreachable.set(result.node, errorText(result));
      else problems.push(errorText(result));
    }
    if (failure !== undefined && problems.length > 0) throw new Refused([failure, ...problems].join('\n'));
    for (const problem of problems) reports.error(problem);
    reports.check();
  };

const TITLES = {
  cluster_destroy: 'Deleting the cluster configuration on',
  cluster_disable: 'Disabling the cluster services on',
  cluster_enable: 'Enabling the cluster services on',
  set_corosync_conf: 'Copying corosync.conf to',
} as const;

/** A step that sends one request to each node. The requests are idempotent, and are not rolled back. */
export const requestStep = (
  { pcs, request }: PcsdEngine,
  nodes: readonly string[],
  action: keyof typeof TITLES,
  effect: Step['effect'],
  { form, ...messages }: StepMessages & { form?(node: string): Fields } = {},
): Step => ({
  name: action,
  title: `${TITLES[action]} ${nodes.join(', ')}`,
  isIrreversible: true,
  effect,
  run: () => reporting(pcs, messages)(nodes, (node) => request(node, action, form?.(node))),
});
