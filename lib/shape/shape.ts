/**
 * Describes JSON: a command's result, a request, a message or a file. The TypeScript type and the check (`check.ts`)
 * derive from it, and so do a result's JSON Schema, text outline and XML rendering.
 */
export type Shape = (Scalar | List | Members | Table | Either | Named) & {
  readonly about?: string | undefined;
  /** As a member, it may be absent. */
  readonly optional?: boolean;
  /** The value may be null. */
  readonly nullable?: boolean;
  /** A further condition on the value. */
  readonly test?: (value: never) => boolean;
};

/** A shape with its TypeScript type. `type` is never present: it is a function so that it is checked both ways. */
export type ShapeOf<Value> = Shape & { readonly type?: (value: Value) => Value };

/** The TypeScript type of the values that have a shape. */
export type ValueOf<Of extends Shape> = Of extends { readonly type?: (value: never) => infer Value } ? Value : unknown;

type Shapes = Readonly<Record<string, Shape>>;
export type ValuesOf<Of extends Shapes> = { readonly [Name in keyof Of]?: ValueOf<Of[Name]> } & {
  readonly [Name in keyof Of as undefined extends ValueOf<Of[Name]> ? never : Name]: ValueOf<Of[Name]>;
};

type Variants = Readonly<Record<string, Shapes>>;
export type VariantsOf<Of extends Variants> = {
  [Kind in keyof Of]: { readonly kind: Kind } & ValuesOf<Of[Kind]>;
}[keyof Of];

type Scalar =
  { readonly kind: 'text'; readonly values?: readonly string[] } | { readonly kind: 'number' | 'flag' | 'anything' };
interface List {
  readonly kind: 'list';
  /** The XML element name of an item. */
  readonly item: string;
  readonly of: Shape;
  /** For a tuple, the shape at each position. */
  readonly items?: readonly Shape[];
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
  /** For objects that their `kind` tells apart, the other members of each. */
  readonly byKind?: Variants;
}
/** A named shape, which may be recursive. */
interface Named {
  readonly kind: 'named';
  readonly name: string;
  of(): Shape;
}

export const text = (about?: string): ShapeOf<string> => ({ kind: 'text', about });
export const oneOf = <const Text extends string>(values: readonly Text[], about?: string): ShapeOf<Text> => ({
  kind: 'text',
  values,
  about,
});
export const number = (about?: string): ShapeOf<number> => ({ kind: 'number', about });
export const flag = (about?: string): ShapeOf<boolean> => ({ kind: 'flag', about });
export const anything = (about?: string): ShapeOf<unknown> => ({ kind: 'anything', about });
export const list = <Item>(item: string, of: ShapeOf<Item>, about?: string): ShapeOf<readonly Item[]> => ({
  kind: 'list',
  item,
  of,
  about,
});
export const listOf = <Item>(of: ShapeOf<Item>): ShapeOf<readonly Item[]> => list('item', of);
export const tuple = <Of extends readonly Shape[]>(
  ...items: Of
): ShapeOf<{ readonly [At in keyof Of]: ValueOf<Of[At]> }> => ({
  kind: 'list',
  item: 'item',
  of: { kind: 'either', of: items },
  items,
});
export const object = <Of extends Shapes>(members: Of, about?: string): ShapeOf<ValuesOf<Of>> => ({
  kind: 'object',
  members,
  about,
});
export const byName = <Value>(of: ShapeOf<Value>, about?: string): ShapeOf<Readonly<Record<string, Value>>> => ({
  kind: 'byName',
  of,
  about,
});
export const either = <Of extends readonly Shape[]>(...of: Of): ShapeOf<ValueOf<Of[number]>> => ({
  kind: 'either',
  of,
});
export const variants = <Of extends Variants>(byKind: Of): ShapeOf<VariantsOf<Of>> => ({
  kind: 'either',
  of: Object.entries(byKind).map(([kind, members]) => object({ kind: oneOf([kind]), ...members })),
  byKind,
});
export const named = <Value>(name: string, of: () => ShapeOf<Value>): ShapeOf<Value> => ({ kind: 'named', name, of });
export const maybe = <Of extends Shape>(shape: Of): ShapeOf<ValueOf<Of> | undefined> => ({ ...shape, optional: true });
export const orNull = <Of extends Shape>(shape: Of): ShapeOf<ValueOf<Of> | null> => ({ ...shape, nullable: true });

export const where = <Value>(shape: ShapeOf<Value>, test: (value: Value) => boolean): ShapeOf<Value> => ({
  ...shape,
  test,
});
export const integer = (min: number, max = Number.MAX_SAFE_INTEGER): ShapeOf<number> =>
  where(number(), (value) => Number.isInteger(value) && value >= min && value <= max);

/** The members of a type that is declared elsewhere. A member that only one of them has is a type error. */
export type MembersFor<Value> = { readonly [Name in keyof Required<Value>]: ShapeOf<Value[Name]> };
export const objectFor = <Value>(members: MembersFor<Value>): ShapeOf<Value> => ({ kind: 'object', members });

/** Gives a shape a type that is declared elsewhere, and checks that the type fits. */
export const describing = <Value>(shape: Shape & { readonly type?: (value: Value) => unknown }): ShapeOf<Value> =>
  shape as ShapeOf<Value>;

export const LINES = list('line', text());
