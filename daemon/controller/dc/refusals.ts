import { Exit } from '../../../cib/cluster/history/operation.js';
import type { NodeIdentity } from '../../clients/membership/registry.js';
import { earliest } from '../../host/machine.js';
import type { Holder } from '../interlock/holdings.js';
import type { GraphAction } from '../transition/graph.js';
import type { DcHost } from './host.js';

/** Between two attempts to release a holder. */
const RETRY_INTERVAL_MS = 10_000;

interface Remedies {
  probe(action: GraphAction): void;
  fence(node: NodeIdentity): void;
  recalculate(reason: string): void;
}

interface Refused {
  action: GraphAction;
  retryAt: number;
  /** The retry interval has passed, and no transition has had the action since. */
  isDue: boolean;
}

/** The keys of an anonymous clone's actions name instances, which change between transitions. */
const nameOf = ({ task, resource }: GraphAction): string => `${task} ${resource?.id}`;

/**
 * The DC's reaction when the interlock has refused an action. It has the holders probed, which either releases them or
 * shows the scheduler their copies, and sends the action no more meanwhile. A holder that stays unreachable is fenced.
 */
export class Refusals {
  private readonly refused = new Map<string, Refused>();

  constructor(
    private readonly host: DcHost,
    private readonly remedies: Remedies,
  ) {}

  get deadline(): number | undefined {
    return earliest(...[...this.refused.values()].map(({ retryAt }) => retryAt));
  }

  add(action: GraphAction): void {
    this.refused.set(nameOf(action), { action, retryAt: this.host.now + RETRY_INTERVAL_MS, isDue: false });
    for (const holder of this.obstacles(action)) this.probe(holder, action);
  }

  /** Whether an action was refused, and would be again. */
  blocks(action: GraphAction): boolean {
    const refused = this.refused.get(nameOf(action));
    const obstacles = refused ? this.obstacles(action) : [];
    if (!refused || obstacles.length === 0) return false;
    refused.action = action;
    if (!refused.isDue) return true;
    Object.assign(refused, { isDue: false, retryAt: this.host.now + RETRY_INTERVAL_MS });
    for (const holder of obstacles) if (!this.probe(holder, action)) this.fence(holder);
    return true;
  }

  /** Called after every event. A refusal is forgotten once it has no cause, or the scheduler has dropped its action. */
  proceed(): void {
    const { now } = this.host;
    for (const [key, refused] of this.refused) {
      const isReleased = this.obstacles(refused.action).length === 0;
      if (!isReleased && now < refused.retryAt) continue;
      if (isReleased || refused.isDue) this.refused.delete(key);
      else Object.assign(refused, { isDue: true, retryAt: now + RETRY_INTERVAL_MS });
      this.remedies.recalculate('Interlock refusal');
    }
  }

  private obstacles(action: GraphAction): Holder[] {
    const { interlock } = this.host;
    const claim = interlock.claimOf({ node: action.node?.id ?? '', resource: action.resource?.id ?? '' }, action);
    return claim ? interlock.holdings.obstacles(claim) : [];
  }

  /** @returns false if no controller reaches the holder */
  private probe(holder: Holder, refused: GraphAction): boolean {
    const { nodes, interlock, log } = this.host;
    const node = nodes.registry.byCibId(holder.node);
    if (!node) return false;
    const hosts = node.kind === 'cluster' ? [node.id] : interlock.holdings.nodesOf(node.id);
    const host = hosts.map((id) => nodes.get(Number(id))).find((each) => each?.controller === 'joined');
    if (!host) return false;
    log('notice', `Probing ${holder.resource} on ${node.name} for the interlock`);
    this.remedies.probe(probeOf(refused, holder.resource, node, node.kind === 'cluster' ? undefined : host.name));
    return true;
  }

  /** No device fences a guest, whose launcher has a limit of its own, or a node that was removed from the cluster. */
  private fence({ node: id, resource }: Holder): void {
    const { nodes, interlock, log } = this.host;
    const node = nodes.registry.byCibId(id);
    if (!node || interlock.holdings.isGuest(id)) interlock.nodeDown({ node: id });
    else if (this.host.isQuorate() && !nodes.byName(node.name)?.online) {
      log('warning', `Node ${node.name} will be fenced: the interlock cannot verify that ${resource} is stopped there`);
      this.remedies.fence(node);
    }
  }
}

/** A probe with the agent, parameters and timeout of a refused action. No action of a graph has the id 0. */
function probeOf(refused: GraphAction, id: string, node: NodeIdentity, router: string | undefined): GraphAction {
  const instance = /:(\d+)$/.exec(id)?.[1];
  const { CRM_meta_name: _, ...inherited } = refused.parameters;
  const parameters = {
    ...inherited,
    ...(instance !== undefined && { CRM_meta_clone: instance }),
    CRM_meta_on_node: node.name,
    CRM_meta_on_node_uuid: node.id,
  };
  return {
    ...refused,
    id: 0,
    task: 'monitor',
    key: `${id}_monitor_0`,
    node: { id: node.id, name: node.name },
    router,
    resource: refused.resource && { id, agent: refused.resource.agent },
    expected: Exit.notRunning,
    parameters,
    limit: undefined,
  };
}
