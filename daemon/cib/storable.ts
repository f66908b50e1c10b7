import type { Editor } from '../../cib/document/editor.js';
import { isPrivileged, type Origin } from '../../cib/operations/request.js';
import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';

/** Parsers accept 256 levels. This leaves room for the elements that patchsets and replies wrap around the CIB. */
const MAX_DEPTH = 128;
/**
 * Maximum total length of the names and ids in an element's path, for unprivileged users. A patchset repeats the path
 * for each change.
 */
const MAX_PATH_LENGTH = 2048;

/**
 * Reject a change that would make the document or the journal unparsable. The schema does not prevent that: the status
 * may contain anything, and rules can nest.
 * @throws CibError `EINVAL`
 */
export function checkStorable(editor: Editor, origin: Origin | undefined): void {
  const { created, modified } = editor.changes();
  const check = (top: Element): void => {
    let levels = MAX_DEPTH;
    let characters = isPrivileged(origin?.user) ? Infinity : MAX_PATH_LENGTH;
    for (let at = top.parent; at; at = at.parent, levels--) characters -= lengthOf(at);
    checkWithin(top, levels, characters);
  };
  for (const node of created) if (node.kind === 'element') check(node);
  for (const [element, before] of modified) if (isRenamed(element, before)) check(element);
}

const lengthOf = ({ name, id = '' }: Element): number => name.length + id.length;

const isRenamed = ({ id }: Element, before: readonly string[]): boolean =>
  id !== undefined && !before.some((name, i) => i % 2 === 0 && name === 'id' && before[i + 1] === id);

function checkWithin(element: Element, levels: number, characters: number): void {
  const left = characters - lengthOf(element);
  if (levels <= 0) throw new CibError('EINVAL', `element nesting exceeds the limit of ${MAX_DEPTH} levels`);
  if (left < 0) throw new CibError('EINVAL', `element path exceeds the limit of ${MAX_PATH_LENGTH} characters`);
  // Both have a special meaning in patchset paths.
  if (element.name === 'comment') throw new CibError('EINVAL', "the element name 'comment' is reserved");
  if (element.id?.includes("']/")) throw new CibError('EINVAL', `an id must not contain "']/"`);
  for (const child of element.children) if (child.kind === 'element') checkWithin(child, levels - 1, left);
}
