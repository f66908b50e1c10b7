import type { ObjectKind } from '../../lib/editing/objects.js';
import type { ObjectSyntax } from './kind.js';
import { ACL_GROUP_SYNTAX, ACL_TARGET_SYNTAX, ROLE_SYNTAX, USER_SYNTAX } from './kinds/acl.js';
import { ALERT_SYNTAX } from './kinds/alert.js';
import { BUNDLE_SYNTAX } from './kinds/bundle.js';
import { COLOCATION_SYNTAX, ORDER_SYNTAX, TICKET_SYNTAX } from './kinds/constraint.js';
import { CLONE_SYNTAX, GROUP_SYNTAX, MASTER_SYNTAX } from './kinds/container.js';
import { FENCING_TOPOLOGY_SYNTAX } from './kinds/fencing_topology.js';
import { LOCATION_SYNTAX } from './kinds/location.js';
import { NODE_SYNTAX } from './kinds/node.js';
import { PRIMITIVE_SYNTAX, TEMPLATE_SYNTAX } from './kinds/primitive.js';
import { OP_DEFAULTS_SYNTAX, PROPERTY_SYNTAX, RSC_DEFAULTS_SYNTAX } from './kinds/property.js';
import { TAG_SYNTAX } from './kinds/tag.js';

/** The crm syntax of every kind of configured object. */
export const SYNTAXES: readonly ObjectSyntax[] = [
  NODE_SYNTAX,
  TEMPLATE_SYNTAX,
  PRIMITIVE_SYNTAX,
  BUNDLE_SYNTAX,
  GROUP_SYNTAX,
  MASTER_SYNTAX,
  CLONE_SYNTAX,
  TAG_SYNTAX,
  LOCATION_SYNTAX,
  COLOCATION_SYNTAX,
  ORDER_SYNTAX,
  TICKET_SYNTAX,
  FENCING_TOPOLOGY_SYNTAX,
  PROPERTY_SYNTAX,
  RSC_DEFAULTS_SYNTAX,
  OP_DEFAULTS_SYNTAX,
  ROLE_SYNTAX,
  ACL_TARGET_SYNTAX,
  ACL_GROUP_SYNTAX,
  USER_SYNTAX,
  ALERT_SYNTAX,
];

const byWord = new Map(
  SYNTAXES.flatMap((syntax) => [syntax.kind.name, ...(syntax.aliases ?? [])].map((word) => [word, syntax])),
);

/** The syntax for a statement's keyword. */
export const syntaxOfWord = (word: string): ObjectSyntax | undefined => byWord.get(word);

export const syntaxOf = ({ name }: ObjectKind): ObjectSyntax => byWord.get(name) as ObjectSyntax;
