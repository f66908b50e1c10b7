/** Settings that the schema allows, but that the cluster ignores. */

import { MEMBERS } from '../../../cib/document/elements.js';
import type { Element } from '../../../cib/xml/element.js';
import { nearest } from '../../command/suggest.js';
import type { ConfiguredObject } from '../objects/configured.js';
import { unknownName } from './attributes.js';
import { type CheckFinding, didYouMean, findingOn } from './finding.js';

const OPERATION_OPTIONS = [
  'interval',
  'timeout',
  'start-delay',
  'on-fail',
  'enabled',
  'record-pending',
  'interval-origin',
  'role',
];

export function checkIgnored({ id, element }: ConfiguredObject): CheckFinding[] {
  const findings: CheckFinding[] = [];
  const visit = (part: Element): void => {
    if (part.child('nvpair')) for (const finding of checkPairs(id, part)) findings.push(finding);
    if (part.name === 'operations' && part.has('id-ref') && part.child('op')) {
      findings.push(
        findingOn(
          id,
          'operations-ignored',
          `its own operations are ignored, because it refers to ${part.get('id-ref')}`,
        ),
      );
    }
    for (const child of part.children) if (child.kind === 'element' && !MEMBERS.has(child.name)) visit(child);
  };
  visit(element);
  return findings;
}

function checkPairs(id: string, set: Element): CheckFinding[] {
  const findings: CheckFinding[] = [];
  const values = new Map<string, string>();
  const { parent } = set;
  const isOfOperation = parent?.name === 'op' || parent?.name === 'op_defaults';
  for (const pair of set.elements('nvpair')) {
    const name = pair.get('name');
    const value = pair.get('value') ?? '';
    if (name === undefined) continue;
    if ((values.get(name) ?? value) !== value)
      findings.push({
        ...findingOn(id, 'attribute-overridden', `'${name}' is set twice in one set, and only one value counts`),
        word: name,
        after: [name],
      });
    values.set(name, value);
    // crm syntax passes the options that it does not know to the agent.
    const near = isOfOperation && !OPERATION_OPTIONS.includes(name) && nearest(name, OPERATION_OPTIONS);
    if (near)
      findings.push({
        ...unknownName(id, `unknown option '${name}' of ${parent.get('name') ?? 'operations'}`, name, didYouMean(near)),
        after: [parent.get('name')],
      });
  }
  return findings;
}
