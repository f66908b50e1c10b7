import { CibError, tryOrUndefined } from '../result/error.js';
import type { Element } from './element.js';
import { parseXml } from './parse.js';
import { pathOf } from './path.js';
import { serialize } from './serialize.js';

/**
 * A tree that was built from arguments may have names or characters that XML cannot represent.
 * @throws CibError `bad_input` if its text could not be parsed again
 */
export function assertWellFormed(root: Element): void {
  if (isWellFormed(root)) return;
  const invalid = [...root.walk()].find((element) => !isWellFormed(element.cloneShallow())) ?? root;
  const message = `${JSON.stringify(pathOf(invalid))} has a name or a control character that XML does not allow`;
  throw new CibError('bad_input', message);
}

const isWellFormed = (element: Element): boolean => tryOrUndefined(() => parseXml(serialize(element))) !== undefined;
