import { Cib } from '../../../cib/document/cib.js';
import { perform } from '../../../cib/operations/perform.js';
import type { Request } from '../../../cib/operations/request.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { serialize } from '../../../cib/xml/serialize.js';

/**
 * The scheduler's input with changes that the CIB has not accepted yet.
 * @throws CibError
 */
export async function withChanges(text: string, requests: readonly Request[], now: number): Promise<string> {
  if (requests.length === 0) return text;
  const cib = new Cib(parseXml(text));
  for (const request of requests) await perform(cib, request, { now });
  return serialize(cib.root);
}
