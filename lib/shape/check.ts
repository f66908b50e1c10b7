/** Checks parsed JSON against a shape. Fields that the shape lacks are accepted: a newer sender may add some. */
import { isJsonObject } from '../os/json.js';
import type { Shape, ShapeOf } from './shape.js';

/** @returns the path of the first mismatch */
type Check = (value: unknown) => string | undefined;

/** `structure` is only the JSON types, the required fields and the `kind` of a variant. */
type Depth = 'structure' | 'values';

const isIf =
  (test: (value: unknown) => boolean): Check =>
  (value) =>
    test(value) ? undefined : '';

function compile(shape: Shape, depth: Depth): Check {
  const plain = compileKind(shape, depth);
  const test = depth === 'values' ? (shape.test as (value: unknown) => boolean) : undefined;
  const check: Check = test ? (value) => plain(value) ?? (test(value) ? undefined : '') : plain;
  if (shape.optional) return (value) => (value === undefined || value === null ? undefined : check(value));
  return shape.nullable ? (value) => (value === null ? undefined : check(value)) : check;
}

function compileKind(shape: Shape, depth: Depth): Check {
  switch (shape.kind) {
    case 'text': {
      const { values } = shape;
      if (values && depth === 'values') return isIf((value) => values.includes(value as string));
      return (value) => (typeof value === 'string' ? undefined : '');
    }
    case 'number':
      if (depth === 'values') return isIf(Number.isFinite);
      // JSON has null for NaN and the infinities.
      return (value) => (typeof value === 'number' || value === null ? undefined : '');
    case 'flag':
      return (value) => (typeof value === 'boolean' ? undefined : '');
    case 'anything':
      return () => undefined;
    case 'list': {
      const check = shape.items ? fields(shape.items, depth) : each(compile(shape.of, depth));
      return (value) => (Array.isArray(value) ? check(value) : '');
    }
    case 'byName':
    case 'object': {
      const check = shape.kind === 'object' ? fields(shape.members, depth) : each(compile(shape.of, depth));
      return (value) => (isJsonObject(value) ? check(value) : '');
    }
    case 'either': {
      if (!shape.byKind) return isIf((value) => shape.of.some((one) => checkOf(one, depth)(value) === undefined));
      const kinds = new Map<unknown, Check>(
        Object.entries(shape.byKind).map(([kind, of]) => [kind, fields(of, depth)]),
      );
      return (value) => (isJsonObject(value) ? (kinds.get(value['kind']) ?? unknownKind)(value) : '');
    }
    case 'named': {
      let check: Check | undefined;
      return (value) => (check ??= compile(shape.of(), depth))(value);
    }
  }
}

const unknownKind: Check = () => '.kind';

function fields(members: Readonly<Record<string, Shape>> | readonly Shape[], depth: Depth): Check {
  const checks = Object.entries(members).map(([name, shape]) => ({ name, check: compile(shape, depth) }));
  return (value) => {
    for (const { name, check } of checks) {
      const path = check((value as Record<string, unknown>)[name]);
      if (path !== undefined) return `.${name}${path}`;
    }
    return undefined;
  };
}

const each =
  (check: Check): Check =>
  (value) => {
    for (const name in value as object) {
      const path = check((value as Record<string, unknown>)[name]);
      if (path !== undefined) return `.${name}${path}`;
    }
    return undefined;
  };

const compiled = { structure: new WeakMap<Shape, Check>(), values: new WeakMap<Shape, Check>() };

function checkOf(shape: Shape, depth: Depth): Check {
  const known = compiled[depth].get(shape);
  if (known) return known;
  const check = compile(shape, depth);
  compiled[depth].set(shape, check);
  return check;
}

/** Whether a value has the shape, with its `oneOf` and `where`. */
export const fits = <Value>(value: unknown, shape: ShapeOf<Value>): value is Value =>
  checkOf(shape, 'values')(value) === undefined;

/**
 * Checks only the structure of a peer's message. Its sender has checked the values, and a newer one may know more of
 * them. A member that dropped a message which the others accept would diverge.
 * @returns the path of the first mismatch
 */
export const findMismatch = (message: unknown, shape: Shape): string | undefined =>
  checkOf(shape, 'structure')(message);
