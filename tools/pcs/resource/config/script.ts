import { isTrue } from '../../../../cib/options/boolean.js';
import { groupBy } from '../../../../cib/order/lists.js';
import { exportedUtilization, exportedValues, warnOmitted, withoutRefusedValues } from '../../editing/export.js';
import type { SetData } from '../../editing/nvset-text.js';
import type { Reports } from '../../output/reports.js';
import { indented, listed, plural, shellPairs, shellWord } from '../../output/text.js';
import { operationSeconds } from '../../validation/values.js';
import { OCF_CLONE_OPTIONS } from '../create-words.js';
import type {
  BundleData,
  CloneData,
  GroupData,
  OperationData,
  PrimitiveData,
  ResourceData,
  ResourcesData,
} from './data.js';
import {
  containerOptions,
  networkOptions,
  operationOptions,
  type Pairs,
  portOptions,
  storageOptions,
} from './options.js';

/**
 * Commands that recreate the resources. Unsupported ones are omitted with a warning.
 * @param devices the fence devices that are left to `pcs stonith config`
 */
export function resourcesScript(data: ResourcesData, devices: ReadonlySet<string>, reports: Reports): string[] {
  const byId = new Map<string | null, PrimitiveData>(data.primitives.map((each) => [each.id, each]));
  const find = (id: string | null): PrimitiveData | undefined => byId.get(id);
  const isFencing = (id: string | null): boolean => id !== null && devices.has(id);
  const inBundles = new Set<string>();

  function bundle(resource: BundleData): string[] {
    const { id, member_id } = resource;
    if (resource.container_type === null) {
      reports.warning(
        `Bundle resource '${id}' uses unsupported container type, therefore pcs is unable to create it. The resource will be omitted.`,
      );
      return [];
    }
    if (member_id !== null && isFencing(member_id)) {
      warnOfDevices(reports, 'bundle resource', id, [member_id]);
      return [];
    }
    if (member_id !== null) inBundles.add(member_id);
    const member = find(member_id);
    return [...bundleCommands(resource, reports), ...(member ? primitiveCommands(member, reports, id) : [])];
  }

  function group(resource: GroupData): string[] {
    const fencing = resource.member_ids.filter(isFencing);
    const members = resource.member_ids.filter((id) => !isFencing(id));
    if (fencing.length > 0) {
      const part = members.length > 0 ? `stonith ${plural(fencing, 'resource')}` : undefined;
      warnOfDevices(reports, 'group', resource.id, fencing, part);
    }
    if (members.length === 0) return [];
    const meta = exportedValues(resource.meta_attributes, reports);
    return [
      command(['pcs', 'resource', 'group', 'add', resource.id], [members.map(shellWord).join(' ')]),
      ...(meta.length === 0 ? [] : [command(['pcs', 'resource', 'meta', resource.id], [shellPairs(meta)])]),
      ...description(resource),
    ];
  }

  function clone(resource: CloneData): string[] {
    const members = data.groups.find(({ id }) => id === resource.member_id)?.member_ids ?? [resource.member_id];
    if (members.length > 0 && members.every(isFencing)) {
      warnOfDevices(reports, 'clone', resource.id, members);
      return [];
    }
    const meta = options(
      'meta ',
      cloneOptions(
        resource,
        members.flatMap((id) => find(id) ?? []),
        reports,
      ),
    );
    return [
      command(['pcs', 'resource', 'clone', '--force', resource.member_id, resource.id], meta),
      ...description(resource),
    ];
  }

  const bundles = data.bundles.flatMap(bundle);
  const standalone = data.primitives.filter(({ id }) => !inBundles.has(id) && !isFencing(id));
  return [
    ...bundles,
    ...standalone.flatMap((primitive) => primitiveCommands(primitive, reports)),
    ...data.groups.flatMap(group),
    ...data.clones.flatMap(clone),
  ];
}

function warnOfDevices(reports: Reports, kind: string, id: string, fencing: readonly string[], omitted = kind): void {
  const word = plural(fencing, 'resource');
  reports.warning(
    `${kind.charAt(0).toUpperCase()}${kind.slice(1)} '${id}' contains stonith ${word}: ${listed(fencing)}, which is unsupported. The ${omitted} will be omitted.`,
  );
}

function cloneOptions({ id, meta_attributes }: CloneData, members: readonly PrimitiveData[], reports: Reports): Pairs {
  const notOcf = members.find(({ agent_name }) => agent_name.standard !== 'ocf');
  return withoutRefusedValues(meta_attributes, reports, (name, value) =>
    notOcf && OCF_CLONE_OPTIONS.includes(name) && isTrue(value)
      ? ` of clone '${id}', because '${notOcf.id}' has no OCF agent`
      : undefined,
  );
}

/** A command with continuation lines. */
const command = (words: readonly string[], lines: readonly string[] = []): string =>
  [words.map(shellWord).join(' '), ...indented(lines)].join(' \\\n');

const values = (title: string, sets: readonly SetData[], reports: Reports): string[] =>
  options(title, exportedValues(sets, reports));
const options = (title: string, pairs: Pairs): string[] => (pairs.length === 0 ? [] : [`${title}${shellPairs(pairs)}`]);

const description = ({ id, description: text }: ResourceData): string[] =>
  text ? [command(['pcs', 'cib', 'element', 'description', ...(text.startsWith('-') ? ['--'] : []), id, text])] : [];

function primitiveCommands(primitive: PrimitiveData, reports: Reports, bundle?: string): string[] {
  const { standard, provider, type } = primitive.agent_name;
  const [noun, agent] =
    standard === 'stonith' ? ['stonith', type] : ['resource', [standard, provider, type].filter(Boolean).join(':')];
  const lines = [
    ...values('', primitive.instance_attributes, reports),
    ...operationLines(distinctOperations(primitive.operations, reports)),
    ...values('meta ', primitive.meta_attributes, reports),
    ...(bundle === undefined ? [] : [`bundle ${bundle}`]),
  ];
  const utilization = options('', exportedUtilization(primitive.utilization, reports));
  return [
    command(['pcs', noun, 'create', '--no-default-ops', '--force', '--', primitive.id, agent], lines),
    ...(utilization.length === 0 ? [] : [command(['pcs', 'resource', 'utilization', primitive.id], utilization)]),
    ...description(primitive),
  ];
}

/** Pacemaker identifies an operation by its name and interval, and pcs refuses a second one. */
function distinctOperations(operations: readonly OperationData[], reports: Reports): OperationData[] {
  const alike = groupBy(operations, ({ name, interval }) => `${name} ${operationSeconds(interval)}`);
  const repeated = new Set([...alike.values()].flatMap((each) => each.slice(1)));
  for (const { id } of repeated) warnOmitted(reports, `operation '${id}', which repeats a name and interval`);
  return operations.filter((each) => !repeated.has(each));
}

const operationLines = (operations: readonly OperationData[]): string[] =>
  operations.length === 0
    ? []
    : ['op', ...indented(operations.map((each) => `${each.name} ${shellPairs(operationOptions(each, true))}`))];

function bundleCommands(bundle: BundleData, reports: Reports): string[] {
  const lines = [
    `container ${bundle.container_type}`,
    ...indented(options('', containerOptions(bundle))),
    ...options('network ', networkOptions(bundle)),
    ...bundle.port_mappings.flatMap((mapping) => options('port-map ', portOptions(mapping))),
    ...bundle.storage_mappings.flatMap((mapping) => options('storage-map ', storageOptions(mapping))),
    ...values('meta ', bundle.meta_attributes, reports),
  ];
  const force = networkOptions(bundle).some(([name]) => name === 'add-host') ? ['--force'] : [];
  return [command(['pcs', 'resource', 'bundle', 'create', ...force, bundle.id], lines), ...description(bundle)];
}
