import type { Element } from '../xml/element.js';

/** Elements whose `id` attribute is a reference to another element. */
export const REFERENCE_ELEMENTS: ReadonlySet<string> = new Set(['resource_ref', 'obj_ref', 'role', 'role_ref']);

const ATTRIBUTES = new Map<string, readonly string[]>([
  ['rsc_location', ['rsc']],
  ['rsc_ticket', ['rsc']],
  ['rsc_colocation', ['rsc', 'with-rsc']],
  ['rsc_order', ['first', 'then']],
  ['primitive', ['template']],
  ['acl_permission', ['reference']],
  ['fencing-level', ['devices']],
  ...[...REFERENCE_ELEMENTS].map((name): [string, string[]] => [name, ['id']]),
]);
const ID_REF = ['id-ref'];

/** The attributes by which an element can refer to others. */
export const referenceAttributes = ({ name }: Element): readonly string[] => ATTRIBUTES.get(name) ?? ID_REF;

/** The ids that an element refers to. Unlike the schema's IDREFs, this includes the devices of a fencing level. */
export function targetsOf(element: Element): string[] {
  const targets: string[] = [];
  for (const name of referenceAttributes(element)) {
    const value = element.get(name);
    if (value) targets.push(...value.split(','));
  }
  return targets;
}

/** Point an element's references to one id at another id. */
export function retarget(element: Element, from: string, to: string): void {
  for (const name of referenceAttributes(element)) {
    const targets = element.get(name)?.split(',');
    if (targets) element.set(name, targets.map((id) => (id === from ? to : id)).join(','));
  }
}

/** The id by which other elements can refer to this one. */
export const ownId = (element: Element): string | undefined =>
  REFERENCE_ELEMENTS.has(element.name) ? undefined : element.id;
