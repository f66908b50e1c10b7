/** Resolves `ID-clone` and `ID-master` in a command's arguments. The editor does that for the references in statements. */

import { CibError } from '../cib/result/error.js';
import type { Configuration } from '../lib/editing/workspace.js';
import { expectationsAfter } from './grammar/take-options.js';
import type { Word } from './grammar/words.js';
import type { Command } from './level.js';
import type { Session } from './session.js';

/** Such an id, alone or in a selector, before a role, or at the start of a path. */
const ARGUMENT = /^(related:)?([\w.-]+?-(?:clone|master))([.:].*)?$/s;

export async function withActualIds(session: Session, command: Command, words: readonly Word[]): Promise<Word[]> {
  const resolved = [...words];
  let configuration: Configuration | undefined;
  for (const [at, word] of words.entries()) {
    const [, prefix = '', name, rest = ''] = ARGUMENT.exec(word.text) ?? [];
    if (name === undefined || at === 0) continue;
    if (!expectationsAfter(session, command, words.slice(0, at)).some(({ mayNameClone }) => mayNameClone)) continue;
    configuration ??= await configurationFor(session, command);
    const id = configuration?.actualId(name) ?? name;
    // An id may contain dots.
    const longer = [...rest.matchAll(/[.:]|$/g)].map(({ index }) => name + rest.slice(0, index));
    if (id === name || longer.some((each) => configuration?.find(each))) continue;
    resolved[at] = { ...word, text: prefix + noteActualId(session, name, id) + rest };
  }
  return resolved;
}

/**
 * Warns if the id is not the name that was given.
 * @returns the id
 */
export function noteActualId(session: Session, name: string, id: string): string {
  if (id !== name) session.say('warning', `there is no ${name}; using the promotable clone ${id}`);
  return id;
}

async function configurationFor(session: Session, { isStatement }: Command): Promise<Configuration | undefined> {
  if (isStatement || session.openWorkspace?.isChanged) return session.openWorkspace;
  const [{ Configuration }, { wholeCib }] = await Promise.all([
    import('../lib/editing/workspace.js'),
    import('./levels/schedule.js'),
  ]);
  try {
    return new Configuration(await wholeCib(session));
  } catch (error) {
    // The command reports an unreadable CIB itself.
    if (error instanceof CibError) return undefined;
    throw error;
  }
}
