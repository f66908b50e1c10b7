import { Cib } from '../../../cib/document/cib.js';
import { perform } from '../../../cib/operations/perform.js';
import type { Element } from '../../../cib/xml/element.js';
import { serializePretty } from '../../../cib/xml/serialize.js';
import type { CibClient } from './client.js';
import { fileEnvironment } from './file-environment.js';

/**
 * A client for queries of a CIB that is already in memory.
 * @param now milliseconds since 1970
 */
export function documentClient(root: Element, now: number): CibClient {
  const cib = new Cib(root);
  const call: CibClient['call'] = (request) => perform(cib, request, fileEnvironment(now, [], undefined));
  return {
    backend: 'file',
    location: '',
    readsWholeCib: true,
    call,
    queryText: async (request) => serializePretty((await call(request)).output ?? root),
    close: async () => {},
  };
}
