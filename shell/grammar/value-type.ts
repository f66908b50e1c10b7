import type { Session } from '../session.js';
import type { Grammar } from './argument.js';
import type { Expectation } from './expectation.js';

/** A kind of value, which is read, completed and refused alike as an argument and after an option. */
export interface ValueType<T> {
  readonly expectation: Expectation;
  /** The error for a word that is not such a value, unless `parse` throws a CibError with the reason. */
  readonly problem?: string;
  /** After a keyword, a value of several words needs no quotes. It ends at the next keyword. */
  readonly hasSpaces?: true;
  parse(text: string, session: Session): T | undefined;
}

export const INVALID_VALUE = 'Invalid value';

/** One word of a type. */
export const typed = <T>({ expectation, problem = INVALID_VALUE, parse }: ValueType<T>): Grammar<T> => ({
  usage: expectation.title,
  read: (reader, session) => parse(reader.any(expectation), session) ?? reader.fail(problem, reader.at - 1),
});
