import { type FencingAction, mayBeSameBoot } from '../../clients/fencer/fencer.js';
import { isSameName, type NodeIdentity } from '../../clients/membership/registry.js';
import { type ClusterNodes, NO_TIME } from '../nodes/nodes.js';

/** Action ids that are remembered; the fencer's own history is no longer. */
const MAX_REMEMBERED = 500;
const MAX_RECENT = 32;

export const isPowerOff = ({ state, action }: FencingAction): boolean => state === 'success' && action !== 'on';

/** A fencing result, for the log. */
export function fencingText({ target, action, delegate, client, origin, state, reason }: FencingAction): string {
  const [was, how] = state === 'success' ? ['was', 'OK'] : ['was not', reason ?? 'Error'];
  if (action === 'on')
    return `${target} ${was} unfenced by ${delegate ?? 'the cluster'} at the request of ${client}@${origin}: ${how}`;
  return `Peer ${target} ${was} terminated (${action}) by ${delegate ?? 'the cluster'} on behalf of ${client}@${origin}: ${how}`;
}

/**
 * Which nodes are being fenced, and which were fenced and have not joined since. Every controller keeps it, so that
 * a result is not lost with the DC that requested it.
 */
export class FencingLedger {
  /** False while the fencer cannot tell which actions are pending. The last known ones still count. */
  isCurrent = true;
  private pending: readonly FencingAction[] = [];
  /** Ids of the actions whose results have been accounted for. */
  private readonly known = new Set<string>();
  private readonly fenced = new Map<string, NodeIdentity>();

  constructor(private readonly nodes: ClusterNodes) {}

  setPending(actions: readonly FencingAction[] | undefined): void {
    this.isCurrent = actions !== undefined;
    if (actions) this.pending = actions.filter(({ id, action }) => action !== 'on' && !this.known.has(id));
  }

  pendingFor(name: string): FencingAction[] {
    return this.pending.filter(({ target }) => isSameName(target, name));
  }

  get pendingTargets(): string[] {
    return this.pending.map(({ target }) => target);
  }

  mayBePending(name: string): boolean {
    return !this.isCurrent || this.pendingFor(name).length > 0;
  }

  /** Whether a success shows that the target runs nothing. It says nothing of a later boot that has joined since. */
  isConclusive({ target, boot }: FencingAction): boolean {
    const node = this.nodes.byName(target);
    return mayBeSameBoot(boot, node?.servingBoot) || boot === node?.boot;
  }

  /** Note a result, which may arrive by several routes. @returns whether it is new */
  end(id: string): boolean {
    if (this.known.has(id)) return false;
    this.pending = this.pending.filter((action) => action.id !== id);
    this.known.add(id);
    const [oldest = id] = this.known;
    if (this.known.size > MAX_REMEMBERED) this.known.delete(oldest);
    return true;
  }

  /**
   * A late report of this action must not hit a target that rejoins. While the target is absent the report still
   * counts, or this node would fence it again as the next DC; its join comes with another call of this.
   */
  accountedByDc(id: string): void {
    const action = this.pending.find((each) => each.id === id);
    if (!action || this.nodes.byName(action.target)?.controller !== 'absent') this.end(id);
  }

  hasEnded(id: string): boolean {
    return this.known.has(id);
  }

  get recent(): string[] {
    return [...this.known].slice(-MAX_RECENT);
  }

  /** @returns the node; undefined if the name is not one of this cluster */
  markFenced(name: string, boot?: string): NodeIdentity | undefined {
    const identity = this.nodes.registry.resolve(name);
    if (identity) this.fenced.set(identity.id, identity);
    const node = this.nodes.byName(name);
    if (node) Object.assign(node, { expected: 'down', servingBoot: undefined, fencedBoot: boot });
    if (node?.controller === 'absent' && node.member > 0) node.member = NO_TIME;
    if (node?.controller === 'joined') node.controller = 'expelled';
    return identity;
  }

  get fencedNodes(): readonly NodeIdentity[] {
    return [...this.fenced.values()];
  }

  /** A node may run resources again, or it is no longer known that it does not. */
  clear(id: string): void {
    this.fenced.delete(id);
  }
}
