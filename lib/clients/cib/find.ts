import { CibError, ignoreCode } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import type { CibClient } from './client.js';

/**
 * The elements that match an XPath, with or without their children. Empty if nothing matches.
 * @throws CibError
 */
export async function findElements(
  cib: Pick<CibClient, 'call'>,
  xpath: string,
  noChildren = false,
): Promise<Element[]> {
  const reply = await cib.call({ operation: 'query', xpath, options: { noChildren } }).catch(ignoreCode('ENXIO'));
  if (!reply?.output) return [];
  return reply.output.name === 'xpath-query' ? reply.output.elements() : [reply.output];
}

/** The matching elements, or none if ACLs deny access. */
export const findReadable = async (client: CibClient, xpath: string): Promise<Element[]> =>
  (await findElements(client, xpath).catch(ignoreCode('EACCES'))) ?? [];

/** Pacemaker's report of an ambiguous attribute. */
export const matchLines = (name: string, pairs: readonly Element[]): string[] => [
  `Multiple attributes match name=${name}`,
  ...pairs.map((pair) => `  Value: ${pair.get('value') ?? '(null)'} \t(id=${pair.id ?? '<none>'})`),
];

/** ACLs have removed the attributes of the CIB's root. */
export class HiddenRoot extends CibError {
  constructor() {
    super('EACCES', 'permission denied: read access to /cib is required');
  }
}

/**
 * For commands that unpack the CIB, which needs the schema that its root names.
 * @throws HiddenRoot
 */
export function requireVisibleRoot(cib: Element): Element {
  if (cib.has('validate-with') || cib.has('epoch')) return cib;
  throw new HiddenRoot();
}

/**
 * The whole CIB, with its status.
 * @throws CibError
 */
export async function queryCib(client: Pick<CibClient, 'call'>): Promise<Element> {
  const { output } = await client.call({ operation: 'query' });
  if (!output) throw new CibError('ENXIO', 'No CIB!');
  return output;
}
