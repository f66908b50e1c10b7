import { withoutInstance } from '../../cib/cluster/find.js';
import { instancesOf, isClone, isGroup, isPrimitive, within } from '../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../cib/cluster/model/resource.js';
import { roleName } from '../../cib/cluster/model/role.js';
import type { PresentCluster } from '../../cib/cluster/model/tense.js';
import { isDisabled } from '../../cib/cluster/target-role.js';
import { int } from '../../cib/number/int.js';
import { groupBy } from '../../cib/order/lists.js';
import { settingsOf } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import { configuredSecrets } from '../../lib/command/crm-conf.js';
import { agentText } from '../../lib/status/primitive.js';
import { failureViews, maskOfSecrets } from '../view/failures.js';
import { failureText } from '../view/services.js';
import type { FailureView } from '../view/view.js';

type Status = 'running' | 'partially running' | 'disabled' | 'failed' | 'blocked';

interface ResourceEntry {
  readonly id: string;
  readonly status: Status;
  readonly member?: ResourceEntry;
  readonly promotable?: boolean;
  readonly members?: readonly ResourceEntry[];
}

/** pcs-web-ui does not support bundles. */
export function resourcesOf(cluster: PresentCluster): ResourceEntry[] {
  const failures = failureViews(cluster, maskOfSecrets(cluster, configuredSecrets()));
  const byResource = groupBy(failures, ({ resource }) => withoutInstance(resource));
  return cluster.resources.flatMap((resource) => entriesOf([resource], null, byResource));
}

type Failures = ReadonlyMap<string, readonly FailureView[]>;

function messageOf(failure: FailureView): { message: string } {
  const time = failure.time && new Date(failure.time).toISOString().slice(0, 19).replace('T', ' ');
  return { message: failureText(failure) + (time ? ` (${time} UTC)` : '') };
}

/** @param instances of one configured resource */
function entriesOf(instances: readonly Resource[], parent: string | null, failures: Failures): ResourceEntry[] {
  const [first] = instances;
  if (!first) return [];
  const id = first.xml.id ?? first.id;
  const base = {
    id,
    parent_id: parent,
    class_type: first.kind,
    error_list: [],
    warning_list: [],
    meta_attr: pairsIn(first.originalXml, 'meta_attributes'),
    disabled: isDisabled(first),
  };
  if (isPrimitive(first)) {
    const entry = { ...base, ...primitive(first, instances.filter(isPrimitive)) };
    // A failure that the resource has recovered from is only a warning.
    const list = entry.status === 'running' && !instances.some(({ failed }) => failed) ? 'warning_list' : 'error_list';
    return [{ ...entry, [list]: (failures.get(id) ?? []).map(messageOf) }];
  }
  if (isGroup(first)) {
    const members = first.children.flatMap((_, at) =>
      entriesOf(
        instances.flatMap(({ children }) => children[at] ?? []),
        id,
        failures,
      ),
    );
    return [{ ...base, members, status: statusOf(base.disabled, members) }];
  }
  if (!isClone(first)) return [];
  const [member] = entriesOf(instancesOf(first), id, failures);
  if (!member) return [];
  return [{ ...base, member, promotable: first.promotable, status: statusOf(base.disabled, [member]) }];
}

function statusOf(disabled: boolean, [first, ...others]: readonly ResourceEntry[]): Status {
  if (disabled) return 'disabled';
  if (first && first.status !== 'running') return first.status;
  return others.every(({ status }) => status === 'running') ? 'running' : 'partially running';
}

function primitive(first: Primitive, instances: readonly Primitive[]) {
  const { xml, originalXml, agent, cluster } = first;
  const isFencing = agent.class === 'stonith';
  const status: Status = isDisabled(first)
    ? 'disabled'
    : instances.some(({ activeNodes }) => activeNodes.length > 0)
      ? 'running'
      : instances.some(({ failed }) => failed)
        ? 'failed'
        : 'blocked';
  return {
    class: agent.class,
    type: agent.type,
    agentname: agentText(first),
    stonith: isFencing,
    status,
    provider: isFencing ? null : (agent.provider ?? null),
    instance_attr: pairsIn(originalXml, 'instance_attributes'),
    utilization: pairsIn(originalXml, 'utilization'),
    crm_status: instances.flatMap(instanceStatus),
    operations: cluster.nodes.flatMap((node) => {
      const entry = cluster.history.get(node.name)?.get(xml.id ?? '');
      return (entry?.elements('lrm_rsc_op') ?? []).map((operation) => operationOf(operation, node.name));
    }),
  };
}

function instanceStatus(instance: Primitive): readonly object[] {
  const { id, managed, failed, role, activeNodes, removed, failureIgnored, pendingAction, blocked } = instance;
  const status = {
    id,
    managed,
    failed,
    blocked,
    resource_agent: agentText(instance),
    role: roleName(role),
    active: activeNodes.length > 0,
    orphaned: removed,
    failure_ignored: failureIgnored,
    nodes_running_on: activeNodes.length,
    pending: pendingAction ?? null,
    target_role: instance.meta.get('target-role') ?? null,
  };
  const places = activeNodes.map((node) => ({ ...status, node: { name: node.name, id: node.id, cached: false } }));
  return places.length === 0 ? [{ ...status, node: null }] : places;
}

/** The attributes of a history entry, as pcs-web-ui names them. */
const TEXT_ATTRIBUTES =
  'crm_debug_origin crm_feature_set exit_reason op_digest operation_key operation op_force_restart op_restart_digest transition_key transition_magic'.split(
    ' ',
  );
const NUMERIC_ATTRIBUTES = 'call_id exec_time interval last_rc_change last_run op_status queue_time rc_code'.split(' ');

function operationOf(operation: Element, node: string): Record<string, unknown> {
  const value = (name: string) => operation.get(name.replaceAll('_', '-')) ?? operation.get(name);
  return {
    id: operation.id ?? '',
    on_node: node,
    ...Object.fromEntries(TEXT_ATTRIBUTES.map((name) => [name, value(name) ?? null])),
    ...Object.fromEntries(NUMERIC_ATTRIBUTES.map((name) => [name, int(value(name), 0)])),
  };
}

/** The definitions of one kind that can take effect. */
export const pairsIn = (element: Element, kind: string) =>
  settingsOf(element, kind).reachable.map(({ pair, name, value }) => ({ id: pair.id ?? '', name, value }));

/** The ids of all groups, including cloned groups. */
export const groupsIn = (resources: readonly Resource[]): string[] => [
  ...new Set(resources.flatMap((top) => [...within(top)].filter(isGroup).map(({ xml, id }) => xml.id ?? id))),
];
