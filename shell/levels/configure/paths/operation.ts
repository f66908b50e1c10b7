/** Reads `<operation>[.<interval>|.<role>].<name>`, also for an operation that the resource does not have yet. */
import { CibError } from '../../../../cib/result/error.js';
import { Element } from '../../../../cib/xml/element.js';
import { withUnit } from '../../../../lib/agents/advise.js';
import { advised, currentRole } from '../../../../lib/agents/metadata.js';
import {
  isInterval,
  operationName,
  operationScopes,
  operationsIn,
  type Scope,
  sameInterval,
  type ValuePlace,
} from '../../../../lib/editing/objects.js';
import { findMetadata } from '../../../agents/complete.js';
import { OPERATIONS } from '../../../complete/descriptions.js';
import type { Session } from '../../../session.js';
import { isOptionName } from '../../../syntax/option.js';
import { canonical, roleName, vocabularyOf } from '../../../syntax/vocabulary.js';
import type { Head } from './heads.js';

/** For a monitor whose agent advises no interval. */
const DEFAULT_INTERVAL_S = 20;
const SET_KEYWORDS = ['params', 'meta'];

/** @returns one place for each operation that the path fits; none if it is no path of an operation */
export async function operationPlaces(session: Session, { object, rest }: Head): Promise<ValuePlace[]> {
  if (object.element.name !== 'primitive' && object.element.name !== 'template') return [];
  const vocabulary = vocabularyOf((await session.workspace()).cib.get('validate-with'));
  const [name = '', ...words] = rest.split('.');
  const all = operationsIn(object);
  const named = all.filter((op) => op.get('name') === name);
  const [second = ''] = words;
  const role = canonical(second, ['Promoted', 'Unpromoted', ...vocabulary.roles]);
  const isQualified = role !== undefined || /^(\d|PT?\d)/.test(second);
  const tail = words.slice(isQualified ? 1 : 0);
  const keyword = tail.length > 1 && SET_KEYWORDS.includes(tail[0] as string) ? `${tail.shift()}.` : '';
  if (keyword === '' && (tail.length > 1 || !tail.every(isOptionName))) return [];

  const fits = (op: Element): boolean =>
    role === undefined
      ? sameInterval(op.get('interval') ?? '0', second) || op.id === `${object.id}-${name}-${second}`
      : currentRole(op.get('role') ?? '') === currentRole(role);
  const found = isQualified ? named.filter(fits) : named;
  if (found.length === 0) {
    const interval = isQualified && role === undefined ? second : undefined;
    const draft = await newOperation(
      session,
      object.element,
      { name, interval, role: role && roleName(role, vocabulary) },
      named,
    );
    if (draft && tail.length > 0) found.push(draft);
  }
  const option = tail.join('.');
  // The one parameter of operations that the OCF standard defines.
  const prefix = keyword || (option === 'OCF_CHECK_LEVEL' ? 'params.' : '');
  return found.map((op) => {
    const scopes = operationScopes(op, operationName(op, all));
    const scope = scopes.find((each) => each.prefix === scopes[0]?.prefix + prefix) as Scope;
    return { object, scope, name: option };
  });
}

interface Wanted {
  readonly name: string;
  readonly interval: string | undefined;
  readonly role: string | undefined;
}

/** @returns undefined if neither the cluster nor the agent knows such an operation */
async function newOperation(
  session: Session,
  resource: Element,
  { name, interval, role }: Wanted,
  others: readonly Element[],
): Promise<Element | undefined> {
  const metadata = await findMetadata(resource, session);
  const known = [...OPERATIONS.map(({ text }) => text), ...(metadata?.actions.map((each) => each.name) ?? [])];
  if (others.length === 0 && !known.includes(name)) return undefined;
  if (interval !== undefined && !isInterval(interval))
    throw new CibError('EINVAL', `invalid interval '${interval}' (expected a time such as 30s, 5min or 1h)`);
  let usual = withUnit((metadata && advised(metadata, name, 'interval', { role })) ?? `${DEFAULT_INTERVAL_S}`);
  // Monitors are told apart by their intervals.
  for (let seconds = DEFAULT_INTERVAL_S; others.some((op) => sameInterval(op.get('interval') ?? '0', usual)); seconds++)
    usual = `${seconds}s`;
  const op = new Element('op', { name, interval: withUnit(interval ?? (name === 'monitor' ? usual : '0')) });
  return role === undefined ? op : op.set('role', role);
}
