/** The type of a command's result. Its JSON Schema, text outline, XML rendering and conformance test derive from it. */
export type Shape<Value = unknown> = (Scalar | List | Members | Table | Either | Named) & {
  readonly about?: string | undefined;
  /** As a member, it may be absent. */
  readonly optional?: boolean;
  /** The value may be null. */
  readonly nullable?: boolean;
  /** Never present: it only carries the type for `ValueOf`. */
  readonly type?: readonly [Value];
};

/** The TypeScript type of the values that have a shape. */
export type ValueOf<Of extends Shape> = NonNullable<Of['type']>[0];

type Shapes = Readonly<Record<string, Shape>>;
export type ValuesOf<Of extends Shapes> = { readonly [Name in keyof Of]?: ValueOf<Of[Name]> } & {
  readonly [Name in keyof Of as undefined extends ValueOf<Of[Name]> ? never : Name]: ValueOf<Of[Name]>;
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
  readonly members: Shapes;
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

export const text = (about?: string): Shape<string> => ({ kind: 'text', about });
export const oneOf = <const Text extends string>(values: readonly Text[], about?: string): Shape<Text> => ({
  kind: 'text',
  values,
  about,
});
export const number = (about?: string): Shape<number> => ({ kind: 'number', about });
export const flag = (about?: string): Shape<boolean> => ({ kind: 'flag', about });
export const anything = (about?: string): Shape => ({ kind: 'anything', about });
export const list = <Item>(item: string, of: Shape<Item>, about?: string): Shape<readonly Item[]> => ({
  kind: 'list',
  item,
  of,
  about,
});
export const object = <Of extends Shapes>(members: Of, about?: string): Shape<ValuesOf<Of>> => ({
  kind: 'object',
  members,
  about,
});
export const byName = <Value>(of: Shape<Value>, about?: string): Shape<Readonly<Record<string, Value>>> => ({
  kind: 'byName',
  of,
  about,
});
export const either = <Of extends readonly Shape[]>(...of: Of): Shape<ValueOf<Of[number]>> => ({ kind: 'either', of });
export const named = <Value>(name: string, of: () => Shape<Value>): Shape<Value> => ({ kind: 'named', name, of });
export const maybe = <Value>(shape: Shape<Value>): Shape<Value | undefined> => ({ ...shape, optional: true });
export const orNull = <Value>(shape: Shape<Value>): Shape<Value | null> => ({ ...shape, nullable: true });

export const LINES: Shape = list('line', text());
