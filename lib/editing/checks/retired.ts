/** Options that Pacemaker has retired, and what replaces them. */

import { RESOURCES_AND_TEMPLATES } from '../../../cib/document/elements.js';
import type { Refusal } from '../../../cib/schema/grammar/nvset.js';
import { REFUSED_META } from '../../../cib/schema/grammar/operations.js';
import {
  REFUSED_OPERATION_META,
  REFUSED_PROPERTIES,
  REFUSED_RESOURCE_META,
} from '../../../cib/schema/grammar/options.js';
import { REFUSED_PRIMITIVE_META } from '../../../cib/schema/grammar/resources.js';
import { compareVersions, versionOf } from '../../../cib/schema/versions.js';
import { find } from '../../../cib/upgrade/from-2.10/replacements.js';
import { CLUSTER_OPTIONS, RESOURCE_META } from '../../../cib/upgrade/from-2.10/retired.js';
import { upgradeOption } from '../../../cib/upgrade/from-3.10/options.js';
import { type Element, rootOf } from '../../../cib/xml/element.js';
import { enclosingObject } from '../objects/configured.js';
import { type CheckFinding, finding } from './finding.js';

function refusalsIn(set: Element | null): readonly Refusal[] {
  if (set?.name === 'cluster_property_set') return REFUSED_PROPERTIES;
  const owner = (set?.name === 'meta_attributes' && set.parent?.name) || '';
  if (owner === 'op') return REFUSED_META;
  if (owner === 'op_defaults') return REFUSED_OPERATION_META;
  if (owner === 'primitive' || owner === 'template') return REFUSED_PRIMITIVE_META;
  return owner === 'rsc_defaults' || RESOURCES_AND_TEMPLATES.has(owner) ? REFUSED_RESOURCE_META : [];
}

/** Whether the schema of its CIB refuses an nvpair. */
export function isRefused(pair: Element): boolean {
  const version = versionOf(rootOf(pair).get('validate-with'));
  if (version === undefined) return false;
  return refusalsIn(pair.parent).some(
    ({ name, values, from = version, to = version }) =>
      name === pair.get('name') &&
      (values?.includes(pair.get('value') ?? '') ?? true) &&
      compareVersions(from, version) <= 0 &&
      compareVersions(version, to) <= 0,
  );
}

/** What to do instead of an nvpair, if it is retired and has a successor. */
export function replacementOf(pair: Element): string | undefined {
  const isProperty = pair.parent?.name === 'cluster_property_set';
  const renewed = pair.cloneShallow();
  if (isProperty && upgradeOption(renewed)) return `use \`property ${renewed.get('name')}=${renewed.get('value')}\``;
  const name = pair.get('name') ?? '';
  const value = pair.get('value') ?? '';
  const found = find(isProperty ? CLUSTER_OPTIONS : RESOURCE_META, name, value);
  if (found?.level) return 'use a bundle';
  if (found?.as === undefined) return found?.advice;
  return `use \`${found.under ?? (isProperty ? 'property' : 'meta')} ${found.as}=${found.value ?? value}\``;
}

/** An error for each retired option in a part of a CIB that the schema refuses. */
export function retiredOptions(part: Element): CheckFinding[] {
  return [...part.walk()]
    .filter((element) => element.name === 'nvpair' && isRefused(element))
    .map((pair) => {
      const setting = `${pair.get('name')}=${pair.get('value')}`;
      const object = enclosingObject(pair)?.id;
      return {
        ...finding('option-retired', `${object}: ${setting} is retired; ${replacementOf(pair) ?? 'remove it'}`),
        object,
        word: pair.get('name'),
      };
    });
}
