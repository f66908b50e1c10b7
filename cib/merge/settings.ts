import { CibError } from '../result/error.js';
import { parseInterval } from '../time/interval.js';
import type { Element } from '../xml/element.js';

const COLLECTIONS = new Set([
  'cluster_property_set',
  'instance_attributes',
  'meta_attributes',
  'utilization',
  'operations',
  'rsc_defaults',
  'op_defaults',
  'fencing-topology',
  'acls',
  'alerts',
  'tags',
]);

/** An element that only holds others: tools create it with its first child and may delete it with the last. */
export const isCollection = (element: Element): boolean =>
  COLLECTIONS.has(element.name) && !element.has('id-ref') && !element.has('score') && !element.child('rule');

/**
 * The setting that an nvpair or an operation defines for the owner of its collection. crm, pcs and crm_attribute
 * generate different ids for the same setting.
 */
export function settingOf(element: Element): string | undefined {
  const { parent } = element;
  const name = element.get('name');
  if (name === undefined || !parent || !isCollection(parent)) return undefined;
  if (element.name === 'nvpair') return `${parent.name} ${name}`;
  if (element.name !== 'op') return undefined;
  return `op ${name} ${intervalKey(element.get('interval') ?? '0')} ${element.get('role') ?? ''}`;
}

function intervalKey(text: string): number | string {
  try {
    return parseInterval(text);
  } catch (error) {
    if (error instanceof CibError) return text;
    throw error;
  }
}
