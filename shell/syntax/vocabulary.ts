import { compareSchemas, isKnown, LATEST_SCHEMA } from '../../cib/schema/versions.js';

/** Keywords that depend on the CIB's schema version. */
export interface Vocabulary {
  /** Attributes of an `op` element; anything else given to an operation is an instance attribute. */
  readonly opAttributes: ReadonlySet<string>;
  readonly roles: readonly string[];
  readonly actions: readonly string[];
  readonly kinds: readonly string[];
  readonly expressionTypes: readonly string[];
  /** The schema uses acl_permission and acl_target instead of the legacy ACL elements. */
  readonly newAcls: boolean;
  /** The schema has the roles Promoted and Unpromoted. */
  readonly promoted: boolean;
  /** Replace Master and Slave with Promoted and Unpromoted. */
  readonly modern: boolean;
}

const OP_ATTRIBUTES = [
  'description',
  'enabled',
  'id',
  'interval',
  'interval-origin',
  'name',
  'on-fail',
  'record-pending',
  'role',
  'start-delay',
  'timeout',
];

/**
 * @param schema value of `validate-with`; an unknown one counts as the newest
 * @param modern older names of roles are replaced
 */
export function vocabularyOf(schema: string | undefined, modern = false): Vocabulary {
  const at = isKnown(schema) && schema !== 'none' ? schema : LATEST_SCHEMA;
  const since = (version: `pacemaker-${string}`) => compareSchemas(at, version) >= 0;
  const promoted = since('pacemaker-3.7');
  return {
    opAttributes: new Set(since('pacemaker-3.0') ? OP_ATTRIBUTES : [...OP_ATTRIBUTES, 'requires']),
    roles: promoted
      ? ['Stopped', 'Started', 'Promoted', 'Unpromoted', 'Master', 'Slave']
      : ['Stopped', 'Started', 'Master', 'Slave'],
    actions: ['start', 'promote', 'demote', 'stop'],
    kinds: ['Optional', 'Mandatory', 'Serialize'],
    expressionTypes: since('pacemaker-3.5')
      ? ['string', 'integer', 'number', 'version']
      : ['string', 'number', 'version'],
    newAcls: since('pacemaker-2.0'),
    promoted,
    modern: promoted && modern,
  };
}

/** Look up a word without regard to case, and return the listed spelling. */
export const canonical = (word: string, list: readonly string[]): string | undefined =>
  list.find((known) => known.toLowerCase() === word.toLowerCase());

/** Older schemas accept only Master and Slave; newer ones also accept Promoted and Unpromoted. */
export function roleName(role: string, { promoted, modern }: Vocabulary): string {
  if (modern) return role === 'Master' ? 'Promoted' : role === 'Slave' ? 'Unpromoted' : role;
  if (promoted) return role;
  return role === 'Promoted' ? 'Master' : role === 'Unpromoted' ? 'Slave' : role;
}
