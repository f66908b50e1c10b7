import { CLUSTER_OPTIONS } from '../../../cib/options/cluster.js';
import type { Option } from '../../../cib/options/option.js';
import type { ParameterData } from '../agents/describe.js';

/** Properties that only the cluster or a dedicated command writes. */
export const READ_ONLY = ['cluster-infrastructure', 'cluster-name', 'dc-version', 'have-watchdog', 'last-lrm-refresh'];

function parameterData(option: Option, replacedWith?: string): ParameterData {
  const { name, type, short, long, values } = option;
  const sentence = short.endsWith('.') ? short : `${short}.`;
  return {
    name,
    shortdesc: short,
    longdesc: long === undefined ? null : long.startsWith(sentence) ? long : `${sentence}\n${long}`,
    type,
    default: option.default ?? null,
    enum_values: values ?? null,
    required: false,
    advanced: option.advanced === true,
    deprecated: option.deprecated === true,
    deprecated_by: replacedWith === undefined ? [] : [replacedWith],
    deprecated_desc: null,
    unique_group: null,
    reloadable: false,
  };
}

/** The cluster options, each followed by its deprecated alias. */
export const PROPERTIES: readonly ParameterData[] = CLUSTER_OPTIONS.options.flatMap((option) => {
  const { alias, long: _, ...rest } = option;
  if (alias === undefined) return [parameterData(option)];
  const short = `Deprecated alias for ${option.name}`;
  return [parameterData(option), parameterData({ ...rest, name: alias, short, deprecated: true }, option.name)];
});
