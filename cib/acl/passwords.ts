/** Under ACLs, a user who may not write a password reads a mask. */
import {
  type Field,
  fieldsOf,
  maskedValue,
  namesIn,
  type Reading,
  SECRET,
  WITHHELD_DIGEST,
} from '../options/secrets.js';
import type { Element } from '../xml/element.js';

/** What such a user reads in place of a value. */
export const restrictedValue = (name: string, value: string, reading?: Reading): string =>
  value === '' || value === SECRET ? value : maskedValue(name, value, namesIn(reading), reading);

/** Changes the copy that the user will read. */
export function maskPasswords(view: Element, mayWrite: (element: Element) => boolean, reading?: Reading): void {
  const states = view.child('status')?.elements('node_state') ?? [];
  const parts = [view.child('configuration'), ...states.map((state) => state.child('transient_attributes'))];
  const fields = parts
    .flatMap((part) => (part ? fieldsOf(part, (name, value) => restrictedValue(name, value, reading) !== value) : []))
    .filter(({ element }) => !mayWrite(element));
  for (const { name, value, set } of fields) set(restrictedValue(name, value, reading));
  const names = maskedParameters(view, fields);
  for (const state of names.size > 0 ? states : [])
    for (const history of state.child('lrm')?.child('lrm_resources')?.elements() ?? [])
      withholdDigests(history, names.get(history.id?.split(':')[0]) ?? []);
}

/** The names of the masked parameters of each primitive, including those that it inherits or refers to. */
function maskedParameters(view: Element, fields: readonly Field[]): Map<string | undefined, string[]> {
  const byId = new Map<string | undefined, string[]>();
  for (const { element, name } of fields.filter(({ element }) => element.parent?.name === 'instance_attributes'))
    for (const { id } of [element, element.parent, element.parent?.parent] as Element[])
      byId.set(id, [...(byId.get(id) ?? []), name]);
  byId.delete(undefined);
  const found = new Map<string | undefined, string[]>();
  for (const primitive of byId.size > 0 ? (view.child('configuration')?.child('resources')?.walk() ?? []) : []) {
    if (primitive.name !== 'primitive') continue;
    const { parent } = primitive;
    const references = [...primitive.walk()].map((part) => part.get('id-ref'));
    const sources = [primitive.id, primitive.get('template'), parent?.id, parent?.parent?.id, ...references];
    found.set(
      primitive.id,
      sources.flatMap((id) => byId.get(id) ?? []),
    );
  }
  return found;
}

/** The secure digest stays if it covers none of the masked parameters. */
function withholdDigests(history: Element, names: readonly string[]): void {
  for (const entry of names.length > 0 ? history.elements() : []) {
    const uncovered = entry.get('op-secure-params')?.split(' ') ?? [];
    const isSafe = names.every((name) => uncovered.includes(name));
    for (const attribute of ['op-digest', 'op-restart-digest', ...(isSafe ? [] : ['op-secure-digest'])])
      if (entry.has(attribute)) entry.set(attribute, WITHHELD_DIGEST);
  }
}
