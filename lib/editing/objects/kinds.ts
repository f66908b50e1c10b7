import type { Element } from '../../../cib/xml/element.js';

/** A kind of configured object: its name, and its location in the CIB. */
export interface ObjectKind {
  /** Its name in messages and selectors. */
  readonly name: string;
  readonly element: string;
  /** Section of the configuration it lives in; '' for the configuration itself. */
  readonly section: string;
  /** Position in the display order; kinds of the same rank are interleaved. */
  readonly rank: number;
  /** The id to use if a statement has none. */
  readonly defaultId?: string;
}

const kind = (name: string, element: string, section: string, rank: number, defaultId?: string): ObjectKind => ({
  name,
  element,
  section,
  rank,
  ...(defaultId === undefined ? {} : { defaultId }),
});

export const NODE = kind('node', 'node', 'nodes', 0);
export const TEMPLATE = kind('rsc_template', 'template', 'resources', 1);
export const PRIMITIVE = kind('primitive', 'primitive', 'resources', 2);
export const BUNDLE = kind('bundle', 'bundle', 'resources', 3);
export const GROUP = kind('group', 'group', 'resources', 4);
export const MASTER = kind('ms', 'master', 'resources', 5);
export const CLONE = kind('clone', 'clone', 'resources', 6);
export const TAG = kind('tag', 'tag', 'tags', 7);
export const LOCATION = kind('location', 'rsc_location', 'constraints', 8);
export const COLOCATION = kind('colocation', 'rsc_colocation', 'constraints', 8);
export const ORDER = kind('order', 'rsc_order', 'constraints', 8);
export const TICKET = kind('rsc_ticket', 'rsc_ticket', 'constraints', 9);
export const FENCING_TOPOLOGY = kind('fencing_topology', 'fencing-topology', '', 9, 'fencing_topology');
export const PROPERTY = kind('property', 'cluster_property_set', 'crm_config', 10, 'cib-bootstrap-options');
/** Defaults are sets of meta-attributes inside a section of their own. */
export const RSC_DEFAULTS = kind('rsc_defaults', 'meta_attributes', 'rsc_defaults', 11, 'rsc-options');
export const OP_DEFAULTS = kind('op_defaults', 'meta_attributes', 'op_defaults', 12, 'op-options');
export const ROLE = kind('role', 'acl_role', 'acls', 13);
export const ACL_TARGET = kind('acl_target', 'acl_target', 'acls', 14);
export const ACL_GROUP = kind('acl_group', 'acl_group', 'acls', 14);
export const USER = kind('user', 'acl_user', 'acls', 14);
export const ALERT = kind('alert', 'alert', 'alerts', 15);

/** Every kind of configured object, in the order of their ranks. */
export const OBJECT_KINDS: readonly ObjectKind[] = [
  NODE,
  TEMPLATE,
  PRIMITIVE,
  BUNDLE,
  GROUP,
  MASTER,
  CLONE,
  TAG,
  LOCATION,
  COLOCATION,
  ORDER,
  TICKET,
  FENCING_TOPOLOGY,
  PROPERTY,
  RSC_DEFAULTS,
  OP_DEFAULTS,
  ROLE,
  ACL_TARGET,
  ACL_GROUP,
  USER,
  ALERT,
];

const byElement = new Map(
  OBJECT_KINDS.filter(({ element }) => element !== 'meta_attributes').map((each) => [each.element, each]),
);

/** The kind of an element. Resource and operation defaults are identified by their section. */
export function kindOf(element: Element): ObjectKind | undefined {
  if (element.name !== 'meta_attributes') return byElement.get(element.name);
  const section = element.parent?.name;
  return section === RSC_DEFAULTS.section ? RSC_DEFAULTS : section === OP_DEFAULTS.section ? OP_DEFAULTS : undefined;
}
