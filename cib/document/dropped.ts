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
  /** The ids of the first objects that it changed. */
  readonly objects?: string;
  /** Present if the node has kept its whole configuration, because its journal does not have each dropped change. */
  readonly scope?: 'configuration';
}

export const droppedChangeId = (revision: string, time: number): string => `dropped-${revision}-${time}`;

type Named = Pick<DroppedChange, 'revision'> & Partial<Pick<DroppedChange, 'node' | 'scope'>>;

/** A configuration is named `REVISION@NODE`, because the cluster usually has a revision of that number too. */
export const nameOf = ({ revision, node, scope }: Named): string => (scope ? `${revision}@${node}` : revision);

export const isNamed = (change: Named, name: string): boolean => name === change.revision || name === nameOf(change);

export const isDroppedName = (text: string): boolean => /^\d+\.\d+\.\d+@/.test(text);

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
        ...(text('objects') && { objects: text('objects') }),
        ...(text('scope') === 'configuration' && { scope: 'configuration' as const }),
      };
    });
}

export const resolveRequest = (ids: readonly string[], resolved: 'redone' | 'restored' | 'dismissed'): Request =>
  updateNotices(ids.map((id) => new Element(DROPPED_CHANGE, { id, resolved })));

export const droppedText = ({ revision, command, objects, user, node, time, scope }: DroppedChange): string =>
  scope
    ? `${nameOf({ revision, node, scope })}: the configuration of ${node} (replaced ${time})`
    : `${revision}: ${command}${objects ? ` [${objects}]` : ''} (${user} on ${node}, ${time})`;

/** The subcommand of `crm cib` that brings it back. */
export const remedyOf = ({ scope }: DroppedChange): string => (scope ? 'restore' : 'redo');

/** Lines for the status commands. */
export function droppedWarnings(dropped: readonly DroppedChange[]): string[] {
  const section = (title: string, changes: readonly DroppedChange[]): string[] =>
    changes[0]
      ? [
          `${title} dropped when partitions merged:`,
          ...changes.map((change) => `  * ${droppedText(change)}`),
          `  Run 'crm cib ${remedyOf(changes[0])} REVISION' on that node, or 'crm cib dismiss REVISION|all'`,
        ]
      : [];
  const configurations = dropped.filter(({ scope }) => scope);
  const changes = dropped.filter(({ scope }) => !scope);
  return [...section('Configurations', configurations), ...section('Configuration changes', changes)];
}
