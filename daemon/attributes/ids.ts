/** The XML ids of transient attributes. They are Pacemaker's, unless two names would share one. */
import { groupBy } from '../../cib/order/lists.js';
import { sanitizeId } from '../../cib/xml/name.js';
import type { Attribute, AttributeTable } from './attribute.js';

interface Named {
  readonly nodeId: string;
  readonly setId: string | undefined;
  readonly name: string;
  readonly hasNamesake?: boolean;
}

/** A name as it appears at the end of an id, with dots for the characters that an id cannot have. */
const inId = (name: string): string => sanitizeId(`_${name}`).slice(1);

/** Such a name has another id while it has a namesake. */
export const mayChangeId = (name: string): boolean => inId(name) !== name;

/** As in Pacemaker, instance attributes and utilization have the same default set id. */
export const setIdOf = ({ setId, nodeId }: Named): string => sanitizeId(setId ?? `status-${nodeId}`);

export function pairIdOf(pair: Named): string {
  const { name, hasNamesake } = pair;
  const suffix = hasNamesake && mayChangeId(name) ? `.${Buffer.from(name).toString('hex')}` : `-${inId(name)}`;
  return setIdOf(pair) + suffix;
}

/** The attributes whose names give the same id as that of another, if one of them is among `written`. */
export function namesakesOf(table: AttributeTable, written: readonly Attribute[]): Set<Attribute> {
  const ids = written.map(({ name }) => inId(name)).filter((id) => id.includes('.'));
  if (ids.length === 0) return new Set();
  const byId = groupBy(table.values(), ({ name }) => inId(name));
  const groups = ids.map((id) => byId.get(id) ?? []);
  return new Set(groups.filter(({ length }) => length > 1).flat());
}
