import { compareSchemas, isKnown } from '../../../cib/schema/versions.js';
import type { Element } from '../../../cib/xml/element.js';

/** Checks enumerated attributes, for which the schema's own errors are hard to understand. */

const BOOLEAN = ['true', 'false'];
const ROLES = ['Stopped', 'Started', 'Promoted', 'Unpromoted', 'Master', 'Slave'];
const OLD_ROLES = ['Stopped', 'Started', 'Master', 'Slave'];
const ACTIONS = ['start', 'promote', 'demote', 'stop'];
export const ON_FAIL = ['ignore', 'block', 'demote', 'stop', 'restart', 'standby', 'fence', 'restart-container'];

type Values = Readonly<Record<string, readonly string[]>>;
const valuesBy = (roles: readonly string[]): Readonly<Record<string, Values>> => ({
  op: { 'on-fail': ON_FAIL, role: roles, enabled: BOOLEAN, 'record-pending': BOOLEAN },
  rsc_location: { role: roles, 'resource-discovery': ['always', 'never', 'exclusive'] },
  rsc_colocation: { 'rsc-role': roles, 'with-rsc-role': roles },
  rsc_order: {
    kind: ['Optional', 'Mandatory', 'Serialize'],
    symmetrical: BOOLEAN,
    'first-action': ACTIONS,
    'then-action': ACTIONS,
  },
  rsc_ticket: { 'rsc-role': roles, 'loss-policy': ['stop', 'demote', 'fence', 'freeze'] },
  resource_set: { sequential: BOOLEAN, 'require-all': BOOLEAN, action: ACTIONS, role: roles },
  node: { type: ['normal', 'member', 'ping', 'remote'] },
  rule: { 'boolean-op': ['and', 'or'], role: roles },
  acl_permission: { kind: ['read', 'write', 'deny'] },
});

/** A message for each invalid value. @param part the subtree to check */
export function invalidEnumValues(cib: Element, part = cib.child('configuration')): string[] {
  const schema = cib.get('validate-with');
  const promoted = !isKnown(schema) || schema === 'none' || compareSchemas(schema, 'pacemaker-3.7') >= 0;
  const table = valuesBy(promoted ? ROLES : OLD_ROLES);
  const faults: string[] = [];
  const visit = (element: Element, owner: string) => {
    const id = element.name === 'op' ? owner : (element.get('uname') ?? element.id ?? owner);
    for (const [name, values] of Object.entries(table[element.name] ?? {})) {
      const value = element.get(name);
      if (value === undefined || values.includes(value)) continue;
      // XML Schema's booleans include 0 and 1.
      if (values === BOOLEAN && /^[01]$/.test(value)) continue;
      const what = element.name === 'op' ? `${name} of ${element.get('name')}` : name;
      faults.push(`${id}: invalid value '${value}' for ${what}: expected one of ${values.join(', ')}`);
    }
    for (const child of element.elements()) visit(child, id);
  };
  if (part) visit(part, '');
  return faults;
}
