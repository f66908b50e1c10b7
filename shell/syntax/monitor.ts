import { CibError } from '../../cib/result/error.js';
import { Element } from '../../cib/xml/element.js';
import { sameInterval } from '../../lib/editing/objects.js';
import { type Expectation, free } from '../grammar/expectation.js';
import type { Reader } from '../grammar/reader.js';
import { canonical, type Vocabulary } from './vocabulary.js';

/** `monitor <resource>[:<role>] <interval>[:<timeout>]`: adds an operation to a resource that is defined elsewhere. */
export interface Monitor {
  readonly resource: string;
  readonly role?: string;
  readonly interval: string;
  readonly timeout?: string;
}

const resourceWith = (roles: readonly string[]): Expectation => ({
  title: '<resource>[:<role>]',
  complete(sources, partial) {
    const [id, role] = partial.split(':');
    return (role === undefined ? sources.ids('primitive') : roles.map((each) => `${id}:${each}`)).map((text) => ({
      text,
    }));
  },
});
const INTERVAL = free('<interval>[:<timeout>]');

function readColonPair(reader: Reader, expectation: Expectation): [string, string | undefined] {
  const [first = '', second, ...more] = reader.any(expectation).split(':');
  if (more.length > 0) reader.fail('Expected value[:value]', reader.at - 1);
  return [first, second];
}

export function readMonitor(reader: Reader, { roles }: Pick<Vocabulary, 'roles'>): Monitor {
  const [resource, given] = readColonPair(reader, resourceWith(roles));
  const role = given === undefined ? undefined : canonical(given, roles);
  if (given !== undefined && role === undefined) reader.fail(`Invalid role '${given}' for resource '${resource}'`);
  const [interval, timeout] = readColonPair(reader, INTERVAL);
  return { resource, ...(role ? { role } : {}), interval, ...(timeout ? { timeout } : {}) };
}

/**
 * The operation for a resource, without an id.
 * @throws CibError `EEXIST` if the resource has it already
 */
export function newMonitor(primitive: Element, { resource, ...attributes }: Monitor): Element {
  const op = new Element('op', { name: 'monitor', ...attributes });
  const existingOps = primitive.child('operations')?.elements('op') ?? [];
  if (existingOps.some((other) => sameOperation(other, op))) {
    throw new CibError('EEXIST', `${resource} already has a monitor op with interval ${attributes.interval}`);
  }
  return op;
}

const sameOperation = (a: Element, b: Element): boolean =>
  a.get('name') === b.get('name') &&
  a.get('role') === b.get('role') &&
  sameInterval(a.get('interval') ?? '0', b.get('interval') ?? '0');
