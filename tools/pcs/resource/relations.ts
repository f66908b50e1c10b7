import { RESOURCES } from '../../../cib/document/elements.js';
import { agentText } from '../../../cib/view/agent.js';
import { actionsOf, type ConfiguredConstraint, constraintsIn, resourceView } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { agentNameOf } from '../agents/name.js';
import type { PcsCommand } from '../cli/command.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { warnOfKind } from '../cli/older.js';
import { findElement, notFound, notOfType } from '../editing/elements.js';
import { byCharacters } from '../output/text.js';
import { containerOf } from './find.js';

/** Shows a resource's ordering and containment relations as a tree. */

/** A resource, whose members are relations, or a relation, whose members are resources. */
interface Entity {
  readonly id: string;
  readonly title: string;
  /** The title's suffix with --full. */
  readonly suffix: string;
  readonly details: readonly string[];
  readonly members: readonly string[];
  /** The id of the inverse relation. */
  readonly inverse?: string;
}

interface Branch {
  readonly entity: Entity;
  readonly ancestors: readonly string[];
  readonly members: Branch[];
  /** The entity is not expanded here, because it already appears earlier in the tree. */
  isLeaf: boolean;
}

export const relations: PcsCommand = {
  syntax: '<resource id> [--full]',
  help: 'Show the ordering and parent relations of a resource. --full adds constraint IDs and resource types.',
  options: ['f', 'full'],
  async run([id, ...more], context) {
    if (id === undefined || more.length > 0) throw new CommandLineError();
    const { cib } = await context.workspace();
    const resource = findElement(cib, id);
    if (!resource) throw new Refused(notFound(id, 'resource'));
    if (!RESOURCES.has(resource.name)) throw new Refused(notOfType(id, 'resource'));
    if (resourceView(resource).isFenceDevice) warnOfKind(context.reports, 'stonith resources');
    return { text: () => lines(treeFrom(cib, resource), context.has('full')) };
  },
};

/** Build the tree breadth first, expanding only the first occurrence of each entity. */
function treeFrom(cib: Element, resource: Element): Branch {
  const orders = constraintsIn(cib, 'order');
  const relationsById = new Map<string, Entity>();
  const resourceEntity = (element: Element): Entity => {
    const all = relationsOf(orders, element);
    for (const relation of all) relationsById.set(relation.id, relation);
    return { ...describe(element), members: all.map(({ id }) => id) };
  };
  const find = (id: string): Entity => relationsById.get(id) ?? resourceEntity(findElement(cib, id) as Element);
  const root: Branch = { entity: resourceEntity(resource), ancestors: [], members: [], isLeaf: false };
  const seen = new Set<string>();
  const queue = [root];
  for (const branch of queue) {
    const { entity, members } = branch;
    if (seen.has(entity.id)) {
      branch.isLeaf = true;
      continue;
    }
    seen.add(entity.id);
    const ancestors = [...branch.ancestors, entity.id];
    for (const next of entity.members.map(find)) {
      const leadsBack = next.inverse !== undefined && ancestors.includes(next.inverse) && next.members.length <= 1;
      if (!ancestors.includes(next.id) && !leadsBack)
        members.push({ entity: next, ancestors, members: [], isLeaf: false });
    }
    queue.push(...members);
  }
  return root;
}

function describe(element: Element): Omit<Entity, 'members'> {
  const agent = agentText(agentNameOf(element));
  const kind = element.name === 'primitive' ? agent : element.name === 'master' ? 'clone' : element.name;
  return { id: element.id ?? '', title: element.id ?? '', suffix: ` (resource: ${kind})`, details: [] };
}

/** The ids of containment relations have a colon, so they cannot collide with CIB ids. */
function relationsOf(orders: readonly ConfiguredConstraint[], resource: Element): Entity[] {
  const id = resource.id ?? '';
  const found = [
    ...orders.filter(({ primary, dependent }) => primary.id === id || dependent.id === id).map(orderEntity),
    ...orders.filter((order) => setMemberIds(order).includes(id)).map(setEntity),
  ];
  const inside = resource.elements().filter(({ name }) => RESOURCES.has(name));
  const members = inside.map((member) => member.id ?? '');
  if (resource.name !== 'primitive') {
    const details = members.length > 1 ? [`members: ${members.join(' ')}`] : [];
    found.push({ ...relation(`inner:${id}`, 'inner resource(s)', id), inverse: `outer:${id}`, details, members });
  }
  const container = containerOf(resource)?.id;
  if (container !== undefined) {
    const outer = relation(`outer:${container}`, 'outer resource', container);
    found.push({ ...outer, inverse: `inner:${container}`, details: [], members: [container] });
  }
  return found;
}

const relation = (id: string, title: string, cibId: string) => ({ id, title, suffix: ` (${cibId})` });

const setMemberIds = ({ sets }: ConfiguredConstraint): string[] => sets.flatMap(({ members }) => members);

/** Format the selected attributes of an order or set. */
const options = (element: Element, names: readonly string[]): string =>
  element
    .attributes()
    .filter(([name]) => names.includes(name))
    .sort(([a], [b]) => byCharacters(a, b))
    .map((pair) => pair.join('='))
    .join(' ');

const orderDetails = ({ element }: ConfiguredConstraint): string[] =>
  [options(element, ['symmetrical', 'kind', 'require-all', 'score'])].filter(Boolean);

function orderEntity(order: ConfiguredConstraint): Entity {
  const { id, primary, dependent } = order;
  const [first, then] = actionsOf(order);
  const details = [`${first} ${primary.id} then ${then} ${dependent.id}`, ...orderDetails(order)];
  return { ...relation(id, 'order', id), details, members: [primary.id, dependent.id] };
}

function setEntity(order: ConfiguredConstraint): Entity {
  const sets = order.sets.map(({ element, members }) => {
    const text = options(element, ['sequential', 'require-all', 'ordering', 'action', 'role', 'kind', 'score']);
    return `   set ${members.join(' ')}${text === '' ? '' : ` (${text})`}`;
  });
  const members = [...new Set(setMemberIds(order))].sort(byCharacters);
  return { ...relation(order.id, 'order set', order.id), details: [...orderDetails(order), ...sets], members };
}

/** The display order of relation types. */
const RANKS = ['inner resource(s)', 'outer resource', 'order', 'order set'];

function lines({ entity, members, isLeaf }: Branch, full: boolean, before = '', indent = ''): string[] {
  const title = `${before}${entity.title}${full ? entity.suffix : ''}${isLeaf ? ' [displayed elsewhere]' : ''}`;
  if (isLeaf) return [title];
  const sorted = [...members].sort(
    (a, b) => RANKS.indexOf(a.entity.title) - RANKS.indexOf(b.entity.title) || byCharacters(a.entity.id, b.entity.id),
  );
  const bar = members.length > 0 ? '|  ' : '   ';
  return [
    title,
    ...entity.details.map((detail) => `${indent}${bar}${detail}`),
    ...sorted.flatMap((member, at) => {
      const isLast = at === sorted.length - 1;
      return lines(member, full, `${indent}${isLast ? '`- ' : '|- '}`, `${indent}${isLast ? '   ' : '|  '}`);
    }),
  ];
}
