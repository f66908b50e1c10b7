/** Stages the assignments of `set` and the removals of `unset`. */

import { overrideKey, resourceView } from '../../../../cib/view/view.js';
import type { Element } from '../../../../cib/xml/element.js';
import { nearest } from '../../../../lib/command/suggest.js';
import { changeValues, type ValueChange } from '../../../../lib/editing/edits.js';
import {
  isOptions,
  isStoredIn,
  objectKey,
  operationName,
  operationsIn,
  type ValuePlace,
  valuesOf,
} from '../../../../lib/editing/objects.js';
import type { Workspace } from '../../../../lib/editing/workspace.js';
import type { Session } from '../../../session.js';
import { secretNames } from '../../secrets.js';
import { assignment, removal } from './change.js';
import { headOf } from './heads.js';
import { resolveInBulk, resolvePath } from './resolve.js';
import { isXpath, subjectsFor, subjectsOf } from './subjects.js';
import { asWord, masked, pathOf, relativePath } from './text.js';

export interface Request {
  readonly selectors: readonly string[];
  /** Without a value, the path is to be removed. */
  readonly assignments: readonly (readonly [path: string, value?: string])[];
}

export interface StagedCounts {
  /** The number of objects that the selectors matched; absent without selectors. */
  readonly selected?: number;
  readonly changed: number;
}

export async function stage(session: Session, workspace: Workspace, request: Request): Promise<StagedCounts> {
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
