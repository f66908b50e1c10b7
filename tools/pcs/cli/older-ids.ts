/** pcs 0.9 named a promotable clone `ID-master`, and later releases name it `ID-clone`. Scripts may use either. */

import { CibError } from '../../../cib/result/error.js';
import { resourceView } from '../../../cib/view/view.js';
import type { Configuration } from '../../../lib/editing/workspace.js';
import type { PcsContext } from './context.js';

const GENERATED_ID = /^([^=]+)-(clone|master)$/;
const REFERS_TO_IDS = /^(?:resource|constraint|tag|status resources)\b/;
/** Commands in which any argument may be a new id. */
const CREATES_IDS = /^resource (?:create|clone|promotable|bundle|group)\b/;
/** Commands whose first argument is a new id. */
const STARTS_WITH_NEW_ID = /^(?:tag create|constraint location add)$/;

function actualId(configuration: Configuration, word: string): string {
  const [, member, suffix] = GENERATED_ID.exec(word) ?? [];
  if (member === undefined || configuration.ids.has(word) || configuration.isNode(word)) return word;
  const clone = configuration.findResource(member)?.element.parent;
  const other = `${member}-${suffix === 'clone' ? 'master' : 'clone'}`;
  return clone?.id === other && resourceView(clone).isPromotable ? other : word;
}

/** Replace `ID-master` or `ID-clone` in the arguments with the clone's actual id. */
export async function withActualIds(
  path: readonly string[],
  words: readonly string[],
  context: PcsContext,
): Promise<readonly string[]> {
  const command = path.join(' ');
  if (!REFERS_TO_IDS.test(command) || CREATES_IDS.test(command) || !words.some((word) => GENERATED_ID.test(word)))
    return words;
  if (context.isFileMissing) return words;
  try {
    const configuration = await context.workspace();
    return words.map((word, at) => {
      const id = at === 0 && STARTS_WITH_NEW_ID.test(command) ? word : actualId(configuration, word);
      if (id !== word) context.reports.warning(`There is no '${word}'; using the promotable clone '${id}'`);
      return id;
    });
  } catch (error) {
    // The command reports an unreadable CIB itself.
    if (error instanceof CibError) return words;
    throw error;
  }
}
