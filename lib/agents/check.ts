import { takesAdvice } from '../../cib/document/advised-timeouts.js';
import type { OptionList } from '../../cib/options/option.js';
import { millisecondsOf, onlyHides, type ResourceView } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import { type AgentMetadata, advised } from './metadata.js';
import { hasOwnTimeout } from './raised-timeouts.js';

/** A mismatch between a resource and its agent's metadata. */
export interface AgentFinding {
  readonly code: 'parameter-missing' | 'parameter-unknown' | 'operation-unknown' | 'interval-invalid' | 'timeout-short';
  /** The message that follows the resource's id, in crmsh's words. */
  readonly problem: string;
  /** The name of a missing parameter. */
  readonly detail?: string;
  /** The word at fault, and words that precede it in the statement. */
  readonly word?: string | undefined;
  readonly after?: readonly string[];
  /** How to correct it. */
  readonly hint?: string;
  /** A required parameter is missing. */
  readonly isIncomplete?: boolean;
  /** The unknown name, and the valid ones. */
  readonly unknown?: { readonly name: string; readonly known: ReadonlySet<string> };
}

const finding = (code: AgentFinding['code'], problem: string): AgentFinding => ({ code, problem });

/** The shell functions of OCF agents read these, which no metadata lists. */
const TRACING = ['trace_ra', 'trace_file', 'trace_dir'];

/** Parameters that the fencer supplies. */
const SUPPLIED_BY_FENCER = ['action', 'port'];

/**
 * Reports unknown parameters and required ones that are missing or empty.
 * @param common parameters that all agents of the class accept
 */
export function checkParameters(
  resource: ResourceView,
  metadata: AgentMetadata,
  common: OptionList['options'] = [],
): AgentFinding[] {
  const { element, template, isFenceDevice: fencing } = resource;
  // A name without a value may be a mistyped keyword. A shared set may serve other agents too, so it is not checked.
  const sets = [element, template].flatMap((owner) => owner?.elements('instance_attributes') ?? []);
  const names = new Set(sets.flatMap((set) => set.elements('nvpair')).flatMap((pair) => pair.get('name') ?? []));
  const known = new Set([...[...metadata.parameters, ...common].map(({ name }) => name), ...(fencing ? [] : TRACING)]);
  const isEmpty = (name: string): boolean => {
    const { definitions } = resource.parameters.get(name);
    return definitions.length > 0 && definitions.every(({ value }) => value === '');
  };
  const hasRequired = metadata.parameters.some(({ required }) => required);
  // Fence agents name a parameter's predecessor, OCF agents its successors. Iteration includes the added names.
  const given = new Set(hasRequired ? [...names, ...resource.parameters.names()].filter((name) => !isEmpty(name)) : []);
  for (const old of given) {
    for (const { name, obsoletes, replacedWith } of metadata.parameters) {
      if (obsoletes === old) given.add(name);
      if (name === old) for (const successor of replacedWith) given.add(successor);
    }
  }
  const needed = metadata.parameters.filter(
    ({ name, required }) => required && !given.has(name) && !(fencing && SUPPLIED_BY_FENCER.includes(name)),
  );
  return [
    ...needed.map(({ name }) => ({
      ...finding('parameter-missing', `required parameter "${name}" ${isEmpty(name) ? 'is empty' : 'not defined'}`),
      detail: name,
      isIncomplete: true,
    })),
    ...[...names]
      .filter((name) => !name.startsWith('$') && !known.has(name))
      .map((name) => ({
        ...finding('parameter-unknown', `parameter "${name}" is not known`),
        word: name,
        unknown: { name, known },
      })),
  ];
}

const NON_RECURRING = new Set(['start', 'stop', 'promote', 'demote']);
const MANDATORY_ACTIONS = ['start', 'stop'];

/**
 * Reports unsupported operations, invalid intervals, and timeouts below the advised ones.
 * @param hasDefaults also check the timeouts from op_defaults
 */
export function checkOperations(resource: ResourceView, metadata: AgentMetadata, hasDefaults: boolean): AgentFinding[] {
  const { operations, isFenceDevice: fencing } = resource;
  const names = new Set(operations.map(({ name }) => name));
  const missing = MANDATORY_ACTIONS.filter((name) => !names.has(name) && !fencing);
  const known = new Set(metadata.actions.map(({ name }) => name)).add('monitor');
  const context: Context = { metadata, resource, hasDefaults, intervals: new Set() };
  return [
    ...operations.flatMap(({ name, element: op, intervalMs }) => {
      if (fencing && MANDATORY_ACTIONS.includes(name)) return [];
      if (!known.has(name)) {
        const text = `Action '${name}' not found in Resource Agent meta-data`;
        return [{ ...finding('operation-unknown', text), word: name, after: ['op'], unknown: { name, known } }];
      }
      return [...checkInterval(context, name, op), ...checkTimeout(context, name, op, intervalMs)];
    }),
    ...missing.flatMap((name) => (known.has(name) ? checkTimeout(context, name, undefined) : [])),
  ];
}

interface Context {
  readonly metadata: AgentMetadata;
  readonly resource: ResourceView;
  /** There are op_defaults to check. */
  readonly hasDefaults: boolean;
  /** The monitor intervals seen so far, in milliseconds. */
  readonly intervals: Set<number>;
}

/** A warning on an option of an operation. */
const onOption = (
  action: string,
  option: 'timeout' | 'interval',
  value: string | undefined,
  text: string,
): AgentFinding => ({
  ...finding(option === 'timeout' ? 'timeout-short' : 'interval-invalid', text),
  word: value,
  after: [action, option],
});

const selectorOf = (op: Element | undefined) => ({ role: op?.get('role'), depth: op?.get('depth') });

function checkTimeout(
  { metadata, resource, hasDefaults }: Context,
  name: string,
  op: Element | undefined,
  intervalMs = 0,
): AgentFinding[] {
  const own = op?.get('timeout');
  const given =
    own ??
    (op?.child('meta_attributes') || hasDefaults
      ? resource.operationMeta(name, intervalMs).usual('timeout')
      : undefined);
  const advice = advised(metadata, name, 'timeout', name === 'monitor' ? selectorOf(op) : {});
  if (given === undefined || advice === undefined) return [];
  if (!resource.isFenceDevice && takesAdvice(name, hasOwnTimeout(op) ? 'own' : 'op_defaults')) return [];
  const givenMs = millisecondsOf(given);
  const advisedMs = millisecondsOf(advice);
  if (givenMs === undefined || advisedMs === undefined || givenMs >= advisedMs) return [];
  const what = own === undefined ? 'default timeout' : 'specified timeout';
  return [onOption(name, 'timeout', own, `${what} ${given} for ${name} is smaller than the advised ${advice}`)];
}

function checkInterval({ metadata, resource, intervals }: Context, name: string, op: Element): AgentFinding[] {
  const given = op.get('interval');
  const intervalMs = millisecondsOf(given ?? '0');
  if (name !== 'monitor') {
    if (!NON_RECURRING.has(name) || intervalMs === 0 || intervalMs === undefined) return [];
    return [onOption(name, 'interval', given, `Specified interval for ${name} is ${given}, it must be 0`)];
  }
  const advice = advised(metadata, name, 'interval', selectorOf(op));
  const suffix = advice === undefined ? '' : `, advised is ${advice}`;
  const fault = (problem: string) => onOption(name, 'interval', given, `interval in monitor ${problem}${suffix}`);
  if (intervalMs === undefined || onlyHides(op, resource.template)) return [];
  if (intervalMs === 0) return [fault('should be larger than 0')];
  if (intervals.has(intervalMs))
    return [{ ...fault('must be unique'), hint: 'use a different one for each monitor, even if their roles differ' }];
  intervals.add(intervalMs);
  return [];
}
