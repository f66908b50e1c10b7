import type { Editor } from '../../cib/document/editor.js';
import { isPrivileged, type Origin } from '../../cib/operations/request.js';
import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';

/** Levels of a CIB: patchsets and replies put some more around them, and parsers take 256. */
const DEEPEST = 128;
/** Characters of the names and ids that lead to what a user makes: a patchset repeats them for each change below. */
const LONGEST_PATH = 2048;

/**
 * Refuse a change after which the document or the journal could not be read again. The schema does not see to that:
 * the status may hold anything, and rules hold rules.
 * @throws CibError `EINVAL`
 */
export function checkStorable(editor: Editor, origin: Origin | undefined): void {
  const { created, modified } = editor.changes();
  const check = (top: Element): void => {
    let levels = DEEPEST;
    let characters = isPrivileged(origin?.user) ? Infinity : LONGEST_PATH;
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
  if (levels <= 0) throw new CibError('EINVAL', `element nesting exceeds the limit of ${DEEPEST} levels`);
  if (left < 0) throw new CibError('EINVAL', `element path exceeds the limit of ${LONGEST_PATH} characters`);
  // Both mean something else in the paths of a patchset.
  if (element.name === 'comment') throw new CibError('EINVAL', "the element name 'comment' is reserved");
  if (element.id?.includes("']/")) throw new CibError('EINVAL', `an id must not contain "']/"`);
  for (const child of element.children) if (child.kind === 'element') checkWithin(child, levels - 1, left);
}
