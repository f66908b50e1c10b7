import { CibError } from '../../../cib/result/error.js';
import { isGeneratedCloneId } from '../../../cib/view/view.js';
import type { PcsContext } from './context.js';

const REFERS_TO_IDS = /^(?:resource|constraint|tag|acl|status resources|status query)\b/;
/** Commands in which any argument may be a new id. */
const CREATES_IDS = /^resource (?:create|clone|promotable|bundle|group)\b/;
/** Commands whose first argument is a new id. */
const STARTS_WITH_NEW_ID = /^(?:tag create|constraint location add)$/;

/** Replace `ID-master` or `ID-clone` in the arguments with the clone's actual id. */
export async function withActualIds(
  path: readonly string[],
  words: readonly string[],
  context: PcsContext,
): Promise<readonly string[]> {
  const command = path.join(' ');
  if (!REFERS_TO_IDS.test(command) || CREATES_IDS.test(command) || !words.some(isGeneratedCloneId)) return words;
  if (context.isFileMissing) return words;
  try {
    const configuration = await context.workspace();
    return words.map((word, at) => {
      if ((at === 0 && STARTS_WITH_NEW_ID.test(command)) || (path[0] === 'acl' && words[at - 1] !== 'id')) return word;
      const name = word.replace(/^resource%/, '');
      const id = configuration.actualId(name);
      if (id !== name) context.reports.warning(`There is no '${name}'; using the promotable clone '${id}'`);
      return word.slice(0, word.length - name.length) + id;
    });
  } catch (error) {
    // The command reports an unreadable CIB itself.
    if (error instanceof CibError) return words;
    throw error;
  }
}
