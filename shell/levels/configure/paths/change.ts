/** Checks the assignment or removal of one value. */
import { editedMaskProblem, HIDDEN, hasEditedMask, hasMask } from '../../../../cib/options/secrets.js';
import { CibError } from '../../../../cib/result/error.js';
import { allowedValues } from '../../../../cib/schema/faults.js';
import { isPlainSet, nameOfPair } from '../../../../cib/view/view.js';
import { isYes } from '../../../../lib/command/boolean.js';
import { nearest } from '../../../../lib/command/suggest.js';
import type { ValueChange } from '../../../../lib/editing/edits.js';
import {
  enclosingObject,
  entriesIn,
  nameToMask,
  settingsIn,
  type ValuePlace,
} from '../../../../lib/editing/objects.js';
import type { Workspace } from '../../../../lib/editing/workspace.js';
import { numericScore } from '../../../syntax/rule.js';
import { canonical, roleName, vocabularyOf } from '../../../syntax/vocabulary.js';
import { schemaOf } from './known.js';
import { masked, pathOf } from './text.js';

/** Matches no name, so that only the secret parts of a value are masked. */
const NO_NAMES = /^(?!)/;

/** @returns undefined if the place has that value */
export function assignment(workspace: Workspace, place: ValuePlace, value: string): ValueChange | undefined {
  const { object, scope, name } = place;
  if (name === '')
    throw new CibError('EINVAL', `Invalid path: "${pathOf(workspace, place)}" (add an option, such as .timeout)`);
  const isNew = scope.operation?.parent === null;
  const stored = isNew ? undefined : entriesIn(scope).find((entry) => entry.name === name)?.value;
  // What `show flat` prints in place of a value stands for that value.
  const shown = stored === undefined ? [] : [stored, HIDDEN, masked(place, stored, NO_NAMES)];
  if (shown.includes(value)) return undefined;
  if (hasEditedMask(nameToMask(place), value)) throw new CibError('EINVAL', editedMaskProblem(name));
  if (value === HIDDEN || hasMask(nameToMask(place), value))
    throw new CibError('EINVAL', `${HIDDEN} is the placeholder of a hidden value`);
  if (scope.type !== 'attributes') return { ...place, value };
  const schema = schemaOf(workspace, object, scope);
  const names = schema?.names('attribute') ?? [name];
  if (!scope.element.has(name) && !names.includes(name)) {
    const near = nearest(name, names);
    const hint = near ? `did you mean ${near}?` : `expected one of ${names.join(', ')}`;
    throw new CibError('EINVAL', `invalid operation option '${name}' (${hint})`);
  }
  return { ...place, value: schema ? spelled(workspace, allowedValues(schema, name).words, value) : value };
}

/** Accepts the spellings of crm syntax for a keyword: `inf`, `yes`, `promoted`. */
function spelled({ cib }: Workspace, words: readonly string[], value: string): string {
  if (words.includes('INFINITY')) return numericScore(value)?.[1] ?? value;
  if (words.includes('true') && /^(yes|no|on|off)$/i.test(value)) return String(isYes(value));
  return canonical(roleName(value, vocabularyOf(cib.get('validate-with'))), words) ?? value;
}

/**
 * @returns undefined if the place has no value
 * @throws CibError if the value is required, or belongs to another object
 */
export function removal(workspace: Workspace, place: ValuePlace): ValueChange | undefined {
  const { object, scope, name } = place;
  const { element, operation } = scope;
  const path = pathOf(workspace, place);
  const inherited = (source: typeof element): CibError => {
    const from = enclosingObject(source)?.id;
    return new CibError('EINVAL', `${path} comes from ${from}: remove it there, or set another value to override it`);
  };
  const change = { ...place, value: undefined };
  if (operation?.parent === null) return undefined;
  if (scope.type === 'attributes') {
    // The template's operation would apply again.
    if (name === '' && operation?.parent?.parent?.name === 'template' && object.element.name !== 'template')
      throw inherited(operation);
    if (name !== '' && schemaOf(workspace, object, scope)?.requires(name)) {
      const hint =
        element === operation ? `; \`unset ${pathOf(workspace, { ...place, name: '' })}\` removes the operation` : '';
      throw new CibError('EINVAL', `${path} is required${hint}`);
    }
    return name === '' || element.has(name) ? change : undefined;
  }
  if (scope.type === 'pairs')
    return element.elements('nvpair').some((pair) => nameOfPair(pair) === name) ? change : undefined;
  const plain = settingsIn(scope)
    .definitions(name)
    .filter(({ set }) => isPlainSet(set));
  if (plain.some(({ set }) => set.parent === element)) return change;
  if (plain[0]) throw inherited(plain[0].set);
  return undefined;
}
