/** The options that the commands which commit share. */

import type { Side } from '../../cib/merge/conflict.js';
import type { Note } from '../../cib/operations/request.js';
import { whyMissing } from '../../lib/clients/cib/capabilities.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { DEFAULT_TRIAL_MS } from '../change/options.js';
import type { Grammar } from '../grammar/argument.js';
import { FILE } from '../grammar/expectation.js';
import { type OptionTable, type OptionValues, optionsAnd } from '../grammar/options.js';
import { positiveDuration } from '../grammar/time.js';
import type { ValueType } from '../grammar/value-type.js';
import type { Session } from '../session.js';
import { AT } from './rule-time.js';
import { forceOption } from './shared-options.js';

const MINUTE_MS = 60_000;

export interface CommitWords {
  /** Commit despite verification errors, and without questions. */
  force: boolean;
  mode?: 'merge' | 'replace';
  prefer?: Side;
  /** Milliseconds. */
  confirmWithin?: number;
  note?: Note;
  /** A file of failover tests that the result must pass. */
  test?: string | undefined;
  /** Only in a plan: the time for rules, in milliseconds since 1970-01-01 UTC. */
  at?: number | undefined;
}

const MINUTES = positiveDuration('minutes');

const TIMER: ValueType<number> = {
  ...MINUTES,
  parse: (text, session) => (text === '' ? DEFAULT_TRIAL_MS : MINUTES.parse(text, session)),
};

export const COMMIT_OPTIONS = {
  merge: { flags: ['--merge'], keyword: 'merge', summary: 'merge with the changes that others have made' },
  replace: {
    flags: ['--replace'],
    keyword: 'replace',
    excludes: 'merge',
    summary: 'overwrite the changes that others have made',
  },
  mine: { flags: ['--mine'], keyword: 'mine', summary: 'resolve every conflict with your version' },
  theirs: {
    flags: ['--theirs'],
    keyword: 'theirs',
    excludes: 'mine',
    summary: "resolve every conflict with the cluster's version",
  },
  force: forceOption('accept verification errors, and ask nothing'),
  confirm: {
    flags: ['--confirm'],
    keyword: 'confirm',
    value: 'MINUTES',
    optionalValue: /^\d.*$/,
    type: TIMER,
    summary: 'roll back unless `confirm` follows in time (default: 10)',
  },
  comment: { flags: ['-m', '--comment'], keyword: 'comment', value: 'TEXT', summary: 'for `cib log`' },
  test: {
    flags: ['--test'],
    keyword: 'test',
    value: 'FILE',
    expectation: FILE,
    summary: 'failover tests that the result must pass',
  },
  at: AT,
} as const satisfies OptionTable;

export type CommitOption = keyof typeof COMMIT_OPTIONS;

/**
 * A grammar that is followed by some of these options, or by their keywords.
 * @param grammar stops before a keyword
 */
export function withCommitWords<Input extends object>(
  grammar: Grammar<Input>,
  names: readonly CommitOption[],
): Grammar<Input & CommitWords> {
  const table: OptionTable = Object.fromEntries(names.map((name) => [name, COMMIT_OPTIONS[name]]));
  const whole = optionsAnd(table, grammar);
  return {
    usage: whole.usage,
    options: table,
    read(reader, session) {
      const { options, input } = whole.read(reader, session);
      return { ...input, ...commitWordsOf(options, session) };
    },
  };
}

export function commitWordsOf(options: Partial<OptionValues<typeof COMMIT_OPTIONS>>, session: Session): CommitWords {
  const { merge, replace, mine, theirs, force, confirm, comment, test, at } = options;
  return {
    force: force === true || session.options.force,
    ...((merge || replace) && { mode: merge ? 'merge' : 'replace' }),
    ...((mine || theirs) && { prefer: mine ? 'mine' : 'theirs' }),
    ...(confirm !== undefined && { confirmWithin: confirm }),
    ...(comment !== undefined && { note: { comment } }),
    test,
    at,
  };
}

/** Warns of a comment that will not be recorded. */
export function warnOfLostComment(session: Session, client: CibClient, note?: Note): void {
  const { options } = session;
  const reason = (note?.comment ?? options.comment) !== undefined && whyMissing(client, 'comments');
  if (reason) session.say('warning', reason + (client.backend === 'shadow' ? '; give it to `cib commit`' : ''));
}

export function reportDeadline(session: Session, { confirmWithin }: CommitWords): void {
  if (confirmWithin === undefined || session.options.rollbackOnFailure) return;
  const isInMinutes = confirmWithin % MINUTE_MS === 0;
  const count = confirmWithin / (isInMinutes ? MINUTE_MS : 1000);
  const unit = (isInMinutes ? 'minute' : 'second') + (count === 1 ? '' : 's');
  session.say('info', `will be rolled back in ${count} ${unit} unless you \`confirm\``);
}
