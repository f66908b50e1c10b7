/** Values that Pacemaker treats as equivalent: `on` and `true`, `60s` and `1min`, an option's old and new name. */
import { parseScore } from '../number/score.js';
import { booleanValue } from '../options/boolean.js';
import { CLUSTER_OPTIONS } from '../options/cluster.js';
import type { Option } from '../options/option.js';
import { PRIMITIVE_META } from '../options/primitive.js';
import { tryOrUndefined } from '../result/error.js';
import { parseInterval } from '../time/interval.js';
import type { Element } from '../xml/element.js';
import { isHeld } from './holds.js';

type Type = Option['type'] | 'role';

interface Setting {
  readonly name: string;
  readonly type: Type;
  readonly default?: string;
}

const typed = (type: Type, ...names: string[]): Setting[] => names.map((name) => ({ name, type }));
const byName = (settings: readonly Setting[]): ReadonlyMap<string, Setting> =>
  new Map(settings.map((setting) => [setting.name, setting]));

const OPERATION = [
  ...typed('duration', 'interval', 'timeout', 'start-delay'),
  ...typed('boolean', 'enabled', 'record-pending'),
];

/** XML attributes, which have the same type on every element. */
const ATTRIBUTES = byName([
  ...OPERATION,
  ...typed('score', 'score'),
  ...typed('role', 'role', 'rsc-role', 'with-rsc-role'),
  ...typed('boolean', 'symmetrical', 'sequential', 'require-all', 'influence'),
]);

const META = byName([
  ...PRIMITIVE_META.options,
  ...OPERATION,
  ...typed('boolean', 'promotable', 'notify', 'interleave', 'ordered', 'globally-unique'),
  { name: 'target-role', type: 'role', default: 'Started' },
]);

const PROPERTIES = new Map<string, Setting>(
  CLUSTER_OPTIONS.options.flatMap((option) => [option.name, option.alias ?? option.name].map((name) => [name, option])),
);

const NODE_ATTRIBUTES = byName(['standby', 'maintenance'].map((name) => ({ name, type: 'boolean', default: 'false' })));

/** Undefined for an agent's parameter: only the agent knows its type. */
function settingOf(pair: Element): Setting | undefined {
  const name = pair.get('name') ?? '';
  const set = pair.parent;
  if (set?.name === 'cluster_property_set') return PROPERTIES.get(name);
  if (set?.name === 'meta_attributes') return META.get(name);
  return set?.name === 'instance_attributes' && set.parent?.name === 'node' ? NODE_ATTRIBUTES.get(name) : undefined;
}

const OLD_ROLES = new Map([
  ['master', 'promoted'],
  ['slave', 'unpromoted'],
]);

function canonical(value: string, type: Type | undefined): string {
  switch (type) {
    case 'boolean':
      return String(booleanValue(value) ?? value);
    case 'duration':
    case 'timeout':
      return tryOrUndefined(() => `${parseInterval(value)}ms`) ?? value;
    case 'score':
      return /^[+-]?(?:\d+|INFINITY|inf)$/.test(value) ? String(parseScore(value.replace('inf', 'INFINITY'))) : value;
    case 'role':
      return OLD_ROLES.get(value.toLowerCase()) ?? value.toLowerCase();
    default:
      return value;
  }
}

/** An attribute's value in canonical form. */
export function canonicalValue(element: Element, attribute: string, fallback?: string): string | undefined {
  const value = element.get(attribute) ?? fallback;
  if (value === undefined) return undefined;
  if (element.name !== 'nvpair') return canonical(value, ATTRIBUTES.get(attribute)?.type);
  if (attribute === 'name') return settingOf(element)?.name ?? value;
  // A temporary hold must not compare equal to a user's stop, which has to remain after the hold is released.
  return attribute === 'value' && !isHeld(element) ? canonical(value, settingOf(element)?.type) : value;
}

/** `inf` is crm's word for `INFINITY` in a constraint. In a pair it is stored as it is, and Pacemaker rejects it. */
export const isMisspelt = (pair: Element | undefined): boolean => /^[+-]?inf$/.test(pair?.get('value') ?? '');

/** Whether a pair resets a boolean or role setting to its default, as `resource start` and `node online` do. */
export function restoresDefault(pair: Element): boolean {
  const setting = settingOf(pair);
  if (setting?.default === undefined || (setting.type !== 'boolean' && setting.type !== 'role')) return false;
  return canonicalValue(pair, 'value') === canonical(setting.default, setting.type);
}
