import type { Request } from '../../../cib/operations/request.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import type { LiveClient } from '../../clients/cib/client.js';

/** The matching elements of the CIB, without their children. @throws CibError */
export async function findElements(cib: LiveClient, xpath: string): Promise<readonly Element[]> {
  const request: Request = { operation: 'query', xpath, options: { noChildren: true } };
  try {
    const { output } = await cib.call(request);
    if (!output) return [];
    return output.name === 'xpath-query' ? output.elements() : [output];
  } catch (error) {
    if (error instanceof CibError && error.code === 'ENXIO') return [];
    throw error;
  }
}
