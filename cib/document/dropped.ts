/** Notices in the status section of configuration changes that were dropped when partitions merged. */
import type { Request } from '../operations/request.js';
import { Element } from '../xml/element.js';

const NOTICE = 'dropped_change';
export const DROPPED_XPATH = `/cib/status/${NOTICE}`;

/** It carries no part of the change itself, which may hold secrets: that stays on the node. */
export interface DroppedChange {
  readonly id: string;
  /** The revision that the change had in its own partition. */
  readonly revision: string;
  /** ISO 8601, UTC. */
  readonly time: string;
  readonly node: string;
  readonly user: string;
  /** Without its arguments. */
  readonly command: string;
}

export const droppedChangeId = (revision: string, time: number): string => `dropped-${revision}-${time}`;

export const noticesIn = (cib: Element): Element[] => cib.child('status')?.elements(NOTICE) ?? [];

/** The change was redone or dismissed. The notice stays, for nodes that are offline and still have the change. */
export const isResolved = (notice: Element): boolean => notice.has('resolved');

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

const update = (notices: Element[]): Request => ({
  operation: 'modify',
  section: 'status',
  input: new Element('status', {}, notices),
  options: { canCreate: true },
});

export const publishRequest = (changes: readonly DroppedChange[]): Request =>
  update(changes.map((change) => new Element(NOTICE, { ...change })));

export const resolveRequest = (ids: readonly string[], resolved: 'redone' | 'dismissed'): Request =>
  update(ids.map((id) => new Element(NOTICE, { id, resolved })));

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
