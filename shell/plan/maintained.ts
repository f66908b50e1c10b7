/** Attributes in the configuration that the cluster and its agents write, and that `apply` therefore keeps. */
import { CLUSTER_OPTIONS } from '../../cib/options/cluster.js';
import type { Element } from '../../cib/xml/element.js';
import { addTo } from '../../tools/configuration/lists.js';

const CLUSTER_STATE = new Set([
  ...CLUSTER_OPTIONS.options.filter(({ generated }) => generated).map(({ name }) => name),
  'dc-version',
  'cluster-infrastructure',
  'cluster-name',
  'have-watchdog',
  'last-lrm-refresh',
]);

/** Promotion scores, sbd's state, and the replication state of the PostgreSQL, MySQL, Redis, OVN, RabbitMQ and SAP HANA agents. */
const AGENT_STATE =
  /^(master-|hana_|lpa_|rmq-node-attr-)|(-data-status|_REPL_INFO)$|^sbd-(unwatched|watchdog-timeout)$/;

const OPTIONS = new Set(CLUSTER_OPTIONS.options.flatMap(({ name, alias }) => [name, alias ?? name]));

const nameOf = (pair: Element): string => pair.get('name') ?? '';

/** The cluster's value wins even over a file that has one, which is a stale export. */
const isState = (pair: Element): boolean => CLUSTER_STATE.has(nameOf(pair)) || AGENT_STATE.test(nameOf(pair));

/** Also kept unless the file sets it: what any other agent may have written with crm_attribute, judged by its place. */
function isMaintained(pair: Element): boolean {
  const set = pair.parent as Element;
  if (isState(pair)) return true;
  if (set.name === 'cluster_property_set') return set.id !== 'cib-bootstrap-options' && !OPTIONS.has(nameOf(pair));
  return pair.id?.startsWith('nodes-') === true && !['standby', 'maintenance'].includes(nameOf(pair));
}

const pairsIn = (object: Element): Element[] => [...object.walk()].filter(({ name }) => name === 'nvpair');

export const hasMaintained = (object: Element): boolean => pairsIn(object).some(isMaintained);

/** Carry the maintained attributes of a node or a property set over to its new version. */
export function keepMaintained(current: Element, wanted: Element): void {
  const keyOf = (pair: Element): string => `${pair.parent?.name} ${nameOf(pair)}`;
  const [present, declared] = [pairsIn(current), pairsIn(wanted)];
  const presentValues = new Map<string, (string | undefined)[]>();
  for (const pair of present) addTo(presentValues, keyOf(pair), pair.get('value'));
  const declaredKeys = new Set(declared.map(keyOf));
  for (const pair of declared.filter(isState)) {
    const values = presentValues.get(keyOf(pair)) ?? [];
    if (values.includes(pair.get('value'))) continue;
    if (values[0] !== undefined) pair.set('value', values[0]);
    else if (AGENT_STATE.test(nameOf(pair))) pair.remove();
  }
  for (const pair of present.filter(isMaintained)) {
    if (declaredKeys.has(keyOf(pair))) continue;
    const set = pair.parent as Element;
    const target = set === current ? wanted : (wanted.child(set.name, set.id) ?? wanted.append(set.cloneShallow()));
    target.append(pair.clone());
  }
}
