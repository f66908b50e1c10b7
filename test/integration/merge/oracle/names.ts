/**
 * The generators name an object with two letters, and a rename appends or changes a digit: `pa`, `pa1`, `pa2`. So
 * the oracle reads an object's identity off its name, and never has to detect a rename as the merge does.
 */
import type { Element } from '../../../../cib/xml/element.js';

const NAME = /^[a-z]{2}\d?$/;

/** Whether the user chose this id. All others are generated. */
export const isChosen = (id: string | undefined): id is string => id !== undefined && NAME.test(id);

export const identityOf = (id: string): string => (isChosen(id) ? id.slice(0, 2) : id);

/** Elements whose `id` is a reference. */
export const REFERRING: ReadonlySet<string> = new Set(['resource_ref', 'obj_ref', 'role']);

/** Attributes that hold the id of an object. `devices` holds a list of them. */
export const REFERENCES: ReadonlySet<string> = new Set([
  'rsc',
  'with-rsc',
  'first',
  'then',
  'template',
  'reference',
  'id-ref',
  'devices',
]);

/** The ids that an element itself refers to. */
export function referencesOf(element: Element): string[] {
  if (REFERRING.has(element.name)) return [element.id as string];
  return element.attributes().flatMap(([name, value]) => (REFERENCES.has(name) ? value.split(',') : []));
}

/** The current name of each identity. */
export function namesIn(cib: Element): Map<string, string> {
  const names = new Map<string, string>();
  for (const { name, id } of cib.walk()) if (!REFERRING.has(name) && isChosen(id)) names.set(identityOf(id), id);
  return names;
}

/** Call the objects in a text by their current names. */
export const translate = (text: string, names: ReadonlyMap<string, string>): string =>
  text.replace(/(?<![\w-])[a-z]{2}\d?(?![\w-])/g, (word) => names.get(identityOf(word)) ?? word);
