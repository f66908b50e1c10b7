import type { Element } from '../../cib/xml/element.js';
import { type Expectation, free, withWords } from '../grammar/expectation.js';
import type { Reader } from '../grammar/reader.js';
import { NAME } from './patterns.js';

export const readName = (reader: Reader, expectation: Expectation = free('<id>')): string =>
  reader.need(NAME, 'Expected identifier', expectation)[0];

/** Store an optional `description=<text>`. */
export function readDescription(reader: Reader, element: Element): void {
  const pattern = reader.words[reader.at]?.isSubstituted ? /description=(.*)/i : /description=(.+)/i;
  const match = reader.take(pattern, withWords(free('description=<text>'), 'description='));
  if (!match) return;
  reader.beginClause();
  element.set('description', match[1] as string);
}

export const isOptionName = (name: string): boolean => /^[a-z_][\w.-]*$/i.test(name);

/** Store `name=value` as an XML attribute. A second value would silently replace the first, so it is refused. */
export function setOption(reader: Reader, element: Element, name: string, value: string): void {
  const earlier = element.get(name);
  if (!isOptionName(name)) reader.fail(`Invalid option name '${name}'`, reader.at - 1);
  if (earlier !== undefined && earlier !== value) reader.fail(givenTwice(name, earlier, value), reader.at - 1);
  element.set(name, value);
}

export const givenTwice = (name: string, first: string, second: string): string =>
  `${name} is given twice, as '${first}' and '${second}': remove one`;
