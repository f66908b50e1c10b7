/** Recognises the requests that agents, DRBD's handlers and booth send, without reading the CIB. */
import type { Request } from '../cib/operations/request.js';
import type { Element } from '../cib/xml/element.js';

/** All that is inside these is routine. */
const ROUTINE: ReadonlySet<string | undefined> = new Set([
  'nodes',
  'node',
  'utilization',
  'rsc_location',
  'status',
  'node_state',
  'transient_attributes',
  'lrm',
  'lrm_resource',
  'lrm_rsc_op',
  'tickets',
  'ticket_state',
]);

/** Whether a request writes only node attributes, the status, unknown properties, utilization or locations. */
export async function isRoutine(request: Request): Promise<boolean> {
  const { operation, section, xpath, input, requests = [] } = request;
  if (ROUTINE.has(section) && input?.name !== 'cib') return true;
  switch (operation) {
    case 'transaction':
      return (await Promise.all(requests.map(isRoutine))).every(Boolean);
    case 'patch':
      return input !== undefined && isRoutinePatch(input);
    case 'replace':
      return ROUTINE.has(input?.name) || selectsRoutine(xpath);
    case 'delete':
      if (xpath !== undefined || !input) return selectsRoutine(xpath);
      return isRoutineInput(input, section === 'crm_config', true);
    case 'create':
    case 'modify':
      return selectsRoutine(xpath) || (input !== undefined && isRoutineInput(input, section === 'crm_config', false));
    default:
      return operation !== 'erase';
  }
}

function selectsRoutine(xpath: string | undefined): boolean {
  let path = xpath?.replace(/'[^']*'|"[^"]*"/g, '') ?? '';
  while (/\[[^[\]]*\]/.test(path)) path = path.replace(/\[[^[\]]*\]/g, '');
  // An axis can lead out of an element again.
  if (/\.\.|::/.test(path)) return false;
  return path.split('|').every((each) => each.split('/').some((step) => ROUTINE.has(step.trim())));
}

function isRoutinePatch(patch: Element): boolean {
  const changes = patch.elements('change');
  const creates = (change: Element): boolean =>
    change.get('operation') === 'create' && change.elements().every(({ name }) => ROUTINE.has(name));
  const isOfRoot = (change: Element): boolean => change.get('operation') === 'modify' && change.get('path') === '/cib';
  return (
    changes.length > 0 && changes.every((each) => selectsRoutine(each.get('path')) || creates(each) || isOfRoot(each))
  );
}

/** @param isProperty a pair at this place is a cluster property */
async function isRoutineInput(element: Element, isProperty: boolean, deletes: boolean): Promise<boolean> {
  if (ROUTINE.has(element.name) || (element.name === 'cib' && !deletes && element.elements().length === 0)) return true;
  if (element.name === 'nvpair') return isProperty && isUnknownProperty(element.get('name'));
  const parts = element.elements();
  const onlyLeadsToParts = parts.length > 0 && element.attributeNames().every((name) => name === 'id');
  if (!onlyLeadsToParts) return false;
  const hasProperties = element.name === 'cluster_property_set';
  if (deletes && element.name !== 'constraints') return false;
  return (await Promise.all(parts.map((part) => isRoutineInput(part, hasProperties, deletes)))).every(Boolean);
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
