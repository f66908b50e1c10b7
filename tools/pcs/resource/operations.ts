import { groupBy } from '../../../cib/order/lists.js';
import { Element } from '../../../cib/xml/element.js';
import type { ConfigurationEditor } from '../../../lib/editing/workspace.js';
import { type Agent, isStonith } from '../agents/agent.js';
import { Refused } from '../cli/errors.js';
import { freeId, newSet, sanitizeId } from '../editing/nvset.js';
import { alreadyExists, exclusiveOptions, idProblems } from '../output/messages.js';
import type { Reports } from '../output/reports.js';
import { byCharacters } from '../output/text.js';
import { checkNames, checkRequired, checkValue, oneOf, SCHEMA_BOOLEAN, TIME } from '../validation/checks.js';
import { normalRole, translateRoleOption } from '../validation/roles.js';
import { roleIn } from '../validation/schema.js';
import { operationSeconds } from '../validation/values.js';

/** An operation's options, including `name` and OCF_CHECK_LEVEL, which the CIB stores as an instance attribute. */
export type Operation = ReadonlyMap<string, string>;

const CHECK_LEVEL = 'OCF_CHECK_LEVEL';
const OPTIONS = [
  'id',
  'description',
  'enabled',
  'interval',
  'interval-origin',
  'name',
  'on-fail',
  'record-pending',
].concat(['role', 'start-delay', 'timeout', CHECK_LEVEL]);
const ROLES = ['Promoted', 'Started', 'Stopped', 'Unpromoted'];
const ON_FAIL = ['block', 'demote', 'fence', 'ignore', 'restart', 'restart-container', 'standby', 'stop'];
const LOWER_CASE = new Set(['on-fail', 'record-pending', 'enabled']);

/** Every resource gets this operation, even if its agent does not list it. */
const REQUIRED_ACTION = 'monitor';
/** Agent actions that the cluster never schedules. */
const UNSCHEDULED_ACTIONS = new Set(['meta-data', 'status', 'validate-all']);

export const defaultInterval = (operation: string): string => (operation === 'monitor' ? '60s' : '0s');

/** Normalize the case of an operation's values. */
export const normalizeOperation = (operation: Operation): Map<string, string> =>
  new Map(
    [...operation].map(([name, value]) => [
      name,
      name === 'role' ? normalRole(value) : LOWER_CASE.has(name) ? value.toLowerCase() : value,
    ]),
  );

/** @param known the agent's actions; undefined accepts any name */
export function checkOperation(reports: Reports, typed: Operation, known: readonly string[] | undefined): void {
  const operation = normalizeOperation(translateRoleOption(reports, typed));
  const type = 'resource operation';
  checkNames(reports, operation, OPTIONS, { type });
  checkRequired(reports, operation, ['name'], { type });
  if (known) checkValue(reports, operation, 'name', oneOf(known), { label: 'operation name', forceable: true });
  checkValue(reports, operation, 'role', oneOf(ROLES), { typed: typed.get('role') });
  checkValue(reports, operation, 'on-fail', oneOf(ON_FAIL), { typed: typed.get('on-fail') });
  for (const name of ['record-pending', 'enabled']) {
    checkValue(reports, operation, name, SCHEMA_BOOLEAN, { typed: typed.get(name) });
  }
  const both = ['interval-origin', 'start-delay'];
  if (both.every((name) => operation.has(name))) reports.error(exclusiveOptions(both, type));
  for (const problem of operation.has('id') ? idProblems(operation.get('id') ?? '', 'operation id') : []) {
    reports.error(problem);
  }
  for (const name of ['interval', 'timeout']) {
    const forceable = operationSeconds(operation.get(name) ?? '') !== undefined;
    checkValue(reports, operation, name, TIME, { forceable });
  }
}

/**
 * The operations of a new resource: the given ones, plus the agent's defaults.
 * @param all if false, add only the monitor
 * @throws Refused if an operation is invalid
 */
export function completeOperations(
  reports: Reports,
  typed: readonly Operation[],
  agent: Agent,
  all: boolean,
): Operation[] {
  const known = agent.actions.map(({ name }) => name);
  for (const operation of typed) checkOperation(reports, operation, known);
  const given = typed.map(normalizeOperation);
  checkIntervals(reports, given);
  reports.check();
  for (const operation of given) {
    if (!operation.has('interval')) operation.set('interval', defaultInterval(operation.get('name') ?? ''));
  }
  const names = new Set(given.map((operation) => operation.get('name')));
  const defaults = advisedOperations(agent, all).filter((operation) => !names.has(operation.get('name')));
  return [...given, ...withUniqueIntervals(reports, defaults)];
}

/** The default operations from an agent's metadata. */
export function advisedOperations(agent: Agent, all: boolean): Operation[] {
  const wanted = agent.actions.filter(({ name }) =>
    all && !isStonith(agent.name) ? !UNSCHEDULED_ACTIONS.has(name) : name === REQUIRED_ACTION,
  );
  if (!wanted.some(({ name }) => name === REQUIRED_ACTION)) wanted.push({ name: REQUIRED_ACTION, advice: new Map() });
  return wanted.map(({ name, advice }) => {
    const depth = advice.get('depth');
    const options: [string, string | undefined][] = [
      ['name', name],
      ['interval', advice.get('interval') || defaultInterval(name)],
      ['start-delay', advice.get('start-delay')],
      ['timeout', advice.get('timeout')],
      ['role', advice.get('role')],
      [CHECK_LEVEL, depth === '0' ? undefined : depth],
    ];
    return new Map(options.filter((option): option is [string, string] => Boolean(option[1])));
  });
}

/** Operations with the same name need different intervals. */
function checkIntervals(reports: Reports, operations: readonly Operation[]): void {
  const nameOf = (operation: Operation): string => operation.get('name') ?? '';
  const intervalOf = (each: Operation): string => each.get('interval') ?? defaultInterval(nameOf(each));
  const lines = [...groupBy(operations, (each) => `${nameOf(each)} ${operationSeconds(intervalOf(each))}`)]
    .filter(([, same]) => same.length > 1)
    .map(([key, same]) => `${key.split(' ')[0]} with intervals ${same.map(intervalOf).join(', ')}`);
  if (lines.length === 0) return;
  reports.error(`multiple specification of the same operation with the same interval:\n${lines.join('\n')}`);
}

function withUniqueIntervals(reports: Reports, operations: readonly Operation[]): Operation[] {
  const used = new Set<string>();
  return operations.map((operation) => {
    const name = operation.get('name') ?? '';
    const interval = operation.get('interval') ?? '';
    const wanted = operationSeconds(interval);
    if (wanted === undefined) return operation;
    let seconds = wanted;
    while (used.has(`${name} ${seconds}`)) seconds++;
    used.add(`${name} ${seconds}`);
    if (seconds === wanted) return operation;
    reports.warning(
      `changing a ${name} operation interval from ${interval} to ${seconds} to make the operation unique`,
    );
    return new Map([...operation, ['interval', String(seconds)]]);
  });
}

/**
 * Append operations to a resource, sorted by name.
 * @throws Refused if an id is taken
 */
export function appendOperations(
  editor: ConfigurationEditor,
  resource: Element,
  operations: readonly Operation[],
): void {
  const list = resource.append(new Element('operations'));
  const sorted = [...operations].sort((a, b) => byCharacters(a.get('name') ?? '', b.get('name') ?? ''));
  for (const operation of sorted) list.append(operationElement(editor, resource.id ?? '', operation));
}

/** @param owner id of the resource */
export function operationElement(editor: ConfigurationEditor, owner: string, operation: Operation): Element {
  const [name, interval, given] = ['name', 'interval', 'id'].map((option) => operation.get(option));
  if (given !== undefined && editor.ids.has(given)) throw new Refused(alreadyExists(given));
  const id = given ?? freeId(editor, sanitizeId(`${owner}-${name}-interval-${interval}`));
  editor.ids.add(id);
  const element = new Element('op', { id });
  for (const [option, value] of operation) {
    if (option !== CHECK_LEVEL && value !== '')
      element.set(option, option === 'role' ? roleIn(editor.cib, value) : value);
  }
  const level = operation.get(CHECK_LEVEL);
  if (level) newSet(editor, element, 'instance_attributes', new Map([[CHECK_LEVEL, level]]));
  return element;
}
