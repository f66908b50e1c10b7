/** The arguments of `apply`. */

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { CibError, tryOrUndefined } from '../../../cib/result/error.js';
import { nearest } from '../../../lib/command/suggest.js';
import { isValidId, OBJECT_KINDS } from '../../../lib/editing/objects.js';
import type { Workspace } from '../../../lib/editing/workspace.js';
import { isDirectory } from '../../../lib/os/fs/kinds.js';
import { listDirectory } from '../../../lib/os/fs/read.js';
import type { Grammar } from '../../grammar/argument.js';
import { many, word } from '../../grammar/argument.js';
import { FILE } from '../../grammar/expectation.js';
import type { OptionRow } from '../../grammar/options.js';
import { optionsAnd } from '../../grammar/options.js';
import type { ValueType } from '../../grammar/value-type.js';
import { sourcesIn } from '../../source/paths.js';
import { COMMIT_OPTIONS, type CommitWords, commitWordsOf } from '../commit-words.js';
import { VAR_OPTION } from '../variable-option.js';
import { SELECTOR } from './selection.js';

export interface Apply extends Pick<CommitWords, 'confirmWithin' | 'note' | 'at'> {
  /** Paths and selectors. The first is a path. */
  readonly words: readonly string[];
  readonly plan: boolean;
  readonly operations: 'keep' | 'end' | undefined;
  /** A file of failover tests that the result must pass. */
  readonly test: string | undefined;
  readonly variableFiles: readonly string[];
  readonly givenVariables: readonly string[];
  /** The file to plan against, instead of the cluster. */
  readonly snapshot: string | undefined;
}

const FILE_NAME: ValueType<string> = {
  expectation: FILE,
  problem: 'Expected <file>',
  parse: (text) => (/^(?!--)./s.test(text) ? text : undefined),
};

/** Here these words are selectors. */
const withoutKeyword = <Row extends OptionRow>({ keyword: _, ...row }: Row): Omit<Row, 'keyword'> => row;

const OPTIONS = {
  vars: { flags: ['--vars'], value: 'FILE', many: true, type: FILE_NAME, summary: 'values for the variables' },
  var: VAR_OPTION,
  plan: { flags: ['--plan'], summary: 'only show the diff and the planned actions' },
  at: COMMIT_OPTIONS.at,
  snapshot: { flags: ['--snapshot'], value: 'FILE', type: FILE_NAME, summary: 'plan against this file' },
  keepsOperations: {
    flags: ['--keep-operations'],
    summary: 'keep every stop, move, ban, standby and maintenance, whatever the files say',
  },
  endsOperations: {
    flags: ['--end-operations'],
    summary: 'end the stops, moves, bans, standby and maintenance that the files leave out',
  },
  test: withoutKeyword(COMMIT_OPTIONS.test),
  // A file such as 10-web.crm is no time.
  confirm: { ...withoutKeyword(COMMIT_OPTIONS.confirm), optionalValue: /^\d+(?:\.\d+)?[a-z]*$/ },
  comment: withoutKeyword(COMMIT_OPTIONS.comment),
} as const;

const WORDS = optionsAnd(OPTIONS, many(word(FILE), 1));

export const APPLY_GRAMMAR: Grammar<Apply> = {
  usage:
    '<path> [<path> ...] [--vars <file>] [--var <name>=<value>] [--plan [--at <time>] [--snapshot <file>]] [--keep-operations|--end-operations] [--test <file>] [--confirm [<minutes>]] [--comment <text>] [<selector> ...]',
  options: OPTIONS,
  read(reader, session) {
    const { options, input: words } = WORDS.read(reader, session);
    const { vars, plan, snapshot, keepsOperations, endsOperations } = options;
    const { force: _, test, ...commit } = commitWordsOf(options, session);
    reader.expect(SELECTOR);
    if (commit.at !== undefined && !plan) reader.fail('--at requires --plan: a commit cannot be scheduled');
    if (snapshot !== undefined && !plan) reader.fail('--snapshot requires --plan');
    if (keepsOperations && endsOperations) reader.fail('--keep-operations cannot be combined with --end-operations');
    return {
      words,
      variableFiles: vars,
      givenVariables: options.var,
      snapshot,
      plan,
      operations: keepsOperations ? 'keep' : endsOperations ? 'end' : undefined,
      test,
      ...commit,
    };
  },
};

const filesOf = (path: string): string[] =>
  (isDirectory(path) ? (tryOrUndefined(() => sourcesIn(path)) ?? []) : [path]).map((file) => resolve(file));

/** Whether a word names files in crm syntax that the paths leave out. */
function isOtherSource(paths: readonly string[], word: string): boolean {
  if (!isDirectory(word) && !word.endsWith('.crm')) return false;
  const read = new Set(paths.flatMap(filesOf));
  return filesOf(word).some((file) => !read.has(file));
}

/** A pattern that selects only this id, and cannot be taken for a path. */
const asPattern = (id: string): string => `'[${id.charAt(0)}]${id.slice(1)}'`;

const EXTENSION = /\.[a-z]+$/;

/**
 * A selector that names no object may be the id of one that an earlier run has deleted, or a mistyped path. A name
 * that merely resembles a path must not prevent the repetition of a run, which deletes nothing.
 * @param deletes the run would delete objects, which a file that was left out may define
 * @returns a warning
 * @throws CibError if the word looks like a file name, or taking it for an id could do harm
 */
export function unknownWord(paths: readonly string[], word: string, deletes: boolean): string {
  const isFile = existsSync(word) && !isDirectory(word);
  const near = isFile
    ? `./${word}`
    : nearest(
        word,
        listDirectory('.').filter((name) => isOtherSource(paths, name)),
      );
  if (near === undefined) return `${word} is no file, and selects no object`;
  const problem = `${word} selects no object (did you mean ${near}${isDirectory(near) ? '/' : ''}?)`;
  if (!isFile && !EXTENSION.test(word) && !deletes) return problem;
  throw new CibError('EINVAL', `${problem}; for a deleted object, write ${asPattern(word)}`);
}

const STAGE_FIRST = 'use `load push`, and then `commit` with that option';

/** The options of `commit`, and those of `apply` without their dashes, each with what to do instead. */
const OPTION_ADVICE: ReadonlyMap<string, string> = new Map([
  ['plan', 'write --plan'],
  ['dry-run', 'write --plan'],
  ['keep-operations', 'write --keep-operations'],
  ['end-operations', 'write --end-operations'],
  ['test', 'write --test'],
  ['force', 'write --force'],
  ['comment', 'write --comment'],
  ['confirm', 'write --confirm'],
  ['merge', 'use `load update`'],
  ...['replace', 'mine', 'theirs'].map((word) => [word, STAGE_FIRST] as const),
]);

/** Without a value, these are more likely the ids of objects that an earlier run has deleted. */
const NEEDS_VALUE = ['test', 'comment'];

/** Scripts pass --force to avoid questions, so it must not turn a preview or a trial into a plain commit. */
const SAFEGUARDS = ['plan', 'dry-run', 'keep-operations', 'test', 'confirm'];

const notAnOption = (word: string): CibError =>
  new CibError(
    'EINVAL',
    `${word} is not an option of apply: ${OPTION_ADVICE.get(word)}; for a deleted object, write ${asPattern(word)}`,
  );

/**
 * As a selector, such a word would have no effect other than to prevent the deletions.
 * @param unknown the selectors that name no object of the configuration or of the files
 * @returns the errors that force can override
 * @throws CibError for a safeguard
 */
export function mistakenOptions(words: readonly string[], unknown: readonly string[]): CibError[] {
  const options = unknown.filter(
    (word) => OPTION_ADVICE.has(word) && !(NEEDS_VALUE.includes(word) && word === words.at(-1)),
  );
  const safeguard = options.find((word) => SAFEGUARDS.includes(word));
  if (safeguard) throw notAnOption(safeguard);
  return options.map(notAnOption);
}

/** Minutes, a comment or a file of tests. */
const OPTION_VALUE = /^\d\w*$|^[^/]*\s[^/.]*$|\/.*\.test$/;

const PREFIXED = /^(?:type|tag|related):|^(?:changed|and|or)$/;
const PATH = /\/|^-$|^\.\.?$|\.(?:crm|xml)$/;

/**
 * A word must mean the same whether or not its object exists, or a second run would delete what the first one made.
 * @throws CibError for a word that is neither a file nor a selector, or could be both
 */
export function pathsAndSelectors(
  workspace: Workspace,
  [first = '', ...words]: readonly string[],
): { paths: string[]; selectors: string[] } {
  const paths = [first];
  const selectors = [] as string[];
  for (const [at, word] of words.entries()) {
    const isKnown = PREFIXED.test(word) || workspace.named(word).length > 0;
    const previous = words[at - 1] ?? '';
    if (!isKnown && OPTION_ADVICE.has(previous) && OPTION_VALUE.test(word)) throw notAnOption(previous);
    if (PATH.test(word) && !isKnown) paths.push(word);
    else selectors.push(checkSelector(word, isKnown));
  }
  for (const word of selectors.filter((each) => isDirectory(each) && isOtherSource(paths, each))) {
    throw new CibError(
      'EINVAL',
      `${word} could be a path or a selector: write ${word}/ for the directory, or ${asPattern(word)} for the object`,
    );
  }
  return { paths, selectors };
}

/** An id may name nothing, because an earlier run has deleted its object. */
function checkSelector(word: string, isKnown: boolean): string {
  const kinds = OBJECT_KINDS.map(({ name }) => `type:${name}`);
  const isValid = word.startsWith('type:')
    ? kinds.includes(word)
    : isKnown || isValidId(word.replace(/[*?[\]!^]/g, 'x'));
  if (isValid) return word;
  const near = nearest(word, kinds);
  throw new CibError('EINVAL', `${word} is neither a file nor a selector${near ? ` (did you mean ${near}?)` : ''}`);
}
