import { withoutInstance } from '../../cib/cluster/find.js';
import { parameters } from '../../cib/cluster/meta.js';
import { primitivesOf } from '../../cib/cluster/model/relations.js';
import { unpack } from '../../cib/cluster/unpack.js';
import { RESOURCES } from '../../cib/document/elements.js';
import { CibError } from '../../cib/result/error.js';
import { isPlainSet } from '../../cib/view/precedence.js';
import { unusedId } from '../../cib/view/write.js';
import { Element } from '../../cib/xml/element.js';
import { SECRET } from '../../lib/agents/secrets.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { findResource } from '../../lib/editing/find-resource.js';

const KIND = 'instance_attributes';

/** Value of a parameter of a resource. @throws CibError `ENODEV` if there is no such resource */
export async function getParameter(client: CibClient, id: string, name: string): Promise<string | undefined> {
  return pairsOf(await resourceOf(client, id), name)[0]?.get('value');
}

/** @throws CibError `ENODEV` if there is no such resource, or if the request fails */
export async function setParameter(client: CibClient, id: string, name: string, value: string): Promise<void> {
  const resource = await resourceOf(client, id);
  const sets = pairsOf(resource, name).map(
    ({ id = '', parent }) => new Element(KIND, { id: parent?.id ?? '' }, [new Element('nvpair', { id, name, value })]),
  );
  if (sets.length === 0) {
    const setId = resource.elements(KIND).find(isPlainSet)?.id ?? unusedId([resource], `${id}-${KIND}`);
    const pair = new Element('nvpair', { id: unusedId([resource], `${setId}-${name}`), name, value });
    sets.push(new Element(KIND, { id: setId }, [pair]));
  }
  const input = new Element(resource.name, { id }, sets);
  await client.call({ operation: 'modify', section: 'resources', input });
}

/** @throws CibError `ENODEV` if there is no such resource, or if the request fails */
export async function removeParameter(client: CibClient, id: string, name: string): Promise<void> {
  for (const pair of pairsOf(await resourceOf(client, id), name))
    await client.call({
      operation: 'delete',
      section: 'resources',
      input: new Element('nvpair', { id: pair.id ?? '', name }),
    });
}

/** All primitive parameters that become secret if this parameter does: itself, and any that inherit or reference it. */
export async function affectedParameters(
  client: CibClient,
  id: string,
  name: string,
  now: number,
): Promise<{ id: string; name: string }[]> {
  const cib = (await client.call({ operation: 'query' })).output as Element;
  const resource = [...cib.walk()].find((each) => each.id === id && RESOURCES.has(each.name));
  if (!resource) return [];
  // Unlike the plain placeholder, this value cannot be confused with an existing secret.
  const value = `${SECRET}${id}`;
  const pairs = pairsOf(resource, name);
  for (const pair of pairs) pair.set('value', value);
  if (pairs.length === 0)
    resource.append(new Element(KIND, { id: value }, [new Element('nvpair', { id: `${value}-pair`, name, value })]));
  const cluster = unpack(cib, { now });
  return primitivesOf(cluster).flatMap((primitive) =>
    [undefined, ...cluster.nodes]
      .flatMap((node) => [...parameters(primitive, node)].filter((entry) => entry[1] === value))
      .map(([parameter]) => ({ id: primitive.unique ? primitive.id : withoutInstance(primitive.id), name: parameter })),
  );
}

async function resourceOf(client: CibClient, id: string): Promise<Element> {
  const resource = await findResource(client, id);
  if (!resource) throw new CibError('ENODEV', `Resource '${id}' not found`);
  return resource;
}

/** The ids of the nvpairs that hold a value of this parameter in the CIB itself. */
export async function plainTextIds(client: CibClient, id: string, name: string): Promise<string[]> {
  return allPairs(await resourceOf(client, id), name).flatMap((pair) =>
    pair.get('value') === SECRET ? [] : (pair.id ?? []),
  );
}

const allPairs = (resource: Element, name: string): Element[] =>
  resource.elements(KIND).flatMap((set) => set.elements('nvpair').filter((pair) => pair.get('name') === name));

/** The nvpairs that the parameter's single secret covers. Rules may give it other values in other nvpairs. */
function pairsOf(resource: Element, name: string): Element[] {
  const pairs = allPairs(resource, name);
  const chosen = pairs.find((pair) => pair.get('value') === SECRET) ?? pairs[0];
  return pairs.filter((pair) => pair.get('value') === chosen?.get('value'));
}
