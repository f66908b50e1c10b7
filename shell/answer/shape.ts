/** The type of a command's result. Its JSON Schema, text outline, XML rendering and conformance test derive from it. */
export type Shape = (Scalar | List | Members | Table | Either | Named) & {
  readonly about?: string | undefined;
  /** As a member, it may be absent. */
  readonly optional?: boolean;
  /** The value may be null. */
  readonly nullable?: boolean;
};

type Scalar =
  { readonly kind: 'text'; readonly values?: readonly string[] } | { readonly kind: 'number' | 'flag' | 'anything' };
interface List {
  readonly kind: 'list';
  /** The XML element name of an item. */
  readonly item: string;
  readonly of: Shape;
}
interface Members {
  readonly kind: 'object';
  readonly members: Readonly<Record<string, Shape>>;
}
/** A map with arbitrary keys. */
interface Table {
  readonly kind: 'byName';
  readonly of: Shape;
}
interface Either {
  readonly kind: 'either';
  readonly of: readonly Shape[];
}
/** A named shape, which may be recursive. */
interface Named {
  readonly kind: 'named';
  readonly name: string;
  of(): Shape;
}

export const text = (about?: string): Shape => ({ kind: 'text', about });
export const oneOf = (values: readonly string[], about?: string): Shape => ({ kind: 'text', values, about });
export const number = (about?: string): Shape => ({ kind: 'number', about });
export const flag = (about?: string): Shape => ({ kind: 'flag', about });
export const anything = (about?: string): Shape => ({ kind: 'anything', about });
export const list = (item: string, of: Shape, about?: string): Shape => ({ kind: 'list', item, of, about });
export const object = (members: Readonly<Record<string, Shape>>, about?: string): Shape => ({
  kind: 'object',
  members,
  about,
});
export const byName = (of: Shape, about?: string): Shape => ({ kind: 'byName', of, about });
export const either = (...of: readonly Shape[]): Shape => ({ kind: 'either', of });
export const named = (name: string, of: () => Shape): Shape => ({ kind: 'named', name, of });
export const maybe = (shape: Shape): Shape => ({ ...shape, optional: true });
export const orNull = (shape: Shape): Shape => ({ ...shape, nullable: true });

export const LINES: Shape = list('line', text());
