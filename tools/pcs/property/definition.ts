import { PROPERTIES } from './parameters.js';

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
