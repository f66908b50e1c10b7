import { firstSetLines, type Secrets } from '../../editing/nvset-text.js';
import { indented, pairText, titled } from '../../output/text.js';
import type { BundleData, CloneData, GroupData, OperationData, PrimitiveData, ResourceData } from './data.js';
import {
  containerOptions,
  networkOptions,
  operationOptions,
  type Pairs,
  portOptions,
  storageOptions,
} from './options.js';
import type { Selection } from './select.js';

export function resourcesText({ data, shown }: Selection, secrets: (resource: string) => Secrets): string[] {
  const primitive = (id: string | null): string[] =>
    data.primitives.filter((each) => each.id === id).flatMap(primitiveText);
  const group = (id: string): string[] => data.groups.filter((each) => each.id === id).flatMap(groupText);

  /** @param before the lines between the description and the attributes */
  const entry = (
    title: string,
    resource: ResourceData,
    rest: readonly string[],
    before: readonly string[] = [],
  ): string[] => [
    title,
    ...indented([
      ...(resource.description ? [`Description: ${resource.description}`] : []),
      ...before,
      ...firstSetLines(resource.instance_attributes, 'Attributes', secrets(resource.id)),
      ...firstSetLines(resource.meta_attributes, 'Meta Attributes'),
      ...rest,
    ]),
  ];

  function primitiveText(resource: PrimitiveData): string[] {
    const { standard, provider, type } = resource.agent_name;
    const agent = `class=${standard}${provider === null ? '' : ` provider=${provider}`} type=${type}`;
    return entry(`Resource: ${resource.id} (${agent})`, resource, [
      ...firstSetLines(resource.utilization, 'Utilization'),
      ...titled('Operations:', resource.operations.flatMap(operationText)),
    ]);
  }
  const groupText = (each: GroupData): string[] => entry(`Group: ${each.id}`, each, each.member_ids.flatMap(primitive));
  const cloneText = (each: CloneData): string[] =>
    entry(`Clone: ${each.id}`, each, [...primitive(each.member_id), ...group(each.member_id)]);
  const bundleText = (each: BundleData): string[] =>
    entry(`Bundle: ${each.id}`, each, primitive(each.member_id), containerText(each));

  return [
    ...data.primitives.filter(shown).flatMap(primitiveText),
    ...data.groups.filter(shown).flatMap(groupText),
    ...data.clones.filter(shown).flatMap(cloneText),
    ...data.bundles.filter(shown).flatMap(bundleText),
  ];
}

const line = (title: string, pairs: Pairs, end: readonly string[] = []): string =>
  [title, ...pairs.map(pairText), ...end].filter(Boolean).join(' ');

/** An operation with its options. The id is empty if it is not in a CIB yet. */
export function operationText(operation: OperationData): string[] {
  const title = `${operation.name}:${operation.id === '' ? '' : ` ${operation.id}`}`;
  return titled(title, [line('', operationOptions(operation, false))]);
}

function containerText(bundle: BundleData): string[] {
  const type = bundle.container_type ?? '';
  const network = networkOptions(bundle);
  return [
    ...(type === '' ? [] : [line(`${type.charAt(0).toUpperCase()}${type.slice(1)}:`, containerOptions(bundle))]),
    ...(network.length === 0 ? [] : [line('Network:', network)]),
    ...titled(
      'Port Mapping:',
      bundle.port_mappings.map((mapping) => line('', portOptions(mapping), [`(${mapping.id})`])),
    ),
    ...titled(
      'Storage Mapping:',
      bundle.storage_mappings.map((mapping) => line('', storageOptions(mapping), [`(${mapping.id})`])),
    ),
  ];
}
