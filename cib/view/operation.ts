/** The operations of a resource. */

import { booleanValue } from '../options/boolean.js';
import { liveFinder } from '../references/finder.js';
import { tryInterval } from '../time/interval.js';
import type { Element } from '../xml/element.js';
import type { Definition } from './setting.js';
import { definitionsIn, Settings, type Subject } from './settings.js';

export interface OperationView {
  readonly element: Element;
  readonly name: string;
  /** 0 if the interval is missing or invalid. */
  readonly intervalMs: number;
  readonly role: string | undefined;
  readonly isEnabled: boolean;
  /** It is stored in the resource itself: not in its template, and not behind an `id-ref`. */
  readonly isOwn: boolean;
}

/** A template's operations, without those that the resource replaces by one of the same name and role. */
export function inheritedOperations(ofTemplate: readonly Element[], own: readonly Element[]): Element[] {
  const replaced = new Set(own.map(overrideKey));
  return ofTemplate.filter((operation) => !replaced.has(overrideKey(operation)));
}

/** A resource's operation replaces those of its template that have the same key. */
export function overrideKey(operation: Element): string {
  const role = operation.get('role')?.replace('Master', 'Promoted');
  const ordinary = role === undefined || /^(?:started|unpromoted|slave)$/i.test(role);
  return `${operation.get('name')} ${ordinary ? '' : role}`;
}

export function operationsOf(element: Element, template: Element | undefined, scope: Element): OperationView[] {
  const own = element.child('operations');
  const inherited = template?.child('operations');
  const reference = (own ?? inherited)?.get('id-ref');
  const listed = (holder: Element | undefined): Element[] => holder?.elements('op') ?? [];
  const all =
    reference === undefined
      ? listed(own).concat(inherited ? inheritedOperations(listed(inherited), listed(own)) : [])
      : listed(liveFinder(scope)('operations', reference));
  return all.map((op) => ({
    element: op,
    name: op.get('name') ?? '',
    intervalMs: millisecondsOf(op.get('interval') ?? '0') ?? 0,
    role: op.get('role'),
    isEnabled: booleanValue(op.get('enabled')) !== false,
    isOwn: op.parent === own,
  }));
}

/** The meta attributes of an action: the XML attributes of its `op`, if it has one, then its sets, then the defaults. */
export function operationMeta(subject: Subject, op: Element | undefined, defaults: Element | undefined): Settings {
  const attributes = (op?.attributes() ?? []).flatMap(([name, value]): Definition[] =>
    op && name !== 'id' ? [{ name, value, pair: op, entry: op, set: op, rule: undefined, isOwn: true }] : [],
  );
  const sets = [op, defaults].flatMap((owner) => definitionsIn(subject, [owner], 'meta_attributes'));
  return new Settings(subject, [...attributes, ...sets], 'meta_attributes');
}

const MAX_CACHED = 10_000;
const parsedDurations = new Map<string, number | undefined>();

/** Undefined for an invalid duration. Cached, because a configuration has few distinct ones. */
export function millisecondsOf(text: string): number | undefined {
  if (parsedDurations.size > MAX_CACHED) parsedDurations.clear();
  if (!parsedDurations.has(text)) parsedDurations.set(text, tryInterval(text));
  return parsedDurations.get(text);
}

/** An operation without settings or a recurrence. All that it does is to hide those of the resource's template. */
export const onlyHides = (operation: Element, template: Element | undefined): boolean =>
  (template?.child('operations')?.elements('op') ?? []).some((each) => overrideKey(each) === overrideKey(operation)) &&
  operation.get('interval') === '0' &&
  operation.elements().length === 0 &&
  operation.attributeNames().every((name) => ['id', 'name', 'interval', 'role'].includes(name));
