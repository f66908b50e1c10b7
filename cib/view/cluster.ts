/** The cluster's options, and the attributes of its nodes. Each function takes any element of the CIB. */
import { CLUSTER_OPTIONS } from '../options/cluster.js';
import { liveFinder } from '../references/finder.js';
import { type Element, rootOf } from '../xml/element.js';
import { definitionsIn, Settings, settingsOf } from './settings.js';

/** A section of the configuration. The tree may be a whole CIB, its configuration, or that section alone. */
export function sectionIn(member: Element, name: string): Element | undefined {
  const root = rootOf(member);
  return root.name === name ? root : (root.child('configuration') ?? root).child(name);
}

/** The elements in a section, all or those of one name. */
export const sectionEntries = (member: Element, section: string, name?: string): Element[] =>
  sectionIn(member, section)?.elements(name) ?? [];

/** The configured cluster options, without their defaults. */
export const clusterOptions = (member: Element): Settings =>
  settingsOf(sectionIn(member, 'crm_config') ?? member, 'cluster_property_set');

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
    'instance_attributes',
  );
}

/**
 * A cluster option's value at a given time, or its default.
 * @param now milliseconds since 1970-01-01 UTC
 */
export const optionValue = (member: Element, name: string, now: number): string | undefined =>
  clusterOptions(member).at(name, { now }) ??
  CLUSTER_OPTIONS.options.find((option) => option.name === name || option.alias === name)?.default;

/** The attributes in a `node_state` element. */
export const transientAttributes = (state: Element): Settings =>
  settingsOf(state.child('transient_attributes') ?? state, 'instance_attributes');
