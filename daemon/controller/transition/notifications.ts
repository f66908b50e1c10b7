import { withoutInstance } from '../../../cib/cluster/find.js';
import type { GraphAction } from './graph.js';

/** The task that a post-notification reports; undefined for any other action. */
export const reportedBy = ({ parameters }: GraphAction): string | undefined =>
  parameters['CRM_meta_notify_type'] === 'post' ? parameters['CRM_meta_notify_operation'] : undefined;

/** The id of an action's resource, without its instance number. */
export const nameOf = ({ resource }: GraphAction): string => withoutInstance(resource?.id ?? '');

/** The recipient, and the occasion. */
const subjectOf = ({ node, resource, parameters }: GraphAction): string =>
  [node?.id, resource?.id, parameters['CRM_meta_notify_type'], parameters['CRM_meta_notify_operation']].join(' ');

/** All that the agent is told. */
const contentOf = ({ resource, parameters }: GraphAction): string => JSON.stringify([resource, parameters]);

/** The action's resource, and the other members of its cloned group. */
function affectedBy(action: GraphAction): string[] {
  const lists = ['active', 'inactive'].map((state) => action.parameters[`CRM_meta_notify_${state}_resource`] ?? '');
  return [nameOf(action), ...lists.join(' ').split(' ').map(withoutInstance)];
}

/**
 * The notifications that were delivered since the DC was idle, so that a later transition does not repeat them. They
 * leave no history: if aborts came more often than a notification takes, the action that it announces would never begin.
 */
export class DeliveredNotifications {
  /** By resource id without its instance number, the last content for each subject. */
  private readonly delivered = new Map<string, Map<string, string>>();

  /** An action has its result. That of a notification counts even if the agent has failed or timed out. */
  ended(action: GraphAction): void {
    if (action.task !== 'notify') return;
    const contents = this.delivered.get(nameOf(action)) ?? new Map<string, string>();
    this.delivered.set(nameOf(action), contents.set(subjectOf(action), contentOf(action)));
  }

  has(action: GraphAction): boolean {
    return action.task === 'notify' && this.delivered.get(nameOf(action))?.get(subjectOf(action)) === contentOf(action);
  }

  /** Once an instance changes, an equal notification announces another change. */
  began(action: GraphAction): void {
    if (/^(?:notify|monitor|cancel)$/.test(action.task)) return;
    for (const name of affectedBy(action)) this.delivered.delete(name);
  }

  clear(): void {
    this.delivered.clear();
  }
}
