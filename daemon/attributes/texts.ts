import { maskedValue, SECRET_NAMES } from '../../cib/options/secrets.js';
import { posixPattern } from '../../cib/posix/pattern.js';
import { formatInterval } from '../../cib/time/interval.js';
import type { AttributesRequest } from '../../lib/clients/attributes/live.js';
import type { ClusterEvent } from '../../lib/os/logging/events.js';
import type { AttributeChange, AttributeTable } from './attribute.js';

const masked = (name: string, value: string | undefined): string | undefined =>
  value && maskedValue(name, value, SECRET_NAMES);

/** The log message for a change. Scripts match this text. */
export function changeText(
  change: AttributeChange,
  source: string,
  idOf: (node: string) => string | undefined,
): string {
  const { name, setType, dampening } = change.attribute;
  if (change.kind === 'dampening') {
    if (dampening === 0) return `Update attribute ${name} to remove delay`;
    return `Update attribute ${name} delay to ${dampening}ms (${dampening / 1000})`;
  }
  const delay = dampening === 0 ? 'no' : formatInterval(dampening);
  const [before, after] = [change.before, change.after].map((value) => masked(name, value) ?? '(unset)');
  const what = `Setting ${name}[${change.node}] in ${setType}: ${before} -> ${after}`;
  return `${what} | from ${source} with ${delay} write delay and node XML ID ${idOf(change.node) ?? 'unknown'}`;
}

/** The structured event for a change of value. */
export function changeEvent(change: AttributeChange): ClusterEvent | undefined {
  if (change.kind !== 'value') return undefined;
  const { name } = change.attribute;
  return { kind: 'attribute', name, target: change.node, value: masked(name, change.after) };
}

export interface Refusal {
  text(client: string): string;
  /** The error for the client. Absent where Pacemaker reports success. */
  readonly reply?: string;
}

export const refusedUpdate = (reply: string): Refusal => ({
  reply,
  text: (client) => `Processed update request from client ${client}: Error (${reply})`,
});

/** Validates a request before it is multicast. */
export function refusal(
  request: Exclude<AttributesRequest, { kind: 'query' }>,
  table: AttributeTable,
): Refusal | undefined {
  if (request.kind !== 'update') return undefined;
  for (const { name, pattern, changes } of request.updates) {
    if (pattern && !posixPattern(name)) return refusedUpdate(`Bad regex '${name}'`);
    if (!pattern && changes === 'dampening' && !table.has(name)) {
      const reason = `Attribute ${name} does not exist`;
      return { text: (client) => `Processed update-delay request from client ${client}: Error (${reason})` };
    }
  }
  return undefined;
}
