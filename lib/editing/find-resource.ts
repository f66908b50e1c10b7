import { RESOURCES } from '../../cib/document/elements.js';
import type { Element } from '../../cib/xml/element.js';
import { xpathLiteral } from '../../cib/xpath/literal.js';
import type { CibClient } from '../clients/cib/client.js';
import { findElements } from '../clients/cib/find.js';

/** The element of a resource by id, if there is one. */
export async function findResource(client: CibClient, id: string): Promise<Element | undefined> {
  const found = await findElements(client, `/cib/configuration/resources//*[@id=${xpathLiteral(id)}]`);
  return found.find(({ name }) => RESOURCES.has(name));
}
