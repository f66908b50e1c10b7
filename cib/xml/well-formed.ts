import { CibError } from '../result/error.js';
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

function isWellFormed(element: Element): boolean {
  try {
    parseXml(serialize(element));
    return true;
  } catch (error) {
    if (error instanceof CibError) return false;
    throw error;
  }
}
