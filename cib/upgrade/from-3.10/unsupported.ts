import type { Element } from '../../xml/element.js';

const RETIRED_CLASSES = new Set(['nagios', 'upstart']);

export const isRetired = (element: Element): boolean =>
  RETIRED_CLASSES.has((element.get('class') ?? '').replace(/[A-Z]/g, (letter) => letter.toLowerCase()));

/** Identifies unsupported resources, and the elements that would be empty without them. */
export class Unsupported {
  readonly #templates = new Map<string, Element[]>();
  readonly #primitives = new Set<Element>();
  /** The ids of dropped resources. */
  readonly #ids = new Set<string>();

  constructor(root: Element) {
    const resources: Element[] = [];
    for (const element of root.walk()) {
      if (element.name === 'template' && element.id !== undefined) {
        this.#templates.set(element.id, [...(this.#templates.get(element.id) ?? []), element]);
        if (isRetired(element)) this.#ids.add(element.id);
      } else if (RESOURCE_KINDS.has(element.name)) {
        resources.push(element);
      }
    }
    for (const element of resources)
      if (element.name === 'primitive' && this.#isDropped(element)) this.#primitives.add(element);
    for (const element of resources) {
      if (this.#resource(element) && element.id !== undefined) this.#ids.add(element.id);
    }
  }

  /** A primitive whose template is missing is also dropped. */
  #isDropped(primitive: Element): boolean {
    const template = primitive.get('template');
    return isRetired(primitive) || (template !== undefined && this.#templatesOf(primitive).every(isRetired));
  }

  #templatesOf(primitive: Element): Element[] {
    return this.#templates.get(primitive.get('template') ?? '') ?? [];
  }

  #resource(element: Element): boolean {
    switch (element.name) {
      case 'primitive':
        return this.primitive(element);
      case 'group':
        return this.group(element);
      case 'clone':
        return this.clone(element);
      default:
        return this.bundle(element);
    }
  }

  readonly template = isRetired;
  readonly primitive = (element: Element): boolean => this.#primitives.has(element);
  readonly group = (group: Element): boolean => [...group.elements('primitive')].every(this.primitive);
  readonly clone = (clone: Element): boolean =>
    [...clone.walk()].every((element) => element.name !== 'primitive' || this.primitive(element));
  readonly bundle = (bundle: Element): boolean => bundle.child('rkt') !== undefined;

  /** The class of a primitive, its own or that of its template. */
  classOf(primitive: Element): string | undefined {
    const own = primitive.get('class');
    return own ?? this.#templatesOf(primitive)[0]?.get('class');
  }

  readonly reference = (reference: Element): boolean => this.#ids.has(reference.id ?? '');
  readonly resourceSet = (set: Element): boolean => [...set.elements('resource_ref')].every(this.reference);

  /** A constraint is dropped if one of the attributes names a dropped resource, or if it loses all its sets. */
  constraint(element: Element, attributes: readonly string[]): boolean {
    if (attributes.some((name) => this.#ids.has(element.get(name) ?? ''))) return true;
    const sets = [...element.elements('resource_set')];
    return sets.length > 0 && sets.every(this.resourceSet);
  }
}

const RESOURCE_KINDS = new Set(['primitive', 'group', 'clone', 'bundle']);
