/** Recognises the requests that only the status can make wrong, without reading the CIB. */
import type { Request } from '../cib/operations/request.js';
import type { Element } from '../cib/xml/element.js';

/** All that is inside these is plain. */
const PLAIN: ReadonlySet<string | undefined> = new Set([
  'nodes',
  'node',
  'utilization',
  'status',
  'node_state',
  'transient_attributes',
  'lrm',
  'lrm_resource',
  'lrm_rsc_op',
  'tickets',
  'ticket_state',
]);

/** Whether a request writes only node attributes, the status, unknown properties or utilization, all with valid values. */
export async function isPlain(request: Request): Promise<boolean> {
  const { operation, section, xpath, input, requests = [] } = request;
  if (input && (await hasInvalidValue(input))) return false;
  if (PLAIN.has(section) && input?.name !== 'cib') return true;
  switch (operation) {
    case 'transaction':
      return (await Promise.all(requests.map(isPlain))).every(Boolean);
    case 'patch':
      return input !== undefined && isPlainPatch(input);
    case 'replace':
      return PLAIN.has(input?.name) || selectsPlain(xpath);
    case 'delete':
      if (xpath !== undefined || !input) return selectsPlain(xpath);
      return isPlainInput(input, section === 'crm_config', true);
    case 'create':
    case 'modify':
      return selectsPlain(xpath) || (input !== undefined && isPlainInput(input, section === 'crm_config', false));
    default:
      return operation !== 'erase';
  }
}

/** The pair's place is not known, but the names of a node's options have the same type everywhere. */
async function hasInvalidValue(input: Element): Promise<boolean> {
  const pairs = [...input.walk()].filter((each) => each.name === 'nvpair' && each.has('value'));
  if (pairs.length === 0) return false;
  if (pairs.some((pair) => pair.get('value')?.includes('***'))) return true;
  const { correction, optionsIn } = await import('../lib/command/option-values.js');
  return pairs.some((pair) => {
    const name = pair.get('name') ?? '';
    const set = pair.parent?.name === 'utilization' ? 'utilization' : 'instance_attributes';
    const option = optionsIn({ set, owner: 'node' }, name).find((each) => each.name === name);
    return option !== undefined && correction(option, pair.get('value') ?? '') !== undefined;
  });
}

function selectsPlain(xpath: string | undefined): boolean {
  let path = xpath?.replace(/'[^']*'|"[^"]*"/g, '') ?? '';
  while (/\[[^[\]]*\]/.test(path)) path = path.replace(/\[[^[\]]*\]/g, '');
  // An axis can lead out of an element again.
  if (/\.\.|::/.test(path)) return false;
  return path.split('|').every((each) => each.split('/').some((step) => PLAIN.has(step.trim())));
}

function isPlainPatch(patch: Element): boolean {
  const changes = patch.elements('change');
  const creates = (change: Element): boolean =>
    change.get('operation') === 'create' && change.elements().every(({ name }) => PLAIN.has(name));
  const isOfRoot = (change: Element): boolean => change.get('operation') === 'modify' && change.get('path') === '/cib';
  return (
    changes.length > 0 && changes.every((each) => selectsPlain(each.get('path')) || creates(each) || isOfRoot(each))
  );
}

/** @param isProperty a pair at this place is a cluster property */
async function isPlainInput(element: Element, isProperty: boolean, deletes: boolean): Promise<boolean> {
  if (PLAIN.has(element.name) || (element.name === 'cib' && !deletes && element.elements().length === 0)) return true;
  if (element.name === 'nvpair') return isProperty && isUnknownProperty(element.get('name'));
  const parts = element.elements();
  const onlyLeadsToParts = parts.length > 0 && element.attributeNames().every((name) => name === 'id');
  if (!onlyLeadsToParts) return false;
  const hasProperties = element.name === 'cluster_property_set';
  if (deletes) return false;
  return (await Promise.all(parts.map((part) => isPlainInput(part, hasProperties, deletes)))).every(Boolean);
}

/** A typo of an option gets its warning. */
async function isUnknownProperty(name: string | undefined): Promise<boolean> {
  const [{ CLUSTER_OPTIONS }, { isNearMiss }] = await Promise.all([
    import('../cib/options/cluster.js'),
    import('../lib/command/suggest.js'),
  ]);
  const known = CLUSTER_OPTIONS.options.flatMap((option) => [option.name, option.alias ?? []].flat());
  return name !== undefined && !known.some((each) => isNearMiss(name, each));
}
