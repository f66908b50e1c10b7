/** The cluster's options, and the attributes of its nodes. Each function takes any element of the CIB. */
import { CLUSTER_OPTIONS } from '../options/cluster.js';
import { liveFinder } from '../references/finder.js';
import { type Element, rootOf } from '../xml/element.js';
import { definitionsIn, Settings } from './settings.js';

/** The current names of the cluster options, by former name. */
export const CURRENT_OPTION_NAMES: ReadonlyMap<string, string> = new Map(
  CLUSTER_OPTIONS.options.flatMap(({ name, alias }) => (alias === undefined ? [] : [[alias, name]])),
);

/** A section of the configuration. The tree may be a whole CIB, its configuration, or that section alone. */
export function sectionOf(member: Element, name: string): Element | undefined {
  const root = rootOf(member);
  return root.name === name ? root : (root.child('configuration') ?? root).child(name);
}

/** The settings in the sets of one element that inherits nothing, such as a node, an alert or `rsc_defaults`. */
export function settingsOf(owner: Element, kind: string): Settings {
  const subject = { element: owner, resolve: liveFinder(owner) };
  const currentNames = kind === 'cluster_property_set' ? CURRENT_OPTION_NAMES : undefined;
  return new Settings(subject, definitionsIn(subject, [owner], kind), currentNames);
}

/** The configured cluster options, without their defaults. */
export const clusterOptions = (member: Element): Settings =>
  settingsOf(sectionOf(member, 'crm_config') ?? member, 'cluster_property_set');

/** The attributes of a `node` element: the transient ones, if the tree has a status, override the permanent ones. */
export function nodeAttributes(node: Element): Settings {
  const subject = { element: node, resolve: liveFinder(node) };
  const state = rootOf(node)
    .child('status')
    ?.child('node_state', node.id ?? '');
  const owners = [state?.child('transient_attributes'), node];
  return new Settings(
    subject,
    owners.flatMap((owner) => definitionsIn(subject, [owner], 'instance_attributes')),
  );
}
