import { recordedId } from '../../cib/cluster/find.js';
import { parameters } from '../../cib/cluster/meta.js';
import { primitivesOf } from '../../cib/cluster/model/relations.js';
import { unpack } from '../../cib/cluster/unpack.js';
import { SECRET } from '../../cib/options/secrets.js';
import { CibError } from '../../cib/result/error.js';
import { type Definition, resourcesIn, settingsOf } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { setAttribute } from '../../lib/editing/edits.js';
import { changeCib } from '../../lib/editing/workspace.js';

const KIND = 'instance_attributes';

/**
 * Value of a parameter of a resource.
 * @param isRemovable ignore a value that `removeParameter` would leave, such as a template's
 * @throws CibError `ENODEV` if there is no such resource
 */
export async function getParameter(
  client: CibClient,
  id: string,
  name: string,
  isRemovable = false,
): Promise<string | undefined> {
  const resource = await resourceOf(client, id);
  return covered(resource, name).find(({ set }) => !isRemovable || set.parent === resource)?.value;
}

/** @throws CibError `ENODEV` if there is no such resource, or if the request fails */
export async function setParameter(client: CibClient, id: string, name: string, value: string): Promise<void> {
  await changeCib(client, (cib) => write(resourceIn(cib, id), name, value));
}

/** @throws CibError `ENODEV` if there is no such resource, or if the request fails */
export async function removeParameter(client: CibClient, id: string, name: string): Promise<void> {
  await changeCib(client, (cib) => {
    const resource = resourceIn(cib, id);
    for (const { set, entry } of covered(resource, name)) if (set.parent === resource) entry.remove();
  });
}

/** A value that the resource takes from elsewhere stays there for its other users. */
function write(resource: Element, name: string, value: string): void {
  const definitions = covered(resource, name);
  for (const { pair, isOwn } of definitions) if (isOwn) pair.set('value', value);
  if (definitions.length === 0 || definitions.some(({ isOwn }) => !isOwn)) setAttribute(resource, KIND, [name, value]);
}

/** All primitive parameters that become secret if this parameter does: itself, and any that inherit or reference it. */
export async function affectedParameters(
  client: CibClient,
  id: string,
  name: string,
  now: number,
): Promise<{ id: string; name: string }[]> {
  const cib = (await client.call({ operation: 'query' })).output as Element;
  // Unlike the plain placeholder, this value cannot be confused with an existing secret.
  const value = `${SECRET}${id}`;
  const resource = resourcesIn(cib).find((each) => each.id === id);
  if (!resource) return [];
  write(resource.element, name, value);
  const cluster = unpack(cib, { now });
  return primitivesOf(cluster).flatMap((primitive) =>
    [undefined, ...cluster.nodes]
      .flatMap((node) => [...parameters(primitive, node)].filter((entry) => entry[1] === value))
      .map(([parameter]) => ({ id: recordedId(primitive), name: parameter })),
  );
}

const resourceOf = async (client: CibClient, id: string): Promise<Element> =>
  resourceIn((await client.call({ operation: 'query', section: 'configuration' })).output as Element, id);

function resourceIn(cib: Element, id: string): Element {
  const resource = resourcesIn(cib).find((each) => each.id === id);
  if (!resource) throw new CibError('ENODEV', `Resource '${id}' not found`);
  return resource.element;
}

/** The ids of the nvpairs that hold a value of this parameter in the CIB itself. */
export async function plainTextIds(client: CibClient, id: string, name: string): Promise<string[]> {
  const definitions = settingsOf(await resourceOf(client, id), KIND).definitions(name);
  return definitions.flatMap(({ pair, value }) => (value === SECRET ? [] : (pair.id ?? [])));
}

/** The definitions that the parameter's single secret covers. Rules may give it other values in other sets. */
function covered(resource: Element, name: string): Definition[] {
  const all = settingsOf(resource, KIND).definitions(name);
  const chosen = all.find(({ value, isOwn }) => isOwn && value === SECRET) ?? all.find(({ rule }) => !rule) ?? all[0];
  return all.filter(({ value }) => value === chosen?.value);
}
