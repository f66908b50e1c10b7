import type { Element } from '../../cib/xml/element.js';
import { asData } from '../../lib/command/data.js';
import { byName, either, list, maybe, named, object, type Shape, text } from '../../lib/shape/shape.js';

/** XML elements within a result. In JSON they become lists, keyed by element name. */
export class Elements {
  constructor(readonly list: readonly Element[]) {}

  toJSON(): unknown {
    return asData(this.list);
  }
}

/** An arbitrary element. */
export const ELEMENT: Shape = named('element', () => byName(either(text(), list('element', ELEMENT))));

/** Arbitrary elements. */
export const ELEMENTS: Shape = byName(
  either(text(), list('element', ELEMENT)),
  'Elements by name, each with its attributes, text and children',
);

/** Shapes by element name. Each element may occur any number of times. */
type Names = Readonly<Record<string, Shape>>;

const ORDER = maybe(text('Element names in document order, if they are interleaved'));

const lists = (names: Names): Record<string, Shape> => ({
  ...Object.fromEntries(Object.entries(names).map(([name, shape]) => [name, maybe(list(name, shape))])),
  ...(Object.keys(names).length > 1 ? { order: ORDER } : {}),
});

/** Elements of these names. */
export const elements = (names: Names): Shape => object(lists(names));

/**
 * @param attributes space-separated names; a trailing ? marks an optional one
 * @param within the allowed children
 */
export const element = (attributes: string, within: Names = {}): Shape =>
  object({
    ...Object.fromEntries(
      attributes
        .split(' ')
        .filter(Boolean)
        .map((name) => (name.endsWith('?') ? [name.slice(0, -1), maybe(text())] : [name, text()])),
    ),
    ...lists(within),
  });
