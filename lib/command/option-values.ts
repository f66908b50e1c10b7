/** Checks the values of cluster options and well-known attributes, for the verifier and for the tools that store them. */
import { RESOURCES_AND_TEMPLATES } from '../../cib/document/elements.js';
import { booleanValue } from '../../cib/options/boolean.js';
import { CLUSTER_OPTIONS } from '../../cib/options/cluster.js';
import { FENCING_PARAMETERS } from '../../cib/options/fencing.js';
import type { Option } from '../../cib/options/option.js';
import { PRIMITIVE_META } from '../../cib/options/primitive.js';
import { tryInterval } from '../../cib/time/interval.js';
import type { Context } from './context.js';
import { isNearMiss, nearest } from './suggest.js';

type Typed = Pick<Option, 'name' | 'alias' | 'type' | 'values'>;

const typed = (type: Option['type'], ...names: string[]): Typed[] => names.map((name) => ({ name, type }));

const RESOURCE_OPTIONS: readonly Typed[] = [
  ...PRIMITIVE_META.options,
  ...typed('nonnegative_integer', 'clone-max', 'clone-node-max', 'clone-min', 'promoted-max', 'promoted-node-max'),
  ...typed('boolean', 'notify', 'globally-unique', 'ordered', 'interleave', 'promotable'),
];
export const ON_FAIL = ['ignore', 'block', 'demote', 'stop', 'restart', 'standby', 'fence', 'restart-container'];
const OPERATION_OPTIONS: readonly Typed[] = [
  ...typed('duration', 'timeout', 'interval', 'start-delay'),
  ...typed('boolean', 'enabled', 'record-pending'),
  { name: 'on-fail', type: 'select', values: ON_FAIL },
];
const NODE_OPTIONS = typed('boolean', 'standby', 'maintenance');

/** Values that the cluster accepts although the option metadata omits them. */
const LEGACY_VALUES = ['', '#default', 'default', 'master', 'slave', 'poweroff', 'suicide', 'nothing'];

/** Where a pair is stored: the element names of its set, and of the set's parent. */
export interface PairPlace {
  readonly set: string;
  readonly owner?: string | undefined;
}

const PLACES: ReadonlyMap<string, PairPlace> = new Map([
  ['crm_config', { set: 'cluster_property_set' }],
  ['rsc_defaults', { set: 'meta_attributes', owner: 'rsc_defaults' }],
  ['op_defaults', { set: 'meta_attributes', owner: 'op_defaults' }],
  ['nodes', { set: 'instance_attributes', owner: 'node' }],
  ['status', { set: 'instance_attributes', owner: 'transient_attributes' }],
]);

/** The place of the options or node attributes in a section of the CIB. */
export const placeInSection = (section: string): PairPlace | undefined => PLACES.get(section);

/** The options that a pair of this name could be. */
export function optionsIn({ set, owner = '' }: PairPlace, name: string): readonly Typed[] {
  if (set === 'cluster_property_set') return CLUSTER_OPTIONS.options;
  if (set === 'utilization') return typed('integer', name);
  if (set !== 'meta_attributes') return owner === 'node' || owner === 'transient_attributes' ? NODE_OPTIONS : [];
  if (['op', 'op_defaults', 'alert', 'recipient'].includes(owner)) return OPERATION_OPTIONS;
  return owner === 'rsc_defaults' || RESOURCES_AND_TEMPLATES.has(owner) ? RESOURCE_OPTIONS : [];
}

/** The name that an attribute nearly has, among those that the cluster reads on a node or on a fence device. */
export function nearlyKnown({ set, owner = '' }: PairPlace, name: string): string | undefined {
  const isOfNode = owner === 'node' || owner === 'transient_attributes';
  const isOfFencer = /^pcmk/i.test(name) && RESOURCES_AND_TEMPLATES.has(owner);
  const options =
    set !== 'instance_attributes' ? [] : isOfNode ? NODE_OPTIONS : isOfFencer ? FENCING_PARAMETERS.options : [];
  const names = options.map((each) => each.name);
  return names.includes(name) ? undefined : names.find((each) => isNearMiss(name, each));
}

/** For a tool that stores the value regardless, as Pacemaker's does. */
export function warnOfInvalidValue(
  { program, warn }: Pick<Context, 'program' | 'warn'>,
  place: PairPlace,
  name: string,
  value: string,
): void {
  // The checks of a change report those of a permanent node attribute.
  const meant = place.owner === 'node' ? undefined : nearlyKnown(place, name);
  if (meant) warn(`${program}: warning: the cluster does not read '${name}' (did you mean ${meant}?)\n`);
  // `NAME++` and `NAME+=N` are increments.
  if (value.startsWith(`${name}+`) || value.startsWith('value+')) return;
  const option = optionsIn(place, name).find((each) => each.name === name || each.alias === name);
  const hint = option && correction(option, value);
  if (hint) warn(`${program}: warning: invalid value '${value}' for ${name} (${hint})\n`);
}

export const INTEGER = /^\s*[+-]?\d+\s*$/;
/** The cluster reads only the start of a unit, and so takes `3months` for three minutes. */
const TIME = /^\s*[+-]?[\d.]+\s*([mu]?s|[mu]?sec(ond)?s?|m|min(ute)?s?|h|h(ou)?rs?)?\s*$/i;

const isTime = (text: string): boolean => (TIME.test(text) || text.startsWith('P')) && tryInterval(text) !== undefined;

/** The keyword that an invalid value is probably a typo of. */
export const nearestValue = ({ type, values = ['true', 'false'] }: Typed, value: string): string | undefined =>
  type === 'boolean' || type === 'select' ? nearest(value, values) : undefined;

/** @returns undefined if the value is valid */
export function correction({ name, type, values = ['true', 'false'] }: Typed, value: string): string | undefined {
  const lower = value.toLowerCase();
  if (LEGACY_VALUES.includes(lower)) return undefined;
  const oneOf = (): string => {
    const near = nearest(value, values);
    return near ? `did you mean ${near}?` : `expected one of ${values.join(', ')}`;
  };
  switch (type) {
    case 'duration':
    case 'timeout':
      // A negative watchdog timeout is derived from SBD's.
      return isTime(name === 'fencing-watchdog-timeout' ? value.replace(/^\s*-/, '') : value)
        ? undefined
        : 'expected a time such as 30s, 5min or 1h';
    case 'score':
      return INTEGER.test(value) || /^[+-]?INFINITY$/.test(value) || ['red', 'yellow', 'green'].includes(lower)
        ? undefined
        : 'expected an integer, INFINITY or -INFINITY';
    case 'integer':
    case 'nonnegative_integer':
    case 'port':
      if (!INTEGER.test(value) && !/^[+-]?INFINITY$/.test(value)) return 'expected an integer';
      return type !== 'integer' && value.includes('-') ? 'expected an integer from 0' : undefined;
    case 'percentage':
      return /^\s*\+?[\d.]+%$/.test(value) ? undefined : 'expected a percentage such as 80%';
    case 'boolean':
      return booleanValue(value) === undefined ? oneOf() : undefined;
    case 'select':
      return values.some((each) => each.toLowerCase() === lower) ? undefined : oneOf();
    default:
      return undefined;
  }
}
