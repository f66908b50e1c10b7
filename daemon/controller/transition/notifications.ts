import type { GraphAction } from './graph.js';

/** By resource id without its instance number, the signatures of notifications. */
type Signatures = Map<string, Set<string>>;

const baseName = (id: string): string => id.replace(/:\d+$/, '');

/** The recipient, and all that its agent is told. */
const signatureOf = ({ node, resource, parameters }: GraphAction): string =>
  JSON.stringify([node?.id, resource, parameters]);

/** The action's resource, and the other members of its cloned group. */
function affectedBy({ resource, parameters }: GraphAction): string[] {
  const lists = ['active', 'inactive'].map((state) => parameters[`CRM_meta_notify_${state}_resource`] ?? '');
  return [resource?.id ?? '', ...lists.join(' ').split(' ')].map(baseName);
}

/**
 * The notifications that an aborted transition has delivered, so that the next does not repeat them. They leave no
 * history: if aborts came more often than a notification takes, the action that it announces would never begin.
 */
export class DeliveredNotifications {
  private previous: Signatures = new Map();
  private current: Signatures = new Map();

  /** An action has its result. That of a notification counts even if the agent has failed or timed out. */
  ended(action: GraphAction): void {
    if (action.task !== 'notify') return;
    const name = baseName(action.resource?.id ?? '');
    this.current.set(name, (this.current.get(name) ?? new Set<string>()).add(signatureOf(action)));
  }

  has(action: GraphAction): boolean {
    if (action.task !== 'notify') return false;
    return this.previous.get(baseName(action.resource?.id ?? ''))?.has(signatureOf(action)) === true;
  }

  /** Once an instance changes, an equal notification announces another change. */
  began(action: GraphAction): void {
    if (/^(?:notify|monitor|cancel)$/.test(action.task)) return;
    for (const name of affectedBy(action)) {
      this.previous.delete(name);
      this.current.delete(name);
    }
  }

  transitionEnded(wasAborted: boolean): void {
    this.previous = wasAborted ? this.current : new Map();
    this.current = new Map();
  }
}
