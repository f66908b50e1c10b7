import { resourcesIn } from '../../../../cib/view/view.js';
import type { Element } from '../../../../cib/xml/element.js';
import { agentNameOf } from '../../agents/name.js';
import { type SetData, setsOf } from '../../editing/nvset-text.js';
import { boolean, number, role, text } from '../../output/fields.js';

/** The configured resources as in the JSON output, with pcs's field names and order. */
export interface ResourcesData {
  readonly primitives: readonly PrimitiveData[];
  readonly clones: readonly CloneData[];
  readonly groups: readonly GroupData[];
  readonly bundles: readonly BundleData[];
}

interface WithSets {
  readonly meta_attributes: readonly SetData[];
  readonly instance_attributes: readonly SetData[];
}

export interface ResourceData extends WithSets {
  readonly id: string;
  readonly description: string | null;
}

export interface PrimitiveData extends ResourceData {
  readonly agent_name: { readonly standard: string; readonly provider: string | null; readonly type: string };
  readonly operations: readonly OperationData[];
  readonly utilization: readonly SetData[];
}

export interface OperationData extends WithSets {
  readonly id: string;
  readonly name: string;
  readonly interval: string;
  readonly description: string | null;
  readonly start_delay: string | null;
  readonly interval_origin: string | null;
  readonly timeout: string | null;
  readonly enabled: boolean | null;
  readonly record_pending: boolean | null;
  readonly role: string | null;
  readonly on_fail: string | null;
}

export interface GroupData extends ResourceData {
  readonly member_ids: readonly string[];
}

export interface CloneData extends ResourceData {
  readonly member_id: string;
}

export interface BundleData extends ResourceData {
  readonly member_id: string | null;
  readonly container_type: string | null;
  readonly container_options: {
    readonly image: string;
    readonly replicas: number | null;
    readonly replicas_per_host: number | null;
    readonly promoted_max: number | null;
    readonly run_command: string | null;
    readonly network: string | null;
    readonly options: string | null;
  } | null;
  readonly network: {
    readonly ip_range_start: string | null;
    readonly control_port: number | null;
    readonly host_interface: string | null;
    readonly host_netmask: number | null;
    readonly add_host: boolean | null;
  } | null;
  readonly port_mappings: readonly {
    readonly id: string;
    readonly port: number | null;
    readonly internal_port: number | null;
    readonly range: string | null;
  }[];
  readonly storage_mappings: readonly {
    readonly id: string;
    readonly source_dir: string | null;
    readonly source_dir_root: string | null;
    readonly target_dir: string;
    readonly options: string | null;
  }[];
}

export const CONTAINER_TYPES = ['docker', 'podman'];

const sets = (owner: Element): WithSets => ({
  meta_attributes: setsOf(owner, 'meta_attributes'),
  instance_attributes: setsOf(owner, 'instance_attributes'),
});

/** All configured resources, including fence devices. */
export function resourcesData(cib: Element): ResourcesData {
  const all = resourcesIn(cib).map(({ element }) => element);
  const named = (name: string): Element[] => all.filter((element) => element.name === name);
  return {
    primitives: named('primitive').map(primitiveData),
    clones: [...named('clone').map(cloneData), ...named('master').map(masterData)],
    groups: named('group').map(groupData),
    bundles: named('bundle').map(bundleData),
  };
}

function agentData(primitive: Element): PrimitiveData['agent_name'] {
  const { standard, provider = null, type } = agentNameOf(primitive);
  return { standard, provider, type };
}

const primitiveData = (element: Element): PrimitiveData => ({
  id: element.id ?? '',
  agent_name: agentData(element),
  description: text(element, 'description'),
  operations: element.child('operations')?.elements('op').map(operationData) ?? [],
  ...sets(element),
  utilization: setsOf(element, 'utilization'),
});

const operationData = (op: Element): OperationData => ({
  id: op.id ?? '',
  name: op.get('name') ?? '',
  interval: op.get('interval') ?? '',
  description: text(op, 'description'),
  start_delay: text(op, 'start-delay'),
  interval_origin: text(op, 'interval-origin'),
  timeout: text(op, 'timeout'),
  enabled: boolean(op, 'enabled'),
  record_pending: boolean(op, 'record-pending'),
  role: role(op, 'role'),
  on_fail: text(op, 'on-fail'),
  ...sets(op),
});

const groupData = (element: Element): GroupData => ({
  id: element.id ?? '',
  description: text(element, 'description'),
  member_ids: element.elements('primitive').map(({ id = '' }) => id),
  ...sets(element),
});

const cloneData = (element: Element): CloneData => ({
  id: element.id ?? '',
  description: text(element, 'description'),
  member_id: (element.child('primitive') ?? element.child('group'))?.id ?? '',
  ...sets(element),
});

/** Present a legacy `master` element as a promotable clone. */
function masterData(element: Element): CloneData {
  const clone = cloneData(element);
  const promotable = { id: '', name: 'promotable', value: 'true' };
  const empty = { id: '', options: {}, rule: null, nvpairs: [] };
  // A rule must not apply to the implicit pair.
  const [first = empty, ...others] = [...(clone.meta_attributes[0]?.rule ? [empty] : []), ...clone.meta_attributes];
  return { ...clone, meta_attributes: [{ ...first, nvpairs: [...first.nvpairs, promotable] }, ...others] };
}

function bundleData(element: Element): BundleData {
  const container = element.elements().find(({ name }) => CONTAINER_TYPES.includes(name));
  const network = element.child('network');
  return {
    id: element.id ?? '',
    description: text(element, 'description'),
    member_id: element.child('primitive')?.id ?? null,
    container_type: container?.name ?? null,
    container_options: container
      ? {
          image: container.get('image') ?? '',
          replicas: number(container, 'replicas'),
          replicas_per_host: number(container, 'replicas-per-host'),
          promoted_max: number(container, 'promoted-max') ?? number(container, 'masters'),
          run_command: text(container, 'run-command'),
          network: text(container, 'network'),
          options: text(container, 'options'),
        }
      : null,
    network: network
      ? {
          ip_range_start: text(network, 'ip-range-start'),
          control_port: number(network, 'control-port'),
          host_interface: text(network, 'host-interface'),
          host_netmask: number(network, 'host-netmask'),
          add_host: boolean(network, 'add-host'),
        }
      : null,
    port_mappings: (network?.elements('port-mapping') ?? []).map((mapping) => ({
      id: mapping.id ?? '',
      port: number(mapping, 'port'),
      internal_port: number(mapping, 'internal-port'),
      range: text(mapping, 'range'),
    })),
    storage_mappings: (element.child('storage')?.elements('storage-mapping') ?? []).map((mapping) => ({
      id: mapping.id ?? '',
      source_dir: text(mapping, 'source-dir'),
      source_dir_root: text(mapping, 'source-dir-root'),
      target_dir: mapping.get('target-dir') ?? '',
      options: text(mapping, 'options'),
    })),
    ...sets(element),
  };
}
