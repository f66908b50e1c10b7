/** The requests of a daemon's clients. */
import { CibError } from '../../cib/result/error.js';
import { isXmlText } from '../../cib/xml/characters.js';
import { fits } from './check.js';
import { number, type ShapeOf, text, where } from './shape.js';

/** A string that is valid in XML. Any other would make every CIB update that contains it fail. */
export const XML_TEXT = where(text(), isXmlText);
export const NAME = where(text(), (value) => value !== '' && isXmlText(value));

/** Milliseconds, below 24 days. */
export const isPeriod = (value: number): boolean => value >= 0 && value <= 0x7fff_ffff;
export const PERIOD = where(number(), isPeriod);

/** `maybe` accepts null, but the daemons would treat it as a value. */
const containsNull = (value: unknown): boolean =>
  typeof value === 'object' && (value === null || Object.values(value).some(containsNull));

/**
 * Daemons forward requests to their peers, so a malformed one must be rejected here.
 * @throws CibError `EPROTO`
 */
export function checkRequest<Request>(body: unknown, shape: ShapeOf<Request>): Request {
  if (!fits(body, shape) || containsNull(body)) throw new CibError('EPROTO', 'malformed request');
  return body;
}
