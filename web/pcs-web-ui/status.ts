import type { Node } from '../../cib/cluster/model/node.js';
import type { PresentCluster } from '../../cib/cluster/model/tense.js';
import { isTrue } from '../../cib/options/boolean.js';
import { CONSTRAINT_KINDS, type ConfiguredConstraint, constraintsIn } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import { type Section, valuesAt } from '../../lib/corosync/document.js';
import { votersIn } from '../../lib/corosync/votes.js';
import { ruleText } from '../../tools/pcs/rules/text.js';
import { groupsIn, pairsIn, resourcesOf } from './resources.js';
import type { NodeServices, ServicesByNode } from './services.js';

/** The `cluster_status` response for pcs-web-ui. */
export function clusterStatus(cluster: PresentCluster, user: string, services?: ServicesByNode) {
  const { cib, options, quorate, resources, haveFencing } = cluster;
  const configuration = cib.child('configuration');
  const nodes = cluster.nodes.filter(({ kind }) => kind === 'cluster');
  const nodeNames = (matches: (node: Node) => boolean): string[] => nodes.filter(matches).map(({ name }) => name);
  const byName = (block: string) =>
    Object.fromEntries(
      (configuration?.child('nodes')?.elements('node') ?? []).map((node) => [
        node.get('uname') ?? '',
        pairsIn(node, block),
      ]),
    );
  const properties = pairsIn(configuration?.child('crm_config') ?? cib, 'cluster_property_set');
  const resourceList = resourcesOf(cluster);
  const warnings = haveFencing && options.fencingEnabled ? [] : [{ message: 'No fencing configured in the cluster' }];
  const hasError =
    !quorate || nodes.some(({ online }) => !online) || resourceList.some(({ status }) => status === 'failed');
  return {
    cluster_name: options.text.get('cluster-name') ?? '',
    username: user,
    status_version: '2',
    quorate,
    status: hasError ? 'error' : warnings.length > 0 ? 'warning' : 'ok',
    error_list: [],
    warning_list: warnings,
    // Without this, the page hides the buttons for a fence device's meta attributes.
    pcsd_capabilities: ['pcmk.resource.update-meta.stonith'],
    available_features: [],
    node_list: nodes.map((node) => nodeStatus(node, quorate, services?.get(node.name))),
    resource_list: resourceList,
    groups: groupsIn(resources),
    cluster_settings: Object.fromEntries(properties.map(({ name, value }) => [name, value])),
    constraints: constraintsByName(cib),
    known_nodes: nodeNames(() => true),
    node_attr: byName('instance_attributes'),
    nodes_utilization: byName('utilization'),
    fence_levels: {},
    alerts: [],
    acls: {},
    corosync_online: nodeNames(({ online }) => online),
    corosync_offline: nodeNames(({ online }) => !online),
    pacemaker_online: nodeNames((node) => node.online && !node.standby),
    pacemaker_standby: nodeNames((node) => node.online && node.standby),
    pacemaker_offline: nodeNames(({ online }) => !online),
  };
}

/** The response while the cluster is stopped on this host. It may still run on the other nodes. */
export function unknownStatus(corosync: Section) {
  const unknown = { status: 'unknown', error_list: [], warning_list: [] };
  return {
    ...unknown,
    cluster_name: valuesAt(corosync, 'totem.cluster_name').at(-1) ?? '',
    warning_list: [{ message: 'The cluster is not running on this host' }],
    quorate: false,
    node_list: votersIn(corosync).map(({ name }) => ({ ...unknown, name })),
    resource_list: [],
    pcsd_capabilities: [],
    available_features: [],
  };
}

/** @param reported without it, only whether the node is online is known */
function nodeStatus({ id, name, online, attributes }: Node, quorum: boolean, reported: NodeServices | undefined) {
  const inferred = { installed: true, running: online, enabled: false };
  const absent = { installed: false, running: false, enabled: false };
  const { corosync = inferred, pacemaker = inferred, pcsd = inferred, pacemaker_remote = absent } = reported ?? {};
  const unknown = `Cannot tell which services of ${name} are enabled: start its pcsd, or run 'pcs host auth ${name}'`;
  const standby = isTrue(attributes.get('standby'));
  return {
    id,
    name,
    quorum,
    uptime: '',
    error_list: [],
    warning_list: reported ? [] : [{ message: unknown }],
    sbd_config: null,
    status: online ? (standby ? 'standby' : 'online') : 'offline',
    services: { corosync, pacemaker, pcsd, pacemaker_remote, sbd: absent },
    corosync: corosync.running,
    pacemaker: pacemaker.running,
    corosync_enabled: corosync.enabled,
    pacemaker_enabled: pacemaker.enabled,
    pcsd_enabled: pcsd.enabled,
  };
}

type Attributes = Readonly<Record<string, unknown>>;

const attributesOf = (element: Element): Record<string, string> => Object.fromEntries(element.attributes());

/** Constraints by element name. Set constraints have `sets` instead of resources. */
const constraintsByName = (cib: Element): Record<string, readonly Attributes[]> =>
  Object.fromEntries(
    CONSTRAINT_KINDS.map((kind) => [
      `rsc_${kind}`,
      constraintsIn(cib, kind).flatMap(kind === 'location' ? locations : withSets),
    ]),
  );

/** One entry for each rule. pcs-web-ui does not support location constraints with sets. */
function locations({ element, rules, sets }: ConfiguredConstraint): readonly Attributes[] {
  if (sets.length > 0) return [];
  if (rules.length === 0) return [attributesOf(element)];
  return rules.map((rule) => ({ ...attributesOf(element), ...attributesOf(rule), rule_string: ruleText(rule) }));
}

function withSets(constraint: ConfiguredConstraint): readonly Attributes[] {
  const sets = constraint.sets.map(({ element, members }) => ({ ...attributesOf(element), resources: members }));
  return [{ ...attributesOf(constraint.element), ...(sets.length > 0 && { sets }) }];
}
