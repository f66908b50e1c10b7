/** The options that `configure commit` and `cib commit` share. */

import type { Side } from '../../cib/merge/conflict.js';
import type { Note } from '../../cib/operations/request.js';
import { parseSpan } from '../../cib/time/span.js';
import { whyMissing } from '../../lib/clients/cib/capabilities.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { FILE, free } from '../grammar/expectation.js';
import type { Reader } from '../grammar/reader.js';
import { DEFAULT_TRIAL_MS } from '../outcome/change.js';
import type { Session } from '../session.js';
import { readRuleTime } from './rule-time.js';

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

const OPPOSITES: Readonly<Record<string, string>> = {
  mine: 'theirs',
  theirs: 'mine',
  merge: 'replace',
  replace: 'merge',
};

export function commitWords(reader: Reader, session: Session, allowed: readonly string[]): CommitWords {
  const words: CommitWords = { force: session.options.force };
  let remaining = allowed;
  for (;;) {
    const word = remaining.find((each) => (each === '--at' ? reader.option(each) : reader.keyword(each)));
    if (word === undefined) return words;
    remaining = remaining.filter((other) => other !== word && other !== OPPOSITES[word]);
    if (word === 'force') words.force = true;
    else if (word === 'mine' || word === 'theirs') words.prefer = word;
    else if (word === 'merge' || word === 'replace') words.mode = word;
    else if (word === '--at') words.at = readRuleTime(reader, session);
    else if (word === 'test') words.test = reader.any(FILE);
    else if (word === 'comment') words.note = { comment: reader.any(free('<text>')) };
    else words.confirmWithin = readTimer(reader);
  }
}

/** The optional value of `confirm`, in milliseconds. @param pattern of the words that are meant as one */
export function readTimer(reader: Reader, pattern = /\d.*/): number {
  const problem = 'Expected a number of minutes';
  const time = reader.take(pattern, free('<minutes>'))?.[0];
  if (time === undefined) return reader.attachedValue === undefined ? DEFAULT_TRIAL_MS : reader.fail(problem);
  return (parseSpan(time) ?? parseSpan(`${time}min`)) || reader.fail(problem, reader.at - 1);
}

/** Warns of a comment that will not be recorded. */
export function warnOfLostComment(session: Session, client: CibClient, { note }: Pick<CommitWords, 'note'>): void {
  const reason = note && whyMissing(client, 'comments');
  if (reason) session.say('warning', reason + (client.backend === 'shadow' ? '; give it to `cib commit`' : ''));
}

export function reportDeadline(session: Session, { confirmWithin }: CommitWords): void {
  if (confirmWithin === undefined || session.options.rollbackOnFailure) return;
  const unit = confirmWithin === MINUTE_MS ? 'minute' : 'minutes';
  session.say('info', `will be rolled back in ${confirmWithin / MINUTE_MS} ${unit} unless you \`confirm\``);
}
