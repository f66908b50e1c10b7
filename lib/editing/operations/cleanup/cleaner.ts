import { mayBeActive } from '../../../../cib/cluster/history/operation.js';
import type { Cluster } from '../../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../../cib/cluster/model/node.js';
import type { Resource } from '../../../../cib/cluster/model/resource.js';
import { CibError } from '../../../../cib/result/error.js';
import { parseInterval } from '../../../../cib/time/interval.js';
import { xpathLiteral } from '../../../../cib/xpath/literal.js';
import type { Attributes } from '../../../clients/attributes/attributes.js';
import type { CibClient } from '../../../clients/cib/client.js';
import type { ControllerClient } from '../../../clients/controller/controller.js';
import { OperationFailed, type Remark } from '../operation.js';
import { historyName, routeTo } from './route.js';

/** The daemons that hold resource history and fail counts. */
export interface HistoryDaemons {
  readonly client: CibClient;
  readonly controller: ControllerClient;
  readonly attributes: Attributes;
}

/** Selects the failures to clear; all of them if `operation` is absent. */
export interface FailureFilter {
  readonly operation?: string | undefined;
  readonly interval?: string | undefined;
}

export type Target = readonly [Resource, Node];

/** Sends clean-up requests to the daemons, and reports their replies. */
export class Cleaner {
  private readonly replies: Promise<unknown>[] = [];

  constructor(
    private readonly daemons: HistoryDaemons,
    private readonly cluster: Cluster,
    private readonly remarks: Remark[],
  ) {}

  /**
   * Clean up primitives on nodes. With `failures`, a history is erased only if it has a matching failure. The DC reacts
   * to each request, so one clears a fail count everywhere: a service would move to any node that is usable earlier.
   */
  async cleanResources(
    targets: readonly Target[],
    only: Node | undefined,
    failures?: FailureFilter,
    confirmsStop = false,
  ): Promise<void> {
    for (const name of new Set(targets.map(([resource]) => historyName(resource))))
      await this.clearFailCounts(only?.name, name, failures);
    // Each instance of an anonymous clone would erase the same history again.
    const cleaned = new Set<string>();
    for (const [resource, node] of targets) {
      const key = `${historyName(resource)} ${node.name}`;
      const hasFailed = failures && !cleaned.has(key) && failuresOn(this.cluster, node, failures, resource).length > 0;
      if (!failures || hasFailed)
        this.eraseHistory(resource, node, hasFailed && confirmsStop && isUncertainOn(resource, node));
      cleaned.add(key);
      this.done(`Cleaned up ${resource.id} on ${node.name}`);
    }
  }

  /** Clear the matching failures of all resources on these nodes. */
  async cleanFailures(nodes: readonly Node[], only: Node | undefined, failures: FailureFilter): Promise<void> {
    await this.clearFailCounts(only?.name, undefined, failures);
    for (const node of nodes)
      for (const resource of new Set(failuresOn(this.cluster, node, failures)))
        if (only || node.online || !node.running.includes(resource)) this.eraseHistory(resource, node);
    this.done(`Cleaned up all resources on ${only?.name ?? 'all nodes'}`);
  }

  /** Erase the history of all resources on these nodes, so that they are probed again. */
  async refreshAll(nodes: readonly Node[], only: Node | undefined): Promise<void> {
    await this.clearFailCounts(only?.name, undefined, undefined);
    // A node that is lost cannot be probed, and its history is the only record of what may still run there.
    for (const node of nodes.filter(isReachable))
      for (const resource of this.cluster.resourcesById.values())
        if (resource.children.length === 0 && resource.probed.has(node)) this.eraseHistory(resource, node);
    // Report a single reply, as Pacemaker does.
    if (this.replies.length > 1) this.replies.push(Promise.all(this.replies.splice(0)));
  }

  /**
   * Wait for the controllers' replies.
   * @throws OperationFailed
   */
  async finish(): Promise<void> {
    const count = this.replies.length;
    if (count > 0) this.done(`Waiting for ${count} ${count === 1 ? 'reply' : 'replies'} from the controller`);
    for (const [index, reply] of this.replies.entries()) {
      try {
        await reply;
      } catch (error) {
        if (!(error instanceof CibError)) throw error;
        throw new OperationFailed(error.code, `Error: bad reply from controller: ${error.message}`);
      }
      this.done(`... got reply${index === count - 1 ? ' (done)' : ''}`);
    }
  }

  private done(text: string): void {
    this.remarks.push({ code: 'done', text });
  }

  private clearFailCounts(
    node: string | undefined,
    resource: string | undefined,
    failures: FailureFilter = {},
  ): Promise<void> {
    const { operation, interval } = failures;
    return this.daemons.attributes.clearFailures({ node, resource, operation, interval: intervalOf(interval) });
  }

  private eraseHistory(resource: Resource, node: Node, isStopped = false): void {
    const { client, controller } = this.daemons;
    const name = historyName(resource);
    const xpath = `//node_state[@uname=${xpathLiteral(node.name)}]//lrm_resource[@id=${xpathLiteral(name)}]`;
    // An offline node has no controller, and its history exists only in the CIB.
    const reply = node.online
      ? controller.forget(name, {
          ...routeTo(node),
          failureOnly: keepsNodeOnline(resource, node),
          ...(isStopped && { isStopped }),
        })
      : client.call({ operation: 'delete', xpath }).then(() => undefined);
    // `finish` handles a rejection, after all requests are sent.
    reply.catch(() => undefined);
    this.replies.push(reply);
  }
}

/** Whether a node awaits its fencing, and cannot be probed. A guest is fenced by the stop of its container. */
export const isLost = (node: Node): boolean => (node.unclean || node.remoteReset) && !isReachable(node);

const isUncertainOn = (resource: Resource, node: Node): boolean =>
  resource.cluster.history.get(node.name)?.get(historyName(resource))?.elements('lrm_rsc_op').some(mayBeActive) ===
  true;

/** In maintenance mode, a remote node stays online although the host of its connection is lost. */
const isReachable = ({ online, remote }: Node): boolean =>
  online && (!remote || remote.activeNodes.some((host) => host.online));

/**
 * Whether a resource is the working connection, container or virtual machine of a remote or guest node. Without its
 * history the scheduler would take that node for lost, and recover everything on it.
 */
export const keepsNodeOnline = (resource: Resource, host: Node): boolean =>
  !resource.failed &&
  resource.activeNodes.includes(host) &&
  resource.cluster.nodes.some(
    ({ online, remote }) => online && (remote === resource || remote?.container === resource),
  );

const intervalOf = (text: string | undefined): number | undefined =>
  text === undefined ? undefined : parseInterval(text);

/** The resources that have a matching failure on a node. */
export function failuresOn(
  { failedOperations, resourcesById }: Cluster,
  node: Node,
  { operation, interval }: FailureFilter,
  only?: Resource,
): Resource[] {
  return failedOperations.flatMap((entry) => {
    const resource = resourcesById.get(entry.get('rsc-id') ?? '');
    const matches =
      entry.get('uname')?.toLowerCase() === node.name.toLowerCase() &&
      (operation === undefined ||
        (entry.get('operation') === operation && Number(entry.get('interval') ?? 0) === (intervalOf(interval) ?? 0)));
    // The instances of an anonymous clone share their history.
    return resource && matches && (!only || historyName(resource) === historyName(only)) ? [resource] : [];
  });
}
