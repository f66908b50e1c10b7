import { printableId } from '../../../cib/cluster/model/relations.js';
import { ctime } from '../../../cib/time/ctime.js';
import type { Element } from '../../../cib/xml/element.js';
import { item, list, type Outline } from '../../command/outline.js';
import { type NodeHistory, operationFields, type ShownHistory } from '../history.js';
import { displayName } from '../node-state.js';
import type { Show } from '../view.js';

/**
 * Operations or fail counts of each node.
 * @param title the prefix of each node name
 */
export const historyText = (nodes: readonly NodeHistory[], show: Show, title = 'Node: '): Outline[] =>
  nodes
    .filter(({ resources }) => resources.length > 0)
    .map(({ node, resources }) =>
      list(
        `${title}${displayName(node, show.nodeId)}`,
        resources.map((history) => entryText(history, show)),
      ),
    );

function entryText(history: ShownHistory, show: Show): Outline {
  const { id, resource, operations } = history;
  if (operations.length === 0) return item(headText(id, history));
  return list(
    headText(printableId(resource), history),
    operations.map((operation) => item(operationText(operation, show))),
  );
}

function headText(id: string, { resource, failures: { failCount, lastFailure } }: ShownHistory): string {
  const count = failCount > 0 ? ` fail-count=${failCount}` : '';
  const last = lastFailure > 0 ? ` last-failure='${ctime(lastFailure)}'` : '';
  return `${id}: migration-threshold=${resource.migrationThreshold}${count}${last}`;
}

function operationText(operation: Element, show: Show): string {
  const { call, task, rc, rc_text, ...times } = operationFields(operation, show);
  const details = Object.entries(times).flatMap(([name, value]) => (value ? `${name}="${value}"` : []));
  if (show.timing) details.push(`rc=${rc} (${rc_text})`);
  return `(${call}) ${task}${details.length > 0 ? `: ${details.join(' ')}` : ''}`;
}
