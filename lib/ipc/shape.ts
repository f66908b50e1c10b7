import { CibError } from '../../cib/result/error.js';
import { isXmlText } from '../../cib/xml/characters.js';

/** Validates one value of a request. */
export type Check = (value: unknown) => boolean;

export const isText: Check = (value) => typeof value === 'string';
/** A string that is valid in XML. Any other would make every CIB update that contains it fail. */
export const isValue: Check = (value) => typeof value === 'string' && isXmlText(value);
export const isName: Check = (value) => isValue(value) && value !== '';
export const isFlag: Check = (value) => typeof value === 'boolean';
/** Milliseconds, below 24 days. */
export const isPeriod: Check = (value) => typeof value === 'number' && value >= 0 && value <= 0x7fff_ffff;

export const oneOf =
  (...words: readonly string[]): Check =>
  (value) =>
    words.includes(value as string);

export const optional =
  (check: Check): Check =>
  (value) =>
    value === undefined || value === null || check(value);

export const listOf =
  (check: Check): Check =>
  (value) =>
    Array.isArray(value) && value.every(check);

/** An object with arbitrary keys. */
export const mapOf =
  (check: Check): Check =>
  (value) =>
    typeof value === 'object' && value !== null && !Array.isArray(value) && Object.values(value).every(check);

export const record =
  (shape: Readonly<Record<string, Check>>): Check =>
  (value) =>
    typeof value === 'object' &&
    value !== null &&
    Object.entries(shape).every(([key, check]) => check((value as Record<string, unknown>)[key]));

/** `optional` accepts null, but the daemons would treat it as a value. */
const containsNull = (value: unknown): boolean =>
  typeof value === 'object' && (value === null || Object.values(value).some(containsNull));

/**
 * Validate a client's request. Daemons forward requests to their peers, so a malformed one must be rejected here.
 * @param shapes by the request's `kind`
 * @throws CibError `EPROTO`
 */
export function checkRequest<Request extends { readonly kind: string }>(
  body: unknown,
  shapes: Readonly<Record<Request['kind'], Check>>,
): Request {
  const kind = (body as { kind?: unknown } | null)?.kind;
  const check = typeof kind === 'string' && Object.hasOwn(shapes, kind) ? shapes[kind as Request['kind']] : undefined;
  if (!check?.(body) || containsNull(body)) throw new CibError('EPROTO', 'malformed request');
  return body as Request;
}

export const isNumber: Check = Number.isFinite;
