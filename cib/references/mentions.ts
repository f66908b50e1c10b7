/** Places that name a resource or node in free text, where no schema checks that it exists. */
import type { Element } from '../xml/element.js';

/** The index key of locations with `rsc-pattern`. It is not a valid id. */
export const ANY_RESOURCE = '*';

const NONE: readonly string[] = [];

export const idsInXpath = (xpath: string): string[] =>
  [...xpath.matchAll(/@(?:id|rsc)\s*=\s*(['"])(.*?)\1/g)].map((match) => match[2] as string);

/** The attribute whose whole value is the name of a node. */
export function nodeAttributeOf(element: Element): string | undefined {
  const { name } = element;
  if (name === 'expression') {
    const isLiteral = (element.get('value-source') ?? 'literal') === 'literal';
    return isLiteral && element.get('attribute') === '#uname' ? 'value' : undefined;
  }
  return name === 'rsc_location' ? 'node' : name === 'fencing-level' ? 'target' : undefined;
}

export function mentionsOf(element: Element): readonly string[] {
  if (element.name === 'nvpair') {
    const name = element.get('name') ?? '';
    if (name.startsWith('master-')) return [name.slice('master-'.length)];
    const isList = name === 'container' || name === 'pcmk_host_list' || name === 'pcmk_host_map';
    return isList ? (element.get('value') ?? '').split(/[\s,;:=]+/) : NONE;
  }
  if (element.name === 'acl_permission') return idsInXpath(element.get('xpath') ?? '');
  const attribute = nodeAttributeOf(element);
  if (attribute === undefined) return NONE;
  return [element.get(attribute) ?? [], element.has('rsc-pattern') ? ANY_RESOURCE : []].flat();
}

/** Whether a primitive or template connects to a remote node, which is named after the primitive. */
export const hasRemoteAgent = (resource: Element): boolean =>
  resource.get('type') === 'remote' && resource.get('provider') === 'pacemaker';
