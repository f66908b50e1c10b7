/** Schema violations in the words of crm syntax: the object, the word at fault, and what is expected. */

import { type Fault, faultsIn } from '../../../cib/schema/faults.js';
import { schemaAt } from '../../../cib/schema/forms.js';
import type { Datatype } from '../../../cib/schema/grammar/pattern.js';
import { VERSIONS, type Version, versionOf } from '../../../cib/schema/versions.js';
import type { Element } from '../../../cib/xml/element.js';
import { nearest } from '../../command/suggest.js';
import { enclosingObject } from '../objects/configured.js';
import { type CheckFinding, type Culprit, finding } from './finding.js';

const LATEST_VERSION = VERSIONS.at(-1) as Version;
const A_SCORE = 'an integer, inf or -inf';
const AN_ID = 'an id of letters, digits, _, . and - that starts with a letter';

const DATATYPES: Readonly<Record<Datatype, string>> = {
  ID: AN_ID,
  IDREF: AN_ID,
  boolean: 'true or false',
  integer: 'an integer',
  nonNegativeInteger: 'an integer from 0',
  positiveInteger: 'an integer from 1 to 9',
  string: 'ids separated by commas',
};

/** The names that crm syntax has for elements. */
const PART_NAMES: Readonly<Record<string, string>> = {
  date_expression: 'date',
  date_spec: 'date spec',
  resource_set: 'resource set',
  'fencing-level': 'level',
  'storage-mapping': 'storage',
};

/**
 * A message for each schema violation that can be traced to one word.
 * @param part the subtree to check
 */
export function schemaFaults(cib: Element, part = cib.child('configuration')): CheckFinding[] {
  const version = versionOf(cib.get('validate-with'));
  const schema = part && schemaAt(version ?? LATEST_VERSION, part);
  const faults = part && schema ? faultsIn(schema, part) : [];
  // Without a schema the structure is free, but the cluster still reads only the known keywords.
  return faults
    .filter((fault) => version || (fault.problem === 'value' && fault.words.length > 0))
    .map((fault) => ({
      ...finding('schema-violation', faultText(fault)),
      object: enclosingObject(fault.element)?.id,
      detail: fault.problem,
      ...wordOf(fault),
    }));
}

/** The elements that `schemaFaults` reports, by its text. */
export function faultyElements(cib: Element): Map<string, Element> {
  const part = cib.child('configuration');
  const schema = part && schemaAt(versionOf(cib.get('validate-with')) ?? LATEST_VERSION, part);
  return new Map((schema ? faultsIn(schema, part) : []).map((fault) => [faultText(fault), fault.element]));
}

function wordOf(fault: Fault): Culprit {
  const { element, name } = fault;
  const value = element.get(name);
  const owner = element.name === 'op' ? element.get('name') : undefined;
  if (fault.problem === 'value')
    return { word: value, after: [owner, name], replacement: nearest(value ?? '', fault.words) };
  if (fault.problem !== 'unknown') return { word: name, after: [owner] };
  return name === 'score-attribute'
    ? { word: value }
    : {
        word: name,
        after: [owner],
        replacement: nearest(
          name,
          fault.known.filter((each) => each !== 'id'),
        ),
      };
}

function faultText(fault: Fault): string {
  const { element, name } = fault;
  const object = enclosingObject(element);
  const subject = object ? (object.element.get('uname') ?? object.id) : element.name;
  const part = element.name === 'op' || element.name === 'nvpair' ? element.get('name') : PART_NAMES[element.name];
  const of = !object || object.element === element ? '' : ` of ${part ?? element.name}`;
  switch (fault.problem) {
    case 'value':
      return `${subject}: invalid value '${element.get(name)}' for ${name}${of}: expected ${expected(fault)}`;
    case 'unknown': {
      // crm syntax takes any word before the colon that is no number for the name of a node attribute.
      if (name === 'score-attribute') return `${subject}: invalid score '${element.get(name)}': expected ${A_SCORE}`;
      const known = fault.known.filter((each) => each !== 'id');
      const near = nearest(name, known);
      const hint = near ? `did you mean ${near}?` : `expected ${known.join(', ') || 'none'}`;
      return `${subject}: invalid ${fault.kind === 'attribute' ? 'option' : 'element'} '${name}'${of} (${hint})`;
    }
    case 'missing':
      return `${subject}: ${PART_NAMES[name] ?? name}${of} is missing`;
    case 'conflict':
      return `${subject}: ${name}${of} cannot be combined with ${fault.others.join(', ') || 'the other options'}`;
  }
}

function expected({ name, words, types }: Fault & { readonly problem: 'value' }): string {
  if (name === 'range') return 'a range such as 8000-8080';
  if (name === 'score') return A_SCORE;
  const texts = [...types.map((type) => DATATYPES[type]), ...(words.length > 0 ? [`one of ${words.join(', ')}`] : [])];
  return texts.join(' or ');
}
