import { CibError } from '../result/error.js';
import { findLike } from './find.js';
import { equalIgnoringCase, inputOf, selectFor, type UpdateContext, type UpdateOperation } from './operation.js';

/** Delete the matching nodes. No match is not an error. */
export const deletion: UpdateOperation = {
  changes: true,
  transaction: true,
  run(change) {
    if (change.request.xpath === undefined) deleteLike(change);
    else deleteMatches(change, change.request.xpath);
  },
};

/** As in Pacemaker, the values may differ in case, but an exact match comes first. */
function deleteLike({ cib, editor, request, access }: UpdateContext): void {
  const input = inputOf(request);
  const top = cib.section(request.section);
  if (!top) return;
  for (const search of input.name === request.section ? input.elements() : [input]) {
    const exact = findLike(cib, top, search, Object.is, access?.canRead);
    const found = exact ?? findLike(cib, top, search, equalIgnoringCase, access?.canRead);
    if (found) editor.remove(found);
  }
}

function deleteMatches(change: UpdateContext, xpath: string): void {
  const { cib, editor, request } = change;
  const matches = selectFor(change, xpath);
  // In reverse order, so that a nested match is deleted before its ancestor.
  const targets = request.options?.multiple ? matches.reverse() : matches.slice(0, 1);
  for (const match of targets) {
    if (match.kind === 'document' || match === cib.root) throw new CibError('EINVAL');
    if (match.kind === 'attribute') editor.removeAttribute(match.element, match.name);
    else editor.remove(match);
  }
}
