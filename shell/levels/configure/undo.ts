import { CibError } from '../../../cib/result/error.js';
import { equal } from '../../../cib/xml/element.js';
import { restoreObjects } from '../../../lib/editing/workspace.js';
import { many, nothing, word } from '../../grammar/argument.js';
import type { Expectation } from '../../grammar/expectation.js';
import { type CommandResult, command } from '../../level.js';
import { noteStaged, remarks } from '../../result.js';
import type { Session } from '../../session.js';
import { idsAcross } from '../selector.js';
import { undoInCopy } from './copy-undo.js';

type Direction = 'undo' | 'redo';

const helpOf = (name: Direction): string =>
  `One command at a time, for edits since the last commit. For a committed change, use \`cib ${name}\`.`;

function nothingStaged({ env }: Session, problem: string, alternative: string): CibError {
  const copy = env['CIB_shadow'];
  const advice = copy
    ? `\`cib reset ${copy}\` discards all edits of the shadow copy`
    : `for a committed change, use \`cib ${alternative}\``;
  return new CibError('ENXIO', `${problem}; ${advice}`);
}

async function step(name: Direction, session: Session): Promise<CommandResult<never>> {
  const label = (await session.workspace())[name]();
  const inCopy = label === undefined && name === 'undo' ? await undoInCopy(session) : undefined;
  if (inCopy !== undefined) return remarks(`undo: ${inCopy}`);
  if (label === undefined) throw nothingStaged(session, `no staged edit to ${name}`, `${name} <revision>`);
  noteStaged(session);
  // The step is restored with its original base, which can create or remove a conflict with the cluster.
  return { messages: [{ level: 'info', text: `${name}: ${label}` }, ...(await session.rebase())] };
}

async function dropEdits(words: readonly string[], session: Session): Promise<CommandResult<never>> {
  const workspace = await session.workspace({ showsConflicts: false });
  const ids = idsAcross([workspace.original, workspace], words);
  const named = words.join(', ');
  workspace.edit((editor) => {
    for (const text of restoreObjects(editor, workspace.base, ids, workspace.renames)) session.say('warning', text);
    if (!equal(editor.cib, workspace.cib)) return [];
    throw nothingStaged(session, `no staged edit of ${named}`, `restore <revision> ${words.join(' ')}`);
  });
  // The dropped edits may have been the ones that conflicted with the cluster.
  for (const message of await session.rebase()) session.tell(message);
  return remarks(`undo: dropped the staged edits of ${named}`);
}

const EDITED: Expectation = {
  title: '<id>',
  find: async ({ session: { openWorkspace: workspace } }) => {
    if (!workspace) return [];
    const gone = workspace.original.objects.flatMap(({ id }) => (workspace.find(id) ? [] : id));
    return [...workspace.changed, ...gone].map((text) => ({ text }));
  },
};

export const UNDO = command({
  name: 'undo',
  later: true,
  summary: 'Undo the last staged edit, or those of some objects',
  help: `${helpOf('undo')} In a shadow copy, it goes on with the edits that this shell has committed to the copy, unless another command has changed the copy since.\n\nWith IDs, patterns or \`tag:TAG\`, drops all staged edits of those objects and their members, and keeps the others. If a reference would dangle, nothing changes, and the error names the object to add. A plain \`undo\` brings the edits back.`,
  effect: 'edits',
  grammar: many(word(EDITED)),
  run: (ids: string[], session) => (ids.length > 0 ? dropEdits(ids, session) : step('undo', session)),
});

export const REDO = command({
  name: 'redo',
  later: true,
  summary: 'Redo the staged edit that was last undone',
  help: helpOf('redo'),
  effect: 'edits',
  grammar: nothing,
  run: (_, session) => step('redo', session),
});
