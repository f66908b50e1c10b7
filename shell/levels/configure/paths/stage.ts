/** Checks and stages the assignments of `set` and the removals of `unset`. */
import { HIDDEN, hasMaskedPart } from '../../../../cib/options/secrets.js';
import { CibError } from '../../../../cib/result/error.js';
import { allowedValues } from '../../../../cib/schema/faults.js';
import { isPlainSet, nameOfPair, overrideKey, resourceView } from '../../../../cib/view/view.js';
import type { Element } from '../../../../cib/xml/element.js';
import { isYes } from '../../../../lib/command/boolean.js';
import { nearest } from '../../../../lib/command/suggest.js';
import { changeValues, type ValueChange } from '../../../../lib/editing/edits.js';
import {
  enclosingObject,
  entriesIn,
  isOptions,
  isStoredIn,
  objectKey,
  operationName,
  operationsIn,
  settingsIn,
  type ValuePlace,
  valuesOf,
} from '../../../../lib/editing/objects.js';
import type { Workspace } from '../../../../lib/editing/workspace.js';
import type { Session } from '../../../session.js';
import { numericScore } from '../../../syntax/rule.js';
import { canonical, roleName, vocabularyOf } from '../../../syntax/vocabulary.js';
import { secretNames } from '../../secrets.js';
import { headOf } from './heads.js';
import { schemaOf } from './known.js';
import { resolveInBulk, resolvePath } from './resolve.js';
import { isXpath, subjectsFor, subjectsOf } from './subjects.js';
import { asWord, masked, pathOf, relativePath } from './text.js';

export interface Request {
  readonly selectors: readonly string[];
  /** Without a value, the path is to be removed. */
  readonly assignments: readonly (readonly [path: string, value?: string])[];
}

export interface Outcome {
  /** The number of objects that the selectors matched; absent without selectors. */
  readonly selected?: number;
  readonly changed: number;
}

/** Matches no name, so that only the secret parts of a value are masked. */
const NO_NAMES = /^(?!)/;

export async function stage(session: Session, workspace: Workspace, request: Request): Promise<Outcome> {
  const { selectors, assignments } = request;
  const subjects = selectors.length > 0 ? await subjectsOf(workspace, selectors) : undefined;
  const secret = await secretNames(session);
  const changes: ValueChange[] = [];
  const selected = new Set<string>();
  for (const [path, value] of assignments) {
    for (const subject of subjects ? subjectsFor(workspace, subjects, selectors, path) : [undefined]) {
      if (subject) selected.add(objectKey(subject.object));
      const commandFor = (place: ValuePlace): string => {
        const isRelative = subject?.object.element === place.object.element;
        const words = isRelative
          ? [
              ...selectors.map((each) => (isXpath(each) ? asWord(each) : each)),
              relativePath(place).slice(subject.prefix.length),
            ]
          : [asWord(pathOf(workspace, place))];
        const shown = value === undefined ? [] : [masked(place, value, secret) === value ? asWord(value) : 'VALUE'];
        return [value === undefined ? 'unset' : 'set', ...words, ...shown].join(' ');
      };
      const resolution = { session, workspace, commandFor, value };
      const places = subject
        ? await resolveInBulk(resolution, headOf(subject.object, subject.prefix + path))
        : [await resolvePath(resolution, path)];
      if (subject && places.length === 0 && value !== undefined)
        session.say('warning', `${subject.object.id} is left out: its operations of that name do not fit ${path}`);
      for (const place of places) {
        const change = value === undefined ? removal(workspace, place) : assignment(workspace, place, value);
        if (change) changes.push(change);
        else if (value === undefined && !subjects) session.say('warning', notSet(workspace, place));
        if (change && !subjects) announceMember(session, workspace, path, place);
      }
    }
  }
  const said = new Set<string>();
  const say = (level: 'info' | 'warning') => (text: string) => {
    if (!said.has(text)) session.say(level, text);
    said.add(text);
  };
  const hidden = changes.flatMap((change) => hiddenTemplateValue(workspace, change, changes) ?? []);
  const changed = changeValues(workspace, changes, { remark: say('info'), warn: say('warning') });
  hidden.forEach(say('warning'));
  return { ...(subjects && { selected: selected.size }), changed };
}

/** A warning for a removed option: an own operation replaces the template's as a whole, so it inherits no option. */
function hiddenTemplateValue(
  workspace: Workspace,
  change: ValueChange,
  all: readonly ValueChange[],
): string | undefined {
  const { object, scope, name, value } = change;
  const { operation } = scope;
  if (value !== undefined || scope.element !== operation || !isStoredIn(scope, object)) return undefined;
  const { template } = resourceView(object.element);
  const isAlike = (op: Element): boolean => overrideKey(op) === overrideKey(operation);
  const original = template
    ?.child('operations')
    ?.elements('op')
    .find((op) => isAlike(op) && op.has(name));
  const removes = (op: Element, option: string): boolean =>
    all.some((each) => each.scope.element === op && each.name === option);
  if (!original || removes(operation, '') || removes(original, name)) return undefined;
  const operations = operationsIn(object);
  const paths = operations.filter(isAlike).map((op) => `${object.id}.${operationName(op, operations)}`);
  return `${pathOf(workspace, change)} now has its default, not the ${original.get(name)} of template ${template?.id}; to inherit the whole operation, use \`unset ${paths.join(' ')}\``;
}

function announceMember(session: Session, workspace: Workspace, path: string, { object, name }: ValuePlace): void {
  const container = workspace.findResource(path.slice(0, -name.length - 1));
  if (container && container.id !== object.id && container.element.some((each) => each === object.element))
    session.say('info', `${container.id} has no ${name}; changed that of its member ${object.id}`);
}

/** @returns undefined if the place has that value */
function assignment(workspace: Workspace, place: ValuePlace, value: string): ValueChange | undefined {
  const { object, scope, name } = place;
  if (name === '')
    throw new CibError('EINVAL', `Invalid path: "${pathOf(workspace, place)}" (add an option, such as .timeout)`);
  const isNew = scope.operation?.parent === null;
  const stored = isNew ? undefined : entriesIn(scope).find((entry) => entry.name === name)?.value;
  // What `show flat` prints in place of a value stands for that value.
  const shown = stored === undefined ? [] : [stored, HIDDEN, masked(place, stored, NO_NAMES)];
  if (shown.includes(value)) return undefined;
  if (value === HIDDEN || hasMaskedPart(name, value))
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
function removal(workspace: Workspace, place: ValuePlace): ValueChange | undefined {
  const { object, scope, name } = place;
  const { element, operation } = scope;
  const path = pathOf(workspace, place);
  const inherited = (source: typeof element): CibError => {
    const from = enclosingObject(source)?.id;
    return new CibError('EINVAL', `${path} comes from ${from}: unset it there, or override it with \`set\``);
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

function notSet(workspace: Workspace, place: ValuePlace): string {
  const { object, name } = place;
  const sets = isOptions(object.kind) ? workspace.ofKind(object.kind.name) : [object];
  const values = sets.flatMap((each) => valuesOf(each));
  const near = nearest(
    name,
    values.map((each) => each.name),
  );
  const meant = values.find((each) => each.name === near);
  return `${pathOf(workspace, place)} is not set${meant ? ` (did you mean ${pathOf(workspace, meant)}?)` : ''}`;
}
