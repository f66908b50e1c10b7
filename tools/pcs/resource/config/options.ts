import type { BundleData, OperationData } from './data.js';

/** Resource options as name-value pairs, in pcs's order. */
export type Pairs = readonly (readonly [name: string, value: string])[];

/** Pick the non-empty fields by option name: replicas-per-host reads `replicas_per_host`. */
function options(data: object | null, ...names: readonly string[]): Pairs {
  return names.flatMap((name) => {
    const value = (data as Readonly<Record<string, unknown>> | null)?.[name.replaceAll('-', '_')];
    if (value === null || value === undefined || value === '') return [];
    return [[name, typeof value === 'boolean' ? (value ? '1' : '0') : String(value)] as const];
  });
}

export const containerOptions = ({ container_options }: BundleData): Pairs =>
  options(
    container_options,
    'image',
    'replicas',
    'replicas-per-host',
    'promoted-max',
    'run-command',
    'network',
    'options',
  );

export const networkOptions = ({ network }: BundleData): Pairs =>
  options(network, 'ip-range-start', 'control-port', 'host-interface', 'host-netmask', 'add-host');

export const portOptions = (mapping: BundleData['port_mappings'][number]): Pairs =>
  options(mapping, 'port', 'internal-port', 'range');

export const storageOptions = (mapping: BundleData['storage_mappings'][number]): Pairs =>
  options(mapping, 'source-dir', 'source-dir-root', 'target-dir', 'options');

/** @param id whether to include the id */
export function operationOptions(operation: OperationData, id: boolean): Pairs {
  const delay = operation.start_delay ? 'start-delay' : 'interval-origin';
  const level = operation.instance_attributes
    .flatMap(({ nvpairs }) => nvpairs)
    .find(({ name }) => name === 'OCF_CHECK_LEVEL');
  return [
    ...options(operation, 'interval', ...(id ? ['id'] : []), delay),
    ...options(operation, 'timeout', 'enabled', 'record-pending', 'role', 'on-fail'),
    ...(level?.value ? [[level.name, level.value] as const] : []),
  ];
}
