import { costOf } from '../document/budget.js';
import { type VersionTriple, versionOf } from '../patch/patchset.js';
import { CibError } from '../result/error.js';
import { type Element, positionOf } from '../xml/element.js';
import { findBelow } from './find.js';
import { copyOf, inputOf, selectFor, type UpdateContext, type UpdateOperation } from './operation.js';

/** Replace the element that has the input's name and id, or the matches of an XPath, in place. */
export const replace: UpdateOperation = {
  changes: true,
  transaction: true,
  run(change) {
    if (change.request.xpath === undefined) replaceSame(change);
    else replaceMatches(change, change.request.xpath);
  },
};

/** Replace the whole CIB, including its version. */
export const sync: UpdateOperation = {
  changes: true,
  transaction: false,
  keepsVersion: true,
  run: (change) => replaceAll(change, inputOf(change.request)),
};

function replaceSame(change: UpdateContext): void {
  const { cib, editor, request } = change;
  const input = inputOf(request);
  if (input.name === 'cib') {
    replaceAll(change, input);
    return;
  }
  const { section } = request;
  const anywhere = section?.toLowerCase() === 'all' || section === input.name;
  const top = cib.section(anywhere ? undefined : section);
  if (!top) throw new CibError('EINVAL');
  const found = findBelow(cib, top, input.name, input.id);
  if (!found) throw new CibError('ENXIO');
  editor.become(found, copyOf(input));
}

function replaceMatches(change: UpdateContext, xpath: string): void {
  const { cib, editor, request } = change;
  const { input, options } = request;
  if (!input) throw new CibError('EINVAL');
  const matches = selectFor(change, xpath);
  if (matches.length === 0) throw new CibError('ENXIO');
  for (const match of options?.multiple ? matches : matches.slice(0, 1)) {
    if (match.kind === 'document') throw new CibError('EINVAL');
    if (match === cib.root) {
      replaceAll(change, input);
      return;
    }
    const parent = match.kind === 'attribute' ? match.element : match.parent;
    // An earlier replacement may have removed it.
    if (!parent) continue;
    cib.budget?.spend(costOf(input));
    const position = match.kind === 'attribute' ? undefined : positionOf(match);
    if (match.kind === 'attribute') editor.removeAttribute(match.element, match.name);
    else editor.remove(match);
    editor.insert(parent, copyOf(input), position);
  }
}

const ABSENT: VersionTriple = [-1, -1, -1];

function replaceAll({ cib, editor }: UpdateContext, input: Element): void {
  const ours = versionOf(cib.root, ABSENT);
  const theirs = versionOf(input, ABSENT);
  for (const [i, part] of ours.entries()) {
    const other = theirs[i] as number;
    if (other < part) throw new CibError('old_data');
    if (other > part) break;
  }
  editor.become(cib.root, copyOf(input));
}
