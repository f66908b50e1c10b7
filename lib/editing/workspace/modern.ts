import { compareSchemas, isKnown } from '../../../cib/schema/versions.js';
import { isRemovedOption, upgradeOption } from '../../../cib/upgrade/from-3.10/options.js';
import { isPlainSet } from '../../../cib/view/view.js';
import { Element } from '../../../cib/xml/element.js';
import type { DraftObject } from '../objects/configured.js';
import { CLONE, LOCATION, MASTER, PROPERTY } from '../objects/kinds.js';
import type { Remark } from './remove.js';

/** The first schema that rejects legacy syntax such as `master` elements. */
const WITHOUT_LEGACY = 'pacemaker-4.0';

/** The options of `master` elements, and their names in a promotable clone. */
const RENAMED = new Map([
  ['master-max', 'promoted-max'],
  ['master-node-max', 'promoted-node-max'],
]);

/**
 * Convert an object in legacy syntax to the CIB's schema. A location constraint becomes one for each rule.
 * @param schema value of `validate-with`
 * @param warn receives a warning for each retired property
 */
export function modernized<Draft extends DraftObject>(
  draft: Draft,
  schema: string | undefined,
  warn?: Remark,
): Draft[] {
  if (!isKnown(schema) || schema === 'none' || compareSchemas(schema, WITHOUT_LEGACY) < 0) return [draft];
  const { kind, element } = draft;
  if (kind === MASTER) return [{ ...draft, kind: CLONE, element: promotableClone(element) }];
  if (kind === LOCATION) return splitByRule(element).map((part) => ({ ...draft, element: part }));
  if (kind === PROPERTY) upgradeRetiredOptions(element, warn);
  return [draft];
}

function upgradeRetiredOptions(set: Element, warn?: Remark): void {
  for (const pair of set.elements('nvpair')) {
    const setting = (): string => `${pair.get('name')}=${pair.get('value')}`;
    const written = setting();
    if (isRemovedOption(pair.get('name'))) {
      pair.remove();
      warn?.(`${written} is retired and has no replacement; it is left out`);
    } else if (upgradeOption(pair)) warn?.(`${written} is retired; using ${setting()}`);
  }
}

function promotableClone(master: Element): Element {
  const clone = master.clone();
  clone.name = 'clone';
  for (const set of clone.elements('meta_attributes'))
    for (const pair of set.elements('nvpair')) {
      const name = RENAMED.get(pair.get('name') ?? '');
      if (name) pair.set('name', name);
      if (pair.get('name') === 'promotable') pair.remove();
    }
  const set = clone.elements('meta_attributes').find(isPlainSet) ?? clone.append(new Element('meta_attributes'));
  set.append(new Element('nvpair', { name: 'promotable', value: 'true' }));
  return clone;
}

function splitByRule(location: Element): Element[] {
  const rules = location.elements('rule');
  if (rules.length < 2) return [location];
  const others = location.children.filter((child) => child.kind !== 'element' || child.name !== 'rule');
  return rules.map((rule, at) => {
    const part = location.cloneShallow().set('id', `${location.id}-${at + 1}`);
    for (const child of [...others, rule]) part.append(child.clone());
    return part;
  });
}
