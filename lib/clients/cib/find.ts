import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import type { CibClient } from './client.js';

/** The elements that match an XPath, with or without their children. Empty if nothing matches. @throws CibError */
export async function findElements(
  cib: Pick<CibClient, 'call'>,
  xpath: string,
  noChildren = false,
): Promise<Element[]> {
  try {
    const { output } = await cib.call({ operation: 'query', xpath, options: { noChildren } });
    if (!output) return [];
    return output.name === 'xpath-query' ? [...output.elements()] : [output];
  } catch (error) {
    if (error instanceof CibError && error.code === 'ENXIO') return [];
    throw error;
  }
}

/** The matching elements, or none if ACLs deny access. */
export async function findReadable(client: CibClient, xpath: string): Promise<Element[]> {
  try {
    return await findElements(client, xpath);
  } catch (error) {
    if (error instanceof CibError && error.code === 'EACCES') return [];
    throw error;
  }
}

/** The whole CIB, with its status. @throws CibError */
export async function queryCib(client: Pick<CibClient, 'call'>): Promise<Element> {
  const { output } = await client.call({ operation: 'query' });
  if (!output) throw new CibError('ENXIO', 'No CIB!');
  return output;
}
