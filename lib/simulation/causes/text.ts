/** Summarizes a configuration difference. Values may be secret, so only keywords are quoted. */
import { RESOURCES } from '../../../cib/document/elements.js';
import { resourcesOf as constrainedResources } from '../../../cib/references/constraints.js';
import { RELOCATE_PREFIX } from '../../../cib/references/relocation.js';
import type { Element } from '../../../cib/xml/element.js';
import { resourcesIn } from './configuration.js';
import type { DifferenceOf, ElementChange } from './difference.js';

const KEYWORD = /^(?:true|false|on|off|yes|no|stopped|started|promoted|unpromoted|master|slave)$/i;

const NOUNS: Readonly<Record<string, string>> = {
  rsc_location: 'location constraint',
  rsc_colocation: 'colocation constraint',
  rsc_order: 'order constraint',
  rsc_ticket: 'ticket constraint',
  rsc_defaults: 'resource defaults',
  op_defaults: 'operation defaults',
  crm_config: 'cluster options',
  'fencing-level': 'fencing level',
};

const isResource = ({ name }: Element): boolean => RESOURCES.has(name) || name === 'template';

const pathOf = ({ ancestors, before, after }: ElementChange): Element[] => [...ancestors, (after ?? before) as Element];

/** The ids of the resources that a difference changes, or that a changed constraint names. */
export function resourcesOf({ changes }: DifferenceOf<'configuration'>): string[] {
  return changes.flatMap((change) => {
    const path = pathOf(change);
    const constraint = path[1]?.name === 'constraints' ? path[2] : undefined;
    const named = constraint ? constrainedResources(constraint) : [];
    return [...resourcesIn(change), ...named, path.findLast(isResource)?.id ?? []].flat();
  });
}

/**
 * @param own the ids of a resource and its parents, which the text need not name
 * @param newIds the new id of each renamed object, whose differences are a deletion and a creation
 */
export function configurationText(
  { changes }: DifferenceOf<'configuration'>,
  own: readonly string[] = [],
  newIds: ReadonlyMap<string, string> = new Map(),
): string {
  const [change] = changes as [ElementChange];
  if (changes.length > 1) {
    const moved = changes.flatMap(resourcesIn).filter((id, index, all) => all.indexOf(id) !== index);
    return `the group or clone of ${moved.join(', ')} changed`;
  }
  const { before, after } = change;
  const path = pathOf(change);
  const element = path.at(-1) as Element;
  const owner = path.findLast(isResource) ?? path[2];
  const verb = before && after ? 'changed' : after ? 'added' : 'deleted';
  if (element.name === 'nvpair') return pairText(change, own);
  if (!owner || (path[1]?.name ?? '') in NOUNS)
    return `the ${NOUNS[path[1]?.name ?? ''] ?? `${element.name} section`} changed`;
  if (element.name === 'op') return `${element.get('name')} operation${ownerSuffix(owner, own)} ${verb}`;
  if (owner.name === 'rsc_location' && owner.id?.startsWith(RELOCATE_PREFIX) && verb === 'added')
    return `relocation of ${owner.get('rsc')}`;
  const noun = NOUNS[owner.name] ?? (owner.name === 'primitive' ? 'resource' : owner.name);
  const isRenamed = ([from, to]: readonly [string, string]): boolean => (after ? to : from) === owner.id;
  const rename = owner === element && verb !== 'changed' ? [...newIds].find(isRenamed) : undefined;
  if (rename) return `${noun} ${rename[0]} renamed to ${rename[1]}`;
  return `${noun} ${owner.get('uname') ?? owner.id} ${owner === element ? verb : 'changed'}`;
}

function ownerSuffix(owner: Element, own: readonly string[]): string {
  const name = owner.get('uname') ?? owner.id ?? '';
  return isResource(owner) && own.includes(name) ? '' : ` of ${name}`;
}

function pairText({ before, after, ancestors }: ElementChange, own: readonly string[]): string {
  const name = (after ?? before)?.get('name') ?? 'a referenced value';
  const section = ancestors[1]?.name ?? '';
  const set = ancestors.at(-1)?.name;
  const owner = ancestors.findLast((each) => isResource(each) || each.name === 'node');
  const place = owner
    ? ownerSuffix(owner, own)
    : section === 'crm_config'
      ? ''
      : ` in the ${NOUNS[section] ?? section}`;
  if (set === 'utilization') return `utilization ${name}${place} changed`;
  if (set === 'instance_attributes' && owner?.name !== 'node') return `parameter ${name}${place} changed`;
  const isMode = owner?.name !== 'node' || name === 'standby' || name === 'maintenance';
  const value = after?.get('value') ?? '';
  const state = isMode && KEYWORD.test(value) ? `is ${value}` : after ? 'changed' : 'deleted';
  return `${isMode ? '' : 'attribute '}${name}${place} ${state}`;
}
