import { groupBy } from '../../order/lists.js';
import { Element, type Node } from '../../xml/element.js';
import { type Rewriter, rewrite } from '../rewrite.js';
import { ID_PREFIX, type Provenance } from './provenance.js';
import { replaceAttribute } from './references.js';

/** Converts legacy syntax: duplicate names in a set, ping nodes, master resources, and locations with several rules. */
export function convertElements(root: Element, provenance: Provenance): Element {
  const pings = [...root.walk()].filter((element) => element.name === 'node' && element.get('type') === 'ping');
  const copy = (element: Element, rewriter: Rewriter): Element =>
    promotedMax(rewriter.copy(element, withoutOverriddenPairs(element)), provenance);
  const locations = splitLocations(root);
  return rewrite(root, {
    copied: provenance.inherit,
    other: copy,
    named: {
      node: (node, rewriter) =>
        node.get('type') === 'ping'
          ? provenance.change(rewriter.copy(node).set('type', 'member'))
          : copy(node, rewriter),
      master: (master, rewriter) => promotableClone(master, rewriter, provenance),
      constraints: (section, rewriter) => {
        const constraints = copy(section, rewriter);
        for (const ping of pings) constraints.append(provenance.deriveAll(ban(ping.get('uname') ?? '')));
        return constraints;
      },
      rsc_location: (location, rewriter) =>
        rulesOf(location).length > 1 ? split(location, rewriter, provenance) : copy(location, rewriter),
      acl_permission: (permission, rewriter) => retargetPermission(copy(permission, rewriter), locations, provenance),
    },
  });
}

/** The children without overridden pairs. The first pair of a name applies, but "#default" cancels all earlier ones. */
function withoutOverriddenPairs(set: Element): Iterable<Node> {
  const effective = new Map<string, Element>();
  let repeated = false;
  for (const pair of set.elements('nvpair')) {
    const name = pair.get('name');
    if (name === undefined) continue;
    const before = effective.get(name);
    repeated ||= before !== undefined;
    if (!before || pair.get('value') === '#default' || before.get('value') === '#default') effective.set(name, pair);
  }
  if (!repeated) return set.children;
  return set.children.filter((child) => {
    if (child.kind !== 'element' || child.name !== 'nvpair') return true;
    const name = child.get('name');
    return name === undefined || effective.get(name) === child;
  });
}

function promotedMax(element: Element, provenance: Provenance): Element {
  const max = element.get('masters');
  if (max === undefined) return element;
  replaceAttribute(element, 'masters', 'promoted-max', max);
  return provenance.change(element);
}

function promotableClone(master: Element, rewriter: Rewriter, provenance: Provenance): Element {
  const clone = promotedMax(rewriter.shallow(master), provenance);
  clone.name = 'clone';
  const id = `${ID_PREFIX}promotable-legacy-${master.id ?? ''}-meta_attributes`;
  const promotable = new Element('nvpair', { id: `${id}-promotable`, name: 'promotable', value: 'true' });
  clone.append(provenance.deriveAll(new Element('meta_attributes', { id, score: 'INFINITY' }, [promotable])));
  for (const child of rewriter.nodes(master.children)) clone.append(child);
  return provenance.change(clone);
}

/** Keeps resources off a former ping node, which is now a member. */
function ban(node: string): Element {
  return new Element('rsc_location', {
    id: `${ID_PREFIX}ping-node-ban-${node}`,
    'rsc-pattern': '.*',
    node,
    score: '-INFINITY',
    'resource-discovery': 'never',
  });
}

const rulesOf = (location: Element): Element[] => [...location.elements('rule')];
const partId = ({ id }: { readonly id: string | undefined }, position: number): string =>
  `${ID_PREFIX}${id ?? ''}-${position}`;

/** The ids of the constraints that have replaced a location; empty if it was not split. */
export function partsOfLocation(constraints: Element, id: string): string[] {
  const parts: string[] = [];
  while (constraints.child('rsc_location', partId({ id }, parts.length + 1)))
    parts.push(partId({ id }, parts.length + 1));
  return parts;
}

/** One constraint for each rule, each with all of the resource sets and lifetimes. */
function split(location: Element, rewriter: Rewriter, provenance: Provenance): Element[] {
  return rulesOf(location).map((rule, i) => {
    const part = promotedMax(rewriter.shallow(location), provenance).set('id', partId(location, i + 1));
    const shared = (name: string): Element[] =>
      (rewriter.nodes(location.elements(name)) as Element[]).map((copy) =>
        i === 0 ? copy : provenance.deriveAll(copy),
      );
    for (const child of [...shared('resource_set'), ...rewriter.node(rule), ...shared('lifetime')]) part.append(child);
    return provenance.derive(part);
  });
}

/** Maps the id of each split location constraint to the ids of its parts. */
function splitLocations(root: Element): Map<string, string[]> {
  const locations = groupBy(root.walk(), ({ name, id }) => (name === 'rsc_location' ? id : undefined));
  const parts = new Map<string, string[]>();
  for (const [id, same] of locations) {
    if (!same.some((location) => rulesOf(location).length > 1)) continue;
    parts.set(
      id,
      same.flatMap(rulesOf).map((rule, i) => partId(rule.parent as Element, i + 1)),
    );
  }
  return parts;
}

/** A permission for a split constraint applies to all of its parts. */
function retargetPermission(
  permission: Element,
  locations: ReadonlyMap<string, string[]>,
  provenance: Provenance,
): Element {
  const parts = locations.get(permission.get('reference') ?? '');
  if (!parts) return permission;
  const xpath = `//*[${parts.map((id) => `@id = '${id}'`).join(' or ')}]`;
  replaceAttribute(permission, 'reference', 'xpath', xpath);
  return provenance.change(permission);
}
