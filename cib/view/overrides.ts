/** Finds the settings that override a newly set value, now or while a rule applies. */

import { RESOURCES } from '../document/elements.js';
import { canonicalValue, restoresDefault } from '../merge/equivalence.js';
import { isHoldingBan, TARGET_ROLE } from '../merge/holds.js';
import { isTrue } from '../options/boolean.js';
import { nodeOfLocation } from '../references/names.js';
import { Element } from '../xml/element.js';
import { clusterOptions, sectionEntries } from './cluster.js';
import { type ResourceView, resourceView } from './resource.js';
import { type Definition, settingOf } from './setting.js';
import { settingsOf } from './settings.js';
import { SWITCH_DEFAULTS } from './write.js';

const META = 'meta_attributes';

export interface Change {
  /** A resource, a node or a section, in the changed configuration. */
  readonly owner: Element;
  readonly kind: string;
  readonly name: string;
  /** Undefined if it was removed. */
  readonly value: string | undefined;
}

/** A warning for each override. Only switches are shown with their values: others may be secrets. */
export function overridesOf(change: Change): string[] {
  const { owner, kind, name, value } = change;
  const differs = (definition: Definition): boolean => !hasSameValue(change, definition);
  if (value === undefined && !SWITCH_DEFAULTS.has(name)) return remainsOf(owner, kind, name, differs);
  const resource = kind === META && RESOURCES.has(owner.name) ? resourceView(owner) : undefined;
  const inherits = resource !== undefined && value === undefined;
  const own = (inherits ? resource.meta : settingsOf(owner, kind)).get(name).definitions;
  const members = resource?.within().slice(1) ?? [];
  return [
    ...[...own.filter(differs), ...(resource ? maintenanceOver(resource, change) : [])].map((each) =>
      overrideText(owner, change, each),
    ),
    ...(value !== undefined && own.every(({ rule }) => rule) ? own : [])
      .filter((each) => !differs(each))
      .map(({ set }) => `${name} of ${nameOf(owner)} has this value only while the rule of set ${set.id} applies`),
    ...members.flatMap(({ element }) =>
      settingsOf(element, kind)
        .get(name)
        .definitions.filter(differs)
        .map((each) => overrideText(element, change, each)),
    ),
    ...(resource && name === TARGET_ROLE && value?.toLowerCase() !== 'stopped' ? restartBans(resource) : []),
  ];
}

/** After a removal: where the name is still set. */
export const remainsOf = (owner: Element, kind: string, name: string, matters = (_: Definition) => true): string[] =>
  settingsOf(owner, kind)
    .get(name)
    .definitions.filter(matters)
    .map((each) => `${name} of ${nameOf(owner)} is still set ${placeText(owner, each)}`);

/** Like `overridesOf`, for a set that the user named. Ignores its rule, and checks only higher-precedence sets. */
export function overridesOfSet(set: Element, values: Iterable<readonly [name: string, value: string]>): string[] {
  const owner = set.parent as Element;
  const kind = set.name;
  // A script may set thousands of names in one set, so read that set only if another has one of these names.
  const others = owner.cloneShallow();
  for (const each of owner.elements(kind)) if (each !== set) others.children.push(each);
  const elsewhere = settingsOf(others, kind, owner);
  const contested = [...values].filter(([name]) => elsewhere.definitions(name).length > 0);
  if (contested.length === 0) return [];
  const settings = settingsOf(owner, kind);
  return contested.flatMap(([name, value]) => {
    const all = settings.definitions(name);
    const rank = all.findIndex((each) => each.set === set);
    if (rank < 0) return [];
    const change = { owner, kind, name, value };
    return settingOf(all.slice(0, rank))
      .definitions.filter((each) => value !== '' && !hasSameValue(change, each))
      .map((each) => overrideText(owner, change, each));
  });
}

/** Warns about bans left by a single-node restart of a clone or bundle. Setting target-role does not remove them. */
function restartBans(resource: ResourceView): string[] {
  const { id, kind, element } = resource.top;
  if (kind !== 'clone' && kind !== 'bundle') return [];
  return sectionEntries(element, 'constraints', 'rsc_location')
    .filter((ban) => ban.get('rsc') === id && isHoldingBan(ban))
    .map((ban) => {
      const node = nodeOfLocation(ban);
      return `${id} is banned from ${node} by an unfinished restart (\`crm_resource --clear -r ${id} -N ${node}\` removes the ban)`;
    });
}

export function hasSameValue({ owner, kind, name, value }: Change, definition: Definition): boolean {
  // The type of a value depends on its set and owner.
  const typed = (text: string): Element =>
    new Element(owner.name).append(new Element(kind)).append(new Element('nvpair', { name, value: text }));
  const found = typed(definition.value);
  return value === undefined
    ? restoresDefault(found)
    : canonicalValue(found, 'value') === canonicalValue(typed(value), 'value');
}

/** Maintenance mode keeps a resource unmanaged, whatever its own settings say. */
function maintenanceOver({ element, meta }: ResourceView, { name, value }: Change): Definition[] {
  const manages = name === 'is-managed' && isTrue(value ?? 'true');
  if (!manages && (name !== 'maintenance' || isTrue(value))) return [];
  return [...(manages ? [meta.get('maintenance')] : []), clusterOptions(element).get('maintenance-mode')]
    .flatMap(({ definitions }) => definitions)
    .filter((each) => isTrue(each.value));
}

const nameOf = (owner: Element): string => owner.get('uname') ?? owner.id ?? owner.name;

export const definitionText = ({ name, value }: Definition): string =>
  SWITCH_DEFAULTS.has(name) ? `${name}=${value}` : name;

function placeText(subject: Element, { set, rule }: Definition): string {
  const source = set.parent && set.parent !== subject ? ` of ${nameOf(set.parent)}` : '';
  return `in set ${set.id}${source}${rule ? ' whenever its rule applies' : ''}`;
}

const overrideText = (subject: Element, { name }: Change, definition: Definition): string =>
  `${name} of ${nameOf(subject)} is overridden by ${definitionText(definition)} ${placeText(subject, definition)}`;
