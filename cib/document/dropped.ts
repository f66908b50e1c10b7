/** Notices in the status section of configuration changes that were dropped when partitions merged. */
import type { Request } from '../operations/request.js';
import { Element } from '../xml/element.js';
import { isResolved, noticesNamed, updateNotices } from './notices.js';

export const DROPPED_CHANGE = 'dropped_change';

/** Metadata of a dropped change. The change itself may contain secrets, so it stays on its node. */
export interface DroppedChange {
  readonly id: string;
  /** The revision that the change had in its own partition. */
  readonly revision: string;
  /** ISO 8601, UTC. */
  readonly time: string;
  readonly node: string;
  readonly user: string;
  /** The command name, without arguments. */
  readonly command: string;
}

export const droppedChangeId = (revision: string, time: number): string => `dropped-${revision}-${time}`;

export const noticesIn = (cib: Element): Element[] => noticesNamed(cib, DROPPED_CHANGE);

export function unresolvedChanges(notices: readonly Element[]): DroppedChange[] {
  return notices
    .filter((notice) => !isResolved(notice))
    .map((notice) => {
      const text = (name: keyof DroppedChange) => notice.get(name) ?? '';
      return {
        id: text('id'),
        revision: text('revision'),
        time: text('time'),
        node: text('node'),
        user: text('user'),
        command: text('command'),
      };
    });
}

export const resolveRequest = (ids: readonly string[], resolved: 'redone' | 'dismissed'): Request =>
  updateNotices(ids.map((id) => new Element(DROPPED_CHANGE, { id, resolved })));

/** Lines for the status commands. */
export function droppedWarnings(changes: readonly DroppedChange[]): string[] {
  if (changes.length === 0) return [];
  return [
    'Configuration changes dropped when partitions merged:',
    ...changes.map(
      ({ revision, command, user, node, time }) => `  * ${revision}: ${command} (${user} on ${node}, ${time})`,
    ),
    "  Run 'crm cib redo REVISION' on that node, or 'crm cib dismiss REVISION|all'",
  ];
}
