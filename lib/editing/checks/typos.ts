/** Mistyped values that the schema allows, and that the cluster replaces by a default. */

import { RESOURCES_AND_TEMPLATES } from '../../../cib/document/elements.js';
import { booleanValue } from '../../../cib/options/boolean.js';
import { CLUSTER_OPTIONS } from '../../../cib/options/cluster.js';
import type { Option } from '../../../cib/options/option.js';
import { PRIMITIVE_META } from '../../../cib/options/primitive.js';
import type { Element } from '../../../cib/xml/element.js';
import { nearest } from '../../command/suggest.js';
import { type ConfiguredObject, enclosingObject } from '../objects/configured.js';
import { isInterval } from '../objects/interval.js';
import { type CheckFinding, didYouMean, error } from './finding.js';
import { isRefused } from './retired.js';

/** Values that the cluster accepts although the option metadata omits them. */
const LEGACY_VALUES = ['#default', 'default', 'master', 'slave', 'poweroff'];

export function checkTypos({ id, element }: ConfiguredObject): CheckFinding[] {
  const pairs = [...element.walk()].filter((each) => each.name === 'nvpair' && enclosingObject(each)?.id === id);
  return pairs.flatMap((pair) => {
    const [name = '', value] = [pair.get('name'), pair.get('value')];
    const option = optionsIn(pair.parent).find((each) => each.name === name || each.alias === name);
    const hint = option && value !== undefined && !isRefused(pair) ? correction(option, value) : undefined;
    return hint ? { ...error(`${id}: invalid value '${value}' for ${name}`), hint } : [];
  });
}

function optionsIn(set: Element | null): readonly Option[] {
  if (set?.name === 'cluster_property_set') return CLUSTER_OPTIONS.options;
  const owner = (set?.name === 'meta_attributes' && set.parent?.name) || '';
  return owner === 'rsc_defaults' || RESOURCES_AND_TEMPLATES.has(owner) ? PRIMITIVE_META.options : [];
}

/** @returns undefined if the value is valid */
function correction({ type, values = ['true', 'false'] }: Option, value: string): string | undefined {
  const lower = value.toLowerCase();
  if (LEGACY_VALUES.includes(lower)) return undefined;
  if (type === 'duration') return isInterval(value) ? undefined : 'expected a time such as 30s, 5min or 1h';
  const isValid =
    type === 'boolean'
      ? booleanValue(value) !== undefined
      : type !== 'select' || values.some((each) => each.toLowerCase() === lower);
  return isValid ? undefined : (didYouMean(nearest(value, values)) ?? `expected one of ${values.join(', ')}`);
}
