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

/** Display names of the properties that the legacy web UI shows first. */
const BASIC: Readonly<Record<string, string>> = {
  'batch-limit': 'Batch Limit',
  'no-quorum-policy': 'No Quorum Policy',
  'symmetric-cluster': 'Symmetric',
  'stonith-enabled': 'Stonith Enabled',
  'fencing-enabled': 'Fencing Enabled',
  'stonith-action': 'Stonith Action',
  'cluster-delay': 'Cluster Delay',
  'stop-orphan-resources': 'Stop Orphan Resources',
  'stop-orphan-actions': 'Stop Orphan Actions',
  'start-failure-is-fatal': 'Start Failure is Fatal',
  'pe-error-series-max': 'PE Error Storage',
  'pe-warn-series-max': 'PE Warning Storage',
  'pe-input-series-max': 'PE Input Storage',
  'enable-acl': 'Enable ACLs',
  'cancel-removed-actions': 'Cancel Removed Actions',
  'stop-removed-resources': 'Stop Removed Resources',
};

const HIDDEN = ['dc-version', 'cluster-infrastructure'];

/** The properties in pcsd's legacy JSON format. */
export const definition = (): Readonly<Record<string, unknown>> =>
  Object.fromEntries(
    PROPERTIES.filter(({ name }) => !HIDDEN.includes(name)).map(({ name, enum_values, ...property }) => [
      name,
      {
        name,
        shortdesc: property.shortdesc ?? '',
        longdesc: property.longdesc ?? '',
        type: enum_values ? 'enum' : property.type,
        default: property.default ?? '',
        advanced: property.advanced || !(name in BASIC),
        readable_name: BASIC[name] ?? name,
        source: 'cluster-options',
        ...(enum_values ? { enum: enum_values } : {}),
      },
    ]),
  );
