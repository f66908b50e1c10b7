/** State that the cluster and its agents keep in the configuration. In a saved file, this state is stale or missing. */

import { isSecretBan } from '../../cib/document/outdated-secrets.js';
import { isTrue } from '../../cib/options/boolean.js';
import { CLUSTER_OPTIONS } from '../../cib/options/cluster.js';
import { addTo } from '../../cib/order/lists.js';
import { mayBe, resourceView } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import { type DraftObject, NODE, PROPERTY } from '../../lib/editing/objects.js';
import { type Configuration, existingOf } from '../../lib/editing/workspace.js';

const CLUSTER_STATE = new Set([
  ...CLUSTER_OPTIONS.options.filter(({ generated }) => generated).map(({ name }) => name),
  'dc-version',
  'cluster-infrastructure',
  'cluster-name',
  'have-watchdog',
  'last-lrm-refresh',
]);

/** Node attributes and properties, by the program that writes them. */
const AGENT_STATE: readonly RegExp[] = Object.values({
  'promotion scores': /^master-/,
  pgsql: /-data-status$/,
  'mysql, mariadb, redis, ovndb-servers': /_REPL_INFO$/,
  'SAP HANA': /^(hana|lpa)_/,
  'rabbitmq-cluster': /^rmq-node-attr-/,
  db2: /^db2hadr-.*_reint$/,
  Azure: /^azure-events(-az)?_|^azure_sap_zone_/,
  'powervs-move-ip': /_remote_route_status$/,
  sbd: /^sbd-(unwatched|watchdog-timeout)$/,
  'crm cluster patch, upgrade and migrate': /^(cluster-patch|migration)$/,
});

/** Names that are state only while a resource uses the agent, because administrators may set them too. */
const STATE_BY_AGENT: ReadonlyMap<string, readonly string[]> = new Map([
  ['podman-etcd', ['standalone_node', 'learner_node', 'cluster_id', 'member_id', 'revision', 'node_ip']],
  ['azure-events-az', ['#health-azure']],
]);

/** The agents that write their guest's utilization, and whether they do so by default. */
const AUTOSET_DEFAULTS: ReadonlyMap<string, string> = new Map([
  ['VirtualDomain', 'true'],
  ['Xen', 'false'],
]);
const AUTOSET_NAMES = ['cpu', 'host_memory', 'hv_memory'];

const OPTIONS = new Set(CLUSTER_OPTIONS.options.flatMap(({ name, alias }) => [name, alias ?? name]));

const nameOf = (pair: Element): string => pair.get('name') ?? '';

const pairsIn = (object: Element): Element[] => [...object.walk()].filter(({ name }) => name === 'nvpair');

/** With such a constraint, DRBD's fence-peer handler, `cluster patch` and `cibsecret` exclude an outdated node. */
export const isAgentConstraint = (element: Element): boolean =>
  isSecretBan(element) ||
  (element.name === 'rsc_location' && /^(drbd-fence-by|cluster-patch-ban)-/.test(element.id ?? ''));

/**
 * - `agent`: the file's value is ignored
 * - `cluster`: the file's value is used only if the cluster has no value
 * - `shared`: the current value is kept unless the file sets the attribute
 */
type Owner = 'agent' | 'cluster' | 'shared';

/** The owner of an attribute of a node, property set or primitive; undefined if only administrators write it. */
export type Ownership = (pair: Element) => Owner | undefined;

const isOfNodeOrCluster = ({ parent: set }: Element): boolean =>
  set?.name === 'cluster_property_set' || set?.parent?.name === 'node';

function isAutoset(pair: Element): boolean {
  const owner = pair.parent?.name === 'utilization' ? pair.parent.parent : undefined;
  if (owner?.name !== 'primitive' || !AUTOSET_NAMES.includes(nameOf(pair))) return false;
  const { agent, parameters } = resourceView(owner);
  const byDefault = AUTOSET_DEFAULTS.get(agent?.type ?? '');
  const setting = parameters.get(`autoset_utilization_${nameOf(pair)}`);
  return byDefault !== undefined && mayBe(setting, (value) => isTrue(value ?? byDefault));
}

/** The attributes that known agents write. */
export function knownState(configuration: Configuration): Ownership {
  const resources = ['primitive', 'rsc_template'].flatMap((kind) => configuration.unorderedOfKind(kind));
  const names = new Set(resources.flatMap(({ element }) => STATE_BY_AGENT.get(element.get('type') ?? '') ?? []));
  return (pair) => {
    if (!isOfNodeOrCluster(pair)) return isAutoset(pair) ? 'shared' : undefined;
    return names.has(nameOf(pair)) || AGENT_STATE.some((pattern) => pattern.test(nameOf(pair))) ? 'agent' : undefined;
  };
}

/** The properties that the cluster writes, such as its name. */
export const clusterState: Ownership = (pair) => (CLUSTER_STATE.has(nameOf(pair)) ? 'shared' : undefined);

/** As `knownState`, plus the cluster's properties and attributes whose location suggests that an agent wrote them. */
export function possibleState(configuration: Configuration): Ownership {
  const known = knownState(configuration);
  return (pair) => {
    const owner = known(pair);
    if (owner || !isOfNodeOrCluster(pair)) return owner;
    if (CLUSTER_STATE.has(nameOf(pair))) return 'cluster';
    const set = pair.parent as Element;
    const isShared =
      set.name === 'cluster_property_set'
        ? set.id !== 'cib-bootstrap-options' && !OPTIONS.has(nameOf(pair))
        : pair.id?.startsWith('nodes-') && !['standby', 'maintenance'].includes(nameOf(pair));
    return isShared ? 'shared' : undefined;
  };
}

/** The node attributes that `possibleState` keeps although no known agent writes them, as `rack of node1`. */
export function unstatedAttributes(configuration: Configuration, drafts: readonly { element: Element }[]): string[] {
  const ownerOf = possibleState(configuration);
  return drafts.flatMap(({ element }) => {
    const name = element.get('uname');
    const current = name === undefined ? undefined : configuration.findNode(name)?.element;
    const stated = new Set(current && pairsIn(element).map(nameOf));
    const unstated = (current ? pairsIn(current) : []).filter(
      (pair) => ownerOf(pair) === 'shared' && !stated.has(nameOf(pair)),
    );
    return unstated.map((pair) => `${nameOf(pair)} of ${name}`);
  });
}

/**
 * The agents' attributes for which the drafts state another value than the cluster has, as `master-db of node1`. Call it
 * before `keepMaintained`, which replaces or removes those values.
 */
export function ignoredAttributes(configuration: Configuration, drafts: readonly DraftObject[]): string[] {
  const ownerOf = knownState(configuration);
  const hasResources = configuration.ofKind('primitive').length > 0;
  return drafts
    .filter(({ kind }) => kind === NODE || kind === PROPERTY)
    .flatMap((draft) => {
      const { kind, element } = draft;
      const current = existingOf(configuration, draft)?.element;
      // A new node, and a cluster that is being restored, have no newer state.
      if (!current && (kind === NODE || !hasResources)) return [];
      const present = current ? pairsIn(current) : [];
      const isPresent = (pair: Element): boolean =>
        present.some((each) => nameOf(each) === nameOf(pair) && each.get('value') === pair.get('value'));
      return pairsIn(element)
        .filter((pair) => ownerOf(pair) === 'agent' && !isPresent(pair))
        .map((pair) => (kind === NODE ? `${nameOf(pair)} of ${element.get('uname')}` : nameOf(pair)));
    });
}

/** Call it before `keepMaintained`, which replaces the name by the cluster's. */
export const clusterNameIn = (drafts: readonly { element: Element }[]): string | undefined =>
  drafts
    .flatMap(({ element }) => (element.name === 'cluster_property_set' ? pairsIn(element) : []))
    .findLast((pair) => nameOf(pair) === 'cluster-name')
    ?.get('value');

export const hasMaintained = (object: Element, ownerOf: Ownership): boolean => pairsIn(object).some(ownerOf);

/**
 * Carry the maintained attributes of an object over to its new version.
 * @returns the names of the attributes that had to be corrected in the new version
 */
export function keepMaintained(current: Element, desired: Element, ownerOf: Ownership): string[] {
  const keyOf = (pair: Element): string => `${pair.parent?.name} ${nameOf(pair)}`;
  const present = pairsIn(current);
  const declared = pairsIn(desired);
  const presentValues = new Map<string, (string | undefined)[]>();
  for (const pair of present) addTo(presentValues, keyOf(pair), pair.get('value'));
  const declaredKeys = new Set(declared.map(keyOf));
  const kept: Element[] = [];
  for (const pair of declared) {
    const owner = ownerOf(pair);
    const values = presentValues.get(keyOf(pair)) ?? [];
    if (!owner || owner === 'shared' || values.includes(pair.get('value'))) continue;
    if (values[0] !== undefined) pair.set('value', values[0]);
    else if (owner === 'agent') removeWithNewSet(pair, current);
    else continue;
    kept.push(pair);
  }
  for (const pair of present.filter(ownerOf)) {
    if (declaredKeys.has(keyOf(pair))) continue;
    const set = pair.parent as Element;
    const target = set === current ? desired : (desired.child(set.name, set.id) ?? desired.append(set.cloneShallow()));
    kept.push(target.append(pair.clone()));
  }
  return kept.map(nameOf);
}

/** A node's set that is new and had only this pair would be a change without any content. */
function removeWithNewSet(pair: Element, current: Element): void {
  const set = pair.parent as Element;
  pair.remove();
  if (set.parent?.name === 'node' && set.children.length === 0 && !current.child(set.name, set.id)) set.remove();
}
