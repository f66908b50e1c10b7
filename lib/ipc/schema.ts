/**
 * The JSON structure of a message type, as data. The compiler keeps a schema in step with its type: a field or a
 * kind that is added to one and not to the other is a type error.
 */
export type Schema<T> = undefined extends T
  ? { readonly $optional: Present<NonNullable<T>> }
  : null extends T
    ? { readonly $optional: Present<NonNullable<T>> }
    : Present<T>;

type Present<T> = [T] extends [string]
  ? 'string'
  : [T] extends [number]
    ? 'number'
    : [T] extends [boolean]
      ? 'boolean'
      : [T] extends [readonly [unknown, ...unknown[]]]
        ? { readonly $tuple: { readonly [Index in keyof T]: Schema<T[Index]> } }
        : [T] extends [readonly (infer Item)[]]
          ? readonly [Schema<Item>]
          : string extends keyof T
            ? { readonly $values: Schema<T[keyof T]> }
            : [T] extends [{ readonly kind: string }]
              ? { readonly $kinds: { readonly [Variant in T as Variant['kind']]: Fields<Omit<Variant, 'kind'>> } }
              : Fields<T>;

type Fields<T> = { readonly [Name in keyof Required<T>]: unknown extends T[Name] ? 'any' : Schema<T[Name]> };

export const maybe = <const Inner>(schema: Inner): { readonly $optional: Inner } => ({ $optional: schema });

type Table = Readonly<Record<string, unknown>>;

/**
 * Fields that the schema lacks are accepted: a newer sender may add some.
 * @returns the path of the first mismatch
 */
export function findMismatch(value: unknown, schema: unknown): string | undefined {
  // JSON has null for NaN and the infinities
  if (typeof schema === 'string')
    return typeof value === schema || schema === 'any' || (schema === 'number' && value === null) ? undefined : '';
  const { $optional, $tuple, $values, $kinds } = schema as Record<string, Table | undefined>;
  if ($optional) return value === undefined || value === null ? undefined : findMismatch(value, $optional);
  if (typeof value !== 'object' || value === null || Array.isArray(value) !== Array.isArray($tuple ?? schema))
    return '';
  const table = value as Table;
  if ($kinds) {
    const { kind } = table;
    return typeof kind === 'string' && Object.hasOwn($kinds, kind) ? findMismatch(value, $kinds[kind]) : '.kind';
  }
  const item = Array.isArray(schema) ? schema[0] : $values;
  const fields = $tuple ?? (schema as Table);
  for (const name in item ? table : fields) {
    const path = findMismatch(table[name], item ?? fields[name]);
    if (path !== undefined) return `.${name}${path}`;
  }
  return undefined;
}
