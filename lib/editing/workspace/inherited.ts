/** Describes what a resource inherits from its group or clone, to warn when it leaves that container. */
import type { Element } from '../../../cib/xml/element.js';
import type { ConfigurationEditor } from './configuration.js';
import { constraintsOn } from './constraints.js';

/** The meta attributes that decide whether and where a container's members run. */
const PLACEMENT_META = [
  'target-role',
  'is-managed',
  'maintenance',
  'resource-stickiness',
  'priority',
  'migration-threshold',
];

/** The container's placement attributes, parameters, tags and ACL permissions. */
export function inheritedSettings(editor: ConfigurationEditor, container: Element): string[] {
  const { id = '' } = container;
  const pairsIn = (name: string): Element[] => container.elements(name).flatMap((set) => set.elements('nvpair'));
  return [
    ...pairsIn('meta_attributes')
      .filter((pair) => PLACEMENT_META.includes(pair.get('name') ?? '') && pair.get('value') !== 'Started')
      .map((pair) => `${pair.get('name')}=${pair.get('value')}`),
    ...pairsIn('instance_attributes').map((pair) => `parameter ${pair.get('name') ?? pair.get('id-ref')}`),
    ...editor.referrersOf(id).flatMap(({ parent }) => (parent?.name === 'tag' ? `tag ${parent.id}` : [])),
    ...inheritedPermissions(editor, container),
  ];
}

export const inheritedPermissions = (editor: ConfigurationEditor, { id = '' }: Element): string[] =>
  [...editor.referrersOf(id), ...editor.mentioning(id)]
    .filter(({ name }) => name === 'acl_permission')
    .map((permission) => `the ${permission.get('kind')} permission of role ${permission.parent?.id}`);

const hasNegativeScore = (constraint: Element): boolean =>
  [...constraint.walk()].some((part) => part.get('score')?.startsWith('-'));

/** The constraints that keep the container away from a node or another resource. */
export const inheritedBans = (editor: ConfigurationEditor, { id = '' }: Element): string[] =>
  constraintsOn(editor, id)
    .filter(({ element }) => hasNegativeScore(element))
    .map((constraint) => `constraint ${constraint.id}`);
