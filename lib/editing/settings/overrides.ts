/** Finds the settings that override a newly set value, now or while a rule applies. */

import { RESOURCES } from '../../../cib/document/elements.js';
import { canonicalValue, restoresDefault } from '../../../cib/merge/equivalence.js';
import { isHoldingBan, TARGET_ROLE } from '../../../cib/merge/holds.js';
import { isTrue } from '../../../cib/options/boolean.js';
import {
  ancestorNamed,
  type Definition,
  hasRule,
  rankedSets,
  reachableDefinitions,
} from '../../../cib/view/precedence.js';
import { Element } from '../../../cib/xml/element.js';
import { xpathLiteral } from '../../../cib/xpath/literal.js';
import type { CibClient } from '../../clients/cib/client.js';
import { findReadable } from '../../clients/cib/find.js';
import { topmost } from '../objects.js';

const META = 'meta_attributes';

/** pcs switches these to their defaults by removing them. */
const SWITCHES = new Set(['target-role', 'is-managed', 'maintenance', 'standby']);

export interface Setting {
  /** A resource, a node or a section, in the changed configuration. */
  readonly owner: Element;
  readonly kind: string;
  readonly name: string;
  /** Undefined if it was removed. */
  readonly value: string | undefined;
}

/** A warning for each override. Only switches are shown with their values: others may be secrets. */
export function overridesOf(setting: Setting): string[] {
  const { owner, kind, name, value } = setting;
  const isMeta = kind === META && RESOURCES.has(owner.name);
  const inherits = isMeta && value === undefined && SWITCHES.has(name);
  const own = inherits ? inheritedDefinitions(owner, name) : reachableDefinitions(owner, kind, name);
  const reachesMembers = isMeta && (value !== undefined || inherits);
  const members = reachesMembers ? [...owner.walk()].filter((part) => part !== owner && RESOURCES.has(part.name)) : [];
  const differs = ({ pair }: Definition): boolean => !hasSameValue(setting, pair);
  return [
    ...[...own.filter(differs), ...(isMeta ? maintenanceOver(setting) : [])].map((each) =>
      overrideText(owner, name, each),
    ),
    ...(value !== undefined && own.every(({ set }) => hasRule(set)) ? own : [])
      .filter((each) => !differs(each))
      .map(({ set }) => `${name} of ${nameOf(owner)} has this value only while the rule of set ${set.id} applies`),
    ...members.flatMap((member) =>
      reachableDefinitions(member, kind, name)
        .filter(differs)
        .map((each) => overrideText(member, name, each)),
    ),
    ...(isMeta && name === TARGET_ROLE && value?.toLowerCase() !== 'stopped' ? restartBans(owner) : []),
  ];
}

/** Like `overridesOf`, for a set that the user named. Ignores its rule, and checks only higher-precedence sets. */
export function overridesOfSet(set: Element, values: Iterable<readonly [name: string, value: string]>): string[] {
  const [owner, kind] = [set.parent as Element, set.name];
  const ranked = rankedSets(owner, kind);
  const stronger = ranked.slice(0, ranked.indexOf(set));
  return [...values].flatMap(([name, value]) => {
    if (value === '') return [];
    return reachableDefinitions(owner, kind, name, stronger)
      .filter(({ pair }) => !hasSameValue({ owner, kind, name, value }, pair))
      .map((each) => overrideText(owner, name, each));
  });
}

/** Warns about bans left by a single-node restart of a clone or bundle. Setting target-role does not remove them. */
function restartBans(resource: Element): string[] {
  const { id, name } = topmost(resource);
  if (name === 'primitive' || name === 'group') return [];
  const locations = ancestorNamed(resource, 'configuration')?.child('constraints')?.elements('rsc_location') ?? [];
  return locations
    .filter((ban) => ban.get('rsc') === id && isHoldingBan(ban))
    .map((ban) => {
      const node = ban.get('node') ?? ban.child('rule')?.child('expression')?.get('value');
      return `${id} is banned from ${node} by an unfinished restart (\`crm_resource --clear -r ${id} -N ${node}\` removes the ban)`;
    });
}

/** Like `overridesOf`, but also reports transient node attributes, which override permanent ones. */
export const overridesIn = async (client: CibClient, setting: Setting): Promise<string[]> => [
  ...overridesOf(setting),
  ...(await transientOverrides(client, setting)),
];

async function transientOverrides(client: CibClient, setting: Setting): Promise<string[]> {
  const { owner, kind, name, value } = setting;
  if (owner.name !== 'node' || kind !== 'instance_attributes' || (value === undefined && !SWITCHES.has(name)))
    return [];
  const state = `/cib/status/node_state[@id=${xpathLiteral(owner.id ?? '')}]`;
  const pairs = await findReadable(client, `${state}/transient_attributes/${kind}/nvpair[@name=${xpathLiteral(name)}]`);
  const node = nameOf(owner);
  const remedy = `\`crm_attribute -N ${node} -l reboot -n ${name} -D\` removes that`;
  return pairs
    .filter((pair) => !hasSameValue(setting, pair))
    .map((pair) => `${name} of ${node} is overridden by the transient attribute ${pairText(pair)} (${remedy})`);
}

function hasSameValue({ owner, kind, name, value }: Setting, pair: Element): boolean {
  // The type of a value depends on its set and owner.
  const typed = (text = ''): Element =>
    new Element(owner.name).append(new Element(kind)).append(new Element('nvpair', { name, value: text }));
  const found = typed(pair.get('value'));
  return value === undefined
    ? restoresDefault(found)
    : canonicalValue(found, 'value') === canonicalValue(typed(value), 'value');
}

/** The definitions in a resource, its containers and the defaults, up to the first without a rule. */
function inheritedDefinitions(resource: Element | null | undefined, name: string): Definition[] {
  if (!resource) return [];
  const own = reachableDefinitions(resource, META, name);
  const { parent } = resource;
  if (!RESOURCES.has(resource.name) || own.some(({ set }) => !hasRule(set))) return own;
  return [
    ...own,
    ...inheritedDefinitions(parent?.name === 'resources' ? parent.parent?.child('rsc_defaults') : parent, name),
  ];
}

/** Maintenance mode keeps a resource unmanaged, whatever its own settings say. */
function maintenanceOver({ owner, name, value }: Setting): Definition[] {
  const manages = name === 'is-managed' && isTrue(value ?? 'true');
  if (!manages && (name !== 'maintenance' || isTrue(value))) return [];
  const options = ancestorNamed(owner, 'configuration')?.child('crm_config');
  return [
    ...(manages ? inheritedDefinitions(owner, 'maintenance') : []),
    ...(options ? reachableDefinitions(options, 'cluster_property_set', 'maintenance-mode') : []),
  ].filter(({ pair }) => isTrue(pair.get('value')));
}

const nameOf = (owner: Element): string => owner.get('uname') ?? owner.id ?? owner.name;

function pairText(pair: Element): string {
  const name = pair.get('name') ?? '';
  return SWITCHES.has(name) ? `${name}=${pair.get('value')}` : name;
}

function overrideText(subject: Element, name: string, { pair, set }: Definition): string {
  const source = set.parent && set.parent !== subject ? ` of ${nameOf(set.parent)}` : '';
  const when = hasRule(set) ? ' whenever its rule applies' : '';
  return `${name} of ${nameOf(subject)} is overridden by ${pairText(pair)} in set ${set.id}${source}${when}`;
}
