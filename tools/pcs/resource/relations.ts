import type { Element } from '../../../cib/xml/element.js';
import { agentText } from '../../../lib/agents/name.js';
import { agentNameOf } from '../agents/name.js';
import type { PcsCommand } from '../cli/command.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { findElement, notOfType, notThere, RESOURCES } from '../editing/elements.js';
import { byCharacters } from '../output/text.js';
import { containerOf } from './find.js';

/** How a resource hangs together with others: by orders, and by what contains what. Shown as a tree. */

/** A resource, or a relation between resources: each has members of the other sort. */
interface Thing {
  readonly id: string;
  readonly title: string;
  /** What is shown behind the title with --full. */
  readonly more: string;
  readonly details: readonly string[];
  /** Ids of what it leads to, as they are shown. */
  readonly members: readonly string[];
  /** The relation that says the same from the other side. */
  readonly opposite?: string;
}

interface Branch {
  readonly thing: Thing;
  readonly above: readonly string[];
  readonly members: Branch[];
  /** It was met before, where its members are shown. */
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
    if (!resource) throw new Refused(notThere(id, 'resource'));
    if (!RESOURCES.includes(resource.name)) throw new Refused(notOfType(id, 'resource'));
    if (resource.get('class') === 'stonith') {
      context.reports.error('This command does not accept stonith resource.');
      context.reports.check();
    }
    return { text: () => lines(treeFrom(cib, resource), context.has('full')) };
  },
};

/** Breadth first: whatever is met again is shown where it was met first. */
function treeFrom(cib: Element, resource: Element): Branch {
  const relationsById = new Map<string, Thing>();
  const resourceThing = (element: Element): Thing => {
    const all = relationsOf(cib, element);
    for (const relation of all) relationsById.set(relation.id, relation);
    return { ...describe(element), members: all.map(({ id }) => id) };
  };
  const find = (id: string): Thing => relationsById.get(id) ?? resourceThing(findElement(cib, id) as Element);
  const root: Branch = { thing: resourceThing(resource), above: [], members: [], isLeaf: false };
  const seen = new Set<string>();
  const queue = [root];
  for (const branch of queue) {
    const { thing, members } = branch;
    if (seen.has(thing.id)) {
      branch.isLeaf = true;
      continue;
    }
    seen.add(thing.id);
    const above = [...branch.above, thing.id];
    for (const next of thing.members.map(find)) {
      const isReturn = next.opposite !== undefined && above.includes(next.opposite) && next.members.length <= 1;
      if (!above.includes(next.id) && !isReturn) members.push({ thing: next, above, members: [], isLeaf: false });
    }
    queue.push(...members);
  }
  return root;
}

function describe(element: Element): Omit<Thing, 'members'> {
  const agent = agentText(agentNameOf(element));
  const kind = element.name === 'primitive' ? agent : element.name === 'master' ? 'clone' : element.name;
  return { id: element.id ?? '', title: element.id ?? '', more: ` (resource: ${kind})`, details: [] };
}

/** Relations of a resource. Ids of those that are no constraints have a colon, which no id in a CIB has. */
function relationsOf(cib: Element, resource: Element): Thing[] {
  const id = resource.id ?? '';
  const orders = cib.child('configuration')?.child('constraints')?.elements('rsc_order') ?? [];
  const plain = orders.filter((order) => !order.child('resource_set'));
  const found = [
    ...plain.filter((order) => order.get('first') === id || order.get('then') === id).map(orderThing),
    ...orders.filter((order) => membersIn(order).includes(id)).map(setThing),
  ];
  const inside = resource.elements().filter(({ name }) => RESOURCES.includes(name));
  const members = inside.map((member) => member.id ?? '');
  if (resource.name !== 'primitive') {
    const details = members.length > 1 ? [`members: ${members.join(' ')}`] : [];
    found.push({ ...relation(`inner:${id}`, 'inner resource(s)', id), opposite: `outer:${id}`, details, members });
  }
  const container = containerOf(resource)?.id;
  if (container !== undefined) {
    const outer = relation(`outer:${container}`, 'outer resource', container);
    found.push({ ...outer, opposite: `inner:${container}`, details: [], members: [container] });
  }
  return found;
}

const relation = (id: string, title: string, shown: string) => ({ id, title, more: ` (${shown})` });

const membersIn = (order: Element): string[] =>
  order.elements('resource_set').flatMap((set) => set.elements('resource_ref').map(({ id = '' }) => id));

/** Options of an order or a set that are worth telling. */
const options = (element: Element, names: readonly string[]): string =>
  element
    .attributes()
    .filter(([name]) => names.includes(name))
    .sort(([a], [b]) => byCharacters(a, b))
    .map((pair) => pair.join('='))
    .join(' ');

const ofOrder = (order: Element): string[] =>
  [options(order, ['symmetrical', 'kind', 'require-all', 'score'])].filter(Boolean);

function orderThing(order: Element): Thing {
  const [first = '', then = ''] = [order.get('first'), order.get('then')];
  const actions = [order.get('first-action') ?? 'start', order.get('then-action') ?? 'start'];
  const line = `${actions[0]} ${first} then ${actions[1]} ${then}`;
  const id = order.id ?? '';
  return { ...relation(id, 'order', id), details: [line, ...ofOrder(order)], members: [first, then] };
}

function setThing(order: Element): Thing {
  const sets = order.elements('resource_set').map((set) => {
    const said = options(set, ['sequential', 'require-all', 'ordering', 'action', 'role', 'kind', 'score']);
    const members = set.elements('resource_ref').map(({ id }) => id);
    return `   set ${members.join(' ')}${said === '' ? '' : ` (${said})`}`;
  });
  const id = order.id ?? '';
  const members = [...new Set(membersIn(order))].sort(byCharacters);
  return { ...relation(id, 'order set', id), details: [...ofOrder(order), ...sets], members };
}

/** What comes first among the relations of a resource. */
const RANKS = ['inner resource(s)', 'outer resource', 'order', 'order set'];

function lines({ thing, members, isLeaf }: Branch, full: boolean, before = '', indent = ''): string[] {
  const title = `${before}${thing.title}${full ? thing.more : ''}${isLeaf ? ' [displayed elsewhere]' : ''}`;
  if (isLeaf) return [title];
  const sorted = [...members].sort(
    (a, b) => RANKS.indexOf(a.thing.title) - RANKS.indexOf(b.thing.title) || byCharacters(a.thing.id, b.thing.id),
  );
  const bar = members.length > 0 ? '|  ' : '   ';
  return [
    title,
    ...thing.details.map((detail) => `${indent}${bar}${detail}`),
    ...sorted.flatMap((member, at) => {
      const isLast = at === sorted.length - 1;
      return lines(member, full, `${indent}${isLast ? '`- ' : '|- '}`, `${indent}${isLast ? '   ' : '|  '}`);
    }),
  ];
}
