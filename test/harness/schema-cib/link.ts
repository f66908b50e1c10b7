/** Points the references of a generated configuration at elements that exist. */
import type { Element } from '../../../cib/xml/element.js';
import type { Random } from '../../simulator/random.js';

export const UNRESOLVED = '?';

const RESOURCES = ['primitive', 'group', 'clone', 'master', 'bundle'];
/** The `id` of these is not an XML ID. */
const NOT_REFERABLE = ['node', 'acl_target', 'role', 'role_ref', 'obj_ref', 'resource_ref'];

export function link(random: Random, configuration: Element): void {
  const resources = configuration.child('resources') as Element;
  const templates = resources.elements('template');
  if (templates.length === resources.elements().length) (templates[0] as Element).name = 'primitive';
  // A removal can take the target of another reference with it.
  let isComplete = false;
  while (!isComplete) {
    const elements = [...configuration.walk()];
    const targets = elements.filter(({ id, name }) => id !== undefined && !NOT_REFERABLE.includes(name));
    const references = elements.flatMap((element) =>
      element
        .attributeNames()
        .filter((name) => element.get(name) === UNRESOLVED)
        .map((name) => ({ element, name, fitting: targets.filter((target) => fits(element, name, target)) })),
    );
    const dangling = references.filter(({ fitting }) => fitting.length === 0);
    for (const { element, name } of dangling) drop(element, name);
    isComplete = dangling.length === 0;
    if (isComplete) for (const { element, name, fitting } of references) choose(random, element, name, fitting);
  }
  // Users have a namespace of their own.
  const user = configuration.child('acls')?.child('acl_target');
  const others = [...resources.elements(), ...(configuration.child('alerts')?.elements() ?? [])];
  user?.set('id', random.pick([...others.map(({ id }) => id as string), 'n1', 'jo@example.org']));
}

function fits(element: Element, name: string, target: Element): boolean {
  if (name === 'id-ref') {
    const isFinal = !target.some((part) => part.name === element.name && part.has('id-ref'));
    return target.name === element.name && isFinal;
  }
  if (name === 'template') return target.name === 'template';
  if (name === 'devices') return target.name === 'primitive';
  if (name === 'reference' || name === 'ref') return true;
  if (element.name === 'role' || element.name === 'role_ref') return target.name === 'acl_role';
  if (target.name === 'tag' || target.name === 'template') return element.name !== 'obj_ref';
  const holder = target.parent?.name === 'group' ? target.parent.parent : target.parent;
  return RESOURCES.includes(target.name) && holder?.name === 'resources';
}

/** A constraint or tag names each resource once, if there are enough. */
function choose(random: Random, element: Element, name: string, fitting: readonly Element[]): void {
  const owner = element.name === 'resource_ref' ? element.parent?.parent : name === 'id' ? element.parent : element;
  const ids = random.shuffle(fitting.map(({ id }) => id as string));
  const unused = ids.filter((id) => !owner?.some(({ flat }) => flat.includes(id)));
  const count = name === 'devices' ? 1 + random.below(2) : 1;
  element.set(name, (unused.length > 0 ? unused : ids).slice(0, count).join(','));
}

function drop(element: Element, name: string): void {
  if (name === 'template') element.set('class', 'lsb').set('type', 'Thing').unset(name);
  else if (element.name === 'operations') element.unset(name);
  else removeWithOwners(element);
}

function removeWithOwners(element: Element): void {
  const { parent } = element;
  element.remove();
  if (parent && /^(rule|lifetime|rsc_(?!defaults).*)$/.test(parent.name)) removeWithOwners(parent);
}
