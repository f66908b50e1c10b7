import { type Secrets, type SetData, setLines } from '../../editing/nvset-text.js';
import { indented, pairText } from '../../output/text.js';
import type { BundleData, CloneData, GroupData, OperationData, PrimitiveData } from './data.js';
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
  const primitive = (id: string): string[] => data.primitives.filter((each) => each.id === id).flatMap(primitiveText);
  const group = (id: string): string[] => data.groups.filter((each) => each.id === id).flatMap(groupText);

  const attributes = (id: string, [first]: readonly SetData[]): string[] =>
    first && first.nvpairs.length > 0 ? setLines(first, 'Attributes', false, secrets(id)) : [];

  function primitiveText(resource: PrimitiveData): string[] {
    const { standard, provider, type } = resource.agent_name;
    const agent = `class=${standard}${provider === null ? '' : ` provider=${provider}`} type=${type}`;
    return [
      `Resource: ${resource.id} (${agent})`,
      ...indented([
        ...descriptionText(resource),
        ...attributes(resource.id, resource.instance_attributes),
        ...setText('Meta Attributes', resource.meta_attributes),
        ...setText('Utilization', resource.utilization),
        ...section('Operations:', resource.operations.flatMap(operationText)),
      ]),
    ];
  }

  function groupText(resource: GroupData): string[] {
    return [
      `Group: ${resource.id}`,
      ...indented([
        ...descriptionText(resource),
        ...attributes(resource.id, resource.instance_attributes),
        ...setText('Meta Attributes', resource.meta_attributes),
        ...resource.member_ids.flatMap(primitive),
      ]),
    ];
  }

  function cloneText(resource: CloneData): string[] {
    return [
      `Clone: ${resource.id}`,
      ...indented([
        ...descriptionText(resource),
        ...attributes(resource.id, resource.instance_attributes),
        ...setText('Meta Attributes', resource.meta_attributes),
        ...primitive(resource.member_id),
        ...group(resource.member_id),
      ]),
    ];
  }

  function bundleText(resource: BundleData): string[] {
    return [
      `Bundle: ${resource.id}`,
      ...indented([
        ...descriptionText(resource),
        ...containerText(resource),
        ...attributes(resource.id, resource.instance_attributes),
        ...setText('Meta Attributes', resource.meta_attributes),
        ...(resource.member_id === null ? [] : primitive(resource.member_id)),
      ]),
    ];
  }

  return [
    ...data.primitives.filter(shown).flatMap(primitiveText),
    ...data.groups.filter(shown).flatMap(groupText),
    ...data.clones.filter(shown).flatMap(cloneText),
    ...data.bundles.filter(shown).flatMap(bundleText),
  ];
}

const descriptionText = ({ description }: { readonly description: string | null }): string[] =>
  description ? [`Description: ${description}`] : [];

const setText = (label: string, [first]: readonly SetData[]): string[] =>
  first && first.nvpairs.length > 0 ? setLines(first, label) : [];

const line = (title: string, pairs: Pairs, end: readonly string[] = []): string =>
  [title, ...pairs.map(pairText), ...end].filter(Boolean).join(' ');

const section = (title: string, lines: readonly string[]): string[] =>
  lines.length === 0 ? [] : [title, ...indented(lines)];

/** An operation with its options. The id is empty if it is not in a CIB yet. */
export function operationText(operation: OperationData): string[] {
  const title = `${operation.name}:${operation.id === '' ? '' : ` ${operation.id}`}`;
  return section(title, [line('', operationOptions(operation, false))]);
}

function containerText(bundle: BundleData): string[] {
  const type = bundle.container_type ?? '';
  const network = networkOptions(bundle);
  return [
    ...(type === '' ? [] : [line(`${type.charAt(0).toUpperCase()}${type.slice(1)}:`, containerOptions(bundle))]),
    ...(network.length === 0 ? [] : [line('Network:', network)]),
    ...section(
      'Port Mapping:',
      bundle.port_mappings.map((mapping) => line('', portOptions(mapping), [`(${mapping.id})`])),
    ),
    ...section(
      'Storage Mapping:',
      bundle.storage_mappings.map((mapping) => line('', storageOptions(mapping), [`(${mapping.id})`])),
    ),
  ];
}
