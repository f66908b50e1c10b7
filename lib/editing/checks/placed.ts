import type { Element } from '../../../cib/xml/element.js';
import { pathOf } from '../../../cib/xml/path.js';
import { violationsIn } from './schema.js';
import { faultyElements } from './values.js';

/**
 * Why a CIB violates its schema, in the words of a commit. libxml2 names only the last alternative that it has tried.
 * @param input the XML that the user has given, whose lines are named
 */
export async function schemaDiagnosis(cib: Element, input: Element | undefined, file?: string): Promise<string[]> {
  const elements = faultyElements(cib);
  const given = [...(input?.walk() ?? [])];
  const lineOf = (element: Element): number | undefined =>
    (input === cib ? element : given.find(({ name, id }) => name === element.name && id === element.id))?.line;
  return (await violationsIn({ cib }, input === cib)).map(({ text }) => {
    const element = elements.get(text);
    if (!element) return text;
    const line = lineOf(element);
    const place = line ? `${file === undefined ? 'line ' : `${file}:`}${line}: ` : '';
    return `${place}${text} (${pathOf(element)})`;
  });
}
