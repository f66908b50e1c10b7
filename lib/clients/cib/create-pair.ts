import type { Request } from '../../../cib/operations/request.js';
import { CibError } from '../../../cib/result/error.js';
import { Element } from '../../../cib/xml/element.js';
import type { CibClient } from './client.js';
import { findElements } from './find.js';

/**
 * Sends the `modify` request for a new nvpair, on condition that no other client has created one since the search.
 * The condition is part of the request, so it costs no round trip, and unrelated changes do not fail it.
 * @param pairsPath the XPath of that search
 * @param count how many pairs it found
 * @returns false if nothing was written, and the caller must search again
 */
export async function createPair(
  client: CibClient,
  request: Request & { readonly input: Element },
  pairsPath: string,
  count: number,
): Promise<boolean> {
  const { section, input, ...rest } = request;
  if (client.backend === 'live' && section !== 'status') {
    try {
      await client.call({
        ...rest,
        xpath: `/cib/configuration[count(${pairsPath})=${count}]`,
        // The section may not exist yet.
        input: input.name === section ? new Element('configuration', {}, [input.clone()]) : input,
      });
      return true;
    } catch (error) {
      if (!(error instanceof CibError) || (error.code !== 'ENXIO' && error.code !== 'EACCES')) throw error;
      if ((await findElements(client, pairsPath)).length !== count) return false;
      // The owner is missing, or ACLs interfere: the plain request decides.
    }
  }
  await client.call(request);
  return true;
}
